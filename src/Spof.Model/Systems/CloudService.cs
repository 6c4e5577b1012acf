using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>Facts that only a cloud resource has.</summary>
/// <param name="Type">Its type, as its format spells it.</param>
public sealed record CloudService(string Type)
{
    /// <summary>
    /// True if the provider manages the number of instances. An instance failure has no effect, but a zone failure may have
    /// one.
    /// </summary>
    public bool IsManaged { get; init; }

    /// <summary>True for a program that nobody calls: it takes messages or does jobs.</summary>
    [JsonIgnore]
    public bool IsWorker { get; init; }

    /// <summary>True for virtual machines, of which no file says what runs on them.</summary>
    [JsonIgnore]
    public bool IsMachine { get; init; }

    /// <summary>A host name pattern of this service, used to look up its published availability; null if the catalog has none.</summary>
    public string? HostPattern { get; init; }

    /// <summary>What <c>azure.yaml</c> calls it, by its tag; null without one.</summary>
    [JsonIgnore]
    public string? AzdService { get; init; }

    /// <summary>Of a cluster: the groups of its nodes, as far as they are declared.</summary>
    [JsonIgnore]
    public ImmutableArray<NodePool> NodePools { get; init; } = [];

    /// <summary>How to make it zone redundant; null if the catalog has no advice.</summary>
    public Remedy? ZoneFix { get; init; }
}

/// <summary>Nodes of a cluster that are alike.</summary>
/// <param name="WorkloadId">That of the cluster; a pool with taints has its own.</param>
/// <param name="Labels">Each as <c>key=value</c>.</param>
/// <param name="Taints">Those that keep pods away.</param>
public sealed record NodePool(string WorkloadId, ImmutableArray<string> Labels, ImmutableArray<Taint> Taints);

/// <summary>A taint of a node, or a toleration of a pod; in that, null stands for any.</summary>
public sealed record Taint(string? Key, string? Value, string? Effect);

/// <summary>A check of one resource that fails, or of which that is not known.</summary>
/// <param name="Concept">Such as <c>db.multi-az</c>.</param>
/// <param name="RuleId">The rule that reports it.</param>
/// <param name="Problem">What is wrong, as the predicate of a sentence about the resource.</param>
/// <param name="At">The property that decides it, or the resource where that is absent.</param>
public sealed record ConceptCheck(string Concept, string RuleId, string Problem, Evidence At)
{
    /// <summary>The rule about workloads of Kubernetes and Compose, which are checked only where the user gives it a level.</summary>
    public const string WorkloadRule = "SPOF6010";

    /// <summary>Null where the cure is that of the service for instances or zones.</summary>
    public string? Fix { get; init; }

    /// <summary>The checks of other scanners for the concept, each as <c>scanner:id</c>, with blanks between them.</summary>
    public string Peers { get; init; } = "";

    /// <summary>Null where it is known to fail.</summary>
    public string? UnknownReason { get; init; }
}
