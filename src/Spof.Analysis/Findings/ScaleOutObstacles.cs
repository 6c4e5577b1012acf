using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>Lists what keeps a component from running a second instance, for the advice, the gate, fixes and proofs.</summary>
/// <param name="system">The system that contains the component.</param>
public sealed class ScaleOutObstacles(SystemModel system)
{
    private readonly ComponentProjects _code = new(system.Projects);

    private UseIndex Uses => field ??= new(system);

    private CodePremises Premises => field ??= new(system);

    /// <summary>Returns the obstacles of a component down to a weight, the firmest first.</summary>
    public List<ScaleOutObstacle> Find(Component component, ObstacleWeight least)
    {
        var projects = _code.GetProjects(component);
        var holders = projects.SelectMany(project => project.State).Where(state => state.IsCritical).ToList();
        var known = FindKnown(component, projects, holders);
        if (least == ObstacleWeight.Known)
        {
            return known;
        }

        var reported = FindReported(component, projects, holders);
        var others = reported
            .Concat(FindUnclusteredJobs(component, projects))
            .Concat(component.PossibleScaleOutBlockers.Select(blocker => new ScaleOutObstacle(blocker, ObstacleWeight.Possible)))
            .Concat(holders.Select(state => FromState(state, ObstacleWeight.Tolerated)))
            .Concat(FindHubs(projects))
            .OrderBy(obstacle => obstacle.Weight);
        return [.. known.Select(AddFinding).Concat(others).DistinctBy(GetKey).Where(obstacle => obstacle.Weight <= least)];

        ScaleOutObstacle AddFinding(ScaleOutObstacle obstacle) =>
            obstacle with
            {
                Finding = reported.Find(other => GetKey(other) == GetKey(obstacle))?.Finding,
            };
    }

    /// <summary>Returns everything that is known to need a change before a second instance can run.</summary>
    internal ScaleOutBlocker[] GetBlockers(Component component) =>
        [.. Find(component, ObstacleWeight.Known).Select(o => o.Blocker)];

    /// <summary>Returns true if a second instance needs a change of the design. A lock around a migration is none.</summary>
    internal bool IsStateful(Component component) =>
        GetBlockers(component).Any(blocker => blocker.Kind != ScaleOutBlockerKind.Migration);

    /// <inheritdoc cref="ComponentProjects.GetProjects"/>
    public CodeProject[] GetProjects(Component component) => _code.GetProjects(component);

    /// <summary>One call can cause the obstacles of two rules, as AddSession does with its cache and its keys.</summary>
    private static (SourcePosition? At, string? RuleId, string? Name) GetKey(ScaleOutObstacle obstacle) =>
        (
            obstacle.Blocker.At,
            obstacle.State is null ? obstacle.RuleId : null,
            obstacle.Blocker.At is null ? obstacle.Blocker.Name : null
        );

    private static ScaleOutObstacle FromState(StateHolder state, ObstacleWeight weight) =>
        new(CodePremises.CreateBlocker(state), weight) { State = state };

    private static List<ScaleOutObstacle> FindKnown(Component component, CodeProject[] projects, List<StateHolder> holders)
    {
        var hasOwnVolume = component is { Kind: ComponentKind.Workload, Relocation: RelocationPolicy.WithVolume };
        ScaleOutBlocker[] volume = hasOwnVolume ? [new("the data on its volume")] : [];
        return
        [
            .. holders
                .Where(s =>
                    !s.IsAlternative && (s.RegisteredBy.IsEmpty || projects.Any(p => s.RegisteredBy.Contains(p.AssemblyName)))
                )
                .Select(state => FromState(state, ObstacleWeight.Known))
                .UnionBy(
                    component.ScaleOutBlockers.Concat(volume).Select(b => new ScaleOutObstacle(b, ObstacleWeight.Known)),
                    o => o.Blocker.Key
                ),
        ];
    }

    /// <summary>
    /// Hangfire and Azure Functions run a job once through their store, and a store in memory has a finding of its own.
    /// Quartz.NET also requires clustering, and Coravel has no store.
    /// </summary>
    private static IEnumerable<ScaleOutObstacle> FindUnclusteredJobs(Component component, CodeProject[] projects)
    {
        var libraries = projects.SelectMany(project => project.Packages).Select(id => id.Split('.')[0]).ToHashSet();
        var isUnclustered =
            libraries.Contains("Coravel")
            || (libraries.Contains("Quartz") && !projects.Any(project => project.UsesQuartzClustering));
        return from project in projects
            where isUnclustered && component.Projects.Contains(project.Id)
            from entry in project.Entries
            where entry.Kind == EntryKind.Job
            select new ScaleOutObstacle(
                new(entry.Name, ScaleOutBlockerKind.Timer) { At = entry.At?.At },
                ObstacleWeight.Suspected
            )
            {
                Explanation = $"It runs the {entry.Name}, which a second instance may repeat. Use a clustered job store.",
            };
    }

    /// <summary>Session affinity is a setting of the deployment, which a fix adds with the second instance.</summary>
    private static IEnumerable<ScaleOutObstacle> FindHubs(CodeProject[] projects) =>
        from endpoint in projects.Select(project => project.AffinityEndpoint).OfType<Evidence>()
        select new ScaleOutObstacle(
            new("the connections of a hub") { At = endpoint.At, RuleId = RuleIds.MissingSessionAffinity },
            ObstacleWeight.Tolerated
        );

    private List<ScaleOutObstacle> FindReported(Component component, CodeProject[] projects, List<StateHolder> holders) =>
        [
            .. from finding in system.CodeFindings
            where finding.Rule.IsAboutInstances && projects.Any(project => project.Id == finding.ProjectId)
            let blocker = Premises.CreateBlocker(finding)
            select new ScaleOutObstacle(blocker, Weigh(finding, component))
            {
                Finding = finding,
                State = holders.Find(state => state.Evidence.FirstOrDefault()?.At == blocker.At),
                Explanation = finding.Message,
            },
        ];

    private ObstacleWeight Weigh(CodeFinding finding, Component component)
    {
        var isHarmless = finding is { IsOnSharedVolume: true } or { Properties.WorksOnEachInstance: true, IsReplicated: false };
        if (
            isHarmless
            || finding is not { Stated: null, Properties.IsInUnusedClass: false }
            || Uses.Find(finding) is { IsRefuted: true }
        )
        {
            return ObstacleWeight.Tolerated;
        }

        var results = component.Projects.Select(programId => Uses.GetReachability(finding, programId)).ToList();
        return results.Contains(Reachability.Reached) ? ObstacleWeight.Suspected
            : results.Contains(Reachability.Unknown) ? ObstacleWeight.Possible
            : ObstacleWeight.Tolerated;
    }
}
