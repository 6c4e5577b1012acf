namespace Spof.Linking;

/// <summary>Resolves the names in <c>spof.yml</c> settings to nodes, and tracks which settings matched anything.</summary>
internal sealed class SettingMatcher
{
    private readonly HashSet<(SourcePosition At, string Text)> _matched = [];
    private readonly HashSet<LinkSetting> _appliedLinks = [];
    private readonly HashSet<SourcePosition> _effective = [];
    private readonly List<(SourcePosition By, NamedNode Node)> _ignored = [];

    /// <summary>
    /// Returns the ids of the nodes that a name selects: one by id, alias, name or unique suffix, or several by '*'.
    /// </summary>
    /// <param name="target">The id of the target, used in error messages.</param>
    /// <param name="nodes">The nodes of the target.</param>
    /// <param name="at">The location of the setting.</param>
    /// <param name="text">The name or pattern in the setting.</param>
    /// <exception cref="SettingsException">The text is not a pattern and matches several nodes.</exception>
    public ImmutableArray<string> ResolveNodeIds(
        string target,
        IReadOnlyCollection<NamedNode> nodes,
        SourcePosition at,
        string text
    )
    {
        var ids = FindMatchingIds(nodes, text);
        if (ids.Length > 1 && !IdPattern.IsPattern(text))
        {
            throw CreateAmbiguousMatchException(target, at, text, ids);
        }

        if (ids.Length > 0)
        {
            MarkMatched(at, text);
        }

        return ids;
    }

    /// <summary>
    /// Returns the ids of the nodes that match a '*' pattern, or that <see cref="NodeNameResolver.FindMatchingIds"/> finds.
    /// </summary>
    public static ImmutableArray<string> FindMatchingIds(IReadOnlyCollection<NamedNode> nodes, string text) =>
        IdPattern.IsPattern(text)
            ? [.. nodes.Where(n => n.Aliases.Prepend(n.Id).Any(id => IdPattern.Matches(text, id))).Select(n => n.Id)]
            : NodeNameResolver.FindMatchingIds(nodes, text);

    public static SettingsException CreateAmbiguousMatchException(
        string target,
        SourcePosition at,
        string text,
        IEnumerable<string> ids
    ) => new(at, $"'{text}' matches several components of {target}: {string.Join(", ", ids)}; specify one by its id");

    public void MarkMatched(SourcePosition at, string text) => _matched.Add((at, text));

    /// <summary>Records that an entry under <c>nodes</c> or <c>links</c> changes a target.</summary>
    public void MarkEffective(SourcePosition at) => _effective.Add(at);

    /// <summary>Records that both ends of a link are in one target.</summary>
    public void MarkApplied(LinkSetting link) => _appliedLinks.Add(link);

    /// <summary>Records the components that the user excludes, to explain why other settings about them match nothing.</summary>
    public void RecordIgnored(SourcePosition by, IEnumerable<Component> components) =>
        _ignored.AddRange(components.Select(c => (by, NamedNode.FromComponent(c))));

