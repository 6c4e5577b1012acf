namespace Spof.Model;

/// <summary>
/// The settings in <c>spof.yml</c>: facts that the scanned files do not show, entry points, and the options of the gate (the
/// pass/fail check for CI builds).
/// </summary>
public sealed record SpofSettings
{
    public static SpofSettings Default { get; } = new();

    /// <summary>The hexadecimal SHA-256 hash of the file, used to detect changes to it; null if there is no file.</summary>
    public string? Hash { get; init; }

    /// <summary>The name of the system in reports.</summary>
    public string? SystemName { get; init; }

    /// <summary>The owner of the repository in a merged system; null to use Backstage and CODEOWNERS.</summary>
    public string? Owner { get; init; }

    /// <summary>The environment that selects overlays; null to use each workload's own environment, or Production.</summary>
    public string? Environment { get; init; }

    public ImmutableArray<EntryPointSetting> EntryPoints { get; init; } = [];

    public ImmutableArray<NodeSetting> Nodes { get; init; } = [];

    public ImmutableArray<LinkSetting> Links { get; init; } = [];

    public ImmutableArray<ProgramSetting> Programs { get; init; } = [];

    /// <summary>The deployments that are production; empty to select them automatically.</summary>
    public ImmutableArray<TargetSetting> Targets { get; init; } = [];

    public ImmutableArray<ServerSetting> Addresses { get; init; } = [];

    public ImmutableArray<PremiseSetting> Premises { get; init; } = [];

    /// <summary>The severities by rule id or '*' pattern. The most specific match wins.</summary>
    public ImmutableArray<RuleSetting> Rules { get; init; } = [];

    /// <summary>The minimum severity that fails the gate; null if the file does not specify it.</summary>
    public FindingLevel? FailOnSeverity { get; init; }

    /// <summary>The minimum coverage for a conclusive result, in percent.</summary>
    public double MinimumCoverage { get; init; } = Assessment.DefaultMinimumCoverage;

    /// <summary>True if the scan fails when the estimated availability of an entry point misses its target.</summary>
    public bool IsAvailabilityGateEnabled { get; init; }

    /// <summary>The path of the baseline file, relative to the scanned folder; null if there is none.</summary>
    public string? BaselinePath { get; init; }

    public DeploymentSettings Deployments { get; init; } = new();

    /// <summary>The glob patterns of the manifests to read; empty for all.</summary>
    public ImmutableArray<string> IncludePatterns { get; init; } = [];

    public ImmutableArray<string> ExcludePatterns { get; init; } = [];
}

/// <summary>An entry point that is configured in <c>spof.yml</c>.</summary>
/// <param name="Name">The name in reports.</param>
/// <param name="Node">The id, alias, name or '*' pattern of the exposing object or component.</param>
/// <param name="Path">The path pattern that selects one route; null for all routes.</param>
/// <param name="Tier">The tier, from 0 (most critical) to 3; null for the default.</param>
/// <param name="Owner">The owner; null if none is specified.</param>
/// <param name="Target">The availability target (SLO), in percent; null if none is specified.</param>
/// <param name="At">The location of the setting.</param>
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
    /// <summary>The availability target for reads, in percent; null to use <see cref="Target"/>.</summary>
    public double? ReadTarget { get; init; }

    /// <summary>The availability target for writes, in percent; null to use <see cref="Target"/>.</summary>
    public double? WriteTarget { get; init; }
}

/// <summary>Specifies the fallback that callers use when a node is unavailable.</summary>
public enum FallbackKind
{
    /// <summary>There is no fallback. Callers fail, even if the code appears to have one.</summary>
    None,

    /// <summary>Callers use a cached response.</summary>
    Cache,

    /// <summary>Callers queue the work and complete it later.</summary>
    Queue,

    /// <summary>Callers use another provider or return a reduced response.</summary>
    Alternate,
}

/// <summary>The facts that the user configures for one component, or for all components that match a pattern.</summary>
public sealed record NodeSetting
{
    /// <summary>The id, alias, name, unique id suffix or '*' pattern that selects the nodes.</summary>
    public required string NodePattern { get; init; }

    public int? Replicas { get; init; }

    public FailoverKind? Failover { get; init; }

    /// <summary>The names of the failure domains that the instances are spread over, by kind.</summary>
    public ImmutableSortedDictionary<FailureDomainKind, ImmutableArray<string>> Domains { get; init; } =
        ImmutableSortedDictionary<FailureDomainKind, ImmutableArray<string>>.Empty;

    /// <summary>The load and capacity of the node; null if they are not configured.</summary>
    public Capacity? Capacity { get; init; }

    /// <summary>The fallback when the node is unavailable, which may not be visible in code; null if not configured.</summary>
    public FallbackKind? Fallback { get; init; }

