namespace Spof.Model;

/// <summary>How available the entry points of a target are, computed from figures of their parts.</summary>
public sealed record AvailabilityAssessment
{
    /// <summary>One for each entry point and for reading and writing.</summary>
    public ImmutableArray<EntryPointAvailability> EntryPoints { get; init; } = [];

    /// <summary>Every figure that took part, once.</summary>
    public ImmutableArray<AvailabilityFigure> Figures { get; init; } = [];
}

/// <summary>An estimate; it knows nothing of bad deployments, operators' errors and overload.</summary>
public sealed record EntryPointAvailability
{
    /// <summary>Minutes in a year of 365 days.</summary>
    public const double MinutesInYear = 365 * 24 * 60;

    public required string EntryPointId { get; init; }

    public required Mode Mode { get; init; }

    /// <summary>Availability in percent, with unknown structure read favourably; null when it could not be computed.</summary>
    public double? Percent { get; init; }

    /// <summary>With all that is unknown read unfavourably, and each figure at the lower end of its range.</summary>
    public double? LowestPercent { get; init; }

    /// <summary>
    /// With all that is unknown read favourably, and each figure at the upper end of its range. Where <see cref="Percent"/> is null because a call leads
    /// nobody knows where, the estimate without that call: it can only be less.
    /// </summary>
    public double? HighestPercent { get; init; }

    /// <summary>
    /// What cannot be exceeded: only availabilities that the user states count, and all else is taken to be perfect. Null where none takes part.
    /// </summary>
    public double? AtMostPercent { get; init; }

    /// <summary>True when all figures behind the estimate are the user's; else it says no more than whether it is about minutes or hours.</summary>
    public bool IsStated { get; init; }

    /// <summary>Why the figures are bounds, or missing, and not exact; null when they are exact.</summary>
    public string? WhyNotExact { get; init; }

    /// <summary>What the downtime comes from, the largest share first; those below a thousandth are left out.</summary>
    public ImmutableArray<AvailabilityShare> Shares { get; init; } = [];

    /// <summary>Expected downtime in minutes a year.</summary>
    public static double MinutesPerYear(double percent) => (100 - percent) / 100 * MinutesInYear;
}

/// <summary>
/// What one component or domain matters for an entry point. With P the unavailability of the entry point, P1 and P0 the same where the
/// component is down and where it never is:
/// </summary>
/// <param name="Class">How it is lost.</param>
/// <param name="NodeId">The component or domain.</param>
/// <param name="MinutesPerYear">Downtime that perfect availability of it would win: P - P0.</param>
/// <param name="Birnbaum">P1 - P0.</param>
/// <param name="Criticality">(P - P0) / P.</param>
/// <param name="FussellVesely">How probable it is that the component is down, given that the entry point is.</param>
/// <param name="RiskAchievementWorth">P1 / P.</param>
/// <param name="RiskReductionWorth">P / P0; null when nothing but this component brings the entry point down.</param>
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

/// <summary>How much a figure can be relied on.</summary>
public enum FigureGrade
{
    /// <summary>The user states it.</summary>
    Stated,

    /// <summary>The provider's own text says it.</summary>
    Primary,

    /// <summary>Somebody else quotes the provider.</summary>
    Secondary,

    /// <summary>Nobody was found who says it.</summary>
    Assumed,
}

/// <summary>An availability that took part in an estimate.</summary>
/// <param name="What">What it is the availability of.</param>
/// <param name="Percent">The figure.</param>
/// <param name="LowestPercent">Lower end of its range.</param>
/// <param name="HighestPercent">Upper end of its range.</param>
/// <param name="Grade">How much it can be relied on.</param>
/// <param name="Source">Where it comes from.</param>
/// <param name="NodeIds">Components and domains that it is used for.</param>
public sealed record AvailabilityFigure(
    string What,
    double Percent,
    double LowestPercent,
    double HighestPercent,
    FigureGrade Grade,
    string Source,
    ImmutableArray<string> NodeIds
);
