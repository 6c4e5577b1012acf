using Spof.Manifests.Clustering;

namespace Spof.Manifests.Kubernetes;

/// <summary>Describes a custom resource from which an operator creates a replicated store, per the operator's docs.</summary>
internal sealed record OperatorResource
{
    public required string Group { get; init; }

    public required string Kind { get; init; }

    public required ImmutableArray<OperatorComponent> Components { get; init; }

    /// <summary>The pod label that holds the resource name, used to resolve hand-written Services. Null if unknown.</summary>
    public string? NameLabel { get; init; }

    /// <summary>The pod label that distinguishes replicas from the primary.</summary>
    public string? RoleLabel { get; init; }

    /// <summary>The operator-specific syntax, if any, in which the resource configures pod anti-affinity.</summary>
    public AntiAffinityStyle AntiAffinity { get; init; }

    /// <summary>The annotations that stop all instances, each with a string that its value must contain.</summary>
    public Dictionary<string, string> StopAnnotations { get; init; } = [];
}

/// <summary>Specifies how an operator's custom resource configures pod anti-affinity.</summary>
internal enum AntiAffinityStyle
{
    /// <summary>Anti-affinity comes only from the resource's pod template.</summary>
    None,

    /// <summary>
    /// Uses <c>spec.affinity.{enablePodAntiAffinity,podAntiAffinityType,topologyKey}</c>. The default is preferred, by host.
    /// </summary>
    CloudNativePg,

    /// <summary>Uses <c>affinity.antiAffinityTopologyKey</c>, which is a hard requirement if set and not "none".</summary>
    Percona,
}

/// <summary>Describes one group of instances that an operator creates, such as the data nodes or the sentinels.</summary>
internal sealed record OperatorComponent
{
    /// <summary>The suffix of the logical ID: empty for the store, or for example <c>#sentinel</c> for a coordinator.</summary>
    public string IdSuffix { get; init; } = "";

    public required string Technology { get; init; }

    public required ComponentKind Kind { get; init; }

    /// <summary>The path of the instance count under <c>spec</c>. A <c>[]</c> segment sums over the items of a list.</summary>
    public required string InstanceCountPath { get; init; }

    public required int DefaultInstanceCount { get; init; }

    /// <summary>
    /// The path of the number of arbiters, or of a map with <c>enabled</c> and <c>size</c>. Null if there are none.
    /// </summary>
    public string? ArbiterPath { get; init; }

    /// <summary>Whether the component exists only if the resource has a value at <see cref="InstanceCountPath"/>.</summary>
    public bool IsOptional { get; init; }

    /// <summary>The path of a switch or section that also enables an optional component; null if there is none.</summary>
    public string? EnabledPath { get; init; }

    /// <summary>
    /// For a pooler, the Service that it forwards to; otherwise null. <c>{0}</c> is the resource name, and <c>{path|default}</c>
    /// a value under <c>spec</c>.
    /// </summary>
    public string? BackendPattern { get; init; }

    public required ReplicationStyle Style { get; init; }

    public Failover Failover { get; init; } = Failover.Automatic;

    /// <summary>The Service names that the operator creates, in which <c>{0}</c> is the resource name.</summary>
    public ImmutableArray<ServiceNamePattern> ServiceNamePatterns { get; init; } = [];

    public int? Port { get; init; }

    /// <summary>The path of the pod scheduling settings under <c>spec</c>. An empty string means <c>spec</c> itself.</summary>
    public string? PodTemplatePath { get; init; }

    /// <summary>
    /// The pod labels that the operator adds besides <see cref="OperatorResource.NameLabel"/>, in which <c>{0}</c> is the
    /// resource name. Selectors in the resource are matched against them.
    /// </summary>
    public Dictionary<string, string> PodLabels { get; init; } = [];

    /// <summary>The setting for the standbys that each write requires. Null if the operator has none.</summary>
    public StandbySetting? StandbySetting { get; init; }

    /// <summary>The reason why the resource does not determine how data is replicated, or null if it does.</summary>
    public string? UnknownReplicationReason { get; init; }
}

internal sealed record ServiceNamePattern(string Pattern, AccessModes Serves);

internal enum StandbySyntax
{
    CloudNativePg,
    Patroni,
    Redis,
}

/// <summary>
/// Describes where under <c>spec</c>, and in which syntax, a resource sets how many standbys each write requires.
/// </summary>
internal sealed record StandbySetting(StandbySyntax Syntax, string[] Path)
{
    public RequiredStandbys? Read(YamlNode? spec) =>
        Syntax switch
        {
            StandbySyntax.CloudNativePg => RequiredStandbys.ReadFromCloudNativePg(spec?.Find(Path)),
            StandbySyntax.Patroni => RequiredStandbys.ReadFromPatroni(spec?.Find(Path)),
            _ => RequiredStandbys.ReadFromRedisLines(spec?.Find(Path)),
        };
}

/// <summary>Lists the supported custom resources of Kubernetes operators.</summary>
internal sealed class OperatorCatalog
{
    private readonly Dictionary<(string, string), OperatorResource> _resourcesByGroupAndKind;

    private OperatorCatalog(IEnumerable<OperatorResource> resources) =>
        _resourcesByGroupAndKind = resources.DistinctBy(r => (r.Group, r.Kind)).ToDictionary(r => (r.Group, r.Kind));

    /// <summary>The operators that are supported without a custom catalog.</summary>
    public static OperatorCatalog BuiltIn { get; } =
        new(EmbeddedTable.Read("operators.json", ManifestTables.Default.OperatorResourceArray));

    public IEnumerable<OperatorResource> All => _resourcesByGroupAndKind.Values;

    /// <summary>Returns a catalog with additional operators, which take precedence for the same group and kind.</summary>
    public OperatorCatalog WithResources(IEnumerable<OperatorResource> resources) => new(resources.Concat(All));

    public OperatorResource? Find(string group, string kind) => _resourcesByGroupAndKind.GetValueOrDefault((group, kind));
}
