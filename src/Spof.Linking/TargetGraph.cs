using Spof.Text;

namespace Spof.Linking;

/// <summary>The graph of one deployment target while it is being linked.</summary>
internal sealed class TargetGraph(TargetDeclaration declaration)
{
    private readonly Dictionary<string, Component> _components = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> _idByAlias = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Domain> _domains = new(StringComparer.Ordinal);
    private readonly Dictionary<UnlinkedKey, UnlinkedEndpoint> _unlinked = [];
    private readonly List<(UnlinkedKey Key, CodeDependency Client)> _unlinkedClients = [];
    private readonly SimilarNames _names = new();
    private readonly Dictionary<string, CodeProject> _programs = new(StringComparer.Ordinal);
    private readonly Dictionary<string, List<Dependency>> _dependenciesOf = new(StringComparer.Ordinal);
    private readonly List<Unknown> _unknowns = [.. declaration.Unknowns];
    private List<Dependency> _dependencies = [];
    private int _endpoints;
    private int _endpointsResolved;

    public TargetDeclaration Declaration { get; } = declaration;

    /// <summary>The domains whose hosts are not third parties.</summary>
    public OwnDomains OwnDomains { get; init; } = OwnDomains.None;

    /// <summary>What leads into other repositories; null where the repository is taken for the whole system.</summary>
    public OpenEnds? Ends { get; set; }

    /// <summary>The workloads that have a sidecar of Dapr.</summary>
    public List<WorkloadDeclaration> DaprApps { get; } = [.. declaration.Workloads.Where(w => w.Dapr is not null)];

    /// <inheritdoc cref="DeploymentTarget.Programs"/>
    public List<CodeProject> Programs { get; } = [];

    public IReadOnlyCollection<Component> Components => _components.Values;

    public IReadOnlyList<Dependency> Dependencies => _dependencies;

    /// <summary>What the component with that id needs, in the order in which it was found.</summary>
    public IReadOnlyList<Dependency> DependenciesOf(string id) => _dependenciesOf.TryGetValue(id, out var own) ? own : [];

    /// <summary>Those that answer to an app id, which a namespace may follow; those of the caller's scope before all others.</summary>
    public List<WorkloadDeclaration> DaprAppsCalled(string appId, string? scope) =>
        [
            .. DaprApps
                .Where(app => app.Dapr!.AppId == appId || $"{app.Dapr.AppId}.{app.Scope}" == appId)
                .GroupBy(app => app.Scope == scope)
                .OrderBy(same => same.Key)
                .TakeLast(1)
                .SelectMany(same => same),
        ];

    public void AddComponent(Component component)
    {
        _components.Add(component.Id, component);
        if (component.Kind != ComponentKind.Route)
        {
            _names.AddName(component.Id, component.Name);
        }

        foreach (var alias in component.Aliases)
        {
            _idByAlias.TryAdd(alias, component.Id);
        }
    }

    /// <summary>Keeps what runs in a component, with its entries as they are configured there.</summary>
    public void SetProgram(string id, CodeProject program) => _programs[id] = program;

    public CodeProject? ProgramOf(Component component) =>
        component.Projects.Length == 1 ? _programs.GetValueOrDefault(component.Id) : null;

    public void Replace(Component component) => _components[component.Id] = component;

    /// <summary>Makes another id stand for the component.</summary>
    public void AddAlias(string alias, string id)
    {
        if (alias != id && _idByAlias.TryAdd(alias, id))
        {
            var component = _components[id];
            _components[id] = component with { Aliases = component.Aliases.Add(alias) };
        }
    }

    /// <summary>The component with that id or alias.</summary>
    public Component? Find(string idOrAlias) =>
        _components.TryGetValue(idOrAlias, out var component) ? component
        : _idByAlias.TryGetValue(idOrAlias, out var id) ? _components.GetValueOrDefault(id)
        : null;

    /// <summary>Removes components, and the dependencies that can no longer be satisfied or have no caller.</summary>
    public void Remove(IReadOnlySet<string> ids)
    {
        foreach (var id in ids)
        {
            _components.Remove(id);
        }

        ReplaceDependencies(d =>
            ids.Contains(d.From) ? null
            : !d.Targets.Any(ids.Contains) ? d
            : d.Targets.RemoveAll(ids.Contains) is var rest && rest.Length >= d.Needed ? d with { Targets = rest }
            : null
        );
    }

    /// <summary>Ids of the components, routes aside, that a host name may have been meant for, best first.</summary>
    public ImmutableArray<string> NamesSimilarTo(string host) => _names.To(host);

    public void AddUnknown(Unknown unknown) => _unknowns.Add(unknown);