    /// <summary>The availability that callers of the node observe, in percent.</summary>
    public double? Availability { get; init; }

    /// <summary>
    /// The provider's SLA, in percent. An SLA only says when refunds are due, so <see cref="Availability"/> overrides it.
    /// </summary>
    public double? Sla { get; init; }

    /// <summary>The mean time to repair.</summary>
    public TimeSpan? RepairTime { get; init; }

    /// <summary>True if the node is excluded from the system.</summary>
    public bool IsIgnored { get; init; }

    public required SourcePosition At { get; init; }
}

/// <summary>A dependency that the user declares, overrides or removes in <c>spof.yml</c>.</summary>
/// <param name="From">The id, alias, name or pattern of the dependent component.</param>
/// <param name="To">The id, alias, name or pattern of its dependency.</param>
/// <param name="Strength">Hard or soft; null to remove the dependency.</param>
/// <param name="Reason">The justification; null if none is specified.</param>
/// <param name="At">The location of the setting.</param>
public sealed record LinkSetting(string From, string To, DependencyStrength? Strength, string? Reason, SourcePosition At)
{
    /// <summary>The item of <see cref="Routes"/> that selects the whole service.</summary>
    public const string AllRoutes = "*";

    /// <summary>The item of <see cref="Routes"/> that selects the startup of a new instance.</summary>
    public const string Startup = "start-up";

    /// <summary>The paths or patterns of the routes that get the strength; empty to set that of the calls that the code shows.</summary>
    public ImmutableArray<string> Routes { get; init; } = [];

    /// <summary>Returns true if this entry gives another strength to routes that another entry for the same dependency lists.</summary>
    public bool Contradicts(LinkSetting other)
    {
        var coversAllRoutes = Routes.Contains(AllRoutes) || (Routes.IsEmpty && other.Strength == DependencyStrength.Hard);
        return (From, To) == (other.From, other.To)
            && Strength != other.Strength
            && other.Routes.Any(route => Routes.Contains(route) || (coversAllRoutes && route != Startup));
    }
}

/// <summary>The user's answer to a premise that no other section of <c>spof.yml</c> sets.</summary>
/// <param name="Id">The <see cref="Premise.Id"/>.</param>
/// <param name="IsTrue">True to confirm the premise; false to deny it, which removes the findings that require it.</param>
/// <param name="At">The location of the setting.</param>
public sealed record PremiseSetting(string Id, bool IsTrue, SourcePosition At)
{
    /// <summary>In a merged system, the repository of the entry. Its denial applies only to the components of that repository.</summary>
    public string? Repository { get; init; }
}

/// <summary>The workloads that run a project, as the user states them in <c>spof.yml</c>.</summary>
/// <param name="Project">The assembly name or path of the project.</param>
/// <param name="Workloads">The ids, names or patterns of the workloads; empty if the project is not deployed.</param>
/// <param name="At">The location of the setting.</param>
public sealed record ProgramSetting(string Project, ImmutableArray<string> Workloads, SourcePosition At);

/// <summary>The configured severity of one rule or a family of rules.</summary>
/// <param name="Pattern">A rule id, or a prefix of rule ids followed by '*'.</param>
/// <param name="Level">The severity of the findings.</param>
public sealed record RuleSetting(string Pattern, FindingLevel Level)
{
    /// <summary>Returns whether the pattern matches a rule id, ignoring case.</summary>
    public bool AppliesTo(string ruleId) =>
        Pattern.EndsWith('*')
            ? ruleId.StartsWith(Pattern[..^1], StringComparison.OrdinalIgnoreCase)
            : ruleId.Equals(Pattern, StringComparison.OrdinalIgnoreCase);
}

/// <summary>A deployment that the user states to be production.</summary>
/// <param name="Name">Its ID or name, or <see cref="None"/>.</param>
/// <param name="At">The location of the setting.</param>
public sealed record TargetSetting(string Name, SourcePosition At)
{
    /// <summary>States that no file that the scan reads describes production.</summary>
    public const string None = "none";
}

/// <summary>The server of an unresolved address, as the user states it.</summary>
/// <param name="Name">The address, as <see cref="UnlinkedEndpoint.GetSettingName"/> returns it.</param>
/// <param name="Server">The ID or name of a component, <see cref="External"/> or <see cref="None"/>.</param>
/// <param name="At">The location of the setting.</param>
public sealed record ServerSetting(string Name, string Server, SourcePosition At)
{
    /// <summary>
    /// States that the server is outside the scanned files. It becomes a component with the name of the address.
    /// </summary>
    public const string External = "external";

    /// <summary>States that production does not call the address.</summary>
    public const string None = "none";
}
