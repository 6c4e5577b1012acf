namespace Spof.Analysis.Findings;

/// <summary>Finds the components that only the scheduled jobs inside of programs call.</summary>
internal sealed class ScheduledJobCalls(DeploymentTarget target)
{
    private readonly ILookup<string, EntryKind> _callerKindsByClient = target
        .Programs.SelectMany(program => program.Entries)
        .SelectMany(entry => entry.Needs, (entry, use) => (entry.Kind, Use: use))
        .Where(call => call.Use.Level > DependencyStrength.Soft)
        .ToLookup(call => call.Use.Dependency, call => call.Kind, StringComparer.Ordinal);

    public bool IsCalledOnlyByJobs(Component component)
    {
        var calls = target
            .Dependencies.Where(d => d.Strength == DependencyStrength.Hard && d.Targets.Contains(component.Id))
            .ToList();
        return calls.Count > 0 && calls.TrueForAll(IsCallOfJob);
    }

    private bool IsCallOfJob(Dependency dependency) =>
        dependency.CodeDependencyIds.SelectMany(id => _callerKindsByClient[id]).Distinct().ToArray() is [EntryKind.Job];
}
