using Spof.Analysis.Calls;
using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;
using Spof.Text;

namespace Spof.Analysis;

/// <summary>
/// Finds the dependencies of routes. It reads the graphs that <see cref="WhatIf"/> simulates, so a route requires a component
/// exactly when the failure of that component takes the route down. Overload after a failure is not a dependency.
/// </summary>
public sealed class DependencyResolver
{
    private readonly TargetIndex _index;
    private readonly Lazy<Walk[]> _walks;
    private readonly ILookup<int, (UnlinkedEndpoint Endpoint, EndpointUse Use)> _unresolved;
    private readonly Dictionary<int, List<RouteDependency>> _byComponent = [];

    public DependencyResolver(DeploymentTarget target)
    {
        _index = new TargetIndex(target);
        _walks = new(CreateWalks);
        _unresolved = target
            .Unlinked.Where(u => !u.IsProject)
            .SelectMany(u => u.GetUses(), (endpoint, use) => (endpoint, use))
            .ToLookup(u => _index.IndexOf(u.use.ComponentId));
    }

    /// <summary>The services of the target.</summary>
    public ServiceMap Services => _index.Services;

    /// <summary>Returns the dependencies of a route, strongest and nearest first, without its own service.</summary>
    public ImmutableArray<RouteDependency> Resolve(Service service, ServiceRoute route) =>
        [
            .. route
                .ComponentIds.SelectMany(id =>
                    _byComponent.GetOrAdd(_index.IndexOf(id), component => [.. FindDependencies(component)])
                )
                .Where(dependency => dependency.ComponentId != service.Id)
                .OrderByDescending(dependency => dependency.Kind)
                .DistinctBy(dependency => dependency.ComponentId ?? dependency.Name),
        ];

    private Walk[] CreateWalks()
    {
        Mode[] serving = _index.WritesAsItReads ? [Mode.Read] : [Mode.Read, Mode.Write];
        DependencyKind[] kinds = [DependencyKind.Required, DependencyKind.Possible, DependencyKind.Soft];
        return
        [
            .. serving.SelectMany(mode => kinds.Zip(Scenario.GraphsOf(_index, mode), (kind, graph) => new Walk(kind, graph))),
            new Walk(DependencyKind.Startup, FunctionGraphBuilder.Build(_index, Mode.Start, Reading.Favourable)),
        ];
    }

    private IEnumerable<RouteDependency> FindDependencies(int start)
    {
        foreach (var walk in _walks.Value)
        {
            List<int> required = [.. walk.FindRequired(start)];
            foreach (
                var component in required.Select(number => _index.Components[number]).Where(c => c.Kind != ComponentKind.Route)
            )
            {
                yield return new(component.Name, component.Id, walk.Kind);
            }

            // An unresolved address behind one alternative may lead to what another alternative requires.
            foreach (var number in walk.Kind == DependencyKind.Possible ? walk.FindReachable(start) : required)
            {
                foreach (var (endpoint, use) in _unresolved[number])
                {
                    if (GetKind(walk.Kind, use, _index.Background[number]) is { } kind)
                    {
                        yield return new(endpoint.Describe(), null, kind);
                    }
                }
            }
        }
    }

    /// <summary>
    /// Combines the dependency kind of the path to a caller with the caller's use of an unresolved address.
    /// Returns null when the route does not use the address.
    /// </summary>
    private static DependencyKind? GetKind(DependencyKind path, EndpointUse use, BackgroundWork.Role background)
    {
        if (path == DependencyKind.Startup)
        {
            return use.Strength == Strength.Hard && (use.Phase & (Phase.Startup | Phase.Request)) != 0 ? path : null;
        }

        if (!OpenWays.IsOnTheWay(Strength.Hard, use.Phase, background))
        {
            return null;
        }

        var own = use.Strength switch
        {
            Strength.Hard => DependencyKind.Required,
            Strength.Unknown => DependencyKind.Possible,
            _ => DependencyKind.Soft,
        };
        return own < path ? own : path;
    }

    private sealed record Walk(DependencyKind Kind, FunctionGraph Graph)
    {
        private Propagation? _propagation;

        /// <summary>Returns the components whose failure takes down the given one, nearest first.</summary>
        public IEnumerable<int> FindRequired(int component)
        {
            var start = GetFunction(component);
            var direct = Reach(start, withAlternatives: false);

            // One of several alternatives is not required, but something that all of them require is.
            var behindAlternatives = Reach(start, withAlternatives: true)
                .Except(direct)
                .Where(candidate => TakesDown(candidate, start));
            return direct.Concat(behindAlternatives);
        }

        /// <summary>Returns the components that the given one depends on, alternatives included.</summary>
        public List<int> FindReachable(int component) => Reach(GetFunction(component), withAlternatives: true);

        private int GetFunction(int component) => Graph.Mode == Mode.Read ? component : Graph.PrimaryOf[component];

        private bool TakesDown(int component, int function)
        {
            _propagation ??= new Propagation(Graph);
            _propagation.Run([component, Graph.PrimaryOf[component]]);
            return _propagation.IsDown(function);
        }

        private List<int> Reach(int start, bool withAlternatives)
        {
            var seen = new HashSet<int> { start };
            var functions = new List<int> { start };
            for (var next = 0; next < functions.Count; next++)
            {
                var function = functions[next];
                var children = Graph.NeedChild[Graph.NeedStart[function]..Graph.NeedStart[function + 1]].AsEnumerable();
                if (withAlternatives)
                {
                    var gates = Graph.GateChildStart[Graph.GateStart[function]]..Graph.GateChildStart[
                        Graph.GateStart[function + 1]
                    ];
                    children = children.Concat(Graph.GateChild[gates]);
                }

                functions.AddRange(children.Where(seen.Add));
            }

            return [.. functions.Select(f => Graph.ComponentOf[f]).Distinct()];
        }
    }
}