    /// <summary>Returns a remark, with suggestions, for each setting that matches or changes nothing in any target.</summary>
    public IEnumerable<SettingRemark> GetUnmatchedSettingRemarks(SpofSettings settings, IEnumerable<DeploymentTarget> targets)
    {
        var all = targets.ToArray();
        NamedNode[] nodes =
        [
            .. all.SelectMany(t => t.Components).Select(NamedNode.FromComponent),
            .. all.SelectMany(t => t.EntryPoints).Select(GetExposingNode),
        ];
        var addresses = all.SelectMany(t => t.Unlinked)
            .Where(u => !u.IsProject)
            .Select(u => new NamedNode(u.GetSettingName(), u.GetServerName(), []));
        var undeclared = nodes.Where(node => new NodeId(node.Id).IsUndeclared).Select(node => node with { Id = node.Name });
        NamedNode[] domains = [.. all.SelectMany(t => t.Domains).Select(NamedNode.FromDomain)];
        foreach (var entry in settings.EntryPoints.Where(e => !IsMatched(e.At, e.Name)))
        {
            var remark = IsMatched(entry.At, entry.Node)
                ? new SettingRemark(entry.At, $"'entryPoints' {entry.Name}: '{entry.Node}' has no path '{entry.Path}'")
                : CreateNoMatchRemark(entry.At, $"'entryPoints' {entry.Name}: '{entry.Node}'", entry.Node);
            yield return remark with
            {
                EntryPoint = entry.Name,
            };
        }

        foreach (var address in settings.Addresses.Where(a => !IsMatched(a.At, a.Server)))
        {
            yield return IsMatched(address.At, address.Name)
                ? CreateNoMatchRemark(address.At, $"'addresses' server '{address.Server}'", address.Server)
                : new(
                    address.At,
                    $"'addresses' match '{address.Name}' is not an unresolved address: it was removed, or the files now set it"
                        + NodeNameResolver.FormatSuggestion(addresses.Concat(undeclared), address.Name)
                );
        }

        foreach (var node in settings.Nodes.Where(n => !IsMatched(n.At, n.NodePattern)))
        {
            yield return CreateNoMatchRemark(node.At, $"'nodes' match '{node.NodePattern}'", node.NodePattern);
        }

        foreach (var node in settings.Nodes.Where(n => IsMatched(n.At, n.NodePattern) && !_effective.Contains(n.At)))
        {
            yield return new(
                node.At,
                $"'nodes' match '{node.NodePattern}' has no effect: it adds nothing to the files",
                IsError: false
            );
        }

        foreach (var link in _appliedLinks)
        {
            if (link.Routes.FirstOrDefault(route => !IsMatched(link.At, route)) is { } route)
            {
                var condition = link.Strength == DependencyStrength.Hard ? "" : $" that calls '{link.To}'";
                yield return new(link.At, $"'links': '{link.From}' has no route '{route}'{condition}; 'spof routes' lists them");
            }
        }

        foreach (var link in _appliedLinks.Where(link => !_effective.Contains(link.At)))
        {
            if (link.Strength is not null)
            {
                var hint = link.Routes.IsEmpty ? ". To add routes to it, set 'routes'" : "";
                yield return new(link.At, $"'links' has no effect: the code shows this dependency{hint}", IsError: false);
                continue;
            }

            var calledIds = all.SelectMany(t => t.Dependencies).SelectMany(d => d.Targets).ToHashSet();
            var suggestion = NodeNameResolver.FormatSuggestion(
                nodes.Where(node => calledIds.Contains(node.Id) && FindMatchingIds([node], link.To).IsEmpty),
                link.To
            );
            yield return new(
                link.At,
                $"'links' has no effect: '{link.From}' does not call '{link.To}'{suggestion}",
                IsError: false
            );
        }

        foreach (var link in settings.Links.Where(link => !_appliedLinks.Contains(link)))
        {
            var missing = new[] { link.From, link.To }.FirstOrDefault(end => !IsMatched(link.At, end));
            if (missing is null)
            {
                yield return new(link.At, $"'links' from '{link.From}' to '{link.To}': no target contains both");
                continue;
            }

            var direction = missing == link.From ? "from" : "to";
            yield return CreateNoMatchRemark(link.At, $"'links' {direction} '{missing}'", missing);
        }

        SettingRemark CreateNoMatchRemark(SourcePosition at, string statement, string text)
        {
            var ignored = _ignored.FirstOrDefault(i => !FindMatchingIds([i.Node], text).IsEmpty);
            if (ignored.Node is not null)
            {
                return new SettingRemark(at, statement + $" matches only a component that 'ignore' excludes ({ignored.By})");
            }

            var problem = !FindMatchingIds(domains, text).IsEmpty
                ? " is a failure domain; name a component here, and use 'domains' to place it"
                : " matches nothing" + NodeNameResolver.FormatSuggestion(nodes.Concat(addresses), text);
            return new SettingRemark(at, statement + problem);
        }
    }

    /// <summary>Returns the object that exposes an entry point, such as an Ingress. It may not be a component.</summary>
    public static NamedNode GetExposingNode(EntryPoint entry)
    {
        var id = ChildId.ParseOutermost(entry.Id).Parent;
        return new NamedNode(id, new NodeId(id).Name, []);
    }

    private bool IsMatched(SourcePosition at, string text) => _matched.Contains((at, text));
}
