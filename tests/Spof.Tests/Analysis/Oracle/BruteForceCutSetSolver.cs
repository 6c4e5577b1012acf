using Spof.Model;

namespace Spof.Analysis.Tests.Oracle;

/// <summary>Finds cut sets by trying every set of one or two failures. It shares no code with the analysis.</summary>
internal sealed class BruteForceCutSetSolver
{
    private readonly ReferenceFailureModel _definition;
    private readonly Dictionary<(string, bool), List<FailureSet>> _losses = [];
    private readonly Dictionary<(string, OperationMode, string, bool), List<FailureSet>> _minimal = [];

    public BruteForceCutSetSolver(DeploymentTarget target) => _definition = new ReferenceFailureModel(target);

    /// <summary>
    /// Returns a sorted line with the events and the certainty of each listed cut set of an entry point and mode.
    /// </summary>
    public string[] FormatCutSets(EntryPoint entryPoint, OperationMode mode)
    {
        var lines = new List<string>();
        foreach (var group in new[] { "Instance", "Host", "Zone", "Region" })
        {
            var certainAll = FindMinimalCutSets(entryPoint, mode, group, favourable: true);
            var certain = SelectListedSets(certainAll, entryPoint, mode, favourable: true);
            lines.AddRange(certain.Select(s => FormatEvents(s.Events) + " Certain"));
            var all = FindMinimalCutSets(entryPoint, mode, group, favourable: false);
            foreach (var set in SelectListedSets(all, entryPoint, mode, favourable: false))
            {
                if (!_definition.IsDown(entryPoint, mode, set.Events, favourable: true))
                {
                    lines.Add(FormatEvents(set.Events) + " Possible");
                }
            }
        }

        lines.Sort(StringComparer.Ordinal);
        return [.. lines];
    }

    public static string FormatEvents(IEnumerable<FailureEvent> events) =>
        string.Join(
            " + ",
            events
                .Select(e => $"{e.Class}:{e.NodeId}{(e.Role is null ? "" : ":" + e.Role)}x{e.Count}")
                .Order(StringComparer.Ordinal)
        );

    /// <summary>
    /// Returns true if the domain takes down the entry point even when the instances that are single points of failure cannot
    /// fail.
    /// </summary>
    public bool IsIndependentCause(EntryPoint entryPoint, OperationMode mode, FailureEvent domain, bool favourable)
    {
        var immune = FindMinimalCutSets(entryPoint, mode, "Instance", favourable)
            .Where(s => s.Events is [{ Count: 1 }])
            .Select(s => (s.Events[0].NodeId, s.Events[0].Role is not null));
        return _definition.WithImmuneInstances(immune).IsDown(entryPoint, mode, [domain], favourable);
    }

    private List<FailureSet> SelectListedSets(List<FailureSet> sets, EntryPoint entryPoint, OperationMode mode, bool favourable)
    {
        var instances = FindMinimalCutSets(entryPoint, mode, "Instance", favourable);
        return
        [
            .. from set in sets
            where
                set.Events.Length == 1
                || set.Events[0].Class <= FailureClass.ThirdParty
                || !instances.Any(i => IsImplying(set.Events, i.Events, favourable))
            where
                mode != OperationMode.Start
                || (
                    !_definition.IsDown(entryPoint, OperationMode.Read, set.Down, favourable)
                    && !_definition.IsDown(entryPoint, OperationMode.Write, set.Down, favourable)
                )
            select set,
        ];
    }

    private bool IsImplying(FailureEvent[] domains, FailureEvent[] instances, bool favourable) =>
        instances
            .GroupBy(e => e.NodeId)
            .All(g =>
            {
                var component = _definition.Components[g.Key];
                var lost = Math.Min(
                    _definition.CountFailedInDomains(component, domains, favourable),
                    ReferenceFailureModel.GetInstanceCounts(component, favourable).N
                );
                return g.All(e => e.Class == FailureClass.Instance)
                    && lost >= g.Sum(e => e.Count)
                    && (g.All(e => e.Role is null) || _definition.HasPrimaryFailed(component, domains, favourable));
            });

