namespace Spof.Analysis.SystemTrees;

internal enum SystemEventKind
{
    /// <summary>A number of a component's interchangeable instances fail, or a third party fails.</summary>
    Instances,

    /// <summary>The instance that accepts writes fails.</summary>
    Primary,

    /// <summary>A named domain fails.</summary>
    Domain,

    /// <summary>A domain that no input names, and that holds too many instances of one component, fails.</summary>
    UnnamedDomain,

    /// <summary>The component fails as a whole, independently of its instances.</summary>
    WholeComponent,

    /// <summary>The automatic failover to a standby fails.</summary>
    FailedFailover,
}

/// <summary>Represents a basic event in the fault tree of a system. Callers supply its probability separately.</summary>
/// <param name="Kind">The kind of the event.</param>
/// <param name="Failure">
/// The failure as it appears in cut sets. It can stand for several failures, such as the loss of two instances.
/// </param>
/// <param name="NodeIndex">The index of the component or of the named domain.</param>
/// <param name="InstanceStep">
/// For <see cref="SystemEventKind.Instances"/>, the number of failed instances and the size of the pool.
/// </param>
internal sealed record SystemEvent(
    SystemEventKind Kind,
    FailureEvent Failure,
    int NodeIndex,
    InstanceFailureStep InstanceStep = default
)
{
    /// <summary>Omits the strings, because events are looked up often and the index distinguishes most of them.</summary>
    public override int GetHashCode() => HashCode.Combine(Kind, NodeIndex, Failure.Class, InstanceStep);

    /// <summary>The display name, which is unique within a tree.</summary>
    public string Name =>
        Kind switch
        {
            SystemEventKind.Instances when InstanceStep.PoolSize > 1 => FormattableString.Invariant(
                $"{Failure.NodeId}: {InstanceStep.FailedCount} of {InstanceStep.PoolSize}"
            ),
            SystemEventKind.Primary => Failure.NodeId + ": primary",
            SystemEventKind.UnnamedDomain => $"{Failure.NodeId}: its {Failure.Class.ToString().ToLowerInvariant()}",
            SystemEventKind.WholeComponent => Failure.NodeId + ": as a whole",
            SystemEventKind.FailedFailover => Failure.NodeId + ": no takeover",
            _ => Failure.NodeId,
        };
}

/// <summary>
/// Represents "at least <paramref name="FailedCount"/> instances of a pool fail". Domain failures reduce both numbers, so a component
/// has one step for each number of instances that can fail with domains. Each step is implied by the previous one. To keep basic
/// events independent, a step represents only the probability that it adds to the previous step.
/// </summary>
/// <param name="FailedCount">The number of instances that must fail.</param>
/// <param name="PoolSize">The number of instances in the pool.</param>
/// <param name="IsAfterPrimaryFailure">True if the primary must also fail. The step then adds to the one with one more failure.</param>
/// <param name="PreviousFailedCount">The number of instances that must fail in the previous step; 0 for the first step.</param>
/// <param name="PreviousPoolSize">The pool size of the previous step.</param>
internal readonly record struct InstanceFailureStep(
    int FailedCount,
    int PoolSize,
    bool IsAfterPrimaryFailure = false,
    int PreviousFailedCount = 0,
    int PreviousPoolSize = 0
);
