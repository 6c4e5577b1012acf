using System.Text.RegularExpressions;
using Spof.Analysis.Findings;
using Spof.Proving.Planning;
using Spof.Proving.Requests;
using Spof.Shared;

namespace Spof.Proving.Running;

/// <summary>Reads from the scan's records of state in what the copies of a program may differ.</summary>
internal sealed partial class InstancePredictions(ProofPlan plan, PlannedProgram program)
{
    private readonly List<LocalState> _states = ListStates(
        new(plan.System),
        plan.Target.Components.First(c => c.Id == program.ComponentId)
    );

    /// <summary>Gets the work at startup that two copies must not do at once; null if there is none.</summary>
    public LocalState? Migration => _states.Find(state => state.Subject == RuleSubject.Migration);

    /// <summary>Returns true if two routes are about the same kind of resource, as GET /api/carts/{id} and POST /api/carts are.</summary>
    public static bool AreRelated(string route, string other) =>
        GetResource(route).Equals(GetResource(other), StringComparison.OrdinalIgnoreCase);

    /// <summary>Returns the data that a request may read and that each instance keeps to itself; null if there is none.</summary>
    public LocalState? FindData(PlannedRequest request)
    {
        // The transports of a hub are no routes.
        if (request.Entry is null && _states.Find(state => state.RuleId == RuleIds.MissingSessionAffinity) is { } connections)
        {
            return connections;
        }

        var data = _states.Where(state =>
            state
                is {
                    Subject: RuleSubject.Memory or RuleSubject.State or RuleSubject.Files,
                    RuleId: not (RuleIds.LocalDataProtectionKeys or RuleIds.InMemorySession)
                }
        );
        return data.Where(state => state.Routes.IsEmpty || state.Routes.Any(other => AreRelated(request.RouteName, other)))
            .MaxBy(state => (state.Routes.Contains(request.RouteName), !state.Routes.IsEmpty));
    }

    /// <summary>Returns the state without which a copy cannot use the cookies of another; null if there is none.</summary>
    /// <param name="status">The status with which the copy answered.</param>
    public LocalState? FindCookieState(int? status)
    {
        var keys = _states.Find(state => state.RuleId == RuleIds.LocalDataProtectionKeys);
        var sessions = _states.Find(state => state.RuleId == RuleIds.InMemorySession);
        return status is >= 300 and <= 403 ? keys ?? sessions : sessions ?? keys;
    }

    /// <summary>Notes, accepted risks and what the platform shares count, because two copies on one machine show them too.</summary>
    private static List<LocalState> ListStates(ScaleOutObstacles obstacles, Component component)
    {
        var projects = obstacles.GetProjects(component);
        var states =
            from obstacle in obstacles.Find(component, ObstacleWeight.Tolerated)
            let ruleId = obstacle.Finding?.RuleId ?? (obstacle.State is null ? obstacle.RuleId : RuleIds.CriticalState)
            where ruleId is not null
            select new LocalState(
                obstacle.Blocker.Name,
                ruleId,
                GetSubject(obstacle),
                obstacle.Blocker.At,
                GetRoutes(obstacle.State, projects)
            );
        return [.. states.DistinctBy(state => state.Name)];
    }

    private static RuleSubject GetSubject(ScaleOutObstacle obstacle) =>
        obstacle switch
        {
            { Finding: { } finding } => finding.Rule.Subject,
            { State: not null } => RuleSubject.Memory,
            { Blocker.Kind: ScaleOutBlockerKind.Migration } => RuleSubject.Migration,
            { Blocker.Kind: ScaleOutBlockerKind.State, RuleId: not RuleIds.MissingSessionAffinity } => RuleSubject.State,
            _ => RuleSubject.Other,
        };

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

    private static string GetResource(string route) => ResourceRegex.Match(route).Groups[1].Value;

    /// <summary>Matches the first segment of a path that is not "api", a version or a parameter.</summary>
    [GeneratedRegex(@"/(?!api(?:/|$)|v[\d{]|\{)([^/]+)", RegexOptions.IgnoreCase)]
    private static partial Regex ResourceRegex { get; }
}
