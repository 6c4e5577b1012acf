namespace Spof.Linking;

/// <summary>
/// Applies the names, tiers, owners and availability targets that the user configures for entry points. A named component that is
/// not an entry point becomes one.
/// </summary>
internal static class ConfiguredEntryPoints
{
    /// <summary>Returns the entry points with the user's settings applied, ordered by tier and id.</summary>
    /// <param name="graph">The graph of the deployment target.</param>
    /// <param name="detectedEntryPoints">The entry points that were detected.</param>
    /// <param name="settings">The user's settings.</param>
    /// <param name="matches">Records which settings matched.</param>
    /// <param name="routes">Receives the settings that apply to individual routes, with the id of their entry point.</param>
    public static ImmutableArray<EntryPoint> Apply(
        TargetGraph graph,
        ImmutableArray<EntryPoint> detectedEntryPoints,
        SpofSettings settings,
        SettingMatcher matches,
        ICollection<(string EntryPoint, EntryPointSetting Setting)> routes
    )
    {
        var result = detectedEntryPoints.ToList();
        var exposingNodes = detectedEntryPoints
            .Select(SettingMatcher.GetExposingNode)
            .Where(n => graph.FindComponent(n.Id) is null)
            .DistinctBy(n => n.Id)
            .ToArray();
        foreach (var setting in settings.EntryPoints)
        {
            var evidence = new Evidence(EvidenceLayer.Config, setting.At, "entryPoints: " + setting.Name, PremiseBasis.Confirmed);
            var selection = FindSelectedEntryPoints(graph, result, exposingNodes, setting, matches);
            var matched = false;
            for (var i = 0; i < result.Count; i++)
            {
                var isSelected = selection.Entries.Contains(result[i].Id);
                if (isSelected && (setting.Path is null || IdPattern.Matches(setting.Path, GetPath(result[i]))))
                {
                    matched = true;
                    result[i] = result[i] with
                    {
                        Name = setting.Name,
                        IsNamedByUser = true,
                        Tier = setting.Tier ?? result[i].Tier,
                        TierBasis = setting.Tier is null ? result[i].TierBasis : PremiseBasis.Confirmed,
                        Owner = setting.Owner ?? result[i].Owner,
                        Target = setting.Target ?? result[i].Target,
                        ReadTarget = setting.ReadTarget ?? result[i].ReadTarget,
                        WriteTarget = setting.WriteTarget ?? result[i].WriteTarget,
                        Evidence = [evidence, .. result[i].Evidence],
                    };
                }
            }

            if (setting is { Path: null, Tier: EntryPoint.SideTier } && selection.Component is { } demoted)
            {
                matched |= DemoteRoutesTo(graph, demoted, result);
            }

            if (!matched && setting.Path is null && selection.Component is { } named)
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

            // A path that matches no entry point may still match an HTTP route inside the program that serves one.
            var entryPointsToSearch = result
                .Where(e => !matched && setting.Path is not null && selection.Entries.Contains(e.Id))
                .ToArray();
            foreach (var entry in entryPointsToSearch)
            {
                if (
                    RouteGroupSplitter.FindServingProgram(graph, entry) is { } program
                    && graph.GetProgram(program)?.Entries.Any(e => RouteGroupSplitter.MatchesRoute(setting, e.Name)) == true
                )
                {
                    routes.Add((entry.Id, setting));
                }
            }

            if (matched || routes.Any(r => r.Setting == setting))
            {
                matches.MarkMatched(setting.At, setting.Name);
            }
        }

        return [.. DisambiguateNames(MergeEquivalent(result)).OrderBy(e => e.Tier).ThenBy(e => e.Id, StringComparer.Ordinal)];
    }

