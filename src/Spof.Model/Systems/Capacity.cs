namespace Spof.Model;

/// <summary>The source of a component's load figure.</summary>
public enum LoadSource
{
    /// <summary>The user specifies the peak load and the capacity of one instance.</summary>
    Declared,

    /// <summary>The load is the target of an autoscaler. The actual load may be lower, or briefly higher.</summary>
    Autoscaler,
}

/// <summary>The load on a component and the capacity of each instance.</summary>
public sealed record Capacity
{
    public required LoadSource Source { get; init; }

    /// <summary>The unit of the load and capacity, such as "rps" or "cores".</summary>
    public required string Unit { get; init; }

    /// <summary>
    /// The peak load: the total of all instances if it is declared, or per instance if it is an autoscaler's target.
    /// </summary>
    public required decimal Load { get; init; }

    /// <summary>The guaranteed capacity of one instance: its declared maximum, or its CPU request.</summary>
    public required decimal Assured { get; init; }

    /// <summary>
    /// The maximum capacity of one instance: its declared maximum or its CPU limit; null if only its host limits it.
    /// </summary>
    public decimal? Most { get; init; }

    /// <summary>The utilization at which an instance counts as full, above 0 and up to 1.</summary>
    public decimal MaxUtilisation { get; init; } = 1;

    /// <summary>The locations that specify the load and capacity.</summary>
    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    /// <summary>Returns the total load on the given number of instances before any failure.</summary>
    public decimal GetTotalLoad(int instances) => Source == LoadSource.Declared ? Load : Load * instances;

    /// <summary>Returns the instances that a load requires: ⌈load ÷ (guaranteed capacity × maximum utilization)⌉.</summary>
    public int GetRequiredInstances(decimal load) => (int)Math.Min(Math.Ceiling(load / (Assured * MaxUtilisation)), int.MaxValue);
}

/// <summary>The resource requests and limits of an instance. Each value is null if it is not declared.</summary>
public sealed record InstanceResources
{
    /// <summary>The CPU request, in cores.</summary>
    public decimal? CpuRequest { get; init; }

    /// <summary>The CPU limit, in cores.</summary>
    public decimal? CpuLimit { get; init; }

    /// <summary>The memory request, in bytes.</summary>
    public decimal? MemoryRequest { get; init; }

    /// <summary>The memory limit, in bytes.</summary>
    public decimal? MemoryLimit { get; init; }

    public ImmutableArray<Evidence> Evidence { get; init; } = [];
}