    private List<FailureSet> FindMinimalCutSets(EntryPoint entryPoint, OperationMode mode, string scope, bool favourable)
    {
        if (_minimal.TryGetValue((entryPoint.Id, mode, scope, favourable), out var minimal))
        {
            return minimal;
        }

        _minimal.Add((entryPoint.Id, mode, scope, favourable), minimal = []);
        var singles = 0UL;
        foreach (var loss in ListFailureSets(scope, favourable))
        {
            // Single failures come first.
            if ((loss.Numbers & singles) == 0 && _definition.IsDown(entryPoint, mode, loss.Down, favourable))
            {
                minimal.Add(loss);
                singles |= loss.Events is [{ Count: 1 }] ? loss.Numbers : 0;
            }
        }

        return minimal;
    }

    /// <summary>Returns every single event, then every pair of events.</summary>
    private List<FailureSet> ListFailureSets(string scope, bool favourable)
    {
        if (_losses.TryGetValue((scope, favourable), out var losses))
        {
            return losses;
        }

        var events = ListEvents(scope, favourable);
        _losses.Add(
            (scope, favourable),
            losses = [.. events.Select((e, i) => new FailureSet([e], 1UL << i, _definition.GetFailedMask([e], favourable)))]
        );
        for (var i = 0; i < events.Count; i++)
        {
            if (_definition.IsUnnamed(events[i]))
            {
                continue;
            }

            if (CanFailTwice(events[i], favourable))
            {
                FailureEvent[] two = [events[i] with { Count = 2 }];
                losses.Add(new FailureSet(two, 1UL << i, _definition.GetFailedMask(two, favourable)));
            }

            for (var j = i + 1; j < events.Count; j++)
            {
                if (!_definition.IsUnnamed(events[j]))
                {
                    // Instances of different components fail independently.
                    FailureEvent[] both = [events[i], events[j]];
                    var areApart = scope == "Instance" && events[i].NodeId != events[j].NodeId;
                    losses.Add(
                        new FailureSet(
                            both,
                            (1UL << i) | (1UL << j),
                            areApart ? losses[i].Down | losses[j].Down : _definition.GetFailedMask(both, favourable)
                        )
                    );
                }
            }
        }

        return losses;
    }

    /// <summary>Represents events that occur together.</summary>
    /// <param name="Events">One event, two events, or one event twice.</param>
    /// <param name="Numbers">A bit for each event.</param>
    /// <param name="Down">A bit for each component or primary that the events take down directly.</param>
    private sealed record FailureSet(FailureEvent[] Events, ulong Numbers, ulong Down);

    private List<FailureEvent> ListEvents(string scope, bool favourable)
    {
        var events = new List<FailureEvent>();
        if (scope == "Instance")
        {
            foreach (var component in _definition.Target.Components.Where(c => c.CanFail))
            {
                if (component.Kind == ComponentKind.ThirdParty)
                {
                    events.Add(new FailureEvent(FailureClass.ThirdParty, component.Id));
                    continue;
                }

                var n = ReferenceFailureModel.GetInstanceCounts(component, favourable).N;
                if (ReferenceFailureModel.HasPrimary(component))
                {
                    events.Add(new FailureEvent(FailureClass.Instance, component.Id, 1, "primary"));
                }

                if (n > (ReferenceFailureModel.HasPrimary(component) ? 1 : 0))
                {
                    events.Add(new FailureEvent(FailureClass.Instance, component.Id));
                }
            }

            return events;
        }

        var kind = Enum.Parse<FailureDomainKind>(scope);
        events.AddRange(
            _definition
                .Target.Domains.Where(d => d.Kind == kind)
                .Select(d => new FailureEvent(Enum.Parse<FailureClass>(scope), d.Id))
        );
        events.AddRange(
            from component in _definition.Target.Components
            where component.CanFail && component.Placements.Any(p => p.Kind == kind && p.Shares.IsEmpty)
            select new FailureEvent(Enum.Parse<FailureClass>(scope), component.Id)
        );
        return events;
    }

    private bool CanFailTwice(FailureEvent e, bool favourable)
    {
        if (e.Class != FailureClass.Instance || e.Role is not null)
        {
            return false;
        }

        var component = _definition.Components[e.NodeId];
        return ReferenceFailureModel.GetInstanceCounts(component, favourable).N
                - (ReferenceFailureModel.HasPrimary(component) ? 1 : 0)
            >= 2;
    }
}
