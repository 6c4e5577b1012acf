using Spof.Analysis.Graphs;
using Spof.Libraries;
using Spof.Text;

namespace Spof.Analysis.Calls;

/// <summary>
/// Indexes the unresolved calls of each entry point, across all components that its requests require or may require.
/// </summary>
internal sealed class OpenWays
{
    private const int CallsNamed = 10;

    private readonly TargetIndex _index;
    private readonly UnlinkedEndpoint[] _calls;
    private readonly int[] _callers;

    /// <summary>
    /// The sorted indexes of each entry point's unresolved calls. Entry points of one component share an array.
    /// </summary>
    private readonly int[][] _ofEntryPoint;

    public OpenWays(TargetIndex index)
    {
        _index = index;
        var uses = (
            from call in index.Target.Unlinked
            where call is { IsProject: false, IsSoft: false }
            from use in call.GetUses()
            let caller = index.IndexOf(use.ComponentId)
            where caller >= 0 && IsOnTheWay(use.Strength, use.Phase, index.Background[caller])
            select (Call: call, Caller: caller)
        )
            .Distinct()
            .ToArray();
        _calls = Array.ConvertAll(uses, use => use.Call);
        _callers = Array.ConvertAll(uses, use => use.Caller);
        _ofEntryPoint = _calls.Length == 0 ? [] : Walk();
        EntryPoints = [.. Enumerable.Range(0, _ofEntryPoint.Length).Where(e => _ofEntryPoint[e].Length > 0)];
    }

    /// <summary>True when there are no unresolved calls.</summary>
    public bool IsEmpty => _calls.Length == 0;

    /// <summary>The indexes of the entry points that have unresolved calls.</summary>
    public ImmutableArray<int> EntryPoints { get; }

    /// <summary>Returns the unresolved calls of every entry point that has any.</summary>
    public ImmutableArray<OpenCalls> All() => [.. EntryPoints.Select(e => OpenCallsOf(e, _ => true)!)];

    /// <summary>Returns the unresolved calls of an entry point that match a filter, or null if there are none.</summary>
    public OpenCalls? OpenCallsOf(int entryPoint, Func<int, bool> isAsked)
    {
        int[] calls = [.. _ofEntryPoint[entryPoint].Where(isAsked).DistinctBy(c => _calls[c])];
        return calls.Length == 0
            ? null
            : new OpenCalls(
                _index.Target.EntryPoints[entryPoint].Id,
                [.. calls.Take(CallsNamed).Select(c => Told(_calls[c]))],
                calls.Length
            );
    }

    /// <summary>Converts the unresolved calls to the form used by <see cref="LossModel"/>.</summary>
    public OpenModel Describe()
    {
        var kinds = _calls.Select(GetClient).Distinct().ToList();
        int[][] ends =
        [
            .. kinds.Select(kind =>
                Enumerable
                    .Range(0, _index.Components.Length)
                    .Where(c => CanLeadTo(kind, _index.Components[GetServer(c)]))
                    .ToArray()
            ),
        ];
        return new(
            _callers,
            Array.ConvertAll(_calls, call => kinds.IndexOf(GetClient(call))),
            ends,
            [.. Enumerable.Range(0, _index.Components.Length).Select(GetProgram)]
        );
    }

    /// <summary>Returns the unresolved address of a call.</summary>
    public UnlinkedEndpoint GetEndpoint(int call) => _calls[call];

    /// <summary>Returns the index of the component that makes the call.</summary>
    public int CallerOf(int call) => _callers[call];

    /// <summary>Returns the calls that may reach one of the given components, other than the caller itself.</summary>
    public IEnumerable<int> LeadingTo(IEnumerable<int> components)
    {
        // Two candidates per client kind are enough, because at most one of them is the caller.
        int[] all = [.. components.Select(GetServer).Distinct()];
        var ends = _calls
            .Select(GetClient)
            .Distinct()
            .ToDictionary(client => client, client => all.Where(c => CanLeadTo(client, _index.Components[c])).Take(2).ToArray());
        return Enumerable.Range(0, _calls.Length).Where(c => ends[GetClient(_calls[c])].Any(e => e != GetProgram(_callers[c])));
    }

    /// <summary>
    /// Maps a route to its program, because an unresolved call may target any route of a program. Other components, including
    /// jobs, map to themselves.
    /// </summary>
    private int GetServer(int component) =>
        _index.Components[component].Routes.Any(route => !route.Kind.IsBackground()) ? GetProgram(component) : component;

    private int GetProgram(int component) => _index.Components[component].PartOf is { } id ? _index.IndexOf(id) : component;

    private static (ComponentKind? Kind, Server? Protocol) GetClient(UnlinkedEndpoint call) =>
        (call.Kind, call.Technology is null ? null : Server.Named(call.Technology));

    /// <summary>
    /// Returns true if an unresolved call from this kind of client may reach the component. The protocols must match. Third
    /// parties are excluded because they have well-known addresses, and jobs, disks and networks because nothing calls them.
    /// </summary>
    private static bool CanLeadTo((ComponentKind? Kind, Server? Protocol) client, Component component)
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
            if (!component.Projects.IsEmpty || server?.Accepts(protocol) == false)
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

    private OpenCall Told(UnlinkedEndpoint call) =>
        new(
            _index.Components[_index.IndexOf(call.From)].Id,
            call.Text,
            call.Reason,
            call.Evidence.IsEmpty ? null : call.Evidence[0].At
        );

    private int[][] Walk()
    {
        var needs = new List<int>?[_index.Components.Length];
        var users = new List<int>?[_index.Components.Length];
        var dependencies = _index.Target.Dependencies;
        for (var d = 0; d < dependencies.Length; d++)
        {
            if (
                _index.Dependencies.From(d) is >= 0 and var from
                && IsOnTheWay(dependencies[d].Strength, dependencies[d].Phase, _index.Background[from])
            )
            {
                foreach (var to in _index.Dependencies.Targets(d))
                {
                    (needs[from] ??= []).Add(to);
                    (users[to] ??= []).Add(from);
                }
            }
        }

        // From each entry point, traverse only the components that lead to an unresolved call.
        var callsOf = Enumerable.Range(0, _calls.Length).ToLookup(c => _callers[c]);
        var leading = Reach(_callers, users, _ => true);
        var byComponent = new Dictionary<int, int[]>();
        return [.. _index.Target.EntryPoints.Select(e => Of(_index.IndexOf(e.ComponentId)))];

        int[] Of(int component)
        {
            if (!leading.Contains(component))
            {
                return [];
            }

            return byComponent.GetOrAdd(component, _ =>
                [.. Reach([component], needs, leading.Contains).SelectMany(c => callsOf[c]).Order()]
            );
        }
    }

    public static bool IsOnTheWay(Strength strength, Phase phase, BackgroundWork.Role background) =>
        strength != Strength.Soft
        && ((phase & Phase.Request) != 0 || ((phase & Phase.Background) != 0 && background != BackgroundWork.Role.Aside));

    private static HashSet<int> Reach(IEnumerable<int> from, List<int>?[] next, Func<int, bool> counts)
    {
        var reached = from.ToHashSet();
        var open = new Stack<int>(reached);
        while (open.TryPop(out var component))
        {
            foreach (var other in next[component] ?? [])
            {
                if (counts(other) && reached.Add(other))
                {
                    open.Push(other);
                }
            }
        }

        return reached;
    }
}
