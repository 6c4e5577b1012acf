namespace Spof.Analysis.FaultTrees.Diagrams;

/// <summary>The operations needed to build a gate, so that BDDs and ZDDs can be built by the same code.</summary>
internal interface IGateAlgebra
{
    DiagramNodeStore Nodes { get; }

    /// <summary>Returns the diagram of the single variable at a level.</summary>
    int GetVariableNode(int level);

    int Or(int left, int right);

    int And(int left, int right);
}