    public void AddDomain(Domain domain) => _domains.TryAdd(domain.Id, domain);

    /// <summary>Adds a dependency; a component's dependency on itself is none.</summary>
    public void AddDependency(Dependency dependency)
    {
        if (!dependency.Targets.Contains(dependency.From))
        {
            _dependencies.Add(dependency);
            Index(dependency);
        }
    }

    /// <summary>Puts what the function gives in place of each dependency; null removes it.</summary>
    public void ReplaceDependencies(Func<Dependency, Dependency?> change)
    {
        _dependencies = [.. _dependencies.Select(change).OfType<Dependency>()];
        _dependenciesOf.Clear();
        _dependencies.ForEach(Index);
    }

    public void CountEndpoint(bool resolved)
    {
        _endpoints++;
        _endpointsResolved += resolved ? 1 : 0;
    }

    /// <summary>Those that a part of the graph met when it was linked by itself.</summary>
    public void CountEndpoints(Coverage part) =>
        (_endpoints, _endpointsResolved) = (_endpoints + part.Endpoints, _endpointsResolved + part.EndpointsResolved);

    /// <summary>Calls that may name an endpoint and could not be understood: endpoints that were met and lead nowhere.</summary>
    public void CountUnboundCalls(int calls) => _endpoints += calls;

    /// <summary>True when a component names an endpoint that leads nowhere.</summary>
    public bool HasUnlinked(string from) => _unlinked.Keys.Any(u => u.From == from);

    /// <summary>True when the endpoint is listed already, and as needed as that.</summary>
    public bool IsUnlinked(UnlinkedKey key, bool isSoft) =>
        _unlinked.TryGetValue(key, out var listed) && (isSoft || !listed.IsSoft);

    /// <summary>Lists an endpoint that leads nowhere; of several with one text from one component, the first that a request needs.</summary>
    public void AddUnlinked(UnlinkedEndpoint endpoint)
    {
        var key = UnlinkedKey.FromEndpoint(endpoint);
        if (!IsUnlinked(key, endpoint.IsSoft))
        {
            _unlinked[key] = endpoint;
        }
    }

    /// <summary>Records the client in the code that uses an unresolved address.</summary>
    public void AddUnlinkedClient(UnlinkedKey key, CodeDependency client) => _unlinkedClients.Add((key, client));

    /// <summary>Returns the clients whose addresses are still unresolved.</summary>
    public IEnumerable<(UnlinkedKey Key, CodeDependency Client)> GetUnlinkedClients() =>
        _unlinkedClients.Where(c => _unlinked.ContainsKey(c.Key));

    /// <summary>Records which groups of routes use an unresolved address.</summary>
    public void SetUses(UnlinkedKey key, ImmutableArray<EndpointUse> uses) =>
        _unlinked[key] = _unlinked[key] with { UsedBy = uses };

    /// <summary>The user says what a component needs: that is where its calls to such a thing lead of which nobody knew it.</summary>
    public void Answer(string from, Component to)
    {
        foreach (
            var call in _unlinked
                .Values.Where(u =>
                    u.From == from && (u.Kind is not { } meant || meant == to.Kind || !(meant.IsStore() || to.Kind.IsStore()))
                )
                .ToArray()
        )
        {
            _unlinked.Remove(UnlinkedKey.FromEndpoint(call));
            _endpointsResolved++;
        }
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
            Programs = [.. Programs],
            Unlinked =
            [
                .. _unlinked
                    .Values.OrderBy(u => u.From, StringComparer.Ordinal)
                    .ThenBy(u => u.Text, StringComparer.Ordinal)
                    .ThenBy(u => u.Technology, StringComparer.Ordinal),
            ],
            Unknowns = [.. _unknowns],
            Unreached = unreached,
            Coverage = Cover(components, unreached.Length),
        };
    }

    private void Index(Dependency dependency)
    {
        var own = _dependenciesOf.GetOrNew(dependency.From);
        own.Add(dependency);
    }

    private Coverage Cover(ImmutableArray<Component> components, int unreached)
    {
        Unknown?[] values = [.. DecidingValues.Of(components, _dependencies)];
        return new Coverage(
            _endpointsResolved,
            _endpoints,
            values.Count(v => v is null),
            values.Length + _unknowns.Count + unreached
        );
    }
}

/// <summary>Identifies an unresolved address. Clients of two protocols that both name <c>localhost</c> have two addresses.</summary>
internal readonly record struct UnlinkedKey(string From, string Text, string? Technology)
{
    public static UnlinkedKey FromEndpoint(UnlinkedEndpoint endpoint) => new(endpoint.From, endpoint.Text, endpoint.Technology);
}
