namespace Spof.Analysis;

/// <summary>A component or failure domain that fails in a simulation.</summary>
/// <param name="Id">The ID or alias of a component, or the ID of a domain.</param>
/// <param name="Instances">The number of instances of the component that fail, or null for all.</param>
public sealed record FailedNode(string Id, int? Instances = null);

/// <summary>Describes a component of which only some instances have failed.</summary>
/// <param name="ComponentId">The ID of the component.</param>
/// <param name="FailedInstanceCount">The number of failed instances.</param>
/// <param name="Instances">The number of instances before the failure.</param>
/// <param name="Load">The utilization of the surviving instances, or null if it is unknown.</param>
/// <param name="UnknownReason">The reason why the utilization is unknown.</param>
public sealed record PartialFailure(
    string ComponentId,
    int FailedInstanceCount,
    Count Instances,
    SurvivorLoad? Load,
    string? UnknownReason
);
