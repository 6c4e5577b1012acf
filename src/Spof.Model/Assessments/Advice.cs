namespace Spof.Model;

/// <summary>Ways to cure a single point of failure.</summary>
public enum FixKind
{
    /// <summary>One more instance of something that holds no state of its own.</summary>
    Replica,

    /// <summary>A second copy of a store that takes over by itself.</summary>
    Standby,

    /// <summary>Three members, of which two are enough.</summary>
    Quorum,

    /// <summary>The standby that exists takes over without a person.</summary>
    AutomaticFailover,

    /// <summary>Callers go on without it: a cached or reduced answer, a queue.</summary>
    Fallback,

    /// <summary>A second provider is asked when the first one is away.</summary>
    SecondProvider,

    /// <summary>Callers name all members of a cluster instead of one.</summary>
    WholeCluster,

    /// <summary>Services start although it is away.</summary>
    StartWithout,

    /// <summary>Instances run in several failure domains of a kind.</summary>
    Spread,

    /// <summary>The setting of a proxy, a probe or a queue that makes it needed is changed.</summary>
    Setting,
}

/// <summary>One change of the system, tried out on its model: what it cures, wins, costs and leaves.</summary>
public sealed record Advice
{
    /// <summary>What <c>spof fail --with-fix</c> takes, such as <c>standby:orders-db</c>.</summary>
    public required string Id { get; init; }

    public required FixKind Kind { get; init; }

    /// <summary>Id of the component or domain that is changed.</summary>
    public required string NodeId { get; init; }

    /// <summary>What to do with the component or domain. Several steps are given in their order.</summary>
    public required string Text { get; init; }

    /// <summary>What to look at first, because the change has a price of its own.</summary>
    public required string Caution { get; init; }

    /// <summary>Ids of the entry points that stop today when the changed node is lost and then go on, the most critical first.</summary>
    public ImmutableArray<string> Keeps { get; init; } = [];

    /// <summary>The services that are down today when the node fails, and that survive this failure after the change.</summary>
    public ImmutableArray<ServiceImpact> Services { get; init; } = [];

    /// <summary>What the system is like with this change alone.</summary>
    public required ChangeEffect Effect { get; init; }
}

/// <summary>The difference that one or several changes make.</summary>
public sealed record ChangeEffect
{
    /// <summary>Ids of components, third parties and domains whose loss stops an entry point today and stops none any more.</summary>
    public ImmutableArray<string> Removes { get; init; } = [];

    /// <summary>
    /// Names of what now stops an entry point only together with the other, and did so alone before, such as the two instances of a component.
    /// </summary>
    public ImmutableArray<ImmutableArray<string>> LeavesPairs { get; init; } = [];

    /// <summary>Entry points that become more available, by reading and writing.</summary>
    public ImmutableArray<AvailabilityGain> Gains { get; init; } = [];

    /// <summary>
    /// Minutes of downtime a year that the services save together, each by the entry point that saves most, and weighted by criticality: tier 0 counts four times, tier 3 once.
    /// </summary>
    public double Worth { get; init; }

    /// <summary>Price, in the unit of the price list.</summary>
    public double Cost { get; init; }

    /// <summary>What orders changes that cure as much; one that costs nothing counts as a hundredth of a unit.</summary>
    public double WorthForCost => Worth / Math.Max(Cost, 0.01);
}

/// <param name="EntryPointId">The entry point.</param>
/// <param name="Mode">Reading or writing.</param>
/// <param name="FromPercent">Estimated availability today.</param>
/// <param name="ToPercent">The same after the change.</param>
/// <param name="IsStated">True when all figures behind today's estimate are the user's.</param>
public sealed record AvailabilityGain(string EntryPointId, Mode Mode, double FromPercent, double ToPercent, bool IsStated = false)
{
    /// <summary>Minutes in a year of 365 days.</summary>
    public double MinutesPerYear =>
        EntryPointAvailability.MinutesPerYear(FromPercent) - EntryPointAvailability.MinutesPerYear(ToPercent);
}

/// <summary>The changes to make with a given budget.</summary>
public sealed record AdvicePlan
{
    public required double Budget { get; init; }

    /// <summary>Ids of the changes, in the order in which they were chosen.</summary>
    public ImmutableArray<string> Chosen { get; init; } = [];

    /// <summary>What they do together.</summary>
    public required ChangeEffect Effect { get; init; }
}
