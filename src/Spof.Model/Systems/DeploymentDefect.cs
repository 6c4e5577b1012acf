namespace Spof.Model;

/// <summary>Specifies how the platform keeps instances from serving although nothing has failed.</summary>
public enum DefectKind
{
    /// <summary>A deployment or sync overwrites the instance count that an autoscaler has set.</summary>
    CountReset,

    /// <summary>The workload scales to zero, and nothing starts it again.</summary>
    NoWakeUp,

    /// <summary>The workload scales to zero, and only requests start it again.</summary>
    NoWakeUpForBackgroundWork,

    /// <summary>The workload scales to zero, and only messages start it again.</summary>
    NoWakeUpForRequests,

    /// <summary>The placement rules leave no room for some instances.</summary>
    NoRoom,

    /// <summary>An update can neither add a new instance nor remove an old one.</summary>
    BlockedRollout,

    /// <summary>The placement rules keep the instances of a failed zone from being replaced.</summary>
    NoReplacement,

    /// <summary>The program cannot answer a probe with success.</summary>
    FailingProbe,

    /// <summary>A probe restarts the program before its startup work is complete.</summary>
    InterruptedStartup,
}

/// <summary>A setting that makes the platform run fewer working instances than the manifest suggests.</summary>
/// <param name="Kind">The kind of defect.</param>
/// <param name="Problem">The setting and its effect, in sentences that name the workload.</param>
/// <param name="Fix">The change that removes the defect.</param>
/// <param name="Evidence">The locations, starting with the line to change.</param>
public sealed record DeploymentDefect(DefectKind Kind, string Problem, Remedy Fix, ImmutableArray<Evidence> Evidence)
{
    /// <summary>The unknown fact that the defect requires; null if it is certain.</summary>
    public Premise? Premise { get; init; }

    /// <summary>What keeps instances serving despite the defect, as a clause; null if nothing does.</summary>
    public string? Mitigation { get; init; }

    /// <summary>Returns true if the defect is known to leave no instance that serves.</summary>
    public bool StopsAllInstances() =>
        Premise is null && Mitigation is null && Kind is DefectKind.NoWakeUp or DefectKind.FailingProbe;
}
