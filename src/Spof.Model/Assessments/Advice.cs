namespace Spof.Model;

/// <summary>The ways to fix a single point of failure.</summary>
public enum FixKind
{
    /// <summary>Add an instance of a stateless component.</summary>
    Replica,

    /// <summary>Add a standby with automatic failover to a data store.</summary>
    Standby,

    /// <summary>Run three members with a quorum of two.</summary>
    Quorum,

    /// <summary>Enable automatic failover to the existing standby.</summary>
    AutomaticFailover,

    /// <summary>Add a fallback to the callers, such as a cached response or a queue.</summary>
    Fallback,

    /// <summary>Call a second provider when the first one is unavailable.</summary>
    SecondProvider,

    /// <summary>Configure the callers with all members of a cluster instead of one.</summary>
    WholeCluster,

    /// <summary>Let services start while the dependency is unavailable.</summary>
    StartWithout,

    /// <summary>Spread the instances over several failure domains.</summary>
    Spread,

    /// <summary>Change the proxy, probe or queue setting that causes the dependency.</summary>
    Setting,
}

/// <summary>A recommended change, simulated on the model, with its benefit, cost and remaining risk.</summary>
public sealed record Advice
{
    /// <summary>The value for <c>spof fail --with-fix</c>, such as <c>standby:orders-db</c>.</summary>
    public required string Id { get; init; }

    /// <summary>The kind of change.</summary>
    public required FixKind Kind { get; init; }

    /// <summary>The id of the component or failure domain (a host, zone, region or provider) to change.</summary>
    public required string NodeId { get; init; }

    /// <summary>The instructions for changing the component or failure domain. Multiple steps are listed in order.</summary>
    public required string Text { get; init; }

    /// <summary>The caveat to consider before the change.</summary>
    public required string Caution { get; init; }

    /// <summary>True if state must first be moved out of a process.</summary>
    public bool MovesState { get; init; }

    /// <summary>
    /// The ids of the entry points that go down today when <see cref="NodeId"/> fails, but stay up once the change is made.
    /// The most critical one is first.
    /// </summary>
    public ImmutableArray<string> Keeps { get; init; } = [];

    /// <summary>The services that are down today when the node fails, and that survive this failure after the change.</summary>
    public ImmutableArray<ServiceImpact> Services { get; init; } = [];

    /// <summary>The effect of this change by itself.</summary>
    public required ChangeEffect Effect { get; init; }
}

/// <summary>The effect of one or more changes.</summary>
public sealed record ChangeEffect
{
    /// <summary>
    /// The ids of the components, third parties and failure domains that are no longer single points of failure.
    /// </summary>
    public ImmutableArray<string> Removes { get; init; } = [];

    /// <summary>
    /// The combinations of two failures that still cause an outage after the change, where one failure was enough before. An
    /// example is the failure of both instances of a component. Each item is a pair of names.
    /// </summary>
    public ImmutableArray<ImmutableArray<string>> RemainingDoubleFailures { get; init; } = [];

    /// <summary>The entry points whose availability improves, for reads and for writes.</summary>
    public ImmutableArray<AvailabilityGain> Gains { get; init; } = [];

    /// <summary>
    /// The downtime that the change saves, in minutes a year, summed over all services. For each service, only the entry point
    /// with the largest saving counts. It is weighted by criticality, from 4 for tier 0 (most critical) down to 1 for tier 3.
    /// </summary>
    public double Worth { get; init; }

    /// <summary>The cost, in the unit of the price list.</summary>
    public double Cost { get; init; }

    /// <summary>
    /// The saved downtime for each unit of cost. It breaks ties between changes that fix the same amount. A cost below 0.01
    /// counts as 0.01, to avoid a division by zero.
    /// </summary>
    public double BenefitPerCost => Worth / Math.Max(Cost, 0.01);
}

/// <summary>The availability improvement that a change gives one entry point.</summary>
/// <param name="EntryPointId">The id of the entry point.</param>
/// <param name="Mode">Reads or writes.</param>
/// <param name="FromPercent">The estimated availability before the change, in percent.</param>
/// <param name="ToPercent">The estimated availability after the change, in percent.</param>
/// <param name="IsStated">True if the estimate before the change uses only user-specified availabilities, no defaults.</param>
public sealed record AvailabilityGain(
    string EntryPointId,
    OperationMode Mode,
    double FromPercent,
    double ToPercent,
    bool IsStated = false
)
{
    /// <summary>The saved downtime, in minutes per 365-day year.</summary>
    public double MinutesPerYear =>
        EntryPointAvailability.GetDowntimeMinutesPerYear(FromPercent)
        - EntryPointAvailability.GetDowntimeMinutesPerYear(ToPercent);
}

/// <summary>The changes to make with a given budget.</summary>
public sealed record AdvicePlan
{
    /// <summary>The available budget, in the unit of the price list.</summary>
    public required double Budget { get; init; }

    /// <summary>The ids of the changes, in the order in which they were chosen.</summary>
    public ImmutableArray<string> Chosen { get; init; } = [];

    /// <summary>The combined effect of the changes.</summary>
    public required ChangeEffect Effect { get; init; }
}
