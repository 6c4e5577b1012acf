using Spof.Analysis.Calls;
using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;
using Spof.Shared;

namespace Spof.Analysis;

/// <summary>
/// Finds the dependencies of routes. It reads the graphs that <see cref="FailureSimulator"/> simulates, so a route requires a component
/// exactly when the failure of that component takes the route down. Overload after a failure is not a dependency.
/// </summary>
public sealed class DependencyResolver
{
    private readonly TargetIndex _index;
    private readonly Lazy<DependencySearch[]> _searches;
    private readonly ILookup<int, (UnlinkedEndpoint Endpoint, EndpointUse Use)> _unresolvedUsesByCaller;
    private readonly Dictionary<int, List<RouteDependency>> _dependenciesByComponent = [];

    public DependencyResolver(DeploymentTarget target)
    {
        _index = new TargetIndex(target);
        _searches = new(CreateSearches);
        _unresolvedUsesByCaller = target
            .Unlinked.Where(u => !u.IsProject)
            .SelectMany(u => u.GetUses(), (endpoint, use) => (endpoint, use))
            .ToLookup(u => _index.IndexOf(u.use.ComponentId));
    }

    /// <summary>The services of the target.</summary>
    public ServiceMap Services => _index.Services;

    /// <summary>Returns the dependencies of a route, strongest and nearest first, without its own service.</summary>
    public ImmutableArray<RouteDependency> Resolve(Service service, ServiceRoute route) =>
        [
            .. FindAllUses(service, route)
                .OrderByDescending(dependency => dependency.Kind)
                .GroupBy(dependency => dependency.ComponentId ?? dependency.Name)
                .SelectMany(SelectDistinctUses)
                .OrderByDescending(dependency => dependency.Kind),
        ];

    /// <summary>Returns each way in which a route depends on a component, so that one component can occur several times.</summary>
    internal IEnumerable<RouteDependency> FindAllUses(Service service, ServiceRoute route) =>
        route
            .ComponentIds.SelectMany(id =>
                _dependenciesByComponent.GetOrAdd(_index.IndexOf(id), component => [.. FindComponentDependencies(component)])
            )
            .Where(dependency => dependency.ComponentId != service.Id);

    /// <summary>Keeps the strongest use of a component. A use at startup does not imply a soft call by the route, so both remain.</summary>
    private static IEnumerable<RouteDependency> SelectDistinctUses(IEnumerable<RouteDependency> strongestFirst) =>
        strongestFirst.First().Kind == DependencyKind.Startup
            ? strongestFirst.DistinctBy(use => use.Kind)
            : strongestFirst.Take(1);

    private DependencySearch[] CreateSearches()
    {
        OperationMode[] servingModes = _index.AreReadAndWriteEquivalent
            ? [OperationMode.Read]
            : [OperationMode.Read, OperationMode.Write];
        DependencyKind[] kinds = [DependencyKind.Required, DependencyKind.Possible, DependencyKind.Soft];
        return
        [
            .. servingModes.SelectMany(mode =>
                kinds.Zip(ModeSimulation.BuildGraphs(_index, mode), (kind, graph) => new DependencySearch(kind, graph))
            ),
            new DependencySearch(
                DependencyKind.Startup,
                FunctionGraphBuilder.Build(_index, OperationMode.Start, AnalysisCase.BestCase)
            ),
        ];
    }

