using Spof.Libraries;

namespace Spof.Analysis.Findings;

/// <summary>Something that makes a second instance of a program harmful.</summary>
/// <param name="Refusal">What it is, and where.</param>
/// <param name="Blocker">Its kind, and the code rule whose fix may remove it; null for a scheduled job.</param>
/// <param name="Fix">How to remove it by hand; null if the reason says so.</param>
internal sealed record ScaleOutObstacle(Refusal Refusal, ScaleOutBlocker? Blocker = null, string? Fix = null)
{
    public string? RuleId => Blocker?.RuleId;

    /// <summary>Returns the obstacle with the reason why its code fix was refused, or else with its advice.</summary>
    public Refusal Describe(Refusal? refusedFix = null) =>
        Refusal with
        {
            Reason = $"{Refusal.Reason} {refusedFix?.Reason ?? Fix}".TrimEnd(),
        };
}

/// <summary>Checks whether a program can run a second instance without harm.</summary>
/// <param name="system">The system that contains the program.</param>
internal sealed class ScaleOutCheck(SystemModel system)
{
    private readonly CriticalStateFinder _state = new(system.Projects);

    /// <summary>Returns the state, keys and timers in the process. A note counts, but accepted or unused code does not.</summary>
    public IEnumerable<ScaleOutObstacle> FindObstacles(Component component)
    {
        var projects = _state.GetProjects(component);
        var blockers = _state.GetScaleOutBlockers(component).Select(blocker => Describe(component, blocker)).ToList();
        var premises = new CodePremises(system);
        var stateFindings =
            from finding in FindStateFindings(component)[Reachability.Reached]
            where IsObstacle(finding)
            select new ScaleOutObstacle(
                new(finding.Message, finding.Evidence.FirstOrDefault()?.At),
                premises.CreateBlocker(finding)
            );
        var timers =
            from project in projects
            where component.Projects.Contains(project.Id) && HasUnclusteredScheduler(projects)
            from entry in project.Entries
            where entry.Kind == EntryKind.Job
            select new ScaleOutObstacle(
                new($"It runs the {entry.Name}, which a second instance may repeat. Use a clustered job store.", entry.At?.At)
            );

        // One call can cause two obstacles, as AddSession does with its cache and its keys.
        var ownState = blockers.Where(obstacle => obstacle.RuleId is null).Select(obstacle => obstacle.Refusal.At).ToHashSet();
        return blockers
            .Concat(stateFindings.Where(obstacle => !ownState.Contains(obstacle.Refusal.At)))
            .Concat(timers)
            .DistinctBy(obstacle => (obstacle.Refusal.At, obstacle.RuleId));
    }

    /// <summary>Returns the hub or Blazor endpoint of a program that needs session affinity; null if there is none.</summary>
    public Evidence? FindAffinityEndpoint(Component component) =>
        _state
            .GetProjects(component)
            .Select(project => project.AffinityEndpoint)
            .FirstOrDefault(endpoint => endpoint is not null);

    /// <summary>Returns the findings about state in the code of a component, by whether it runs that code.</summary>
    private ILookup<Reachability, CodeFinding> FindStateFindings(Component component)
    {
        var uses = new UseIndex(system);
        var projects = _state.GetProjects(component);
        var findings =
            from finding in system.CodeFindings
            where finding.Rule.IsAboutInstances && projects.Any(project => project.Id == finding.ProjectId)
            where finding is { Stated: null, Properties.IsInUnusedClass: false }
            where uses.Find(finding) is not { IsRefuted: true }
            select finding;
        return findings.ToLookup(finding =>
            component
                .Projects.Select(programId => uses.GetReachability(finding, programId))
                .MaxBy(result => (result == Reachability.Reached, result == Reachability.Unknown))
        );
    }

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

    private static bool IsObstacle(CodeFinding finding) =>
        finding is { IsOnSharedVolume: false } and ({ Properties.WorksOnEachInstance: false } or { IsReplicated: true });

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

        var projects = _state.GetProjects(component);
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

        var possible = FindStateFindings(component)[Reachability.Unknown]
            .Where(IsObstacle)
            .Select(new CodePremises(system).CreateBlocker);
        foreach (var blocker in component.PossibleScaleOutBlockers.UnionBy(possible, blocker => blocker.Key))
        {
            yield return $"Another program uses {blocker.Name} at {blocker.At}. Check that '{component.Name}' does not.";
        }

        if (FindStateFindings(component)[Reachability.Reached].FirstOrDefault(finding => finding.IsOnSharedVolume) is { } files)
        {
            yield return $"Check that the files of {files.Evidence[0].At} are on the shared volume.";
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

    /// <summary>
    /// Hangfire and Azure Functions run a job once through their store, and a store in memory has a finding of its own.
    /// Quartz.NET also requires clustering, and Coravel has no store.
    /// </summary>
    private static bool HasUnclusteredScheduler(CodeProject[] projects)
    {
        var libraries = projects.SelectMany(project => project.Packages).Select(id => id.Split('.')[0]).ToHashSet();
        return libraries.Contains("Coravel")
            || (libraries.Contains("Quartz") && !projects.Any(project => project.UsesQuartzClustering));
    }

    private static ScaleOutObstacle Describe(Component component, ScaleOutBlocker blocker)
    {
        var reason = blocker switch
        {
            { Kind: ScaleOutBlockerKind.Migration } => "Two instances would migrate or seed the database at the same time.",
            { Kind: ScaleOutBlockerKind.Identity } => $"A second instance would also use {blocker.Name}.",
            { Kind: ScaleOutBlockerKind.Timer } => $"A second instance would repeat the timer of {blocker.Name}.",
            { UnknownReason: { } unknown } => $"A second instance may not share {blocker.Name}: {unknown}.",
            { Accesses: [var write, var read] } =>
                $"A second instance would not share {blocker.Name}, which {write} writes and {read} reads.",
            _ => $"A second instance would not share {blocker.Name}.",
        };
        return new(
            new(reason, blocker.At ?? component.Evidence.FirstOrDefault()?.At),
            blocker,
            blocker.Fix ?? "Move it to a shared store."
        );
    }
}
