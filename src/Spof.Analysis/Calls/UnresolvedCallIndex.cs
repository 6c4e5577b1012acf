using Spof.Analysis.Graphs;
using Spof.Libraries;
using Spof.Text;

namespace Spof.Analysis.Calls;

/// <summary>
/// Indexes the unresolved calls of each entry point, across all components that its requests require or may require.
/// </summary>
internal sealed class UnresolvedCallIndex
{
    private const int MaxListedCalls = 10;

    private readonly TargetIndex _index;
    private readonly UnlinkedEndpoint[] _calls;
    private readonly int[] _callers;

    /// <summary>
    /// The sorted indexes of each entry point's unresolved calls. Entry points of one component share an array.
    /// </summary>
    private readonly int[][] _callsByEntryPoint;

    public UnresolvedCallIndex(TargetIndex index)
    {
        _index = index;
        var usesOnRequestPath =
            from call in index.Target.Unlinked
            where call is { IsProject: false, IsSoft: false }
            from use in call.GetUses()
            let caller = index.IndexOf(use.ComponentId)
            where caller >= 0 && CanAffectRequests(use.Strength, use.Phase, index.BackgroundRoles[caller])
            select (Call: call, Caller: caller);
        var uses = usesOnRequestPath.Distinct().ToArray();
        _calls = Array.ConvertAll(uses, use => use.Call);
        _callers = Array.ConvertAll(uses, use => use.Caller);
        _callsByEntryPoint = _calls.Length == 0 ? [] : FindCallsByEntryPoint();
        AffectedEntryPoints = [.. Enumerable.Range(0, _callsByEntryPoint.Length).Where(e => _callsByEntryPoint[e].Length > 0)];
    }

    /// <summary>True when there are no unresolved calls.</summary>
    public bool IsEmpty => _calls.Length == 0;

    /// <summary>The indexes of the entry points that have unresolved calls.</summary>
    public ImmutableArray<int> AffectedEntryPoints { get; }

    /// <summary>Returns the unresolved calls of every entry point that has any.</summary>
    public ImmutableArray<UnresolvedCallList> GetAllUnresolvedCalls() =>
        [.. AffectedEntryPoints.Select(e => GetUnresolvedCalls(e, _ => true)!)];

    /// <summary>Returns the unresolved calls of an entry point that match a filter, or null if there are none.</summary>
    public UnresolvedCallList? GetUnresolvedCalls(int entryPoint, Func<int, bool> includeCall)
    {
        int[] calls = [.. _callsByEntryPoint[entryPoint].Where(includeCall).DistinctBy(c => _calls[c])];
        return calls.Length == 0
            ? null
            : new UnresolvedCallList(
                _index.Target.EntryPoints[entryPoint].Id,
                [.. calls.Take(MaxListedCalls).Select(c => ToReportedCall(_calls[c]))],
                calls.Length
            );
    }

    /// <summary>Converts the unresolved calls to the form used by <see cref="FailureSimulationModel"/>.</summary>
    public UnresolvedCallModel ToSimulationModel()
    {
        var kinds = _calls.Select(GetClientKind).Distinct().ToList();
        var allComponents = Enumerable.Range(0, _index.Components.Length);
        int[][] reachableComponentsByKind = [.. kinds.Select(FindComponentsReachableBy)];
        var kindByCall = Array.ConvertAll(_calls, call => kinds.IndexOf(GetClientKind(call)));
        return new(_callers, kindByCall, reachableComponentsByKind, Programs: [.. allComponents.Select(GetProgram)]);

        int[] FindComponentsReachableBy((ComponentKind? Kind, Server? Protocol) client) =>
            [.. allComponents.Where(c => CanReach(client, _index.Components[GetServingComponent(c)]))];
    }

    /// <summary>Returns the unresolved address of a call.</summary>
    public UnlinkedEndpoint GetEndpoint(int call) => _calls[call];

    /// <summary>Returns the index of the component that makes the call.</summary>
    public int GetCaller(int call) => _callers[call];

    /// <summary>Returns the calls that may reach one of the given components, other than the caller itself.</summary>
    public IEnumerable<int> FindCallsThatMayReach(IEnumerable<int> components)
    {
        // Two candidates per client kind are enough, because at most one of them is the caller.
        int[] servingComponents = [.. components.Select(GetServingComponent).Distinct()];
        var candidatesByClientKind = _calls
            .Select(GetClientKind)
            .Distinct()
            .ToDictionary(
                client => client,
                client => servingComponents.Where(c => CanReach(client, _index.Components[c])).Take(2).ToArray()
            );
        return Enumerable
            .Range(0, _calls.Length)
            .Where(c => candidatesByClientKind[GetClientKind(_calls[c])].Any(e => e != GetProgram(_callers[c])));
    }

