using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>Lists the records of state from which a scan predicts how two instances of a program differ.</summary>
public static class LocalStateFinder
{
    /// <summary>
    /// Returns the state and the work of a component's code. That includes notes, accepted risks and what the platform shares,
    /// because two copies on one machine show them too.
    /// </summary>
    public static List<LocalState> FindAll(SystemModel system, Component component)
    {
        var projects = new CriticalStateFinder(system.Projects).GetProjects(component);
        var holders = projects.SelectMany(project => project.State).Where(state => state.IsCritical).ToList();
        var premises = new CodePremises(system);
        var reported =
            from finding in system.CodeFindings
            where finding.Rule.IsAboutInstances && projects.Any(project => project.Id == finding.ProjectId)
            let blocker = premises.CreateBlocker(finding)
            let holder = holders.Find(state => state.Name == blocker.Name)
            select new LocalState(blocker.Name, finding.RuleId, finding.Rule.Subject, blocker.At, GetRoutes(holder, projects));
        var held = holders.Select(state => new LocalState(
            state.Name,
            RuleIds.CriticalState,
            RuleSubject.Memory,
            state.Evidence.FirstOrDefault()?.At,
            GetRoutes(state, projects)
        ));

        // These have no finding while one instance runs.
        var latent =
            from blocker in component.ScaleOutBlockers.Concat(component.PossibleScaleOutBlockers)
            where blocker is { RuleId: not null, Kind: ScaleOutBlockerKind.State or ScaleOutBlockerKind.Migration }
            let subject = blocker.Kind == ScaleOutBlockerKind.State ? RuleSubject.State : RuleSubject.Migration
            select new LocalState(blocker.Name, blocker.RuleId!, subject, blocker.At, []);
        var connections =
            from project in projects
            where project.AffinityEndpoint is not null
            select new LocalState(
                "the connections of a hub",
                RuleIds.MissingSessionAffinity,
                RuleSubject.Other,
                project.AffinityEndpoint!.At,
                []
            );
        return [.. reported.UnionBy(held.Concat(latent).Concat(connections), state => state.Name)];
    }

    /// <summary>Returns the routes that read or write the state; none unless a route is known to read it.</summary>
    private static ImmutableArray<string> GetRoutes(StateHolder? state, CodeProject[] projects)
    {
        var entries = projects.SelectMany(project => project.Entries).Where(entry => entry.Kind == EntryKind.Route).ToList();
        return Find(state?.Reader) is [_, ..] readers ? [.. readers, .. Find(state!.Writer)] : [];

        // A handler is named by its route, by the end of its route in a group, or by its class and method.
        List<string> Find(string? handler) =>
            [
                .. from entry in entries
                where
                    handler?.Split('*') is [var method, var end]
                        ? entry.Name.StartsWith(method, StringComparison.Ordinal)
                            && entry.Name.EndsWith(end.TrimEnd('/'), StringComparison.Ordinal)
                        : handler == entry.Name
                            || handler?.Split('.')[0] == Path.GetFileNameWithoutExtension(entry.At?.At.Path ?? "")
                select entry.Name,
            ];
    }
}
