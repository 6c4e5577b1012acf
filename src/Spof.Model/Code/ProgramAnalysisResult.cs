namespace Spof.Model;

/// <summary>
/// The result of following a program's call graph from its routes, consumers and jobs, across all projects in its process.
/// </summary>
public sealed record ProgramAnalysisResult
{
    /// <summary>The empty result for a library, which runs no routes, consumers or jobs by itself.</summary>
    public static ProgramAnalysisResult None { get; } = new();

    /// <inheritdoc cref="CodeProject.Entries"/>
    public ImmutableArray<ProgramEntry> Entries { get; init; } = [];

    /// <inheritdoc cref="CodeProject.Messages"/>
    public ImmutableArray<MessageUse> Messages { get; init; } = [];

    /// <inheritdoc cref="CodeProject.WebServer"/>
    public WebServer? WebServer { get; init; }

    /// <inheritdoc cref="CodeProject.ReverseProxy"/>
    public Evidence? ReverseProxy { get; init; }

    /// <inheritdoc cref="CodeProject.OwnEndpoint"/>
    public Evidence? OwnEndpoint { get; init; }

    /// <summary>The IDs of the dependencies that a gateway calls for its own endpoints, but not for forwarded requests.</summary>
    public ImmutableArray<string> DependenciesOfOwnEndpoints { get; init; } = [];

    /// <inheritdoc cref="CodeProject.UsesQuorumQueues"/>
    public bool UsesQuorumQueues { get; init; }

    /// <summary>True for a program that builds no host and has no routes, consumers or jobs, such as a script.</summary>
    public bool IsHostless { get; init; }

    /// <summary>
    /// The dependencies that are found only by following the program's call graph: Dapr components, and clients whose address
    /// is passed in by the calling code.
    /// </summary>
    public ImmutableArray<CodeDependency> Dependencies { get; init; } = [];

    /// <inheritdoc cref="CodeProject.SupersededDependencies"/>
    public ImmutableArray<string> SupersededDependencies { get; init; } = [];

    /// <summary>The names of the <c>DbContext</c> classes that use the connections of another client, by the ID of that dependency.</summary>
    public Dictionary<string, ImmutableArray<string>> ContextsByDependencyId { get; init; } = [];

    /// <inheritdoc cref="CodeProject.ConditionalDependencies"/>
    public ImmutableArray<ConditionalDependency> ConditionalDependencies { get; init; } = [];

    /// <inheritdoc cref="CodeProject.OrdinalComparisons"/>
    public ImmutableArray<OrdinalComparison> OrdinalComparisons { get; init; } = [];

    public ImmutableArray<Gap> Gaps { get; init; } = [];

    /// <summary>The code that the program runs.</summary>
    public ReachedCode ReachedCode { get; init; } = ReachedCode.Unknown;

    /// <summary>The work that the analysis took; null if it did not run.</summary>
    public CallGraphStatistics? Statistics { get; init; }
}
