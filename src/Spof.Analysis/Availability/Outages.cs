using System.Globalization;

namespace Spof.Analysis.Availability;

/// <summary>A failure rate per year, or a recovery time in seconds, from <c>availability-defaults.json</c>.</summary>
/// <param name="What">A description of the failure as a clause, or of the recovery as a noun phrase.</param>
/// <param name="Expected">The expected value.</param>
/// <param name="Lowest">The lower bound.</param>
/// <param name="Highest">The upper bound.</param>
/// <param name="Grade">The reliability of the source.</param>
/// <param name="Source">The source of the value.</param>
internal sealed record Measure(string What, double Expected, double Lowest, double Highest, FigureGrade Grade, string Source);

/// <summary>The downtime of an instance from one cause: the failure rate multiplied by the recovery time.</summary>
/// <param name="Cause">The number of failures per year.</param>
/// <param name="End">The recovery time in seconds.</param>
/// <param name="Unavailability">The resulting fraction of time that the instance is down.</param>
internal sealed record Outage(Measure Cause, Measure End, Figure Unavailability)
{
    public FigureGrade Grade => Cause.Grade > End.Grade ? Cause.Grade : End.Grade;

    /// <summary>
    /// A citation such as "a host fails 0.56 times a year (…), and rescheduling to another host takes 380 s (…)".
    /// </summary>
    public string Source =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{Cause.What} {Cause.Expected} times a year ({Cause.Source}), and {End.What} takes {End.Expected} s ({End.Source})"
        );
}

/// <summary>The unavailability of one instance, which is down when its process or its host is down.</summary>
/// <param name="Process">The unavailability caused by process failures while the host is up.</param>
/// <param name="Host">The unavailability caused by host failures, until the instance runs again.</param>
/// <param name="Whole">The combination of both.</param>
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
/// Computes the downtime of an instance from the way its platform recovers. When that is unknown, the estimate assumes
/// automatic recovery and the pessimistic bound assumes manual repair.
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
