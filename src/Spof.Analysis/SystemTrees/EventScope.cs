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
    AvailabilityOnly = 16,
    Everything = Instances | Hosts | Zones | Regions | AvailabilityOnly,
}

internal static class EventScopeExtensions
{
    public static bool Includes(this EventScope scope, FailureDomainKind kind) =>
        kind switch
        {
            FailureDomainKind.Host => (scope & EventScope.Hosts) != 0,
            FailureDomainKind.Zone => (scope & EventScope.Zones) != 0,
            FailureDomainKind.Region => (scope & EventScope.Regions) != 0,
            _ => false,
        };
}
