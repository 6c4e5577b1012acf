namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Which events a system's fault tree holds. Cut sets are asked for one failure class at a time; the availability needs them all together.
/// </summary>
[Flags]
internal enum EventScope
{
    /// <summary>Instances and third parties.</summary>
    Instances = 1,
    Hosts = 2,
    Zones = 4,
    Regions = 8,

    /// <summary>
    /// What only the availability knows of, and no cut set: a component that fails as a whole, and a standby that does not take over.
    /// </summary>
    OnDemand = 16,
    Everything = Instances | Hosts | Zones | Regions | OnDemand,
}

internal static class EventScopes
{
    public static bool Holds(this EventScope scope, DomainKind kind) =>
        kind switch
        {
            DomainKind.Host => (scope & EventScope.Hosts) != 0,
            DomainKind.Zone => (scope & EventScope.Zones) != 0,
            DomainKind.Region => (scope & EventScope.Regions) != 0,
            _ => false,
        };
}