    private IEnumerable<RouteDependency> FindComponentDependencies(int componentIndex)
    {
        foreach (var search in _searches.Value)
        {
            List<int> required = [.. search.FindRequired(componentIndex)];
            var requiredComponents = required.Select(index => _index.Components[index]).Where(c => c.Kind != ComponentKind.Route);
            foreach (var component in requiredComponents)
            {
                yield return new(component.Name, component.Id, search.Kind);
            }

            // Calls to unresolved addresses count as dependencies too. Possible dependencies include the calls made by mere
            // alternatives: if A or B suffices and A requires X, then an unresolved call by B may also lead to X.
            var callers = search.Kind == DependencyKind.Possible ? search.FindReachable(componentIndex) : required;
            foreach (var callerIndex in callers)
            {
                foreach (var (endpoint, use) in _unresolvedUsesByCaller[callerIndex])
                {
                    if (GetUnresolvedDependencyKind(search.Kind, use, _index.BackgroundRoles[callerIndex]) is { } kind)
                    {
                        yield return new(endpoint.Describe(), null, kind) { ServerName = endpoint.GetServerName() };
                    }
                }
            }
        }
    }

    /// <summary>
    /// Combines the dependency kind of the path to a caller with the caller's use of an unresolved address.
    /// Returns null when the route does not use the address.
    /// </summary>
    private static DependencyKind? GetUnresolvedDependencyKind(
        DependencyKind pathKind,
        EndpointUse use,
        BackgroundWork.BackgroundRole background
    )
    {
        if (pathKind == DependencyKind.Startup)
        {
            return use.Strength == DependencyStrength.Hard && (use.Phase & (UsagePhases.Startup | UsagePhases.Request)) != 0
                ? pathKind
                : null;
        }

        if (!UnresolvedCallIndex.CanAffectRequests(DependencyStrength.Hard, use.Phase, background))
        {
            return null;
        }

        var useKind = use.Strength switch
        {
            DependencyStrength.Hard => DependencyKind.Required,
            DependencyStrength.Unknown => DependencyKind.Possible,
            _ => DependencyKind.Soft,
        };
        return useKind < pathKind ? useKind : pathKind;
    }

    /// <summary>Finds dependencies of one kind by walking the dependency graph that was built for that kind.</summary>
    private sealed record DependencySearch(DependencyKind Kind, FunctionGraph Graph)
    {
        private FailurePropagation? _propagation;

        /// <summary>Returns the components whose failure takes down the given one, nearest first.</summary>
        public IEnumerable<int> FindRequired(int component)
        {
            var start = GetFunctionIndex(component);
            var direct = CollectReachableComponents(start, withAlternatives: false);

            // One of several alternatives is not required, but something that all of them require is.
            var behindAlternatives = CollectReachableComponents(start, withAlternatives: true)
                .Except(direct)
                .Where(candidate => CanTakeDown(candidate, start));
            return direct.Concat(behindAlternatives);
        }

        /// <summary>Returns the components that the given one depends on, alternatives included.</summary>
        public List<int> FindReachable(int component) =>
            CollectReachableComponents(GetFunctionIndex(component), withAlternatives: true);

        private int GetFunctionIndex(int component) =>
            Graph.Mode == OperationMode.Read ? component : Graph.PrimaryFunctionByComponent[component];

        private bool CanTakeDown(int component, int function)
        {
            _propagation ??= new FailurePropagation(Graph);
            _propagation.Run([component, Graph.PrimaryFunctionByComponent[component]]);
            return _propagation.IsDown(function);
        }

        private List<int> CollectReachableComponents(int start, bool withAlternatives)
        {
            var seen = new HashSet<int> { start };
            var functions = new List<int> { start };
            for (var next = 0; next < functions.Count; next++)
            {
                var function = functions[next];
                var children = Graph
                    .HardEdgeTargets[Graph.HardEdgeOffsets[function]..Graph.HardEdgeOffsets[function + 1]]
                    .AsEnumerable();
                if (withAlternatives)
                {
                    var firstGate = Graph.GateOffsets[function];
                    var endGate = Graph.GateOffsets[function + 1];
                    var gateChildren = Graph.GateChildOffsets[firstGate]..Graph.GateChildOffsets[endGate];
                    children = children.Concat(Graph.GateChildFunctions[gateChildren]);
                }

                functions.AddRange(children.Where(seen.Add));
            }

            return [.. functions.Select(f => Graph.ComponentByFunction[f]).Distinct()];
        }
    }
}
