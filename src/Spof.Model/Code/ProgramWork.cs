namespace Spof.Model;

/// <summary>What following the code of one program from its entries gives, through all projects that run in its process.</summary>
public sealed record ProgramWork
{
    /// <summary>That of a library, in which nothing starts by itself.</summary>
    public static ProgramWork None { get; } = new();

    public ImmutableArray<ProgramEntry> Entries { get; init; } = [];

    public ImmutableArray<MessageUse> Messages { get; init; } = [];

    public bool AsksForQuorumQueues { get; init; }

    /// <summary>The dependencies that only its call graph shows: Dapr components, and clients whose address depends on the caller.</summary>
    public ImmutableArray<CodeDependency> Dependencies { get; init; } = [];

    /// <inheritdoc cref="CodeProject.SupersededDependencies"/>
    public ImmutableArray<string> SupersededDependencies { get; init; } = [];

    /// <inheritdoc cref="CodeProject.ConditionalDependencies"/>
    public ImmutableArray<ConditionalDependency> ConditionalDependencies { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];
}
