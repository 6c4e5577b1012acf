namespace Spof.Model;

/// <summary>The availability of a deployment's entry points, computed from the availabilities of its components.</summary>
public sealed record AvailabilityAssessment
{
    /// <summary>The estimates for each entry point, for reads and for writes.</summary>
    public ImmutableArray<EntryPointAvailability> EntryPoints { get; init; } = [];

    /// <summary>The distinct figures that the estimates use.</summary>
    public ImmutableArray<AvailabilityFigure> Figures { get; init; } = [];
}

/// <summary>An availability estimate. It does not include bad deployments, operator errors or overload.</summary>
public sealed record EntryPointAvailability
{
    /// <summary>The number of minutes in a year of 365 days.</summary>
    public const double MinutesInYear = 365 * 24 * 60;

    /// <summary>The id of the entry point.</summary>
    public required string EntryPointId { get; init; }

    /// <summary>The operation that the estimate applies to.</summary>
    public required OperationMode Mode { get; init; }

    /// <summary>
    /// The availability in percent, with dependencies of unknown strength counted as hard and the best case for other
    /// unknowns; null if it could not be computed.
    /// </summary>
    public double? Percent { get; init; }

    /// <summary>
    /// The lower bound, in percent: the worst case for every unknown value and the lower end of each figure's range.
    /// </summary>
    public double? LowestPercent { get; init; }

    /// <summary>
    /// The upper bound, in percent: the best case for every unknown value and the upper end of each figure's range. If
    /// <see cref="Percent"/> is null because of an unresolved call, this is the estimate without that call.
    /// </summary>
    public double? HighestPercent { get; init; }

    /// <summary>
    /// The best possible availability, in percent: components with a user-specified availability fail at that rate, and all
    /// others never fail. Null if the estimate uses no user-specified availability.
    /// </summary>
    public double? AtMostPercent { get; init; }

    /// <summary>
    /// True if the user specified every availability that the estimate uses. Otherwise it relies on defaults and shows only an
    /// order of magnitude.
    /// </summary>
    public bool IsStated { get; init; }

    /// <summary>The reason why the values are bounds or missing; null if they are exact.</summary>
    public string? InexactReason { get; init; }

    /// <summary>The causes of the downtime, the largest share first. Shares below 0.1% are omitted.</summary>
    public ImmutableArray<AvailabilityShare> Shares { get; init; } = [];

    /// <summary>Returns the expected downtime in minutes a year.</summary>
    public static double GetDowntimeMinutesPerYear(double percent) => (100 - percent) / 100 * MinutesInYear;
}

/// <summary>
/// The importance of one component or failure domain for an entry point. P is the unavailability of the entry point. P1 is its
/// unavailability if the component is down, and P0 if the component never fails.
/// </summary>
/// <param name="Class">The kind of the failure.</param>
/// <param name="NodeId">The id of the component or failure domain.</param>
/// <param name="MinutesPerYear">The downtime that is saved if the component never fails, in minutes a year: P - P0.</param>
/// <param name="Birnbaum">The Birnbaum importance: P1 - P0.</param>
/// <param name="Criticality">The criticality importance: (P - P0) / P.</param>
/// <param name="FussellVesely">The probability that the component is down, given that the entry point is down.</param>
/// <param name="RiskAchievementWorth">The ratio P1 / P.</param>
/// <param name="RiskReductionWorth">The ratio P / P0; null if only this component can take down the entry point.</param>
public sealed record AvailabilityShare(
    FailureClass Class,
    string NodeId,
    double MinutesPerYear,
    double Birnbaum,
    double Criticality,
    double FussellVesely,
    double RiskAchievementWorth,
    double? RiskReductionWorth
);

/// <summary>Specifies how trustworthy the source of an availability figure, such as 99.95%, is.</summary>
public enum FigureGrade
{
    /// <summary>The user specified the figure.</summary>
    Stated,

    /// <summary>The provider published the figure.</summary>
    Primary,

    /// <summary>A secondary source quotes the provider.</summary>
    Secondary,

    /// <summary>The figure is an assumption without a source.</summary>
    Assumed,
}

/// <summary>An availability figure that an estimate uses.</summary>
/// <param name="What">The subject of the figure.</param>
/// <param name="Percent">The availability, in percent.</param>
/// <param name="LowestPercent">The lower end of the range, in percent.</param>
/// <param name="HighestPercent">The upper end of the range, in percent.</param>
/// <param name="Grade">The reliability of the source.</param>
/// <param name="Source">The source of the figure.</param>
/// <param name="NodeIds">The ids of the components and failure domains that use the figure.</param>
public sealed record AvailabilityFigure(
    string What,
    double Percent,
    double LowestPercent,
    double HighestPercent,
    FigureGrade Grade,
    string Source,
    ImmutableArray<string> NodeIds
);