    /// <summary>
    /// Maps a route to its program, because an unresolved call may target any route of a program. Other components, including
    /// jobs, map to themselves.
    /// </summary>
    private int GetServingComponent(int component) =>
        _index.Components[component].Routes.Any(route => !route.Kind.IsBackground()) ? GetProgram(component) : component;

    private int GetProgram(int component) => _index.Components[component].PartOf is { } id ? _index.IndexOf(id) : component;

    private static (ComponentKind? Kind, Server? Protocol) GetClientKind(UnlinkedEndpoint call) =>
        (call.Kind, call.Technology is null ? null : Server.FindByName(call.Technology));

    /// <summary>
    /// Returns true if an unresolved call from this kind of client may reach the component. The protocols must match. Third
    /// parties are excluded because they have well-known addresses, and jobs, disks and networks because nothing calls them.
    /// </summary>
    private static bool CanReach((ComponentKind? Kind, Server? Protocol) client, Component component)
    {
        if (
            !component.CanFail
            || component.Kind
                is ComponentKind.ThirdParty
                    or ComponentKind.Scheduler
                    or ComponentKind.Volume
                    or ComponentKind.Node
                    or ComponentKind.Network
        )
        {
            return false;
        }

        if (client.Kind is not { } kind)
        {
            return true;
        }

        if (client.Protocol is { IsGeneralPurpose: false } protocol)
        {
            var server = component.Technology is null ? null : Server.FindByProduct(component.Technology);
            if (!component.Projects.IsEmpty || server?.AcceptsClientsOf(protocol) == false)
            {
                return false;
            }
        }

        if (kind.IsStore())
        {
            return component.Kind == kind
                || component is { Kind: ComponentKind.LoadBalancer } or { Kind: ComponentKind.Workload, Technology: null };
        }

        return !component.Kind.IsStore()
            || (component.Technology == client.Protocol?.Product && component.Technology is not null);
    }

    private UnresolvedCall ToReportedCall(UnlinkedEndpoint call) =>
        new(
            _index.Components[_index.IndexOf(call.From)].Id,
            call.Text,
            call.Reason,
            call.Evidence.IsEmpty ? null : call.Evidence[0].At
        );

    private int[][] FindCallsByEntryPoint()
    {
        var callees = new List<int>?[_index.Components.Length];
        var dependents = new List<int>?[_index.Components.Length];
        var dependencies = _index.Target.Dependencies;
        for (var d = 0; d < dependencies.Length; d++)
        {
            if (
                _index.Dependencies.GetSource(d) is >= 0 and var from
                && CanAffectRequests(dependencies[d].Strength, dependencies[d].Phase, _index.BackgroundRoles[from])
            )
            {
                foreach (var to in _index.Dependencies.GetTargets(d))
                {
                    (callees[from] ??= []).Add(to);
                    (dependents[to] ??= []).Add(from);
                }
            }
        }

        // From each entry point, traverse only the components that lead to an unresolved call.
        var callsByCaller = Enumerable.Range(0, _calls.Length).ToLookup(c => _callers[c]);
        var componentsReachingCalls = FindReachableComponents(_callers, dependents, _ => true);
        var byComponent = new Dictionary<int, int[]>();
        return [.. _index.Target.EntryPoints.Select(e => FindReachableCalls(_index.IndexOf(e.ComponentId)))];

        int[] FindReachableCalls(int component)
        {
            if (!componentsReachingCalls.Contains(component))
            {
                return [];
            }

            return byComponent.GetOrAdd(component, _ =>
                [
                    .. FindReachableComponents([component], callees, componentsReachingCalls.Contains)
                        .SelectMany(c => callsByCaller[c])
                        .Order(),
                ]
            );
        }
    }

    public static bool CanAffectRequests(
        DependencyStrength strength,
        UsagePhases phase,
        BackgroundWork.BackgroundRole background
    ) =>
        strength != DependencyStrength.Soft
        && (
            (phase & UsagePhases.Request) != 0
            || ((phase & UsagePhases.Background) != 0 && background != BackgroundWork.BackgroundRole.Incidental)
        );

    private static HashSet<int> FindReachableComponents(
        IEnumerable<int> startComponents,
        List<int>?[] neighbors,
        Func<int, bool> shouldVisit
    )
    {
        var reached = startComponents.ToHashSet();
        var pending = new Stack<int>(reached);
        while (pending.TryPop(out var component))
        {
            foreach (var other in neighbors[component] ?? [])
            {
                if (shouldVisit(other) && reached.Add(other))
                {
                    pending.Push(other);
                }
            }
        }

        return reached;
    }
}
