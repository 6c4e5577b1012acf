using System.IO.Enumeration;

namespace Spof.Linking;

/// <summary>
/// Resolves host names to the components of one deployment. A scope is the area in which a short name is valid, such as a
/// Kubernetes namespace.
/// </summary>
internal sealed class HostResolver
{
    /// <summary>The namespace of the objects that state none. Their real namespace is given at installation.</summary>
    private const string UnstatedNamespace = "default";

    private readonly TargetGraph _graph;
    private readonly Dictionary<(string Scope, string Name), string> _byName = [];
    private readonly Dictionary<string, string> _byQualifiedName = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, AccessModes> _accessByName = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Scope, string Name), HostNameDeclaration> _servicesWithListedPorts = [];
    private readonly HashSet<string> _scopes = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The host patterns in which '*' stands for a cloud-generated part, by their first label.</summary>
    private readonly ILookup<string, string> _patterns;

    /// <summary>The aliases of other names that have not been resolved yet.</summary>
    private readonly Dictionary<(string Scope, string Name), HostNameDeclaration> _pendingAliases = [];

    public HostResolver(TargetGraph graph)
    {
        _graph = graph;
        _patterns = graph
            .Declaration.Names.SelectMany(n => n.OtherNames)
            .Where(n => n.Contains('*'))
            .ToLookup(n => n.Split('.')[0], StringComparer.OrdinalIgnoreCase);
        foreach (var name in graph.Declaration.Names)
        {
            _scopes.Add(name.Scope);
            if (name.HasOnlyListedPorts)
            {
                _servicesWithListedPorts.TryAdd(CreateKey(name.Scope, name.Name), name);
            }

            if (name is { ExternalAddress: not null, WorkloadIds.IsEmpty: true })
            {
                _pendingAliases.TryAdd(CreateKey(name.Scope, name.Name), name);
            }
            else if (GetOrAddNameTarget(name) is { } id)
            {
                Register(name, id);
            }
        }

        foreach (var (scope, name) in _pendingAliases.Keys.ToArray())
        {
            ResolveName(scope, name);
        }
    }

    /// <summary>Returns the id of the component that a host resolves to from a scope, or null if the target has none.</summary>
    public string? Find(string host, string scope)
    {
        if (
            _byName.TryGetValue(CreateKey(scope, Spof.Shared.HostPortParser.RemoveEndpointName(host)), out var id)
            || _byQualifiedName.TryGetValue(host, out id)
        )
        {
            return id;
        }

        var candidatePatterns = _patterns[host.Split('.')[0]].Concat(_patterns["*"]);
        if (candidatePatterns.FirstOrDefault(p => FileSystemName.MatchesSimpleExpression(p, host)) is { } pattern)
        {
            return _byQualifiedName.GetValueOrDefault(pattern);
        }

        if (!(_graph.Declaration.Platform ?? _graph.Declaration.Kind).RunsInCluster)
        {
            return null;
        }

        // The forms are "service", "service.namespace" or "pod.service", and "pod.service.namespace".
        var parts = WithoutClusterDomain(host).Split('.');
        return parts.Length switch
        {
            1 => ResolveName(scope, parts[0]),
            2 => ResolveName(parts[1], parts[0]) ?? ResolvePodName(scope, parts[1], parts[0]),
            3 => ResolvePodName(parts[2], parts[1], parts[0]),
            _ => null,
        };
    }

    /// <summary>
    /// Returns the component that a host resolves to if the objects without a namespace are installed in the namespace that
    /// the host or its caller names; otherwise null. The result is inferred, so <see cref="Find"/> takes precedence.
    /// </summary>
    public string? FindAcrossUnstatedNamespace(string host, string scope)
    {
        if (!(_graph.Declaration.Platform ?? _graph.Declaration.Kind).RunsInCluster)
        {
            return null;
        }

        var shortHost = WithoutClusterDomain(host);
        var isClusterName = shortHost.Length < host.Length;
        return shortHost.Split('.') switch
        {
            [var name] when IsUnstated(scope) => FindOnlyService(name, _scopes),
            [var name] => FindOnlyService(name, _scopes.Where(IsUnstated)),
            [var name, var ns] when isClusterName || CanOnlyBeNamespace(ns) => FindOnlyService(name, _scopes.Where(IsUnstated)),
            [var pod, var name, _] when isClusterName => ResolvePodName(UnstatedNamespace, name, pod),
            _ => null,
        };

        // No top-level domain contains a hyphen.
        bool CanOnlyBeNamespace(string label) => label.Contains('-') || _scopes.Contains(label);
    }

    /// <summary>Returns true for the namespace of objects that state none, or state a token that a pipeline replaces.</summary>
    private static bool IsUnstated(string scope) => scope is UnstatedNamespace or ['$' or '#' or '_', ..];

    private string? FindOnlyService(string name, IEnumerable<string> scopes)
    {
        var ids = scopes.Select(scope => _byName.GetValueOrDefault(CreateKey(scope, name))).OfType<string>();
        return ids.ToList() is [var only] ? only : null;
    }

    /// <summary>Returns the Service that the address names if it does not forward the address's port; otherwise null.</summary>
    public HostNameDeclaration? FindServiceWithoutPort(EndpointAddress address, string scope)
    {
        var service = WithoutClusterDomain(address.Host).Split('.') switch
        {
            [var name] => _servicesWithListedPorts.GetValueOrDefault(CreateKey(scope, name)),
            [var name, var ns] => _servicesWithListedPorts.GetValueOrDefault(CreateKey(ns, name)),
            _ => null,
        };
        return address.Port is { } port && service?.Ports.All(p => p.Port != port) == true ? service : null;
    }

    /// <summary>Removes the cluster domain, so that <c>orders.shop.svc.cluster.local</c> becomes <c>orders.shop</c>.</summary>
    public static string WithoutClusterDomain(string host) =>
        RemoveSuffix(RemoveSuffix(RemoveSuffix(host, ".svc.cluster.local"), ".svc.cluster"), ".svc");

    /// <summary>Returns true if the host could be internal to this target: it has no dots or uses the platform's DNS.</summary>
    public bool IsPlatformName(string host) =>
        !host.Contains('.', StringComparison.Ordinal)
        || host.EndsWith(".svc", StringComparison.OrdinalIgnoreCase)
        || host.EndsWith(".cluster.local", StringComparison.OrdinalIgnoreCase)
        || (host.Split('.') is [_, var scope] && _scopes.Contains(scope));

    /// <summary>
    /// Returns the access that a host name provides to a replicated store. For example, "-ro" names are read-only.
    /// </summary>
    public AccessModes GetProvidedAccess(string host, string scope) =>
        _accessByName.TryGetValue(scope.ToLowerInvariant() + "/" + host.Split('.')[0].ToLowerInvariant(), out var access)
            ? access
            : AccessModes.Both;

    private static (string Scope, string Name) CreateKey(string scope, string name) =>
        (scope.ToLowerInvariant(), name.ToLowerInvariant());

    private void Register(HostNameDeclaration name, string id)
    {
        var scope = name.Scope.ToLowerInvariant();
        _byName.TryAdd(CreateKey(scope, name.Name), id);
        foreach (var other in name.OtherNames)
        {
            if (other.Contains('.', StringComparison.Ordinal))
            {
                _byQualifiedName.TryAdd(other, id);
            }
            else
            {
                _byName.TryAdd(CreateKey(scope, other), id);
            }
        }

        if (name.ServedAccess != AccessModes.Both)
        {
            _accessByName[scope + "/" + name.Name.ToLowerInvariant()] = name.ServedAccess;
        }
    }

    /// <summary>Returns the id of the only workload behind a name, or of a new component that needs any one of several.</summary>
    private string? GetOrAddNameTarget(HostNameDeclaration name)
    {
        var workloads = name.WorkloadIds.Select(w => _graph.FindComponent(w)).OfType<Component>().DistinctBy(c => c.Id).ToArray();
        if (workloads is [var only])
        {
            _graph.AddAlias(name.Id, only.Id);
            return only.Id;
        }

        if (workloads.Length > 1)
        {
            if (_graph.FindComponent(name.Id) is null)
            {
                _graph.AddComponent(
                    ComponentFactory.CreateVirtual(name.Id, name.Name, ComponentKind.Route, workloads[0].Technology, [name.At])
                );
                _graph.AddDependency(
                    new Dependency
                    {
                        From = name.Id,
                        Targets = [.. workloads.Select(c => c.Id)],
                        Strength = DependencyStrength.Hard,
                        Evidence = [name.At with { Basis = PremiseBasis.Read }],
                    }
                );
            }

            return name.Id;
        }

        return null;
    }

    private string? ResolveName(string scope, string name)
    {
        var key = CreateKey(scope, name);
        if (_byName.TryGetValue(key, out var id))
        {
            return id;
        }

        // Remove an alias before following it, so that a circular alias resolves to null.
        if (!_pendingAliases.Remove(key, out var alias))
        {
            return null;
        }

        var target = Find(alias.ExternalAddress!.Host, alias.Scope)
            ?? _graph.ExternalConnections?.GetOrAddRequiredHost(alias.ExternalAddress, new(alias.Id, alias.Scope), alias.At)
            ?? ExternalHosts.GetOrAdd(_graph, alias.ExternalAddress, technology: null, alias.At);
        if (target is null)
        {
            return null;
        }

        _graph.AddAlias(alias.Id, target);
        Register(alias, target);
        return target;
    }

    /// <summary>
    /// Resolves a StatefulSet pod name, such as <c>orders-db-0.orders-db</c>, to the component behind its Service.
    /// </summary>
    private string? ResolvePodName(string scope, string service, string pod) =>
        pod.LastIndexOf('-') is > 0 and var dash && int.TryParse(pod.AsSpan(dash + 1), out _)
            ? ResolveName(scope, service)
            : null;

    private static string RemoveSuffix(string host, string suffix) =>
        host.EndsWith(suffix, StringComparison.OrdinalIgnoreCase) ? host[..^suffix.Length] : host;
}
