using Spof.Analysis.Graphs;
using Spof.Libraries;
using Spof.Shared;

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

    /// <summary>The kind of client that makes each call, as an index into <see cref="_reachableByKind"/>.</summary>
    private readonly int[] _kindByCall;

    /// <summary>For each kind of client, whether its calls may reach each component.</summary>
    private readonly bool[][] _reachableByKind;

    /// <summary>For each kind of client, the programs that make such a call, each with one of its calls.</summary>
    private readonly Dictionary<int, int>[] _callByProgramByKind;
    private readonly int[] _servingComponents;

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
        var kinds = _calls.Select(GetClientKind).Distinct().ToList();
        _kindByCall = Array.ConvertAll(_calls, call => kinds.IndexOf(GetClientKind(call)));
        _servingComponents = IsEmpty ? [] : [.. Enumerable.Range(0, index.Components.Length).Select(GetServingComponent)];
        _reachableByKind =
        [
            .. kinds.Select(kind => Array.ConvertAll(_servingComponents, c => CanReach(kind, index.Components[c]))),
        ];
        _callByProgramByKind = [.. kinds.Select(_ => new Dictionary<int, int>())];
        for (var call = 0; call < _calls.Length; call++)
        {
            _callByProgramByKind[_kindByCall[call]].TryAdd(GetProgram(_callers[call]), call);
        }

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

    /// <summary>Returns true if an entry point has an unresolved call that matches a filter.</summary>
    public bool HasUnresolvedCall(int entryPoint, Func<int, bool> includeCall) => _callsByEntryPoint[entryPoint].Any(includeCall);

    /// <summary>Converts the unresolved calls to the form used by <see cref="FailureSimulationModel"/>.</summary>
    public UnresolvedCallModel ToSimulationModel()
    {
        var allComponents = Enumerable.Range(0, _index.Components.Length);
        int[][] reachableComponentsByKind =
        [
            .. _reachableByKind.Select(isReachable => allComponents.Where(c => isReachable[c]).ToArray()),
        ];
        return new(
            _callers,
            _kindByCall,
            reachableComponentsByKind,
            Programs: [.. allComponents.Select(GetProgram)],
            Names: [.. _calls.Select(call => call.Describe())]
        );
    }

    /// <summary>Returns the unresolved address of a call.</summary>
    public UnlinkedEndpoint GetEndpoint(int call) => _calls[call];

    /// <summary>Returns the index of the component that makes the call.</summary>
    public int GetCaller(int call) => _callers[call];

    /// <summary>Returns the calls that may reach one of the given components, other than the caller itself.</summary>
    public IEnumerable<int> FindCallsThatMayReach(IEnumerable<int> components) => GetCalls(FindSuspectCalls(components));

    /// <inheritdoc cref="FindCallsThatMayReach"/>
    public SuspectCalls FindSuspectCalls(IEnumerable<int> components)
    {
        var calls = SuspectCalls.CreateEmpty(_reachableByKind.Length);
        foreach (var component in components)
        {
            for (var kind = 0; kind < _reachableByKind.Length; kind++)
            {
                if (_reachableByKind[kind][component])
                {
                    var program = _servingComponents[component];
                    calls = _callByProgramByKind[kind].ContainsKey(program)
                        ? calls.AddAllExcept(kind, program)
                        : calls.AddAll(kind);
                }
            }
        }

        return calls;
    }

    /// <summary>Returns true if the set contains the call.</summary>
    public bool IsSuspect(int call, SuspectCalls calls) => calls.Contains(_kindByCall[call], GetProgram(_callers[call]));

    /// <summary>Lists the calls of a set, in ascending order.</summary>
    public IEnumerable<int> GetCalls(SuspectCalls calls) => Enumerable.Range(0, _calls.Length).Where(c => IsSuspect(c, calls));

    /// <summary>Returns a few calls of a set: at least one of each kind of client that has any.</summary>
    public IEnumerable<int> GetSampleCalls(SuspectCalls calls) =>
        _callByProgramByKind.SelectMany(callByProgram => callByProgram.Values.Take(2)).Where(call => IsSuspect(call, calls));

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
