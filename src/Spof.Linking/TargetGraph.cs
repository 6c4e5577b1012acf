using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Collects the components and dependencies of one deployment, such as a Compose file or a Kubernetes overlay, while its code
/// and manifests are being matched. An "unlinked" endpoint is an address that could not be resolved to any component.
/// </summary>
internal sealed class TargetGraph(TargetDeclaration declaration)
{
    private readonly Dictionary<string, Component> _components = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _idByAlias = new(StringComparer.Ordinal);
    private readonly Dictionary<string, FailureDomain> _domains = new(StringComparer.Ordinal);
    private readonly Dictionary<UnlinkedEndpointKey, UnlinkedEndpoint> _unlinked = [];
    private readonly List<(UnlinkedEndpointKey Key, CodeDependency Client)> _unlinkedClients = [];
    private readonly HashSet<(string From, string Client)> _clientsWithAddressElsewhere = [];
    private readonly SimilarNameIndex _similarNames = new();
    private readonly Dictionary<string, CodeProject> _programsByComponentId = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<Dependency>> _dependenciesBySourceId = new(StringComparer.Ordinal);
    private readonly List<UnknownFact> _unknowns = [.. declaration.Unknowns];
    private List<Dependency> _dependencies = [];
    private int _endpointCount;
    private int _resolvedEndpointCount;

    public TargetDeclaration Declaration { get; } = declaration;

    /// <summary>The DNS domains that belong to the scanned system. Hosts in them are not treated as third parties.</summary>
    public OwnDomains OwnDomains { get; init; } = OwnDomains.None;

    /// <summary>The connections to other repositories, or null if the repository is treated as the whole system.</summary>
    public CrossRepositoryNames? ExternalConnections { get; set; }

    /// <summary>The workloads that have a Dapr sidecar.</summary>
    public List<WorkloadDeclaration> DaprApps { get; } = [.. declaration.Workloads.Where(w => w.Dapr is not null)];

    /// <inheritdoc cref="DeploymentTarget.Programs"/>
    public List<(string ComponentId, CodeProject Program)> Programs { get; } = [];

    /// <summary>The clients whose dependencies <c>spof.yml</c> changes or removes.</summary>
    public CorrectedClients CorrectedClients { get; } = new();

    public IReadOnlyCollection<Component> Components => _components.Values;

    public IReadOnlyList<Dependency> Dependencies => _dependencies;

    public IEnumerable<UnlinkedEndpoint> UnlinkedEndpoints => _unlinked.Values;

    /// <summary>Returns the dependencies of a component in the order in which they were added.</summary>
    public IReadOnlyList<Dependency> GetDependencies(string id) =>
        _dependenciesBySourceId.TryGetValue(id, out var dependencies) ? dependencies : [];

    /// <summary>Returns the dependencies of a component, without those that the platform adds.</summary>
    public IEnumerable<Dependency> GetOwnDependencies(string id) => GetDependencies(id).Where(d => d.Mechanism is null);

    /// <summary>Returns the workloads that match <c>appId</c> or <c>appId.namespace</c>, preferring the caller's scope.</summary>
    public List<WorkloadDeclaration> FindDaprApps(string appId, string? scope)
    {
        var matches = DaprApps.FindAll(app => app.Dapr!.AppId == appId || $"{app.Dapr.AppId}.{app.Scope}" == appId);
        var matchesInScope = matches.FindAll(app => app.Scope == scope);
        return matchesInScope.Count > 0 ? matchesInScope : matches;
    }

    public void AddComponent(Component component)
    {
        _components.Add(component.Id, component);
        if (component.Kind != ComponentKind.Route)
        {
            _similarNames.AddName(component.Id, component.Name);
        }

        foreach (var alias in component.Aliases)
        {
            _idByAlias.TryAdd(alias, component.Id);
        }
    }

    /// <summary>Records the program that runs in a component, with that component's configuration applied.</summary>
    public void SetProgram(string id, CodeProject program) => _programsByComponentId[id] = program;

