namespace Spof.Model;

/// <summary>What following the code of one program from its entries gives, through all projects that run in its process.</summary>
public sealed record ProgramWork
{
    /// <summary>That of a library, in which nothing starts by itself.</summary>
    public static ProgramWork None { get; } = new();

    public ImmutableArray<ProgramEntry> Entries { get; init; } = [];

    public ImmutableArray<MessageUse> Messages { get; init; } = [];

    public bool AsksForQuorumQueues { get; init; }

    /// <summary>What it asks through its sidecar of Dapr.</summary>
    public ImmutableArray<CodeDependency> ThroughSidecar { get; init; } = [];

    /// <summary>Ids of its clients of HTTP for which those stand.</summary>
    public ImmutableArray<string> SidecarClients { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];
}
