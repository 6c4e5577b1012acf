using System.Globalization;

namespace Spof.Analysis.Availability;

/// <summary>A failure rate per year, or a recovery time in seconds, from <c>availability-defaults.json</c>.</summary>
/// <param name="Description">A description of the failure as a clause, or of the recovery as a noun phrase.</param>
/// <param name="Expected">The expected value.</param>
/// <param name="Lowest">The lower bound.</param>
/// <param name="Highest">The upper bound.</param>
/// <param name="Grade">The reliability of the source.</param>
/// <param name="Source">The source of the value.</param>
internal sealed record ReliabilityStatistic(
    string Description,
    double Expected,
    double Lowest,
    double Highest,
    FigureGrade Grade,
    string Source
);

/// <summary>The downtime of an instance from one cause: the failure rate multiplied by the recovery time.</summary>
/// <param name="FailureRate">The number of failures per year.</param>
/// <param name="RecoveryTime">The recovery time in seconds.</param>
/// <param name="Unavailability">The resulting fraction of time that the instance is down.</param>
internal sealed record OutageCause(
    ReliabilityStatistic FailureRate,
    ReliabilityStatistic RecoveryTime,
    UnavailabilityRange Unavailability
)
{
    public FigureGrade Grade => FailureRate.Grade > RecoveryTime.Grade ? FailureRate.Grade : RecoveryTime.Grade;

    /// <summary>
    /// A citation such as "a host fails 0.56 times a year (…), and rescheduling to another host takes 380 s (…)".
    /// </summary>
    public string Source =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"{FailureRate.Description} {FailureRate.Expected} times a year ({FailureRate.Source}), and {RecoveryTime.Description} takes {RecoveryTime.Expected} s ({RecoveryTime.Source})"
        );
}

/// <summary>The unavailability of one instance, which is down when its process or its host is down.</summary>
/// <param name="Process">The unavailability caused by process failures while the host is up.</param>
/// <param name="Host">The unavailability caused by host failures, until the instance runs again.</param>
/// <param name="Combined">The combination of both.</param>
internal sealed record InstanceUnavailability(UnavailabilityRange Process, UnavailabilityRange Host, DefaultAvailability Combined)
{
    public static InstanceUnavailability FromOutages(OutageCause process, OutageCause host) =>
        new(
            process.Unavailability,
            host.Unavailability,
            DefaultAvailability.FromOutages(
                $"one instance (process failure: {process.RecoveryTime.Description}; host failure: {host.RecoveryTime.Description})",
                process,
                host
            )
        );
}

/// <summary>
/// Computes the downtime of an instance from the way its platform recovers. When that is unknown, the estimate assumes
/// automatic recovery and the pessimistic bound assumes manual repair.
/// </summary>
internal sealed class OutageCalculator(IReadOnlyDictionary<string, ReliabilityStatistic> measures)
{
    private const double SecondsInYear = 60 * EntryPointAvailability.MinutesInYear;

    public OutageCause GetProcessOutage(SelfHealingPolicy repair) =>
        repair switch
        {
            SelfHealingPolicy.None => CreateOutage("process-failures", "restart-by-hand"),
            SelfHealingPolicy.Unknown => CreateOutage("process-failures", "restart", "restart-by-hand"),
            _ => CreateOutage("process-failures", "restart"),
        };

    public OutageCause GetHostOutage(RelocationPolicy relocation) =>
        relocation switch
        {
            RelocationPolicy.None => CreateOutage("host-failures", "host-repair"),
            RelocationPolicy.WithVolume => CreateOutage("host-failures", "relocation-with-volume"),
            RelocationPolicy.AfterHostRemoval => CreateOutage("host-failures", "relocation-once-gone"),
            RelocationPolicy.Unknown => CreateOutage("host-failures", "relocation", "host-repair"),
            _ => CreateOutage("host-failures", "relocation"),
        };

    /// <summary>Returns the downtime of a client that recovers late, or only when someone restarts it.</summary>
    public OutageCause GetRecoveryOutage(RecoveryDelay delay)
    {
        var isRestart = delay.After is RecoveryTrigger.Disconnect or RecoveryTrigger.QueueRestart;
        var failureRate = measures[isRestart ? "process-failures" : "host-failures"];
        var recoveryTime = delay.Seconds is { } seconds
            ? new("recovery", seconds, seconds, seconds, FigureGrade.Secondary, delay.Source)
            : measures["restart-by-hand"];
        return CreateOutage(failureRate, recoveryTime, recoveryTime.Highest);
    }

    private OutageCause CreateOutage(string failureKey, string recoveryKey, string? worstCaseRecoveryKey = null) =>
        CreateOutage(measures[failureKey], measures[recoveryKey], measures[worstCaseRecoveryKey ?? recoveryKey].Highest);

    private static OutageCause CreateOutage(
        ReliabilityStatistic failureRate,
        ReliabilityStatistic recoveryTime,
        double worstCaseSeconds
    ) =>
        new(
            failureRate,
            recoveryTime,
            new UnavailabilityRange(
                GetDowntimeFraction(failureRate.Expected, recoveryTime.Expected),
                GetDowntimeFraction(failureRate.Lowest, recoveryTime.Lowest),
                GetDowntimeFraction(failureRate.Highest, worstCaseSeconds),
                Measured: 0
            )
        );

    private static double GetDowntimeFraction(double perYear, double seconds) => Math.Min(1, perYear * seconds / SecondsInYear);
}