    /// <summary>Changes the <see cref="Programs"/> of a component, which the list of routes and the code findings use.</summary>
    public void UpdateReportedPrograms(string id, Func<CodeProject, CodeProject> change)
    {
        foreach (var (index, deployed) in Programs.Index().Where(pair => pair.Item.ComponentId == id).ToList())
        {
            Programs[index] = (id, change(deployed.Program));
        }
    }

    public CodeProject? GetProgram(Component component) =>
        component.Projects.Length == 1 ? _programsByComponentId.GetValueOrDefault(component.Id) : null;

    public void ReplaceComponent(Component component) => _components[component.Id] = component;

    /// <summary>Adds an alternative ID for a component.</summary>
    public void AddAlias(string alias, string id)
    {
        if (alias != id && _idByAlias.TryAdd(alias, id))
        {
            var component = _components[id];
            _components[id] = component with { Aliases = component.Aliases.Add(alias) };
        }
    }

    /// <summary>Returns the component with the ID or alias, or null if there is none.</summary>
    public Component? FindComponent(string idOrAlias)
    {
        if (_components.TryGetValue(idOrAlias, out var component))
        {
            return component;
        }

        return _idByAlias.TryGetValue(idOrAlias, out var id) ? _components.GetValueOrDefault(id) : null;
    }

    /// <summary>Removes components, and the dependencies that can no longer be satisfied or have no caller.</summary>
    public void RemoveComponents(IReadOnlySet<string> ids)
    {
        foreach (var id in ids)
        {
            _components.Remove(id);
        }

        ReplaceDependencies(dependency =>
        {
            if (ids.Contains(dependency.From))
            {
                return null;
            }

            if (!dependency.Targets.Any(ids.Contains))
            {
                return dependency;
            }

            var remaining = dependency.Targets.RemoveAll(ids.Contains);
            return remaining.Length >= dependency.Needed ? dependency with { Targets = remaining } : null;
        });
    }

    /// <summary>Returns the IDs of the non-route components whose names resemble a host name, best match first.</summary>
    public ImmutableArray<string> FindComponentsWithSimilarName(string host) => _similarNames.FindSimilar(host);

    public void AddUnknown(UnknownFact unknown) => _unknowns.Add(unknown);

    public void AddDomain(FailureDomain domain) => _domains.TryAdd(domain.Id, domain);

    /// <summary>
    /// Adds a dependency, unless it is a call of a component to itself. A component can need itself only before its pod exists.
    /// </summary>
    public void AddDependency(Dependency dependency)
    {
        var precedesPod = dependency.Mechanism is PlatformMechanism.AdmissionWebhook or PlatformMechanism.ImageRegistry;
        if (precedesPod || !dependency.Targets.Contains(dependency.From))
        {
            _dependencies.Add(dependency);
            AddToSourceIndex(dependency);
        }
    }

    /// <summary>Replaces each dependency with the result of the function. A null result removes the dependency.</summary>
    public void ReplaceDependencies(Func<Dependency, Dependency?> change)
    {
        _dependencies = [.. _dependencies.Select(change).OfType<Dependency>()];
        _dependenciesBySourceId.Clear();
        _dependencies.ForEach(AddToSourceIndex);
    }

    public void CountEndpoint(bool resolved)
    {
        _endpointCount++;
        _resolvedEndpointCount += resolved ? 1 : 0;
    }

    /// <summary>Adds the endpoint counts of a subgraph that was linked separately.</summary>
    public void AddEndpointCounts(Coverage coverage)
    {
        _endpointCount += coverage.Endpoints;
        _resolvedEndpointCount += coverage.EndpointsResolved;
    }

    /// <summary>
    /// Adds calls to the count of unresolved endpoints. These are calls that may be remote, but whose method the compiler could
    /// not resolve.
    /// </summary>
    public void CountUnboundCalls(int calls) => _endpointCount += calls;

    /// <summary>Returns true if the component uses an endpoint that could not be resolved.</summary>
    public bool HasUnlinkedEndpoints(string from) => _unlinked.Keys.Any(u => u.From == from);

