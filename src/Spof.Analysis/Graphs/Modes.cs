namespace Spof.Analysis.Graphs;

/// <summary>Lists the modes in the order in which results are reported.</summary>
internal static class Modes
{
    public static ImmutableArray<OperationMode> All { get; } = [OperationMode.Read, OperationMode.Write, OperationMode.Start];

    /// <summary>The modes of a running system, which exclude startup.</summary>
    public static ImmutableArray<OperationMode> Serving { get; } = [OperationMode.Read, OperationMode.Write];
}
