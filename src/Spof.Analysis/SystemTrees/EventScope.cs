namespace Spof.Analysis.SystemTrees;

/// <summary>
/// Specifies the events in the fault tree of a system. Cut sets use one failure class at a time; availability uses all of them.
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
    /// Whole-component failures and failed failovers. They count for availability but do not appear in cut sets.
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
