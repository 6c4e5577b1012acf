namespace Spof.Analysis.SystemTrees;

internal enum SystemEventKind
{
    /// <summary>So many of a component's interchangeable instances are lost, or the third party is.</summary>
    Instances,

    /// <summary>The instance that takes the writes is lost.</summary>
    Primary,

    /// <summary>A named domain is lost.</summary>
    Domain,

    /// <summary>A domain that no input names, with too many instances of one component in it, is lost.</summary>
    UnnamedDomain,

    /// <summary>The component fails as a whole, whatever its instances do.</summary>
    Whole,

    /// <summary>The primary is lost and no standby has taken over.</summary>
    NoTakeover,
}

/// <summary>One basic event of a system's fault tree. It has no probability: figures are attached by whoever has some.</summary>
/// <param name="Kind">What happens.</param>
/// <param name="Failure">The same as cut sets name it; its count is the order that the event adds to a cut set.</param>
/// <param name="Place">Number of the component, or of the named domain.</param>
/// <param name="Rung">For <see cref="SystemEventKind.Instances"/>: how many of how many.</param>
internal sealed record SystemEvent(SystemEventKind Kind, FailureEvent Failure, int Place, Rung Rung = default)
{
    /// <summary>Events are looked up many times, and their place tells most of them apart; to hash the names in them would cost more than all else.</summary>
    public override int GetHashCode() => HashCode.Combine(Kind, Place, Failure.Class, Rung);

    /// <summary>Unique in its tree.</summary>
    public string Name =>
        Kind switch
        {
            SystemEventKind.Instances when Rung.Pool > 1 => FormattableString.Invariant(
                $"{Failure.NodeId}: {Rung.Lost} of {Rung.Pool}"
            ),
            SystemEventKind.Primary => Failure.NodeId + ": primary",
            SystemEventKind.UnnamedDomain => $"{Failure.NodeId}: its {Failure.Class.ToString().ToLowerInvariant()}",
            SystemEventKind.Whole => Failure.NodeId + ": as a whole",
            SystemEventKind.NoTakeover => Failure.NodeId + ": no takeover",
            _ => Failure.NodeId,
        };
}

/// <summary>
/// At least <paramref name="Lost"/> of a pool of interchangeable instances are lost. When domains take instances with them, fewer have
/// to be lost out of fewer, so a component has one such event for each number of instances that domains may take: a rung. Each rung
/// happens whenever the one before does. To keep basic events independent, a rung stands for what it adds to the one before.
/// </summary>
/// <param name="Lost">Instances that must be lost.</param>
/// <param name="Pool">Out of so many.</param>
/// <param name="WithPrimary">True when it only matters after the loss of the primary; then it adds to the rung that needs one loss more.</param>
/// <param name="LostBefore">The same for the rung before; 0 for the first one.</param>
/// <param name="PoolBefore">The same for the rung before.</param>
internal readonly record struct Rung(int Lost, int Pool, bool WithPrimary = false, int LostBefore = 0, int PoolBefore = 0);