    /// <summary>Returns the entry points that a setting names through their exposing object or serving component.</summary>
    private static (HashSet<string> Entries, Component? Component) FindSelectedEntryPoints(
        TargetGraph graph,
        List<EntryPoint> entries,
        NamedNode[] exposing,
        EntryPointSetting setting,
        SettingMatcher matches
    )
    {
        if (entries.Any(e => e.Id == setting.Node))
        {
            matches.MarkMatched(setting.At, setting.Node);
            return ([setting.Node], null);
        }

        NamedNode[] nodes = [.. graph.Components.Select(NamedNode.FromComponent), .. exposing];
        var ids = SettingMatcher.FindMatchingIds(nodes, setting.Node);
        if (ids.Length == 0)
        {
            return ([], null);
        }

        matches.MarkMatched(setting.At, setting.Node);
        var entriesByNode = entries
            .SelectMany(e => GetReferringNodeIds(graph, e), (e, node) => (Node: node, e.Id))
            .ToLookup(e => e.Node, e => e.Id, StringComparer.Ordinal);
        var byNode = ids.Select(id => (Id: id, Entries: entriesByNode[id].ToHashSet(StringComparer.Ordinal))).ToArray();
        var nodesWithEntries = byNode.Where(n => n.Entries.Count > 0).ToArray();
        if (!IdPattern.IsPattern(setting.Node))
        {
            // An Ingress and its workload often share a name. That is not ambiguous if both lead to the same entry points.
            var candidates = nodesWithEntries.Length > 0 ? nodesWithEntries : byNode;
            if (candidates.Skip(1).Any(n => !n.Entries.SetEquals(candidates[0].Entries) || n.Entries.Count == 0))
            {
                throw SettingMatcher.CreateAmbiguousMatchException(
                    graph.Declaration.Id,
                    setting.At,
                    setting.Node,
                    candidates.Select(n => n.Id)
                );
            }
        }

        return (
            [.. nodesWithEntries.SelectMany(n => n.Entries)],
            ids.Select(graph.FindComponent).FirstOrDefault(c => c is not null)
        );
    }

    /// <summary>Returns the ids that can refer to an entry point: its serving component and its exposing object.</summary>
    private static IEnumerable<string> GetReferringNodeIds(TargetGraph graph, EntryPoint entry)
    {
        var exposing = SettingMatcher.GetExposingNode(entry).Id;
        return new[] { entry.ComponentId, exposing, graph.FindComponent(exposing)?.Id }.OfType<string>();
    }

    private static string GetPath(EntryPoint entry) => ChildId.ParseOutermost(entry.Id).Name ?? "";

    /// <summary>
    /// Takes the ingress and proxy routes to a workload out of the primary function. Returns false if there are none.
    /// </summary>
    private static bool DemoteRoutesTo(TargetGraph graph, Component workload, List<EntryPoint> entryPoints)
    {
        var sideWorkloads = new SideWorkloads(graph);
        var routes = entryPoints
            .Index()
            .Where(e => sideWorkloads.GetServers(e.Item) is [var only] && only == workload.Id)
            .ToList();
        routes.ForEach(route =>
            entryPoints[route.Index] = route.Item with { Tier = EntryPoint.SideTier, TierBasis = PremiseBasis.Confirmed }
        );
        return routes.Count > 0;
    }

    /// <summary>
    /// Merges the entry points of one component, such as two ports, unless the user configured them differently.
    /// </summary>
    private static EntryPoint[] MergeEquivalent(IEnumerable<EntryPoint> entries) =>
        [
            .. entries
                .GroupBy(e => (e.ComponentId, e.Kind, e.Name, e.Tier, e.Owner, e.Target, e.ReadTarget, e.WriteTarget))
                .Select(same => same.First() with { Evidence = [.. same.SelectMany(e => e.Evidence).Distinct()] }),
        ];

    /// <summary>Makes duplicate entry point names unique by adding the scope, the path or, as a last resort, the id.</summary>
    private static IEnumerable<EntryPoint> DisambiguateNames(EntryPoint[] entries) =>
        entries
            .GroupBy(e => e.Name, StringComparer.Ordinal)
            .SelectMany(same => same.Count() == 1 ? same : QualifyNames([.. same]));

    private static IEnumerable<EntryPoint> QualifyNames(EntryPoint[] same)
    {
        Func<EntryPoint, string>[] formats =
        [
            e => $"{GetScope(e.Id)}/{e.Name}",
            e => $"{e.Name}{GetPath(e)}",
            e => $"{e.Name} ({e.Id})",
        ];
        var format = formats.First(w =>
            w == formats[^1] || same.Select(w).Distinct(StringComparer.Ordinal).Count() == same.Length
        );
        return same.Select(e => e with { Name = format(e) });
    }

    private static string GetScope(string id) => new NodeId(id).Scope ?? id;
}
