namespace Spof.Model;

/// <summary>The result of analyzing a program's call graph from its entries, across all projects in its process.</summary>
public sealed record ProgramAnalysisResult
{
    /// <summary>The empty result for a library, which has no entries.</summary>
    public static ProgramAnalysisResult None { get; } = new();

    /// <inheritdoc cref="CodeProject.Entries"/>
    public ImmutableArray<ProgramEntry> Entries { get; init; } = [];

    /// <inheritdoc cref="CodeProject.Messages"/>
    public ImmutableArray<MessageUse> Messages { get; init; } = [];

    /// <inheritdoc cref="CodeProject.AsksForQuorumQueues"/>
    public bool AsksForQuorumQueues { get; init; }

    /// <summary>
    /// The dependencies that only its call graph shows: Dapr components, and clients whose address depends on the caller.
    /// </summary>
    public ImmutableArray<CodeDependency> Dependencies { get; init; } = [];

    /// <inheritdoc cref="CodeProject.SupersededDependencies"/>
    public ImmutableArray<string> SupersededDependencies { get; init; } = [];

    /// <inheritdoc cref="CodeProject.ConditionalDependencies"/>
    public ImmutableArray<ConditionalDependency> ConditionalDependencies { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];
}
