namespace Spof.Linking;

/// <summary>Finds work that waits forever because it does not start the workload that has scaled to zero.</summary>
internal static class ScaleToZeroDefects
{
    private static readonly Remedy KeepOneInstance = new("Set its minimum to 1.");

    private static readonly Remedy KeepOneInstanceOrAddRule = new(
        "Set its minimum to 1, or add a scale rule for its queue.",
        "A timer in the process needs a running instance, or a scheduled job instead."
    );

    public static IEnumerable<DeploymentDefect> FindAll(WorkloadDeclaration workload, IEnumerable<CodeProject> programs)
    {
        if (workload.ScaleToZero is not var (trigger, evidence))
        {
            return [];
        }

        var subject = $"'{workload.GetReportName()}' scales to zero";
        return trigger switch
        {
            WakeUpTrigger.None =>
            [
                new(
                    DefectKind.NoWakeUp,
                    $"{subject} and never starts again, because it has no ingress and no scale rule.",
                    KeepOneInstanceOrAddRule,
                    [evidence]
                ),
            ],
            WakeUpTrigger.Messages =>
            [
                new(
                    DefectKind.NoWakeUpForRequests,
                    $"{subject} when its queue is empty. Requests do not start it, so they fail.",
                    KeepOneInstance,
                    [evidence]
                ),
            ],
            _ => FindStoppedBackgroundWork(subject, evidence, programs),
        };
    }

    private static IEnumerable<DeploymentDefect> FindStoppedBackgroundWork(
        string subject,
        Evidence evidence,
        IEnumerable<CodeProject> programs
    )
    {
        var work = programs
            .SelectMany(program => program.Entries)
            .Where(entry =>
                entry is { Kind: EntryKind.Consumer or EntryKind.Job or EntryKind.Background, When.IsEmpty: true, At: not null }
            )
            .MinBy(entry => entry.Kind);
        if (work is null)
        {
            yield break;
        }

        var problem = $"{subject} without requests. '{work.Name}' then stops until the next request.";
        yield return new(DefectKind.NoWakeUpForBackgroundWork, problem, KeepOneInstanceOrAddRule, [evidence, work.At!])
        {
            Premise =
                work.Kind == EntryKind.Consumer
                    ? null
                    : new(PremiseKind.Behavior, $"'{work.Name}' must run while there are no requests", PremiseBasis.Unknown)
                    {
                        Id = PremiseCode.RunsWhenIdle.FormatId(work.Name),
                    },
        };
    }
}
