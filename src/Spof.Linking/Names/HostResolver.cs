using System.IO.Enumeration;

namespace Spof.Linking;

/// <summary>Resolves host names to the components of one target.</summary>
internal sealed class HostResolver
{
    private readonly TargetGraph _graph;
    private readonly Dictionary<(string Scope, string Name), string> _byName = [];
    private readonly Dictionary<string, string> _absolute = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, Access> _serves = new(StringComparer.Ordinal);
    private readonly Dictionary<(string Scope, string Name), NameDeclaration> _withListedPorts = [];
    private readonly HashSet<string> _scopes = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The host patterns in which '*' stands for a cloud-generated part, by their first label.</summary>
    private readonly ILookup<string, string> _patterns;

    /// <summary>The aliases of other names that have not been resolved yet.</summary>
    private readonly Dictionary<(string Scope, string Name), NameDeclaration> _aliases = [];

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
                _withListedPorts.TryAdd(Key(name.Scope, name.Name), name);
            }

            if (name is { External: not null, WorkloadIds.IsEmpty: true })
            {
                _aliases.TryAdd(Key(name.Scope, name.Name), name);
            }
            else if (TargetOf(name) is { } id)
            {
                Register(name, id);
            }
        }

        foreach (var (scope, name) in _aliases.Keys.ToArray())
        {
            Lookup(scope, name);
        }
    }

    /// <summary>Returns the id of the component that a host resolves to from a scope, or null if the target has none.</summary>
    public string? Find(string host, string scope)
    {
        if (
            _byName.TryGetValue(Key(scope, Spof.Text.HostText.WithoutEndpointName(host)), out var id)
            || _absolute.TryGetValue(host, out id)
        )
        {
            return id;
        }

        if (
            _patterns[host.Split('.')[0]]
                .Concat(_patterns["*"])
                .FirstOrDefault(p => FileSystemName.MatchesSimpleExpression(p, host)) is
            { } pattern
        )
        {
            return _absolute.GetValueOrDefault(pattern);
        }

        if ((_graph.Declaration.Platform ?? _graph.Declaration.Kind) != TargetKind.Kubernetes)
        {
            return null;
        }

        var parts = WithoutClusterDomain(host).Split('.');
        return parts.Length switch
        {
            1 => Lookup(scope, parts[0]),
            2 => Lookup(parts[1], parts[0]) ?? PodOf(scope, parts[1], parts[0]),
            3 => PodOf(parts[2], parts[1], parts[0]),
            _ => null,
        };
    }

    /// <summary>Returns the Service that the address names if it does not forward the address's port; otherwise null.</summary>
    public NameDeclaration? FindServiceWithoutPort(EndpointAddress address, string scope)
    {
        var service = WithoutClusterDomain(address.Host).Split('.') switch
        {
            [var name] => _withListedPorts.GetValueOrDefault(Key(scope, name)),
            [var name, var ns] => _withListedPorts.GetValueOrDefault(Key(ns, name)),
            _ => null,
        };
        return address.Port is { } port && service?.Ports.All(p => p.Port != port) == true ? service : null;
    }

    /// <summary>Removes the cluster domain, so that <c>orders.shop.svc.cluster.local</c> becomes <c>orders.shop</c>.</summary>
    public static string WithoutClusterDomain(string host) =>
        Strip(Strip(Strip(host, ".svc.cluster.local"), ".svc.cluster"), ".svc");

    /// <summary>Returns true if the host could be internal to this target: it has no dots or uses the platform's DNS.</summary>
    public bool IsPlatformName(string host) =>
        !host.Contains('.', StringComparison.Ordinal)
        || host.EndsWith(".svc", StringComparison.OrdinalIgnoreCase)
        || host.EndsWith(".cluster.local", StringComparison.OrdinalIgnoreCase)
        || (host.Split('.') is [_, var scope] && _scopes.Contains(scope));

    /// <summary>
    /// Returns the access that a host name provides to a replicated store. For example, "-ro" names are read-only.
    /// </summary>
    public Access Serves(string host, string scope) =>
        _serves.TryGetValue(scope.ToLowerInvariant() + "/" + host.Split('.')[0].ToLowerInvariant(), out var access)
            ? access
            : Access.Both;

    private static (string Scope, string Name) Key(string scope, string name) =>
        (scope.ToLowerInvariant(), name.ToLowerInvariant());

    private void Register(NameDeclaration name, string id)
    {
        var scope = name.Scope.ToLowerInvariant();
        _byName.TryAdd(Key(scope, name.Name), id);
        foreach (var other in name.OtherNames)
        {
            if (other.Contains('.', StringComparison.Ordinal))
            {
                _absolute.TryAdd(other, id);
            }
            else
            {
                _byName.TryAdd(Key(scope, other), id);
            }
        }

        if (name.Serves != Access.Both)
        {
            _serves[scope + "/" + name.Name.ToLowerInvariant()] = name.Serves;
        }
    }

    /// <summary>Returns the id of the only workload behind a name, or of a new component that needs any one of several.</summary>
    private string? TargetOf(NameDeclaration name)
    {
        var behind = name.WorkloadIds.Select(w => _graph.Find(w)).OfType<Component>().DistinctBy(c => c.Id).ToArray();
        if (behind is [var only])
        {
            _graph.AddAlias(name.Id, only.Id);
            return only.Id;
        }

        if (behind.Length > 1)
        {
            if (_graph.Find(name.Id) is null)
            {
                _graph.AddComponent(
                    ComponentFactory.Virtual(name.Id, name.Name, ComponentKind.Route, behind[0].Technology, [name.At])
                );
                _graph.AddDependency(
                    new Dependency
                    {
                        From = name.Id,
                        Targets = [.. behind.Select(c => c.Id)],
                        Strength = Strength.Hard,
                        Evidence = [name.At with { How = Certainty.Resolved }],
                    }
                );
            }

            return name.Id;
        }

        return null;
    }

    private string? Lookup(string scope, string name)
    {
        var key = Key(scope, name);
        if (_byName.TryGetValue(key, out var id))
        {
            return id;
        }

        // Remove an alias before following it, so that a circular alias resolves to null.
        if (
            !_aliases.Remove(key, out var alias)
            || (
                Find(alias.External!.Host, alias.Scope)
                ?? _graph.Ends?.Need(alias.External, new(alias.Id, alias.Scope), alias.At)
                ?? ExternalHosts.GetOrAdd(_graph, alias.External, null, alias.At)
            )
                is not { } target
        )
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
    private string? PodOf(string scope, string service, string pod) =>
        pod.LastIndexOf('-') is > 0 and var dash && int.TryParse(pod.AsSpan(dash + 1), out _) ? Lookup(scope, service) : null;

    private static string Strip(string host, string suffix) =>
        host.EndsWith(suffix, StringComparison.OrdinalIgnoreCase) ? host[..^suffix.Length] : host;
}
