using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Facts that only a cloud resource has.</summary>
/// <param name="Type">The resource type, as its infrastructure-as-code format spells it.</param>
public sealed record CloudService(string Type)
{
    /// <summary>
    /// True if the provider manages the number of instances. An instance failure has no effect, but a zone failure may have
    /// one.
    /// </summary>
    public bool IsManaged { get; init; }

    /// <summary>True for a program that receives no requests, and only consumes messages or runs jobs.</summary>
    [JsonIgnore]
    public bool IsWorker { get; init; }

    /// <summary>True for an Azure function app.</summary>
    [JsonIgnore]
    public bool IsFunctionApp { get; init; }

    /// <summary>True for a proxy that runs in all regions, and that can fail in all of them at once.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsGlobal { get; init; }

    /// <summary>True for virtual machines whose software is not declared in any scanned file.</summary>
    [JsonIgnore]
    public bool IsVirtualMachine { get; init; }

    /// <summary>
    /// True if the platform stores the default Data Protection keys for all instances. Sources: "Data Protection key management
    /// and lifetime in ASP.NET Core" and ".NET on Azure Container Apps overview", Microsoft Learn.
    /// </summary>
    [JsonIgnore]
    public bool SharesDataProtectionKeys { get; init; }

    /// <summary>The reason why it is unknown whether the platform shares those keys; null if that is known.</summary>
    [JsonIgnore]
    public string? UnknownKeySharingReason { get; init; }

    /// <summary>
    /// A host name pattern of this service, used to look up its published availability; null if the catalog has none.
    /// </summary>
    public string? HostPattern { get; init; }

    /// <summary>The service name in <c>azure.yaml</c>, taken from the resource's tag; null without such a tag.</summary>
    [JsonIgnore]
    public string? AzdServiceName { get; init; }

    /// <summary>For a Kubernetes cluster, its declared node pools.</summary>
    [JsonIgnore]
    public ImmutableArray<NodePool> NodePools { get; init; } = [];

    /// <summary>How to make it zone redundant; null if the catalog has no advice.</summary>
    public Remedy? ZoneFix { get; init; }
}

/// <summary>A group of identical nodes in a Kubernetes cluster.</summary>
/// <param name="WorkloadId">The workload id of the cluster, or of the pool itself if it has taints.</param>
/// <param name="Labels">The node labels, as <c>key=value</c>.</param>
/// <param name="Taints">The taints that prevent pods from being scheduled.</param>
public sealed record NodePool(string WorkloadId, ImmutableArray<string> Labels, ImmutableArray<Taint> Taints);

/// <summary>A node taint or a pod toleration. In a toleration, null matches any value.</summary>
public sealed record Taint(string? Key, string? Value, string? Effect);

/// <summary>A configuration check that a resource fails, or whose outcome is unknown.</summary>
/// <param name="Concept">The id of the checked concept, such as <c>db.multi-az</c>.</param>
/// <param name="Kind">What the failed check shows.</param>
/// <param name="Problem">The problem, phrased to complete a sentence that starts with the resource's name.</param>
/// <param name="At">The location of the deciding property, or of the resource if the property is absent.</param>
public sealed record ConceptCheck(string Concept, CheckKind Kind, string Problem, Evidence At)
{
    /// <summary>The recommended fix; null if the service's own fix for instances or zones applies.</summary>
    public string? Fix { get; init; }

    /// <summary>The equivalent checks of other scanners, as a space-separated list of <c>scanner:id</c>.</summary>
    public string Peers { get; init; } = "";

    /// <summary>Returns true if a second instance in another zone, with automatic failover, passes the check.</summary>
    public bool IsAboutRedundancy() =>
        Kind is CheckKind.SingleCloudInstance or CheckKind.SingleCloudZone or CheckKind.StandbyWithoutFailover;

    /// <summary>The reason why the outcome is unknown; null if the check is known to fail.</summary>
    public string? UnknownReason { get; init; }
}