    /// <summary>
    /// Returns true if the endpoint is already listed as unresolved with at least the given dependency strength.
    /// </summary>
    public bool IsUnlinked(UnlinkedEndpointKey key, bool isSoft) =>
        _unlinked.TryGetValue(key, out var listed) && (isSoft || !listed.IsSoft);

    /// <summary>Records an unresolved endpoint. Among endpoints with the same key, the first hard dependency is kept.</summary>
    public void AddUnlinkedEndpoint(UnlinkedEndpoint endpoint)
    {
        var key = UnlinkedEndpointKey.FromEndpoint(endpoint);
        if (!IsUnlinked(key, endpoint.IsSoft))
        {
            _unlinked[key] = endpoint;
        }
    }

    /// <summary>Records the client in the code that uses an unresolved address.</summary>
    public void AddUnlinkedClient(UnlinkedEndpointKey key, CodeDependency client) => _unlinkedClients.Add((key, client));

    /// <summary>Makes it unknown whether some components require their unresolved addresses.</summary>
    public void WeakenUnlinkedClients(IReadOnlySet<string> callerIds, UnknownFact unknown)
    {
        for (var index = 0; index < _unlinkedClients.Count; index++)
        {
            var (key, client) = _unlinkedClients[index];
            if (callerIds.Contains(key.From) && client.Strength != DependencyStrength.Soft)
            {
                _unlinkedClients[index] = (key, client with { Strength = DependencyStrength.Unknown, Unknowns = [unknown] });
            }
        }
    }

    /// <summary>Returns the clients whose addresses are still unresolved.</summary>
    public IEnumerable<(UnlinkedEndpointKey Key, CodeDependency Client)> GetUnlinkedClients() =>
        _unlinkedClients.Where(c => _unlinked.ContainsKey(c.Key));

    /// <summary>Records that a component gets the address of a client from outside the scanned files.</summary>
    public void MarkAddressElsewhere(string from, CodeDependency client) => _clientsWithAddressElsewhere.Add((from, client.Id));

    public bool HasAddressElsewhere(string from, CodeDependency client) =>
        _clientsWithAddressElsewhere.Contains((from, client.Id));

    public UnlinkedEndpoint GetUnlinkedEndpoint(UnlinkedEndpointKey key) => _unlinked[key];

    /// <summary>Removes an unresolved endpoint, and counts the calls to it as resolved.</summary>
    public void MarkResolved(UnlinkedEndpointKey key, int callCount)
    {
        _unlinked.Remove(key);
        _resolvedEndpointCount += callCount;
    }

    /// <summary>Records which clients and groups of routes use an unresolved address.</summary>
    public void SetUnlinkedEndpointUses(UnlinkedEndpointKey key, IReadOnlyList<Dependency> calls) =>
        _unlinked[key] = _unlinked[key] with
        {
            UsedBy = [.. calls.Select(call => new EndpointUse(call.From, call.Strength, call.Phase)).Distinct()],
            CodeDependencyIds = [.. calls.SelectMany(call => call.CodeDependencyIds).Distinct()],
        };

    /// <summary>
    /// Marks a component's unresolved endpoints as resolved by a user-declared dependency of a compatible kind. That
    /// dependency also replaces the servers of its kind that were added for clients without an address.
    /// </summary>
    public void ResolveUnlinkedEndpoints(string from, Component to)
    {
        var matchingCalls = _unlinked.Values.Where(u => u.From == from && IsCompatibleKind(u.Kind, to.Kind)).ToArray();
        var keys = matchingCalls.Select(UnlinkedEndpointKey.FromEndpoint).ToHashSet();
        var clientIds = _unlinkedClients.Where(c => keys.Contains(c.Key)).Select(c => c.Client.Id).ToHashSet();

        foreach (var call in matchingCalls)
        {
            MarkResolved(UnlinkedEndpointKey.FromEndpoint(call), callCount: 1);
        }

        var undeclaredIds = GetDependencies(from)
            .SelectMany(d => d.Targets)
            .Where(id => FindComponent(id) is { IsUndeclared: true } server && IsReplacedBy(server, to))
            .ToHashSet(StringComparer.Ordinal);
        clientIds.UnionWith(
            GetDependencies(from).Where(d => d.Targets.Any(undeclaredIds.Contains)).SelectMany(d => d.CodeDependencyIds)
        );
        ReplaceDependencies(d => IsPossibleUse(d) ? null : d);
        if (undeclaredIds.Count > 0)
        {
            ReplaceDependencies(d => d.From == from && d.Targets.Any(undeclaredIds.Contains) ? null : d);
            undeclaredIds.ExceptWith(_dependencies.SelectMany(d => d.Targets));
            RemoveComponents(undeclaredIds);
        }

        bool IsPossibleUse(Dependency d) =>
            d.From == from
            && d.Strength == DependencyStrength.Unknown
            && d.CodeDependencyIds is [var id]
            && clientIds.Contains(id);
    }

