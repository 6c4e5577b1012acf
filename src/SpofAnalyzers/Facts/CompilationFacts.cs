using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Facts;

/// <summary>Represents the dependencies and the local state that were found in one compilation.</summary>
internal sealed record CompilationFacts
{
    public IReadOnlyList<ClientFact> Clients { get; init; } = [];

    public IReadOnlyList<ConnectionFact> Connections { get; init; } = [];

    /// <summary>The in-memory state. It is extracted only for the rules.</summary>
    public IReadOnlyList<StateFact> State { get; init; } = [];

    /// <summary>The addresses that are passed to APIs that connect to them.</summary>
    public IReadOnlyList<EndpointSink> Sinks { get; init; } = [];

    /// <summary>The first SignalR or Blazor Server endpoint that needs session affinity. Null if there is none.</summary>
    public Location? FirstAffinityEndpoint { get; init; }

    /// <summary>The files that cancel some calls before their client's timeout expires.</summary>
    public IReadOnlyList<SyntaxTree> FilesWithDeadlines { get; init; } = [];

    /// <summary>True when some gRPC calls may have a deadline.</summary>
    public bool HasGrpcDeadlines { get; init; }

    /// <summary>The behavior of each used client library during and after an outage.</summary>
    public IReadOnlyDictionary<Library, OutageBehaviorFact> OutageBehaviors { get; init; } =
        new Dictionary<Library, OutageBehaviorFact>();

    /// <summary>The number of calls that were examined because of their name.</summary>
    public int CandidateCallCount { get; init; }

    /// <summary>The number of candidate calls that bind to a symbol.</summary>
    public int BoundCallCount { get; init; }

    /// <summary>The number of candidate calls that do not bind and were recognized by name.</summary>
    public int NameMatchedCallCount { get; init; }
}
