namespace Spof.Linking;

/// <summary>
/// Applies the names, tiers, owners and availability targets that the user configures for entry points. A named component that is
/// not an entry point becomes one.
/// </summary>
internal static class StatedEntryPoints
{
    /// <summary>Returns the entry points with the user's settings applied, ordered by tier and id.</summary>
    /// <param name="graph">The graph of the deployment target.</param>
    /// <param name="found">The entry points that were detected.</param>
    /// <param name="settings">The user's settings.</param>
    /// <param name="matches">Records which settings matched.</param>
    /// <param name="routes">Receives the settings that apply to individual routes, with the id of their entry point.</param>
    public static ImmutableArray<EntryPoint> Apply(
        TargetGraph graph,
        ImmutableArray<EntryPoint> found,
        SpofSettings settings,
        SettingMatches matches,
        ICollection<(string EntryPoint, EntryPointSetting Setting)> routes
    )
    {
        var result = found.ToList();
        var exposing = found
            .Select(SettingMatches.ExposingNode)
            .Where(n => graph.Find(n.Id) is null)
            .DistinctBy(n => n.Id)
            .ToArray();
        foreach (var setting in settings.EntryPoints)
        {
            var evidence = new Evidence(EvidenceLayer.Config, setting.At, "entryPoints: " + setting.Name);
            var meant = Meant(graph, result, exposing, setting, matches);
            var matched = false;
            for (var i = 0; i < result.Count; i++)
            {
                if (
                    meant.Entries.Contains(result[i].Id)
                    && (setting.Path is null || IdPattern.Matches(setting.Path, PathOf(result[i])))
                )
                {
                    matched = true;
                    result[i] = result[i] with
                    {
                        Name = setting.Name,
                        IsNamedByUser = true,
                        Tier = setting.Tier ?? result[i].Tier,
                        Owner = setting.Owner ?? result[i].Owner,
                        Target = setting.Target ?? result[i].Target,
                        ReadTarget = setting.ReadTarget ?? result[i].ReadTarget,
                        WriteTarget = setting.WriteTarget ?? result[i].WriteTarget,
                        Evidence = [evidence, .. result[i].Evidence],
                    };
                }
            }

            if (!matched && setting.Path is null && meant.Component is { } named)
            {
                matched = true;
                result.Add(
                    new EntryPoint
                    {
                        Id = named.Id,
                        Name = setting.Name,
                        IsNamedByUser = true,
                        Kind = EntryPointKind.Declared,
                        ComponentId = named.Id,
                        Tier = setting.Tier ?? 1,
                        Owner = setting.Owner,
                        Target = setting.Target,
                        ReadTarget = setting.ReadTarget,
                        WriteTarget = setting.WriteTarget,
                        Evidence = [evidence],
                    }
                );
            }

            foreach (
                var entry in result.Where(e => !matched && setting.Path is not null && meant.Entries.Contains(e.Id)).ToArray()
            )
            {
                if (
                    RouteGroups.ProgramOf(graph, entry) is { } program
                    && graph.ProgramOf(program)?.Entries.Any(e => RouteGroups.IsMeant(setting, e.Name)) == true
                )
                {
                    routes.Add((entry.Id, setting));
                }
            }

            if (matched || routes.Any(r => r.Setting == setting))
            {
                matches.Hit(setting.At, setting.Name);
            }
        }

        return [.. Distinguished(OnePerAnswer(result)).OrderBy(e => e.Tier).ThenBy(e => e.Id, StringComparer.Ordinal)];
    }

