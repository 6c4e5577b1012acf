using System.Text.RegularExpressions;
using Spof.Analysis.Findings;
using Spof.Proving.Planning;
using Spof.Proving.Requests;
using Spof.Shared;

namespace Spof.Proving.Running;

/// <summary>Reads from the scan's records of state in what the copies of a program may differ.</summary>
internal sealed partial class InstancePredictions(ProofPlan plan, PlannedProgram program)
{
    private readonly List<LocalState> _states = LocalStateFinder.FindAll(
        plan.System,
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

    private static string GetResource(string route) => ResourceRegex.Match(route).Groups[1].Value;

    /// <summary>Matches the first segment of a path that is not "api", a version or a parameter.</summary>
    [GeneratedRegex(@"/(?!api(?:/|$)|v[\d{]|\{)([^/]+)", RegexOptions.IgnoreCase)]
    private static partial Regex ResourceRegex { get; }
}
