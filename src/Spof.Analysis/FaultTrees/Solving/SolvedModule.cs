using Spof.Analysis.FaultTrees.Diagrams;

namespace Spof.Analysis.FaultTrees.Solving;

/// <summary>Represents a decision diagram with its variable order.</summary>
/// <param name="Order">The fault tree node (an event or a module) at each level of the diagram.</param>
/// <param name="Diagram">The diagram.</param>
internal sealed record OrderedDiagram(int[] Order, DecisionDiagram Diagram);

/// <summary>Represents the decision diagrams of one module of a fault tree.</summary>
/// <param name="Root">The fault tree node at the root of the module.</param>
/// <param name="Function">The BDD of the module; null if it was not requested or exceeded the node limit.</param>
/// <param name="CutSets">The minimal cut sets of the module; null if they were not requested or exceeded the node limit.</param>
internal sealed record SolvedModule(int Root, OrderedDiagram? Function, OrderedDiagram? CutSets);
