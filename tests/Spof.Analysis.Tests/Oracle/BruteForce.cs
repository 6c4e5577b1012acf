using Spof.Model;

namespace Spof.Analysis.Tests.Oracle;

/// <summary>The cut sets by trying every set of one or two losses. Shares no code with the analysis.</summary>
internal sealed class BruteForce
{
    private readonly DownByDefinition _definition;
    private readonly Dictionary<(string, bool), List<Loss>> _losses = [];
    private readonly Dictionary<(string, Mode, string, bool), List<Loss>> _minimal = [];

    public BruteForce(DeploymentTarget target) => _definition = new DownByDefinition(target);

    /// <summary>Lines "events verdict" of every listed cut set of this entry point and mode, sorted.</summary>
    public string[] CutSets(EntryPoint entryPoint, Mode mode)
    {
        var lines = new List<string>();
        foreach (var group in new[] { "Instance", "Host", "Zone", "Region" })
        {
            var certainAll = Minimal(entryPoint, mode, group, favourable: true);
            var certain = Listed(certainAll, entryPoint, mode, favourable: true);
            lines.AddRange(certain.Select(s => Name(s.Events) + " Certain"));
            var all = Minimal(entryPoint, mode, group, favourable: false);
            foreach (var set in Listed(all, entryPoint, mode, favourable: false))
            {
                if (!_definition.IsDown(entryPoint, mode, set.Events, favourable: true))
                {
                    lines.Add(Name(set.Events) + " Possible");
                }
            }
        }

        lines.Sort(StringComparer.Ordinal);
        return [.. lines];
    }

    public static string Name(IEnumerable<FailureEvent> events) =>
        string.Join(
            " + ",
            events
                .Select(e => $"{e.Class}:{e.NodeId}{(e.Role is null ? "" : ":" + e.Role)}x{e.Count}")
                .Order(StringComparer.Ordinal)
        );

    /// <summary>True when this domain stops the entry point also if no instance that stops it alone can be lost.</summary>
    public bool IsNews(EntryPoint entryPoint, Mode mode, FailureEvent domain, bool favourable)
    {
        var immune = Minimal(entryPoint, mode, "Instance", favourable)
            .Where(s => s.Events is [{ Count: 1 }])
            .Select(s => (s.Events[0].NodeId, s.Events[0].Role is not null));
        return _definition.Without(immune).IsDown(entryPoint, mode, [domain], favourable);
    }

    private List<Loss> Listed(List<Loss> sets, EntryPoint entryPoint, Mode mode, bool favourable)
    {
        var instances = Minimal(entryPoint, mode, "Instance", favourable);
        return
        [
            .. from set in sets
            where
                set.Events.Length == 1
                || set.Events[0].Class <= FailureClass.ThirdParty
                || !instances.Any(i => Implies(set.Events, i.Events, favourable))
            where
                mode != Mode.Start
                || (
                    !_definition.IsDown(entryPoint, Mode.Read, set.Down, favourable)
                    && !_definition.IsDown(entryPoint, Mode.Write, set.Down, favourable)
                )
            select set,
        ];
    }

    private bool Implies(FailureEvent[] domains, FailureEvent[] instances, bool favourable) =>
        instances
            .GroupBy(e => e.NodeId)
            .All(g =>
            {
                var component = _definition.Components[g.Key];
                var lost = Math.Min(
                    _definition.LostInDomains(component, domains, favourable),
                    DownByDefinition.Numbers(component, favourable).N
                );
                return g.All(e => e.Class == FailureClass.Instance)
                    && lost >= g.Sum(e => e.Count)
                    && (g.All(e => e.Role is null) || _definition.PrimaryIsLost(component, domains, favourable));
            });

    private List<Loss> Minimal(EntryPoint entryPoint, Mode mode, string scope, bool favourable)
    {
        if (_minimal.TryGetValue((entryPoint.Id, mode, scope, favourable), out var minimal))
        {
            return minimal;
        }

        _minimal.Add((entryPoint.Id, mode, scope, favourable), minimal = []);
        var singles = 0UL;
        foreach (var loss in Losses(scope, favourable))
        {
            // Singles come first.
            if ((loss.Numbers & singles) == 0 && _definition.IsDown(entryPoint, mode, loss.Down, favourable))
            {
                minimal.Add(loss);
                singles |= loss.Events is [{ Count: 1 }] ? loss.Numbers : 0;
            }
        }

        return minimal;
    }

    /// <summary>Every single event, then every two of them.</summary>
    private List<Loss> Losses(string scope, bool favourable)
    {
        if (_losses.TryGetValue((scope, favourable), out var losses))
        {
            return losses;
        }

        var events = Events(scope, favourable);
        _losses.Add(
            (scope, favourable),
            losses = [.. events.Select((e, i) => new Loss([e], 1UL << i, _definition.Lost([e], favourable)))]
        );
        for (var i = 0; i < events.Count; i++)
        {
            if (_definition.IsUnnamed(events[i]))
            {
                continue;
            }

            if (CanLoseTwo(events[i], favourable))
            {
                FailureEvent[] two = [events[i] with { Count = 2 }];
                losses.Add(new Loss(two, 1UL << i, _definition.Lost(two, favourable)));
            }

            for (var j = i + 1; j < events.Count; j++)
            {
                if (!_definition.IsUnnamed(events[j]))
                {
                    // Instances of different components are lost independently of each other.
                    FailureEvent[] both = [events[i], events[j]];
                    var areApart = scope == "Instance" && events[i].NodeId != events[j].NodeId;
                    losses.Add(
                        new Loss(
                            both,
                            (1UL << i) | (1UL << j),
                            areApart ? losses[i].Down | losses[j].Down : _definition.Lost(both, favourable)
                        )
                    );
                }
            }
        }

        return losses;
    }

    /// <summary>Events that are lost together.</summary>
    /// <param name="Events">One or two, or one twice.</param>
    /// <param name="Numbers">A bit for each event.</param>
    /// <param name="Down">What is down by that itself.</param>
    private sealed record Loss(FailureEvent[] Events, ulong Numbers, ulong Down);

    private List<FailureEvent> Events(string scope, bool favourable)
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

                var n = DownByDefinition.Numbers(component, favourable).N;
                if (DownByDefinition.HasPrimary(component))
                {
                    events.Add(new FailureEvent(FailureClass.Instance, component.Id, 1, "primary"));
                }

                if (n > (DownByDefinition.HasPrimary(component) ? 1 : 0))
                {
                    events.Add(new FailureEvent(FailureClass.Instance, component.Id));
                }
            }

            return events;
        }

        var kind = Enum.Parse<DomainKind>(scope);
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

    private bool CanLoseTwo(FailureEvent e, bool favourable)
    {
        if (e.Class != FailureClass.Instance || e.Role is not null)
        {
            return false;
        }

        var component = _definition.Components[e.NodeId];
        return DownByDefinition.Numbers(component, favourable).N - (DownByDefinition.HasPrimary(component) ? 1 : 0) >= 2;
    }
}
