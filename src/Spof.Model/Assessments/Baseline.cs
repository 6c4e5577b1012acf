namespace Spof.Model;

/// <summary>
/// The state of a system that a later scan is compared with: its findings, and what ran and was known. A baseline has no line
/// numbers, so moved lines do not affect it.
/// </summary>
/// <param name="Findings">The findings of the analyzed targets and of the code, sorted by rule and node.</param>
/// <param name="EntryPoints">The entry points of the analyzed targets.</param>
/// <param name="Targets">The targets that manifests deploy.</param>
/// <param name="Components">The components of the analyzed targets, without routes.</param>
/// <param name="Unresolved">The unresolved addresses of the analyzed targets.</param>
/// <param name="Broken">The paths of the inputs that have errors.</param>
/// <param name="Unread">The reasons why inputs were not read completely.</param>
public sealed record Baseline(
    ImmutableArray<KnownFinding> Findings,
    ImmutableArray<KnownEntryPoint> EntryPoints,
    ImmutableArray<KnownTarget> Targets,
    ImmutableArray<KnownComponent> Components,
    ImmutableArray<KnownAddress> Unresolved,
    ImmutableArray<string> Broken,
    ImmutableArray<string> Unread
)
{
    /// <summary>The baseline of a system that did not exist yet.</summary>
    public static Baseline Empty { get; } = new([], [], [], [], [], [], []);

    /// <summary>The result that the baseline was created from; null if it was read from a baseline file.</summary>
    public Assessment? Source { get; init; }
}

/// <summary>A deployment target in a baseline.</summary>
/// <param name="Id">The id of the target.</param>
/// <param name="IsAnalyzed">True if its findings count for the gate.</param>
/// <param name="Unknowns">The subjects of its <see cref="DeploymentTarget.Unknowns"/>, such as the id of a Service without pods.</param>
public sealed record KnownTarget(string Id, bool IsAnalyzed, ImmutableArray<string> Unknowns);

/// <summary>How much the entry points of tiers 0 to 2 depend on a component.</summary>
public enum ComponentUsage
{
    /// <summary>They have only soft dependencies on it, or it is a tool for operators.</summary>
    Optional,

    /// <summary>They may require it: the strength of a dependency is unknown, or no path to it was found.</summary>
    Unknown,

    /// <summary>A path of hard dependencies leads from one of them to it.</summary>
    Required,
}

/// <summary>The facts about a <see cref="Component"/> that show whether a change removes it, disconnects it or weakens it.</summary>
public sealed record KnownComponent
{
    /// <summary>The id of its deployment target.</summary>
    public required string TargetId { get; init; }

    /// <summary>Its logical id.</summary>
    public required string Id { get; init; }

    /// <summary>Its name in reports.</summary>
    public required string Name { get; init; }

    /// <summary>Its other ids, such as those of its Services.</summary>
    public ImmutableArray<string> Aliases { get; init; } = [];

    /// <summary>What it is.</summary>
    public required ComponentKind Kind { get; init; }

    /// <summary>The ids of the projects whose code runs in it.</summary>
    public ImmutableArray<string> Projects { get; init; } = [];

    /// <summary>False for a project that no manifest deploys.</summary>
    public required bool IsDeployed { get; init; }

    /// <summary>How much the entry points depend on it.</summary>
    public required ComponentUsage Usage { get; init; }

    /// <summary>True if requests from outside reach it, directly or through proxies.</summary>
    public required bool IsPublic { get; init; }

    /// <summary>True if it handles the requests, messages or jobs of an entry point.</summary>
    public required bool IsEntryPoint { get; init; }

    /// <summary>The number of instances that always run; null if it is unknown.</summary>
    public int? Instances { get; init; }

    /// <summary>True if it has several definitions, and one of them has 0 replicas.</summary>
    public bool IsPartlyStopped { get; init; }

    /// <summary>True if its replica count and its failover are known.</summary>
    public required bool IsRedundancyKnown { get; init; }

    /// <summary>The single failures that it is guaranteed to survive, of an instance, a host and a zone.</summary>
    public ImmutableArray<FailureClass> Survives { get; init; } = [];

    /// <summary>The kinds of failure domain, host and zone, of which one certainly takes it down.</summary>
    public ImmutableArray<FailureClass> ConfinedTo { get; init; } = [];

    /// <summary>The number of other components that it is known to depend on.</summary>
    public required int Dependencies { get; init; }

    /// <summary>The number of its <see cref="Component.RequiredObjects"/> that are declared.</summary>
    public required int DeclaredObjects { get; init; }

    /// <summary>Its <see cref="Component.RequiredObjects"/> that are missing, in words.</summary>
    public ImmutableArray<string> MissingObjects { get; init; } = [];

    /// <summary>Returns its id and its aliases.</summary>
    public IEnumerable<string> GetIds() => Aliases.Prepend(Id);
}

/// <summary>The members of an <see cref="UnlinkedEndpoint"/> that identify it in a later scan.</summary>
/// <param name="Caller">The name of the service that uses the address.</param>
/// <param name="Text">The host, or the name of the client or variable.</param>
/// <param name="Technology">The protocol of the client; null if no client is known.</param>
/// <param name="IsRequired">False if the caller works without it.</param>
public sealed record KnownAddress(string Caller, string Text, string? Technology, bool IsRequired);

/// <summary>
/// The members of a <see cref="Finding"/> that identify it in a later scan and show whether it has become worse.
/// </summary>
public sealed record KnownFinding(
    string RuleId,
    string NodeId,
    string NodeName,
    string? TargetId,
    FailureClass? Class,
    FindingLevel Level,
    bool IsAccepted,
    int? Instances,
    string? Path,
    ImmutableArray<string> Stops,
    string Fingerprint
)
{
    /// <summary>For a finding about a probe, the number of dependencies whose failure fails the probe; otherwise null.</summary>
    public int? CheckedDependencies { get; init; }
}

/// <summary>
/// The members of an <see cref="EntryPoint"/> that identify its requests in a later scan, even if routes are regrouped.
/// </summary>
public sealed record KnownEntryPoint(string TargetId, string Id, string Name, ImmutableArray<string> Routes);
