using System.Globalization;

namespace Spof.Analysis.Availability;

/// <summary>A row of <c>availability-defaults.json</c> that is no availability: how often something happens in a year, or for how many seconds it lasts.</summary>
/// <param name="What">The failure, as a clause, or the recovery, as a noun phrase.</param>
/// <param name="Expected">The number.</param>
/// <param name="Lowest">Lower end of its range.</param>
/// <param name="Highest">Upper end of its range.</param>
/// <param name="Grade">How much it can be relied on.</param>
/// <param name="Source">Where it comes from.</param>
internal sealed record Measure(string What, double Expected, double Lowest, double Highest, FigureGrade Grade, string Source);

/// <summary>What one cause takes from an instance: how often it strikes × the time until the instance is back.</summary>
/// <param name="Cause">How often.</param>
/// <param name="End">How long.</param>
/// <param name="Unavailability">The product as a share of time.</param>
internal sealed record Outage(Measure Cause, Measure End, Figure Unavailability)
{
    public FigureGrade Grade => Cause.Grade > End.Grade ? Cause.Grade : End.Grade;

    /// <summary>Such as "a host fails 0.56 times a year (…), and rescheduling to another host takes 380 s (…)".</summary>
    public string Source =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Cause.What} {Cause.Expected} times a year ({Cause.Source}), and {End.What} takes {End.Expected} s ({End.Source})"
        );
}

/// <summary>One instance: down when its process is, or its host.</summary>
/// <param name="Process">While its host is up.</param>
/// <param name="Host">Until it runs again after the loss of its host.</param>
/// <param name="Whole">Both.</param>
internal sealed record InstanceFigure(Figure Process, Figure Host, DefaultFigure Whole)
{
    public static InstanceFigure FromOutages(Outage process, Outage host) =>
        new(
            process.Unavailability,
            host.Unavailability,
            DefaultFigure.FromOutages(
                $"one instance (process failure: {process.End.What}; host failure: {host.End.What})",
                process,
                host
            )
        );
}

/// <summary>
/// What takes an instance away, and what its platform does about it. Where that is not known, the estimate reads it favourably, and the lower end
/// of the range does not.
/// </summary>
internal sealed class Outages(IReadOnlyDictionary<string, Measure> measures)
{
    private const double SecondsInYear = 60 * EntryPointAvailability.MinutesInYear;

    public Outage OfProcess(SelfRepair repair) =>
        repair switch
        {
            SelfRepair.None => OutageFor("process-failures", "restart-by-hand"),
            SelfRepair.Unknown => OutageFor("process-failures", "restart", "restart-by-hand"),
            _ => OutageFor("process-failures", "restart"),
        };

    public Outage OfHost(Relocation relocation) =>
        relocation switch
        {
            Relocation.None => OutageFor("host-failures", "host-repair"),
            Relocation.WithVolume => OutageFor("host-failures", "relocation-with-volume"),
            Relocation.OnceHostIsGone => OutageFor("host-failures", "relocation-once-gone"),
            Relocation.Unknown => OutageFor("host-failures", "relocation", "host-repair"),
            _ => OutageFor("host-failures", "relocation"),
        };

    private Outage OutageFor(string cause, string end, string? feared = null)
    {
        var (often, lasts) = (measures[cause], measures[end]);
        return new(
            often,
            lasts,
            new Figure(
                Share(often.Expected, lasts.Expected),
                Share(often.Lowest, lasts.Lowest),
                Share(often.Highest, measures[feared ?? end].Highest),
                0
            )
        );
    }

    private static double Share(double perYear, double seconds) => Math.Min(1, perYear * seconds / SecondsInYear);
}
