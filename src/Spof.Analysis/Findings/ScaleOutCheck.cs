using Spof.Libraries;

namespace Spof.Analysis.Findings;

/// <summary>Checks whether a program can run a second instance without harm.</summary>
/// <param name="system">The system that contains the program.</param>
internal sealed class ScaleOutCheck(SystemModel system)
{
    private readonly ScaleOutObstacles _obstacles = new(system);

    /// <summary>Returns the state, keys and timers in the process. A note counts, but accepted or unused code does not.</summary>
    public IEnumerable<ScaleOutObstacle> FindObstacles(Component component) =>
        from obstacle in _obstacles.Find(component, ObstacleWeight.Suspected)
        select obstacle with
        {
            Blocker = obstacle.Blocker with { At = obstacle.Blocker.At ?? component.Evidence.FirstOrDefault()?.At },
        };

    /// <summary>Returns the hub or Blazor endpoint of a program that needs session affinity; null if there is none.</summary>
    public Evidence? FindAffinityEndpoint(Component component) =>
        _obstacles
            .GetProjects(component)
            .Select(project => project.AffinityEndpoint)
            .FirstOrDefault(endpoint => endpoint is not null);

    /// <summary>Returns true for a gap in a project file or a source file of the projects, such as a reference to an F# project.</summary>
    private static bool HidesCode(Gap gap, CodeProject[] projects) =>
        gap is { Kind: not GapKind.Note, Subject: GapSubject.Input or GapSubject.ProjectStatement, At.Path: var path }
        && projects.Any(project =>
            path == project.Path
            || (
                Path.GetExtension(path) is ".cs" or ".razor"
                && path.StartsWith(project.Path[..(project.Path.LastIndexOf('/') + 1)], StringComparison.Ordinal)
            )
        );

    /// <summary>Returns, in sentences, what may make a second instance harmful although no obstacle is known.</summary>
    /// <param name="component">The component.</param>
    /// <param name="removed">The obstacles that edits have removed.</param>
    /// <param name="hasAffinity">True if an edit has enabled session affinity.</param>
    /// <param name="passedRuns">The runs in which two instances of the present code have started together and given the same answers.</param>
    public IEnumerable<string> DescribeUnchecked(
        Component component,
        List<ScaleOutBlocker> removed,
        bool hasAffinity,
        List<InstanceRun> passedRuns
    )
    {
        if (component is { Projects.IsEmpty: true, Kind: ComponentKind.Workload })
        {
            yield return $"The code of '{component.Name}' was not scanned. Check that it keeps no state, keys or timers in the process, and does not migrate at startup.";
        }

        var projects = _obstacles.GetProjects(component);
        foreach (var program in projects.Where(project => component.Projects.Contains(project.Id)))
        {
            var run = passedRuns.Find(passed => passed.Project == program.Id);
            foreach (var reason in DescribeUncheckedWork(program, removed, isTested: run is not null))
            {
                yield return reason;
            }

            if (DescribeProcessLocalUses(program, projects, hasTriedAllRoutes: run?.UntriedRoutes == 0) is [_, ..] uses)
            {
                yield return $"Check that it does not rely on being the only process. It has {Phrases.FormatAll(uses)}.";
            }

            if (CodePremises.FindOwnMissingPackages(program.AssemblyName, projects) is [_, ..] missing)
            {
                yield return $"The code of {Phrases.FormatList(missing, maxShown: 2)} was not read. Restore the packages to check it.";
            }
        }

        foreach (var part in component.UncheckedParts)
        {
            yield return part;
        }

        if (system.Gaps.FirstOrDefault(gap => HidesCode(gap, projects)) is { } unread)
        {
            yield return $"Check the code that the scan did not read ({unread.At}): {unread.Reason}";
        }

        var obstacles = _obstacles.Find(component, ObstacleWeight.Tolerated);
        foreach (
            var blocker in obstacles.Where(o => o.Weight == ObstacleWeight.Possible).Select(o => o.Blocker).DistinctBy(b => b.Key)
        )
        {
            yield return $"Another program uses {blocker.Name} at {blocker.At}. Check that '{component.Name}' does not.";
        }

        if (obstacles.Find(obstacle => obstacle.Finding is { IsOnSharedVolume: true, Stated: null }) is { } files)
        {
            yield return $"Check that the files of {files.Blocker.At} are on the shared volume.";
        }

        if (!hasAffinity && FindAffinityEndpoint(component) is { } hub)
        {
            yield return $"Check that the load balancer has session affinity, which {hub.At} requires.";
        }
    }

