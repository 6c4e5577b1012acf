namespace Spof.Model;

/// <summary>
/// The services that a finding affects. A failure deep in a large system affects thousands, and most reports name only a few,
/// so the services can be counted and searched without being listed.
/// </summary>
internal sealed class AffectedServices
{
    private readonly IEnumerable<ServiceImpact> _impacts;
    private readonly Func<string, bool> _contains;
    private readonly Lazy<ImmutableArray<ServiceImpact>> _list;

    /// <summary>Initializes a set whose services are enumerated on demand.</summary>
    /// <param name="impacts">All impacts, the most important first.</param>
    /// <param name="count">The number of impacts.</param>
    /// <param name="partialImpacts">The impacts that cover only a part of their service.</param>
    /// <param name="contains">Returns true for the id of an affected service.</param>
    public AffectedServices(
        IEnumerable<ServiceImpact> impacts,
        int count,
        ImmutableArray<ServiceImpact> partialImpacts,
        Func<string, bool> contains
    )
    {
        _impacts = impacts;
        _contains = contains;
        _list = new(() => [.. impacts]);
        Count = count;
        PartialImpacts = partialImpacts;
    }

    public static AffectedServices None { get; } = new([], count: 0, partialImpacts: [], _ => false);

    public int Count { get; }

    /// <summary>The impacts that cover only a part of their service.</summary>
    public ImmutableArray<ServiceImpact> PartialImpacts { get; }

    /// <summary>True if all services were listed.</summary>
    public bool IsListed => _list.IsValueCreated;

    public static AffectedServices FromList(ImmutableArray<ServiceImpact> impacts)
    {
        if (impacts.IsDefaultOrEmpty)
        {
            return None;
        }

        var ids = new Lazy<HashSet<string>>(() => [.. impacts.Select(impact => impact.ServiceId)]);
        return new(impacts, impacts.Length, [.. impacts.Where(impact => !impact.IsWhole)], id => ids.Value.Contains(id));
    }

    /// <summary>Returns true if the service is affected in whole or in part.</summary>
    public bool Contains(string serviceId) => _contains(serviceId);

    /// <summary>Returns true if all of the service is affected.</summary>
    public bool ContainsWhole(string serviceId) =>
        Contains(serviceId) && !PartialImpacts.Any(impact => impact.ServiceId == serviceId);

    /// <summary>Returns at most <paramref name="count"/> impacts, the most important first.</summary>
    public ServiceImpact[] GetFirst(int count) => [.. _impacts.Take(count)];

    /// <summary>Returns all impacts, the most important first.</summary>
    public ImmutableArray<ServiceImpact> ToList() => _list.Value;

    /// <summary>Removes a service if all of it is affected.</summary>
    public AffectedServices RemoveWholeService(string serviceId)
    {
        if (!ContainsWhole(serviceId))
        {
            return this;
        }

        var others = _impacts.Where(impact => impact.ServiceId != serviceId);
        return new(others, Count - 1, PartialImpacts, id => id != serviceId && Contains(id));
    }

    /// <inheritdoc cref="ServiceImpact.Describe(IReadOnlyList{ServiceImpact}, int)"/>
    public string Describe(int maxNames) => ServiceImpact.Describe(GetFirst(maxNames), Count, PartialImpacts);
}
