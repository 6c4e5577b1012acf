using Spof.Text;

namespace Spof.Linking;

/// <summary>
/// Redirects edges from host names to the components of other repositories that provide them. A name with no provider, or with
/// several, is reported as an unresolved address.
/// </summary>
/// <param name="graph">The merged graph, which contains the components of all repositories.</param>
/// <param name="providers">The index of the names that the repositories provide.</param>
/// <param name="fragments">The fragments of all repositories.</param>
internal sealed class HostJoins(TargetGraph graph, ProviderIndex providers, IReadOnlyList<Fragment> fragments)
{
    /// <summary>The maximum length of an alias chain to follow. Real chains are shorter.</summary>
    private const int MostAliases = 4;

    private const int MostNamed = 5;

    private readonly Dictionary<(string Repository, string Id), SharedName> _needs = fragments
        .SelectMany(
            f => f.Body.Needs.Where(n => OpenEnds.IsHost(n.NodeId)),
            (f, n) => (Key: (f.Head.Repository, n.NodeId), Need: n)
        )
        .DistinctBy(n => n.Key)
        .ToDictionary(n => n.Key, n => n.Need);

    /// <summary>The external hosts by id. If several repositories name a host, holds the most detailed component.</summary>
    private readonly Dictionary<string, Component> _outside = fragments
        .SelectMany(f => f.Body.System.Targets)
        .SelectMany(t => t.Components)
        .Where(c => OpenEnds.IsHost(c.Id))
        .GroupBy(c => c.Id, StringComparer.Ordinal)
        .ToDictionary(same => same.Key, same => same.MaxBy(c => (c.IsInOwnDomain, c.Evidence.Length))!, StringComparer.Ordinal);

    private readonly ILookup<string, ServedPart> _parts = fragments
        .SelectMany(f => f.Body.Parts)
        .ToLookup(p => p.NodeId, StringComparer.Ordinal);
    private readonly Dictionary<string, RouteIndex<ServedPart>> _routes = new(StringComparer.Ordinal);
    private readonly HashSet<(string Caller, string Host)> _counted = [];

    /// <summary>Adds an edge from a repository's own graph.</summary>
    public void Add(string repository, Dependency edge) =>
        Add(repository, edge, id => _needs.GetValueOrDefault((repository, id)), isLookedUp: true);

    /// <summary>Adds an edge for code from another repository that runs in a workload of the given repository.</summary>
    public void Add(
        string repository,
        Dependency edge,
        ImmutableArray<EndpointAddress> endpoints,
        string? space,
        string technology
    )
    {
        var needs = new Dictionary<string, SharedName>(StringComparer.Ordinal);
        var scratch = new TargetGraph(
            new()
            {
                Id = "",
                Name = "",
                Kind = TargetKind.Kubernetes,
            }
        );
        foreach (var endpoint in endpoints)
        {
            var name = OpenEnds.PlatformName(endpoint.Host, space);
            var outside = name is null ? ExternalHosts.GetOrAdd(scratch, endpoint, technology, edge.Evidence[^1]) : null;
            var id = outside ?? "host:" + (name ?? endpoint.Host);
            _outside.TryAdd(
                id,
                scratch.Find(id)
                    ?? ComponentFactory.External(
                        endpoint,
                        ExternalHosts.KindOf(endpoint, technology),
                        null,
                        "",
                        edge.Evidence[^1]
                    )
            );
            needs[id] = new(NameKind.Host, name ?? endpoint.Host, id, edge.Evidence[^1])
            {
                MayBeOutside = outside is not null,
                FindsMembers = ComponentKinds.FindsOtherMembers(technology),
                NamesNamespace = endpoint.Host.Contains('.'),
            };
        }

        Add(
            repository,
            edge with
            {
                Targets = [.. needs.Keys],
                BasePath = endpoints[0].Path,
            },
            needs.GetValueOrDefault,
            isLookedUp: false
        );
    }

    /// <summary>Reports a name that has no provider or several providers as an unresolved address.</summary>
    public void Leave(
        string caller,
        SharedName need,
        string name,
        Provider[] possible,
        ImmutableArray<Evidence> evidence,
        bool isSoft
    )
    {
        string[] repositories = [.. possible.Select(p => p.Repository).Distinct()];
        var candidates =
            possible.Length > 0 || ProviderIndex.FamilyOf(need.Kind) != NameKind.Host ? possible : providers.Namesakes(name);
        var reason = DescribeUnresolvedName(possible.Length, repositories);
        var namespaceHint = possible.Length == 0 && candidates.Any() ? ", or a 'namespace' under 'repositories'" : "";
        graph.AddUnlinked(
            new(
                name,
                reason + "; specify the provider under 'joins' in org.yml" + namespaceHint,
                caller,
                [.. candidates.Select(p => p.Name.NodeId).Distinct().Take(MostNamed)],
                evidence
            )
            {
                Kind =
                    _outside.GetValueOrDefault(need.NodeId)?.Kind is { } kind && kind != ComponentKind.ThirdParty ? kind : null,
                IsSoft = isSoft,
            }
        );
    }

    private static string DescribeUnresolvedName(int providerCount, string[] repositories)
    {
        if (providerCount == 0)
        {
            return "no repository provides it";
        }

        if (repositories is [var only])
        {
            return $"it is ambiguous: {providerCount} components of '{only}' have this name";
        }

        var remainder = repositories.Length > MostNamed ? $" and {repositories.Length - MostNamed} more" : "";
        return $"it is ambiguous: {string.Join(", ", repositories.Take(MostNamed))}{remainder} provide it";
    }

