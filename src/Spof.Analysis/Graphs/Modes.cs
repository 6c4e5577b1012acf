namespace Spof.Analysis.Graphs;

/// <summary>Lists the modes in the order in which results are reported.</summary>
internal static class Modes
{
    public static ImmutableArray<Mode> All { get; } = [Mode.Read, Mode.Write, Mode.Start];

    /// <summary>The modes of a running system, which exclude startup.</summary>
    public static ImmutableArray<Mode> Serving { get; } = [Mode.Read, Mode.Write];
}
