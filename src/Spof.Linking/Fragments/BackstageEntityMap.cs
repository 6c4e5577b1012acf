namespace Spof.Linking;

/// <summary>
/// Maps Backstage entities to components by name. If the catalog has only one component entity, it maps to the only service.
/// </summary>
internal sealed class BackstageEntityMap
{
    private readonly IReadOnlyList<BackstageEntity> _entities;
    private readonly (BackstageEntity Entity, DeploymentTarget Target, Component Node)[] _matches;
    private readonly (string Start, string Owner)[] _ownersByPathPrefix;

    public BackstageEntityMap(
        IReadOnlyList<BackstageEntity> entities,
        DeploymentTarget[] targets,
        ImmutableArray<CodeProject> projects
    )
    {
        _entities = entities;
        _matches = [.. MatchEntitiesToComponents(entities, targets)];

        // The owner of an entity owns the file that declares the entity's component, and the folders of that component's code.
        // If all entities in a catalog file have the same owner, that owner also owns the folder of the file.
        var componentOwners =
            from node in _matches
            where node.Entity.Owner is not null
            from pathPrefix in GetOwnedPaths(node.Node, projects)
            select (pathPrefix, node.Entity.Owner!);
        var catalogOwners =
            from entity in entities
            where entity.Owner is not null
            group entity.Owner by entity.At.Path into owners
            where owners.Distinct().Count() == 1
            select (GetFolder(owners.Key), owners.First());
        _ownersByPathPrefix = [.. componentOwners, .. catalogOwners];
    }

    /// <summary>A gap for each component entity that has dependencies but matches no component.</summary>
    public IEnumerable<Gap> Gaps =>
        _entities
            .Where(e => e.Kind == "component" && !e.Needs.IsEmpty)
            .Except(_matches.Select(n => n.Entity))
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
    )
    {
        foreach (var node in _matches.Where(n => n.Target.Id == target.Id))
        {
            var anyRoute = target.Components.FirstOrDefault(c => c.Id == node.Node.Id + RouteGroupSplitter.AnyRouteSuffix);
            var id = anyRoute?.Id ?? node.Node.Id;
            foreach (var reference in getReferences(node.Entity))
            {
                yield return new SharedName(
                    SharedNameKind.Api,
                    reference,
                    id,
                    new(EvidenceLayer.Config, node.Entity.At, reference)
                );
            }
        }
    }

    private static IEnumerable<(BackstageEntity Entity, DeploymentTarget Target, Component Node)> MatchEntitiesToComponents(
        IReadOnlyList<BackstageEntity> entities,
        DeploymentTarget[] targets
    )
    {
        var all = targets
            .SelectMany(
                t => t.Components.Where(c => c.CanFail && c.HostedBy is null && !new NodeId(c.Id).IsHost),
                (t, c) => (Target: t, Node: c)
            )
            .ToArray();
        var services = Array.FindAll(all, n => n.Node.Kind is ComponentKind.Workload);
        foreach (var entity in entities.Where(e => e.Kind is "component" or "resource"))
        {
            var name = NameNormalizer.Normalize(entity.Name);
            var matches = Array.FindAll(all, n => HasNormalizedName(n.Node, name));
            if (matches.Length == 0 && IsOnlyComponentEntity(entity))
            {
                matches = services;
            }

            if (matches is [var match])
            {
                yield return (entity, match.Target, match.Node);
            }
        }

        bool IsOnlyComponentEntity(BackstageEntity entity) =>
            entity.Kind == "component" && entities.Count(e => e.Kind == "component") == 1;
    }

    private static bool HasNormalizedName(Component component, string name)
    {
        var projectNames = component.Projects.Select(id => new NodeId(id).Path);
        return projectNames.Append(component.Name).Any(candidate => NameNormalizer.Normalize(candidate) == name);
    }

    private static IEnumerable<string> GetOwnedPaths(Component component, ImmutableArray<CodeProject> projects)
    {
        var codeFolders = projects.Where(p => component.Projects.Contains(p.Id)).Select(p => GetFolder(p.Path));
        return codeFolders.Concat(component.Evidence.Take(1).Select(e => e.At.Path));
    }

    private static string GetFolder(string path) => path[..(path.LastIndexOf('/') + 1)];
}
