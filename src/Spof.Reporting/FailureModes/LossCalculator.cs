using Spof.Analysis;

namespace Spof.Reporting;

/// <summary>Measures and describes a part of the primary function. "Ranking" in docs/analysis.md explains the weights.</summary>
internal sealed class LossCalculator
{
    private const double JobWeight = 0.5;

    private const double BlockedStartupWeight = 0.1;
    private const double SignInWeight = 0.5;
    private const int MaxNameLength = 22;

    private readonly Dictionary<PrimaryRoute, double> _weights = [];
    private readonly Dictionary<(string ServiceId, bool IsJob), int> _sizes;
    private readonly double _totalWeight;
    private readonly int _routeCount;
    private readonly bool _isWholeSystem;

    /// <param name="routes">All routes and jobs of the primary function.</param>
    /// <param name="isWholeSystem">False if other deployments are analyzed too.</param>
    public LossCalculator(List<PrimaryRoute> routes, bool isWholeSystem)
    {
        var groups = routes.GroupBy(GetGroup).ToList();
        var knownSizes = groups
            .Where(g => !g.Key.IsJob && g.First().IsCounted)
            .Select(g => Math.Sqrt(g.Count()))
            .DefaultIfEmpty(1)
            .ToList();

        // A service with unknown routes has the average size, but all of them together weigh no more than the others.
        var typicalSize = knownSizes.Sum() / Math.Max(knownSizes.Count, groups.Count(g => !g.First().IsCounted));
        foreach (var group in groups)
        {
            // The square root keeps one large API from outweighing all other services.
            var size = group.First().IsCounted ? Math.Sqrt(group.Count()) : typicalSize;
            var weight = group.Key.IsJob ? size * JobWeight : size;
            foreach (var route in group)
            {
                _weights[route] = weight / group.Count();
            }
        }

        _sizes = groups.ToDictionary(group => group.Key, group => group.Count());
        _totalWeight = _weights.Values.Sum();
        _routeCount = routes.Count(route => route.IsCounted && !route.IsJob);
        _isWholeSystem = isWholeSystem;
    }

    /// <summary>Returns what is lost without a component.</summary>
    /// <param name="uses">How each affected route depends on it. Must not be empty.</param>
    /// <param name="kind">Its kind, if known. Without an identity provider, routes keep working, but nobody can sign in.</param>
    public Loss Calculate(Dictionary<PrimaryRoute, DependencyKind> uses, ComponentKind? kind)
    {
        var byKind = uses.ToLookup(use => use.Value, use => use.Key);
        List<PrimaryRoute> required = [.. byKind[DependencyKind.Required]];
        List<PrimaryRoute> possible = [.. byKind[DependencyKind.Possible]];
        List<PrimaryRoute> blocked = [.. byKind[DependencyKind.Startup]];

        var signIn = kind == ComponentKind.IdentityProvider ? Sum(uses.Keys) * SignInWeight : 0;
        if (signIn > Sum(required))
        {
            return new("sign-in", signIn / _totalWeight, signIn);
        }

        var text = (required.Count, possible.Count) switch
        {
            (> 0, _) => Describe(required, mayBeMore: possible.Exists(route => !route.IsJob)),
            (_, > 0) => "maybe " + Describe(possible, mayBeMore: false),
            _ => "restart of " + DescribeServices(blocked),
        };
        var weight = Sum(required) + (Sum(possible) * EstimateLikelihood(kind, possible)) + (Sum(blocked) * BlockedStartupWeight);
        return new(text, weight / _totalWeight, weight);
    }

    private static (string ServiceId, bool IsJob) GetGroup(PrimaryRoute route) => (route.Service.Id, route.IsJob);

    private static string DescribeServices(List<PrimaryRoute> routes)
    {
        var names = routes.DistinctBy(route => route.Service.Id).Select(route => route.Service.Name).ToList();
        return names is [{ Length: <= MaxNameLength } only] ? only : Phrases.FormatCount(names.Count, "service", "services");
    }

    private double Sum(IEnumerable<PrimaryRoute> routes) => routes.Sum(route => _weights[route]);

    private string Describe(List<PrimaryRoute> lost, bool mayBeMore)
    {
        if (lost.Count == _weights.Count)
        {
            return _isWholeSystem ? "everything" : "all of " + DescribeServices(lost);
        }

        var requests = lost.FindAll(route => !route.IsJob);
        if (requests.Count == 0 && mayBeMore)
        {
            return "jobs, maybe routes";
        }

        if (requests.Count == 0)
        {
            return lost.TrueForAll(job => job.IsCounted)
                ? Phrases.FormatCount(lost.Count, "job", "jobs")
                : "jobs of " + DescribeServices(lost);
        }

        var serviceCount = _sizes.Keys.Count(group => !group.IsJob);
        var lostServiceCount = requests.DistinctBy(GetGroup).Count();
        var routes = requests.FindAll(route => route.IsCounted);
        if (AreWholeServices(requests) && (routes.Count < requests.Count || routes.Count == _routeCount))
        {
            return lostServiceCount switch
            {
                _ when lostServiceCount == serviceCount => "all routes",
                1 => "all of " + DescribeServices(requests),
                _ => $"{lostServiceCount} of {serviceCount} services",
            };
        }

        return routes switch
        {
            [] => "part of " + DescribeServices(requests),
            _ when mayBeMore => $"{routes.Count}+ of {_routeCount} routes",
            [{ Route.Name: { Length: <= MaxNameLength } name }] when requests.Count == 1 => name,
            _ => $"{routes.Count} of {_routeCount} routes",
        };
    }

    private bool AreWholeServices(IEnumerable<PrimaryRoute> routes) =>
        routes.CountBy(GetGroup).All(group => group.Value == _sizes[group.Key]);

    /// <summary>Returns the part, from 0 to 1, with which the routes count that may need a component.</summary>
    private double EstimateLikelihood(ComponentKind? kind, List<PrimaryRoute> routes)
    {
        // If nearly all routes of a service may need it, the cause is a call that could not be followed, not a call of it.
        var isUntraced = routes.Count >= 0.8 * routes.Select(GetGroup).Distinct().Sum(group => _sizes[group]);
        return kind switch
        {
            ComponentKind.Database => 0.6,
            { } known when known.IsStore() => 0.2,
            _ => isUntraced ? 0.01 : 0.2,
        };
    }
}
