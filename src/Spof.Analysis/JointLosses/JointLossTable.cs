using Spof.Analysis.CutSets;
using Spof.Analysis.Graphs;
using Spof.Analysis.Scenarios;

namespace Spof.Analysis.JointLosses;

/// <summary>
/// Computes the effect of each common-cause failure: a failure domain, a third party, a shared image or configuration, or the
/// loss of a store's data.
/// </summary>
internal sealed class JointLossTable
{
    private readonly TargetIndex _index;
    private readonly ImmutableArray<EntryPoint> _entryPoints;
    private readonly (ImmutableArray<Mode> Modes, Scenario Scenario)[] _scenarios;

    /// <summary>Caches results by component, because most images, configurations and data affect only one component.</summary>
    private readonly Dictionary<int, JointLoss> _alone = [];

    private JointLossTable(TargetIndex index)
    {
        _index = index;
        _entryPoints = index.Target.EntryPoints;
        _scenarios = index.WritesAsItReads
            ? [(Modes.Serving, new Scenario(index, Mode.Read))]
            : [.. Modes.Serving.Select(m => (ImmutableArray.Create(m), new Scenario(index, m)))];
    }

    /// <summary>Returns one result for each common-cause failure, by cause and then by most entry points down.</summary>
    public static ImmutableArray<JointLoss> TableOfLosses(TargetIndex index)
    {
        var table = new JointLossTable(index);
        return
        [
            .. table
                .Domains()
                .Concat(table.ThirdParties())
                .Concat(table.SharedParts())
                .Concat(table.Data())
                .OrderBy(l => ((int)l.Cause, -l.Stops.Length, -l.MayStop.Length))
                .ThenBy(l => l.NodeId, StringComparer.Ordinal),
        ];
    }

    private IEnumerable<JointLoss> Domains()
    {
        foreach (var domain in _index.Target.Domains)
        {
            var number = _index.Domains.IndexOf(domain.Id);
            if (_index.ComponentsIn(number) is { Count: > 0 } inside)
            {
                yield return Lose((JointCause)domain.Kind, domain.Id, domain.Name, graph => DownWith(graph, number, inside));
            }
        }
    }

    private IEnumerable<JointLoss> ThirdParties() =>
        from c in Components(Redundancy.IsThirdParty)
        select LoseComponents(JointCause.ThirdParty, _index.Components[c].Id, _index.Components[c].Name, [c]);

    /// <summary>Analyzes bad deployments of shared images and configurations, which affect all instances at once.</summary>
    private IEnumerable<JointLoss> SharedParts() =>
        from part in Components(_ => true)
            .SelectMany(c => _index.Components[c].SharedParts, (c, part) => (Component: c, Part: part))
        group part by part.Part.Id into users
        select LoseComponents(JointCause.BadDeployment, users.Key, users.First().Part.Name, [.. users.Select(u => u.Component)]);

    private IEnumerable<JointLoss> Data() =>
        from c in Components(HoldsData)
        select LoseComponents(JointCause.DataLoss, _index.Components[c].Id, _index.Components[c].Name, [c]);

    /// <summary>Returns true for stores other than caches and coordination services, which can rebuild their data.</summary>
    private static bool HoldsData(Component component) =>
        component.Kind.IsStore() && component.Kind is not (ComponentKind.Cache or ComponentKind.Coordination);

    private IEnumerable<int> Components(Func<Component, bool> which) =>
        Enumerable.Range(0, _index.Components.Length).Where(c => _index.Components[c].CanFail && which(_index.Components[c]));

    private JointLoss LoseComponents(JointCause cause, string id, string name, int[] components)
    {
        if (components is [var only])
        {
            return (_alone.TryGetValue(only, out var known) ? known : _alone[only] = LoseAll()) with
            {
                Cause = cause,
                NodeId = id,
                Name = name,
            };
        }

        return LoseAll();

        JointLoss LoseAll() =>
            Lose(cause, id, name, graph => components.Concat(components.Select(c => graph.PrimaryOf[c])).Distinct());
    }

    private static IEnumerable<int> DownWith(FunctionGraph graph, int domain, IEnumerable<int> inside)
    {
        var kind = graph.Index.Domains.KindOf(domain);
        return inside
            .SelectMany(c => (int[])[c, graph.PrimaryOf[c]])
            .Distinct()
            .Where(f =>
                LeafFamilies.DomainThreshold(graph, f) is var threshold
                && threshold != Redundancy.Never
                && graph.Index.Shares[graph.ComponentOf[f]].LostWith(kind, domain, -1) >= threshold
            );
    }

    private JointLoss Lose(JointCause cause, string id, string name, Func<FunctionGraph, IEnumerable<int>> downIn)
    {
        var taken = new HashSet<int>();
        var states = new Dictionary<int, EntryPointState>();
        var stoppedModes = new HashSet<Mode>();
        foreach (var (modes, scenario) in _scenarios)
        {
            scenario.Lose(graph =>
            {
                int[] down = [.. downIn(graph)];
                taken.UnionWith(graph.Reading == Reading.Favourable ? down.Select(f => graph.ComponentOf[f]) : []);
                return down;
            });
            foreach (var (entryPoint, state) in scenario.Hit())
            {
                states[entryPoint] = states.GetValueOrDefault(entryPoint) is var known && known > state ? known : state;
                if (state == EntryPointState.Stopped)
                {
                    stoppedModes.UnionWith(modes);
                }
            }
        }

        return new JointLoss
        {
            Cause = cause,
            NodeId = id,
            Name = name,
            TakesDown = [.. taken.Order().Select(c => _index.Components[c].Id)],
            Stops = In(EntryPointState.Stopped),
            MayStop = In(EntryPointState.PossiblyStopped),
            Degrades = In(EntryPointState.Degraded),
            OnlyWrites = stoppedModes.Count == 1 && stoppedModes.Contains(Mode.Write),
        };

        ImmutableArray<string> In(EntryPointState state) =>
            !states.ContainsValue(state)
                ? []
                : [.. states.Where(s => s.Value == state).Select(s => s.Key).Order().Select(e => _entryPoints[e].Id)];
    }
}