    /// <summary>Describes the work that each instance does without a request, and that no rule has recognized.</summary>
    private IEnumerable<string> DescribeUncheckedWork(CodeProject program, List<ScaleOutBlocker> removed, bool isTested)
    {
        var entries = GetConfiguredEntries(program);
        if (
            entries.TrueForAll(entry => entry.Kind == EntryKind.Startup)
            || system.Gaps.Any(gap => gap.IsOverLimit && gap.At.Path == program.Path)
        )
        {
            yield return $"The entry points of {program.AssemblyName} are not all known. Check that two instances do not repeat its work.";
        }

        var guarded = removed.Where(blocker => blocker.Kind == ScaleOutBlockerKind.Timer).Select(blocker => blocker.Name);
        var workers = entries
            .Where(entry => entry.Kind == EntryKind.Background && (entry.GetUnresolvedWork().Any() || entry.Needs.Any(MayWrite)))
            .Select(GetTypeName)
            .Except(guarded)
            .ToList();
        if (workers.Count > 0)
        {
            yield return $"Each instance runs {Phrases.FormatList(workers)}. Check that this repeats no work.";
        }

        if (
            isTested
            && entries.Where(entry => entry.Kind.IsBackground()).Select(GetTypeName).Except(workers).ToList() is [_, ..] untried
        )
        {
            yield return $"The run did not exercise {Phrases.FormatList(untried)}.";
        }

        var startupWrite = entries
            .Where(entry => entry.Kind == EntryKind.Startup)
            .SelectMany(entry => entry.Needs)
            .FirstOrDefault(call => MayWrite(call) && !call.IsLibraryUse && IsDatabase(call));
        if (
            !isTested
            && startupWrite is { Chain: [.., var write] }
            && !removed.Exists(blocker => blocker.Kind == ScaleOutBlockerKind.Migration)
        )
        {
            yield return $"Each instance may write to the database at startup ({write.At}). Check that two can do so at the same time.";
        }
    }

    private static string[] DescribeProcessLocalUses(CodeProject program, CodeProject[] projects, bool hasTriedAllRoutes) =>
        [
            .. projects
                .SelectMany(project => project.ProcessLocalUses)
                .Where(use => program.ReachedCode.FindRange(use.At) is not { IsDead: true })
                .Where(use => !(hasTriedAllRoutes && use.IsRequestMemory))
                .DistinctBy(use => use.Description)
                .Select(use => $"{use.Description} ({use.At})"),
        ];

    private static bool MayWrite(ProgramEntryDependency call) => call.Access.HasFlag(AccessModes.Write);

    private bool IsDatabase(ProgramEntryDependency call) =>
        system
            .Projects.SelectMany(project => project.Dependencies)
            .Any(client => client.Id == call.Dependency && Server.FindByName(client.Technology)?.Kind == ServerKind.Database);

    private static string GetTypeName(ProgramEntry worker) => worker.Name.Split(' ', 2)[^1];

    private List<ProgramEntry> GetConfiguredEntries(CodeProject program) =>
        [
            .. system
                .AnalyzedTargets.SelectMany(target => target.Programs)
                .Where(deployed => deployed.Id == program.Id)
                .DefaultIfEmpty(program)
                .SelectMany(deployed => deployed.Entries)
                .DistinctBy(entry => entry.Name),
        ];
}
