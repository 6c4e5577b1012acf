namespace Spof.Linking;

/// <summary>
/// Maps Backstage entities to components by name. If the catalog has only one component entity, it maps to the only service.
/// </summary>
internal sealed class BackstageEntityMap
{
    private readonly IReadOnlyList<BackstageEntity> _entities;
    private readonly (BackstageEntity Entity, DeploymentTarget Target, Component Node)[] _nodes;
    private readonly (string Start, string Owner)[] _ownersByPathPrefix;

    public BackstageEntityMap(
        IReadOnlyList<BackstageEntity> entities,
        DeploymentTarget[] targets,
        ImmutableArray<CodeProject> projects
    )
    {
        var all = targets
            .SelectMany(
                t => t.Components.Where(c => c.CanFail && c.LivesOn is null && !CrossRepositoryNames.IsHostId(c.Id)),
                (t, c) => (Target: t, Node: c)
            )
            .ToArray();
        var services = Array.FindAll(all, n => n.Node.Kind is ComponentKind.Workload);
        _entities = entities;
        _nodes =
        [
            .. from entity in entities
            where entity.Kind is "component" or "resource"
            let name = NameNormalizer.Normalize(entity.Name)
            let named = Array.FindAll(all, n =>
                n.Node.Projects.Select(id => id["code:".Length..])
                    .Append(n.Node.Name)
                    .Any(own => NameNormalizer.Normalize(own) == name)
            )
            let matches = named.Length == 0 && entity.Kind == "component" && entities.Count(e => e.Kind == "component") == 1
                ? services
                : named
            where matches.Length == 1
            select (entity, matches[0].Target, matches[0].Node),
        ];

        // An entity owns the file that declares its component and its code folders. A catalog with one owner owns its folder.
        _ownersByPathPrefix =
        [
            .. from node in _nodes
            where node.Entity.Owner is not null
            from pathPrefix in projects
                .Where(p => node.Node.Projects.Contains(p.Id))
                .Select(p => GetFolder(p.Path))
                .Concat(node.Node.Evidence.Take(1).Select(e => e.At.Path))
            select (pathPrefix, node.Entity.Owner!),
            .. from entity in entities
            where entity.Owner is not null
            group entity.Owner by entity.At.Path into owners
            where owners.Distinct().Count() == 1
            select (GetFolder(owners.Key), owners.First()),
        ];
    }

    /// <summary>A gap for each component entity that has dependencies but matches no component.</summary>
    public IEnumerable<Gap> Gaps =>
        _entities
            .Where(e => e.Kind == "component" && !e.Needs.IsEmpty)
            .Except(_nodes.Select(n => n.Entity))
            .Select(e => new Gap(
                e.At,
                $"Backstage: no running component is named '{e.Name}', so its dependencies are not linked."
            ));

    /// <summary>Returns the owner of a path according to the catalog, or null if it has none.</summary>
    public string? FindOwner(string path) =>
        _ownersByPathPrefix
            .Where(o => path.StartsWith(o.Start, StringComparison.Ordinal))
            .OrderByDescending(o => o.Start.Length)
            .Select(o => o.Owner)
            .FirstOrDefault();

    public IEnumerable<SharedName> GetApiNames(
        DeploymentTarget target,
        Func<BackstageEntity, ImmutableArray<string>> getReferences
    ) =>
        from node in _nodes
        where node.Target.Id == target.Id
        let id = target.Components.FirstOrDefault(c => c.Id == node.Node.Id + RouteGroupSplitter.AnyRouteSuffix)?.Id
            ?? node.Node.Id
        from reference in getReferences(node.Entity)
        select new SharedName(SharedNameKind.Api, reference, id, new(EvidenceLayer.Config, node.Entity.At, reference));

    private static string GetFolder(string path) => path[..(path.LastIndexOf('/') + 1)];
}
