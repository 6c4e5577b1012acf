using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Redirects edges from host names to the components of other repositories that provide them. A name with no provider, or with
/// several, is reported as an unresolved address.
/// </summary>
/// <param name="graph">The merged graph, which contains the components of all repositories.</param>
/// <param name="providers">The index of the names that the repositories provide.</param>
/// <param name="fragments">The fragments of all repositories.</param>
internal sealed class CrossRepositoryHostLinker(
    TargetGraph graph,
    ProviderIndex providers,
    IReadOnlyList<RepositoryFragment> fragments
)
{
    /// <summary>The maximum length of an alias chain to follow. Real chains are shorter.</summary>
    private const int MaxAliasDepth = 4;

    private const int MaxListedCandidates = 5;

    private readonly Dictionary<(string Repository, string Id), SharedName> _requiredHosts = fragments
        .SelectMany(
            f => f.Body.Needs.Where(n => new NodeId(n.NodeId).IsHost),
            (f, n) => (Key: (f.Head.Repository, n.NodeId), Need: n)
        )
        .DistinctBy(n => n.Key)
        .ToDictionary(n => n.Key, n => n.Need);

    /// <summary>The external hosts by id. If several repositories name a host, holds the most detailed component.</summary>
    private readonly Dictionary<string, Component> _externalHosts = fragments
        .SelectMany(f => f.Body.System.Targets)
        .SelectMany(t => t.Components)
        .Where(c => new NodeId(c.Id).IsHost)
        .GroupBy(c => c.Id, StringComparer.Ordinal)
        .ToDictionary(same => same.Key, same => same.MaxBy(c => (c.IsInOwnDomain, c.Evidence.Length))!, StringComparer.Ordinal);

    private readonly ILookup<string, ServedRouteGroup> _routeGroupsByComponentId = fragments
        .SelectMany(f => f.Body.Parts)
        .ToLookup(p => p.NodeId, StringComparer.Ordinal);
    private readonly Dictionary<string, RouteIndex<ServedRouteGroup>> _routeIndexByComponentId = new(StringComparer.Ordinal);
    private readonly HashSet<(string Caller, string Host)> _countedCalls = [];

    /// <summary>Adds an edge from a repository's own graph.</summary>
    public void AddEdge(string repository, Dependency edge) =>
        AddEdge(repository, edge, id => _requiredHosts.GetValueOrDefault((repository, id)), isSearchedLocally: true);

    /// <summary>Adds an edge for code from another repository that runs in a workload of the given repository.</summary>
    public void AddEdge(
        string repository,
        Dependency edge,
        ImmutableArray<EndpointAddress> endpoints,
        string? namespaceName,
        string technology
    )
    {
        var requiredNamesById = new Dictionary<string, SharedName>(StringComparer.Ordinal);

        // ExternalHosts adds its components to a graph. A throwaway graph keeps them out of the merged one until they are needed.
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
            var name = CrossRepositoryNames.GetCanonicalPlatformName(endpoint.Host, namespaceName);
            var externalHostId = name is null ? ExternalHosts.GetOrAdd(scratch, endpoint, technology, edge.Evidence[^1]) : null;
            var id = externalHostId ?? NodeId.FormatHost(name ?? endpoint.Host);
            var hostComponent = scratch.FindComponent(id)
                ?? ComponentFactory.CreateExternalHost(
                    endpoint,
                    ExternalHosts.InferComponentKind(endpoint, technology),
                    technology: null,
                    unknownRedundancyReason: "",
                    edge.Evidence[^1]
                );
            _externalHosts.TryAdd(id, hostComponent);
            requiredNamesById[id] = new(SharedNameKind.Host, name ?? endpoint.Host, id, edge.Evidence[^1])
            {
                MayBeOutside = externalHostId is not null,
                FindsMembers = ComponentClassifier.CanDiscoverClusterMembers(technology),
                NamesNamespace = endpoint.Host.Contains('.'),
            };
        }

        var edgeToHosts = edge with { Targets = [.. requiredNamesById.Keys], BasePath = endpoints[0].Path };
        AddEdge(repository, edgeToHosts, requiredNamesById.GetValueOrDefault, isSearchedLocally: false);
    }

    /// <summary>Reports a name that has no provider or several providers as an unresolved address.</summary>
    public void ReportUnresolvedName(
        string caller,
        SharedName requiredName,
        string name,
        NameProvider[] matches,
        ImmutableArray<Evidence> evidence,
        bool isSoft
    )
    {
        string[] repositories = [.. matches.Select(p => p.Repository).Distinct()];
        var candidates =
            matches.Length > 0 || ProviderIndex.GetLookupKind(requiredName.Kind) != SharedNameKind.Host
                ? matches
                : providers.FindHostsWithSameFirstLabel(name);
        var reason = DescribeUnresolvedName(matches.Length, repositories);
        var namespaceHint = matches.Length == 0 && candidates.Any() ? ", or a 'namespace' under 'repositories'" : "";
        graph.AddUnlinkedEndpoint(
            new(
                name,
                reason + "; specify the provider under 'joins' in org.yml" + namespaceHint,
                caller,
                [.. candidates.Select(p => p.Name.NodeId).Distinct().Take(MaxListedCandidates)],
                evidence
            )
            {
                Kind =
                    _externalHosts.GetValueOrDefault(requiredName.NodeId)?.Kind is { } kind && kind != ComponentKind.ThirdParty
                        ? kind
                        : null,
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

        var remainder = repositories.Length > MaxListedCandidates ? $" and {repositories.Length - MaxListedCandidates} more" : "";
        return $"it is ambiguous: {string.Join(", ", repositories.Take(MaxListedCandidates))}{remainder} provide it";
    }

    /// <summary>Resolves the host targets of an edge and adds the result to the graph.</summary>
    /// <param name="repository">The repository in which the caller runs.</param>
    /// <param name="edge">The edge to add.</param>
    /// <param name="findRequiredName">
    /// Returns the required name for a target id, or null for a component of the repository.
    /// </param>
    /// <param name="isSearchedLocally">True if the repository's own names were already searched.</param>
    private void AddEdge(string repository, Dependency edge, Func<string, SharedName?> findRequiredName, bool isSearchedLocally)
    {
        var targets = new List<string>();
        var matchedProviders = new List<NameProvider>();
        var discoversClusterMembers = edge.Targets.Length > 1;
        foreach (var target in edge.Targets)
        {
            if (findRequiredName(target) is not { } requiredName)
            {
                targets.Add(target);
            }
            else if (
                ResolveProviderId(repository, requiredName, edge, isSearchedLocally, matchedProviders, MaxAliasDepth) is { } id
            )
            {
                targets.Add(id);
                discoversClusterMembers |= requiredName.FindsMembers;
            }
        }

        if (targets.Count == 0)
        {
            return;
        }

        var cluster =
            discoversClusterMembers && matchedProviders.Count == targets.Count ? FindCommonCluster(matchedProviders) : null;
        ImmutableArray<string> ids = cluster is null ? [.. targets.Distinct()] : [cluster];
        var providedAccess = matchedProviders is [{ Name.Serves: { } servedAccess }] ? servedAccess : edge.Reaches;
        var call = edge with
        {
            Targets = ids,
            Needed = Math.Min(edge.Needed, ids.Length),
            Reaches = providedAccess,
            Evidence = matchedProviders.Count == 0 ? edge.Evidence : [.. edge.Evidence, .. matchedProviders[0].Evidence],
            BasePath = null,
            Route = null,
        };
        var servedRouteGroups = matchedProviders.Count > 0 && ids is [var only] ? _routeGroupsByComponentId[only] : [];
        AddCallEdges(call, edge.Route, servedRouteGroups);
    }

    private static string? FindCommonCluster(List<NameProvider> providers)
    {
        var clusters = providers.Select(p => p.Name.Cluster).Distinct().ToArray();
        return clusters is [var only] ? only : null;
    }

    /// <summary>
    /// Adds the edge of a call, narrowed to the called route groups if they are known, and its edges to proxy routes.
    /// </summary>
    private void AddCallEdges(Dependency call, string? route, IEnumerable<ServedRouteGroup> servedRouteGroups)
    {
        ImmutableArray<ServedRouteGroup> groups = [];
        if (servedRouteGroups.Any() && route is not null)
        {
            var routeIndex = _routeIndexByComponentId.GetOrAdd(call.Targets[0], _ =>
                new([.. servedRouteGroups], routeGroup => routeGroup.Routes)
            );
            groups = routeIndex.FindMatchingGroups(route);
        }

        if (groups.IsEmpty)
        {
            graph.AddDependency(call);
        }

        foreach (var group in groups)
        {
            graph.AddDependency(call with { Targets = [group.PartId] });
        }

        foreach (
            var proxyRoute in servedRouteGroups.Where(routeGroup =>
                routeGroup.Routes.IsEmpty && call.Strength != DependencyStrength.Soft
            )
        )
        {
            var proxyName = graph.FindComponent(proxyRoute.NodeId)!.Name;
            graph.AddDependency(ProxiedCalls.CreateEdgeToProxyRoute(proxyRoute, call, proxyName));
        }
    }

    /// <summary>Returns the id of the component that provides a name, or null if the name is unresolved.</summary>
    private string? ResolveProviderId(
        string repository,
        SharedName requiredName,
        Dependency edge,
        bool isSearchedLocally,
        List<NameProvider> matchedProviders,
        int remainingAliasDepth
    )
    {
        var name = requiredName.NamesNamespace
            ? requiredName.Name
            : providers.ApplyRepositoryNamespace(repository, requiredName.Kind, requiredName.Name);
        var path = edge.BasePath?.TrimEnd('/') + edge.Route?.Split(' ', 2)[^1];
        var isRoutedInternally = false;
        var found = providers.FindProviders(repository, requiredName.Kind, name, all =>
        {
            var others = FilterByRepository(all, repository, isSearchedLocally && requiredName.MayBeOutside);
            isRoutedInternally |= Array.Exists(others, p => p.Name.Kind == SharedNameKind.Route);
            return FilterByPath(others, path, isFullPath: edge.Route is not null);
        });
        if (found is [{ Name.NodeId: var alias } aliasProvider] && new NodeId(alias).IsHost)
        {
            if (remainingAliasDepth > 0 && _requiredHosts.TryGetValue((aliasProvider.Repository, alias), out var aliasedName))
            {
                return ResolveProviderId(
                    aliasProvider.Repository,
                    aliasedName,
                    edge,
                    isSearchedLocally: true,
                    matchedProviders,
                    remainingAliasDepth - 1
                );
            }

            found = [];
        }

        var isExternal = found.Length == 0 && requiredName.MayBeOutside && !isRoutedInternally && !providers.IsInCluster(name);
        var caller = graph.FindComponent(edge.From)?.PartOf ?? edge.From;
        if (
            _countedCalls.Add((caller, name))
            && (!isSearchedLocally || !requiredName.MayBeOutside || (found.Length != 1 && !isExternal))
        )
        {
            graph.CountEndpoint(resolved: found.Length == 1 || isExternal);
        }

        if (found is [var provider])
        {
            matchedProviders.Add(provider);
            return provider.Name.NodeId;
        }

        if (!isExternal)
        {
            ReportUnresolvedName(
                edge.From,
                requiredName,
                name,
                found,
                edge.Evidence,
                isSoft: edge.Strength == DependencyStrength.Soft || edge.Phase == UsagePhases.Startup
            );
            return null;
        }

        if (graph.FindComponent(requiredName.NodeId) is null)
        {
            graph.AddComponent(_externalHosts[requiredName.NodeId]);
        }

        return requiredName.NodeId;
    }

    /// <summary>
    /// Prefers the providers in the caller's repository: returns only those if there are any, and all providers otherwise. If
    /// <paramref name="excludeOwn"/> is true, returns only the providers in other repositories instead, because the scan of the
    /// caller's repository has already found that its providers do not match.
    /// </summary>
    private static NameProvider[] FilterByRepository(NameProvider[] all, string repository, bool excludeOwn)
    {
        var ownProviders = Array.FindAll(all, p => p.Repository == repository);
        if (ownProviders.Length == 0)
        {
            return all;
        }

        return excludeOwn ? Array.FindAll(all, p => p.Repository != repository) : ownProviders;
    }

    /// <summary>
    /// Returns the routes with the longest prefix that matches a path. Returns all routes if the path is unknown, and the routes
    /// under it if only its start is known.
    /// </summary>
    private static NameProvider[] FilterByPath(NameProvider[] all, string path, bool isFullPath)
    {
        if (path.Length == 0 || Array.Exists(all, p => p.Name.Kind != SharedNameKind.Route))
        {
            return all;
        }

        var matching = Array.FindAll(all, p => RequestPath.FromPattern(p.Name.Path).Covers(RequestPath.FromPattern(path)));
        var longest = matching.Select(p => RequestPath.FromPattern(p.Name.Path).Prefix.Length).DefaultIfEmpty().Max();
        if (matching.Length > 0)
        {
            return Array.FindAll(matching, p => RequestPath.FromPattern(p.Name.Path).Prefix.Length == longest);
        }

        return isFullPath
            ? []
            : Array.FindAll(all, p => RequestPath.FromPattern(path).Covers(RequestPath.FromPattern(p.Name.Path)));
    }
}
