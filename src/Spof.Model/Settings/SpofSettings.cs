namespace Spof.Model;

/// <summary>What the user states in <c>spof.yml</c>: facts that the files cannot tell, and what must not stop.</summary>
public sealed record SpofSettings
{
    public static SpofSettings Default { get; } = new();

    /// <summary>The SHA-256 hash of the file's text, in hex, which shows whether a change touches it; null without a file.</summary>
    public string? Hash { get; init; }

    /// <summary>Name of the system in reports.</summary>
    public string? System { get; init; }

    /// <summary>Who answers for the repository in a merged system; null to ask Backstage and CODEOWNERS.</summary>
    public string? Owner { get; init; }

    /// <summary>Environment that chooses overlays; null for each workload's own, or Production.</summary>
    public string? Environment { get; init; }

    public ImmutableArray<EntryPointSetting> EntryPoints { get; init; } = [];

    public ImmutableArray<NodeSetting> Nodes { get; init; } = [];

    public ImmutableArray<LinkSetting> Links { get; init; } = [];

    /// <summary>Rule id or pattern with '*' to level; the most specific one wins.</summary>
    public ImmutableArray<RuleSetting> Rules { get; init; } = [];

    /// <summary>Level from which the gate trips; null when the file does not say.</summary>
    public FindingLevel? FailOn { get; init; }

    /// <summary>How much of what decides the answer must be known for a verdict, in percent.</summary>
    public double LeastCoverage { get; init; } = Assessment.UsualLeastCoverage;

    /// <summary>True when an entry point whose estimated availability misses its target fails the scan.</summary>
    public bool BudgetGate { get; init; }

    /// <summary>The file of findings that do not trip the gate, from the scanned folder; null for none.</summary>
    public string? Baseline { get; init; }

    /// <summary>True when what the baseline has is not listed either.</summary>
    public bool NewOnly { get; init; }

    public StatedDeployments Deployments { get; init; } = new();

    /// <summary>Glob patterns of manifests to read; empty for all.</summary>
    public ImmutableArray<string> Include { get; init; } = [];

    public ImmutableArray<string> Exclude { get; init; } = [];
}

/// <param name="Name">Name in reports.</param>
/// <param name="Node">Id, alias, name or pattern with '*' of the exposing object or component.</param>
/// <param name="Path">Path pattern when only one route of it is meant.</param>
/// <param name="Tier">0 critical … 3; null for the default.</param>
/// <param name="Owner">Owner.</param>
/// <param name="Target">The SLO, in percent.</param>
/// <param name="At">Where it stands.</param>
public sealed record EntryPointSetting(
    string Name,
    string Node,
    string? Path,
    int? Tier,
    string? Owner,
    double? Target,
    SourcePosition At
)
{
    /// <summary>Availability target for reading, in percent, where it differs.</summary>
    public double? ReadTarget { get; init; }

    /// <summary>Availability target for writing, in percent, where it differs.</summary>
    public double? WriteTarget { get; init; }
}

/// <summary>What stands in for a node that is away.</summary>
public enum FallbackKind
{
    /// <summary>Nothing: who needs the node fails without it, whatever the code seems to show.</summary>
    None,

    /// <summary>An earlier answer.</summary>
    Cache,

    /// <summary>The work waits and is done later.</summary>
    Queue,

    /// <summary>Another provider, or a reduced answer.</summary>
    Alternate,
}

/// <summary>Facts about one node, or several by pattern.</summary>
public sealed record NodeSetting
{
    /// <summary>Id, alias, name, unique tail of an id, or pattern with '*'.</summary>
    public required string Match { get; init; }

    public int? Replicas { get; init; }

    public FailoverKind? Failover { get; init; }

    /// <summary>Names of the domains that the instances are spread over, by kind.</summary>
    public ImmutableSortedDictionary<DomainKind, ImmutableArray<string>> Domains { get; init; } =
        ImmutableSortedDictionary<DomainKind, ImmutableArray<string>>.Empty;

    /// <summary>Load and capacity of the node; null when nothing is stated.</summary>
    public Capacity? Capacity { get; init; }

    /// <summary>What stands in when the node is away, which the code need not show; null when nothing is stated.</summary>
    public FallbackKind? Fallback { get; init; }

    /// <summary>Availability in percent, as those who call the node see it.</summary>
    public double? Availability { get; init; }

    /// <summary>Availability in percent that a provider promises; a threshold for refunds, used where no availability is stated.</summary>
    public double? Sla { get; init; }

    /// <summary>How critical the node is: 0 critical … 3.</summary>
    public int? Tier { get; init; }

    /// <summary>Mean time to repair.</summary>
    public TimeSpan? RepairTime { get; init; }

    /// <summary>True when the node is left out of the system.</summary>
    public bool Ignore { get; init; }

    public required SourcePosition At { get; init; }
}

/// <param name="From">Id, alias, name or pattern of the component that needs.</param>
/// <param name="To">Id, alias, name or pattern of what it needs.</param>
/// <param name="Strength">Hard or soft; null cuts the dependency.</param>
/// <param name="Reason">Why.</param>
/// <param name="At">Where it stands.</param>
public sealed record LinkSetting(string From, string To, Strength? Strength, string? Reason, SourcePosition At);

/// <param name="Pattern">Rule id, or the start of one with a '*' behind it for a family.</param>
/// <param name="Level">Level of its findings.</param>
public sealed record RuleSetting(string Pattern, FindingLevel Level)
{
    public bool Covers(string ruleId) =>
        Pattern.EndsWith('*')
            ? ruleId.StartsWith(Pattern[..^1], StringComparison.OrdinalIgnoreCase)
            : ruleId.Equals(Pattern, StringComparison.OrdinalIgnoreCase);
}