    /// <summary>Returns the entry points that a setting names through their exposing object or serving component.</summary>
    private static (HashSet<string> Entries, Component? Component) Meant(
        TargetGraph graph,
        List<EntryPoint> entries,
        NamedNode[] exposing,
        EntryPointSetting setting,
        SettingMatches matches
    )
    {
        if (entries.Any(e => e.Id == setting.Node))
        {
            matches.Hit(setting.At, setting.Node);
            return ([setting.Node], null);
        }

        NamedNode[] nodes = [.. graph.Components.Select(NamedNode.FromComponent), .. exposing];
        var ids = SettingMatches.Named(nodes, setting.Node);
        if (ids.Length == 0)
        {
            return ([], null);
        }

        matches.Hit(setting.At, setting.Node);
        var entriesOf = entries
            .SelectMany(e => NodesOf(graph, e), (e, node) => (Node: node, e.Id))
            .ToLookup(e => e.Node, e => e.Id, StringComparer.Ordinal);
        var byNode = ids.Select(id => (Id: id, Entries: entriesOf[id].ToHashSet(StringComparer.Ordinal))).ToArray();
        var leading = byNode.Where(n => n.Entries.Count > 0).ToArray();
        if (!IdPattern.IsPattern(setting.Node))
        {
            // An Ingress and its workload often share a name. That is not ambiguous if both lead to the same entry points.
            var open = leading.Length > 0 ? leading : byNode;
            if (open.Skip(1).Any(n => !n.Entries.SetEquals(open[0].Entries) || n.Entries.Count == 0))
            {
                throw SettingMatches.Ambiguous(graph.Declaration.Id, setting.At, setting.Node, open.Select(n => n.Id));
            }
        }

        return ([.. leading.SelectMany(n => n.Entries)], ids.Select(graph.Find).FirstOrDefault(c => c is not null));
    }

    /// <summary>Returns the ids that can refer to an entry point: its serving component and its exposing object.</summary>
    private static IEnumerable<string> NodesOf(TargetGraph graph, EntryPoint entry)
    {
        var exposing = SettingMatches.ExposingNode(entry).Id;
        return new[] { entry.ComponentId, exposing, graph.Find(exposing)?.Id }.OfType<string>();
    }

    private static string PathOf(EntryPoint entry)
    {
        var hash = entry.Id.IndexOf('#', StringComparison.Ordinal);
        return hash < 0 ? "" : entry.Id[(hash + 1)..];
    }

    /// <summary>
    /// Merges the entry points of one component, such as two ports, unless the user configured them differently.
    /// </summary>
    private static EntryPoint[] OnePerAnswer(IEnumerable<EntryPoint> entries) =>
        [
            .. entries
                .GroupBy(e => (e.ComponentId, e.Kind, e.Name, e.Tier, e.Owner, e.Target, e.ReadTarget, e.WriteTarget))
                .Select(same => same.First() with { Evidence = [.. same.SelectMany(e => e.Evidence).Distinct()] }),
        ];

    /// <summary>Makes duplicate entry point names unique by adding the scope, the path or, as a last resort, the id.</summary>
    private static IEnumerable<EntryPoint> Distinguished(EntryPoint[] entries) =>
        entries.GroupBy(e => e.Name, StringComparer.Ordinal).SelectMany(same => same.Count() == 1 ? same : Qualified([.. same]));

    private static IEnumerable<EntryPoint> Qualified(EntryPoint[] same)
    {
        Func<EntryPoint, string>[] ways =
        [
            e => $"{ScopeOf(e.Id)}/{e.Name}",
            e => $"{e.Name}{PathOf(e)}",
            e => $"{e.Name} ({e.Id})",
        ];
        var way = ways.First(w => w == ways[^1] || same.Select(w).Distinct(StringComparer.Ordinal).Count() == same.Length);
        return same.Select(e => e with { Name = way(e) });
    }

    /// <summary>Returns the namespace or project in an id, such as <c>shop</c> in <c>k8s:shop/Ingress/web</c>.</summary>
    private static string ScopeOf(string id)
    {
        var colon = id.IndexOf(':', StringComparison.Ordinal);
        var slash = id.IndexOf('/', StringComparison.Ordinal);
        return slash > colon ? id[(colon + 1)..slash] : id;
    }
}