    /// <summary>Resolves the host targets of an edge and adds the result to the graph.</summary>
    /// <param name="repository">The repository in which the caller runs.</param>
    /// <param name="edge">The edge to add.</param>
    /// <param name="needOf">Returns the required name for a target id, or null for a component of the repository.</param>
    /// <param name="isLookedUp">True if the repository's own names were already searched.</param>
    private void Add(string repository, Dependency edge, Func<string, SharedName?> needOf, bool isLookedUp)
    {
        var (targets, joined, findsMembers) = (new List<string>(), new List<Provider>(), edge.Targets.Length > 1);
        foreach (var target in edge.Targets)
        {
            if (needOf(target) is not { } need)
            {
                targets.Add(target);
            }
            else if (Resolve(repository, need, edge, isLookedUp, joined, MostAliases) is { } id)
            {
                targets.Add(id);
                findsMembers |= need.FindsMembers;
            }
        }

        if (targets.Count == 0)
        {
            return;
        }

        var cluster =
            findsMembers && joined.Count == targets.Count && joined.Select(p => p.Name.Cluster).Distinct().ToArray() is [{ } one]
                ? one
                : null;
        ImmutableArray<string> ids = cluster is null ? [.. targets.Distinct()] : [cluster];
        var providedAccess = joined is [{ Name.Serves: { } serves }] ? serves : edge.Reaches;
        var call = edge with
        {
            Targets = ids,
            Needed = Math.Min(edge.Needed, ids.Length),
            Reaches = providedAccess,
            Evidence = joined.Count == 0 ? edge.Evidence : [.. edge.Evidence, .. joined[0].Evidence],
            BasePath = null,
            Route = null,
        };
        var behind = joined.Count > 0 && ids is [var only] ? _parts[only] : [];
        var groups =
            behind.Any() && edge.Route is { } route
                ? _routes.GetOrAdd(ids[0], _ => new([.. behind], part => part.Routes)).GroupsFor(route)
                : [];
        foreach (var need in groups.IsEmpty ? [call] : groups.Select(group => call with { Targets = [group.PartId] }))
        {
            graph.AddDependency(need);
        }

        foreach (var way in behind.Where(part => part.Routes.IsEmpty && call.Strength != Strength.Soft))
        {
            graph.AddDependency(ProxiedCalls.Along(way, call, graph.Find(way.NodeId)!.Name));
        }
    }

    /// <summary>Returns the id of the component that provides a name, or null if the name is unresolved.</summary>
    private string? Resolve(
        string repository,
        SharedName need,
        Dependency edge,
        bool isLookedUp,
        List<Provider> joined,
        int aliases
    )
    {
        var name = need.NamesNamespace ? need.Name : providers.Spelled(repository, need.Kind, need.Name);
        var path = edge.BasePath?.TrimEnd('/') + edge.Route?.Split(' ', 2)[^1];
        var isOurs = false;
        var found = providers.Find(repository, need.Kind, name, all =>
        {
            var others = OfOthers(all, repository, isLookedUp && need.MayBeOutside);
            isOurs |= Array.Exists(others, p => p.Name.Kind == NameKind.Route);
            return ForPath(others, path, isWhole: edge.Route is not null);
        });
        if (found is [{ Name.NodeId: var alias } by] && OpenEnds.IsHost(alias))
        {
            if (aliases > 0 && _needs.TryGetValue((by.Repository, alias), out var further))
            {
                return Resolve(by.Repository, further, edge, isLookedUp: true, joined, aliases - 1);
            }

            found = [];
        }

        var isOutside = found.Length == 0 && need.MayBeOutside && !isOurs && !providers.IsInCluster(name);
        var caller = graph.Find(edge.From)?.PartOf ?? edge.From;
        if (_counted.Add((caller, name)) && (!isLookedUp || !need.MayBeOutside || (found.Length != 1 && !isOutside)))
        {
            graph.CountEndpoint(resolved: found.Length == 1 || isOutside);
        }

        if (found is [var provider])
        {
            joined.Add(provider);
            return provider.Name.NodeId;
        }

        if (!isOutside)
        {
            Leave(edge.From, need, name, found, edge.Evidence, edge.Strength == Strength.Soft || edge.Phase == Phase.Startup);
            return null;
        }

        if (graph.Find(need.NodeId) is null)
        {
            graph.AddComponent(_outside[need.NodeId]);
        }

        return need.NodeId;
    }

    /// <summary>
    /// Returns the repository's own providers if it has any, or all providers otherwise. With <paramref name="skipsOwn"/>,
    /// excludes its own providers instead, because its scan already rejected them.
    /// </summary>
    private static Provider[] OfOthers(Provider[] all, string repository, bool skipsOwn)
    {
        var ownProviders = Array.FindAll(all, p => p.Repository == repository);
        if (ownProviders.Length == 0)
        {
            return all;
        }

        return skipsOwn ? Array.FindAll(all, p => p.Repository != repository) : ownProviders;
    }

    /// <summary>
    /// Returns the routes with the longest prefix that matches a path. Returns all routes if the path is unknown, and the routes
    /// under it if only its start is known.
    /// </summary>
    private static Provider[] ForPath(Provider[] all, string path, bool isWhole)
    {
        if (path.Length == 0 || Array.Exists(all, p => p.Name.Kind != NameKind.Route))
        {
            return all;
        }

        var fitting = Array.FindAll(all, p => RequestPath.FromPattern(p.Name.Path).Covers(RequestPath.FromPattern(path)));
        var longest = fitting.Select(p => RequestPath.FromPattern(p.Name.Path).Start.Length).DefaultIfEmpty().Max();
        if (fitting.Length > 0)
        {
            return Array.FindAll(fitting, p => RequestPath.FromPattern(p.Name.Path).Start.Length == longest);
        }

        return isWhole ? [] : Array.FindAll(all, p => RequestPath.FromPattern(path).Covers(RequestPath.FromPattern(p.Name.Path)));
    }
}
