namespace Spof.Model;

/// <summary>The CPU usage at which an autoscaler keeps the instances of a workload.</summary>
public sealed record ScalingDeclaration
{
    /// <summary>The target as a share of the CPU request, such as 0.6; null if the target is absolute or unknown.</summary>
    public decimal? TargetUtilization { get; init; }

    /// <summary>The target in cores per instance; null if the target is relative or unknown.</summary>
    public decimal? TargetCores { get; init; }

    /// <summary>The name of the container that is measured; null if all containers are measured together.</summary>
    public string? Container { get; init; }

    /// <summary>The reason why the CPU usage of an instance cannot be derived from the target; null if it can.</summary>
    public string? UnknownReason { get; init; }

    public required Evidence At { get; init; }
}