    private static bool IsReplacedBy(Component undeclared, Component configured) =>
        !configured.IsUndeclared && IsCompatibleKind(undeclared.Kind, configured.Kind);

    private static bool IsCompatibleKind(ComponentKind? expected, ComponentKind actual)
    {
        if (expected is not { } expectedKind || expectedKind == actual)
        {
            return true;
        }

        return !expectedKind.IsStore() && !actual.IsStore();
    }

    public DeploymentTarget ToTarget(TargetRole role, ImmutableArray<EntryPoint> entryPoints, ImmutableArray<string> unreached)
    {
        var components = _components.Values.OrderBy(c => c.Id, StringComparer.Ordinal).ToImmutableArray();
        return new DeploymentTarget
        {
            Id = Declaration.Id,
            Name = Declaration.Name,
            Kind = Declaration.Kind,
            Platform = Declaration.Platform,
            Role = role,
            Variant = Declaration.Variant,
            Components = components,
            Dependencies =
            [
                .. _dependencies
                    .OrderBy(d => d.From, StringComparer.Ordinal)
                    .ThenBy(d => string.Join(' ', d.Targets), StringComparer.Ordinal),
            ],
            Domains = [.. _domains.Values.OrderBy(d => d.Id, StringComparer.Ordinal)],
            EntryPoints = entryPoints,
            Programs = [.. Programs.Select(pair => pair.Program)],
            Unlinked =
            [
                .. _unlinked
                    .Values.OrderBy(u => u.From, StringComparer.Ordinal)
                    .ThenBy(u => u.Text, StringComparer.Ordinal)
                    .ThenBy(u => u.Technology, StringComparer.Ordinal)
                    .ThenBy(u => u.Key, StringComparer.Ordinal),
            ],
            Unknowns = [.. _unknowns],
            Unreached = unreached,
            Coverage = CalculateCoverage(components, unreached.Length),
        };
    }

    private void AddToSourceIndex(Dependency dependency)
    {
        var dependencies = _dependenciesBySourceId.GetOrAddNew(dependency.From);
        dependencies.Add(dependency);
    }

    private Coverage CalculateCoverage(ImmutableArray<Component> components, int unreachedCount)
    {
        // Each value that affects the analysis yields one element: null if the value is known, or else the reason it is not.
        UnknownFact?[] values = [.. OutcomeRelevantValues.Enumerate(components, _dependencies)];
        return new Coverage(
            _resolvedEndpointCount,
            _endpointCount,
            values.Count(v => v is null),
            values.Length + _unknowns.Count + unreachedCount
        );
    }
}

/// <summary>
/// Identifies an unresolved address. The same host name with two protocols yields two keys, and so does one client that reads
/// its addresses from two settings.
/// </summary>
internal readonly record struct UnlinkedEndpointKey(string From, string Text, string? Technology, string? Setting = null)
{
    public static UnlinkedEndpointKey FromEndpoint(UnlinkedEndpoint endpoint) =>
        new(
            endpoint.From,
            endpoint.Text,
            endpoint.Technology,
            endpoint.IsNamedAfterClient ? endpoint.Key?.ToUpperInvariant() : null
        );
}
