namespace Spof.Linking;

/// <summary>
/// Links code to the workloads of other repositories that run it: a program by its image, and a library by its package. The
/// code's addresses are then resolved from the settings of that workload.
/// </summary>
internal sealed class CodeJoins
{
    private readonly ProviderIndex _providers;
    private readonly Dictionary<string, SharedCode> _code;
    private readonly Dictionary<string, CodeHost> _hosts;
    private readonly List<(string Repository, SharedName Need, Provider[] Found)> _joins;
    private readonly Dictionary<string, string> _runBy = new(StringComparer.Ordinal);
    private readonly ILookup<string, string> _programsOf;
    private readonly HashSet<(string Host, SourcePosition At)> _read;

    public CodeJoins(ProviderIndex providers, IReadOnlyList<Fragment> fragments)
    {
        _providers = providers;
        _code = fragments
            .SelectMany(f => f.Body.Code)
            .DistinctBy(c => c.ProjectId)
            .ToDictionary(c => c.ProjectId, StringComparer.Ordinal);
        _hosts = fragments
            .SelectMany(f => f.Body.Hosts)
            .DistinctBy(h => h.NodeId)
            .ToDictionary(h => h.NodeId, StringComparer.Ordinal);
        _joins =
        [
            .. from fragment in fragments
            from need in fragment.Body.Needs
            where need.Kind is NameKind.Image or NameKind.Package && _hosts.ContainsKey(need.NodeId)
            let found = Find(fragment.Head.Repository, need.Kind, need.Name)
            where found.Length > 0
            select (fragment.Head.Repository, need, found),
        ];
        var images = _joins
            .Where(j => j is { Need.Kind: NameKind.Image, Found.Length: 1 })
            .Select(j => (Host: j.Need.NodeId, Program: j.Found[0].Name.NodeId))
            .ToList();
        images.ForEach(image => _runBy.TryAdd(image.Program, image.Host));
        _programsOf = images.ToLookup(image => image.Host, image => image.Program, StringComparer.Ordinal);
        _read =
        [
            .. images.SelectMany(
                image => _code[image.Program].Calls.SelectMany(call => AddressesOf(call, _hosts[image.Host])),
                (image, address) => (image.Host, address.At.At)
            ),
        ];
    }

    /// <summary>Returns the id of the workload in another repository that runs a component's program, or null.</summary>
    public string? RunnerOf(Component component) =>
        component.Projects is [var project] && !_programsOf.Contains(component.Id) ? RunnerOf(project) : null;

    public string? RunnerOf(string project) => _runBy.GetValueOrDefault(project);

    /// <summary>Returns the component with the programs from other repositories that run in it.</summary>
    public Component WithPrograms(Component component) =>
        !_programsOf.Contains(component.Id)
            ? component
            : component with
            {
                Projects = [.. component.Projects, .. _programsOf[component.Id]],
                Technology = component.Technology ?? ".NET",
            };

    /// <summary>Returns true for an edge that was inferred from a variable that the linked code is now known to read.</summary>
    public bool IsReplaced(Dependency edge) =>
        _read.Count > 0 && edge.Evidence is [var first, ..] && _read.Contains((edge.From, first.At));

    public void AddEdges(TargetGraph graph, HostJoins hosts)
    {
        var added = new HashSet<(string Host, string Project)>();
        foreach (var (repository, need, found) in _joins.Where(j => graph.Find(j.Need.NodeId) is not null))
        {
            AddCode(repository, _hosts[need.NodeId], need, found);
        }

        void AddCode(string repository, CodeHost host, SharedName need, Provider[] found)
        {
            if (found is not [var provider])
            {
                graph.CountEndpoint(resolved: false);
                hosts.Leave(host.NodeId, need, need.Name, found, [need.At], isSoft: false);
                return;
            }

            if (!added.Add((host.NodeId, provider.Name.NodeId)))
            {
                return;
            }

            var code = _code[provider.Name.NodeId];
            foreach (var call in code.Calls)
            {
                AddCall(graph, hosts, repository, host, need, call);
            }

            foreach (var package in code.Packages)
            {
                if (Find(provider.Repository, NameKind.Package, package) is [_, ..] further)
                {
                    AddCode(repository, host, need with { Kind = NameKind.Package, Name = package }, further);
                }
            }
        }
    }

    private static void AddCall(
        TargetGraph graph,
        HostJoins hosts,
        string repository,
        CodeHost host,
        SharedName need,
        CodeCall call
    )
    {
        var (set, isPackage) = (AddressesOf(call, host), need.Kind == NameKind.Package);
        ImmutableArray<EndpointAddress> endpoints = set.Length > 0 ? [.. set.SelectMany(a => a.Endpoints)] : call.Endpoints;

        // Route groups depend on the program, so use the "any route" component as the caller only if it holds the routes itself.
        var caller = graph.Find(host.NodeId + RouteGroups.AnyRoute) is { Routes.IsEmpty: false } all ? all.Id : host.NodeId;
        if (endpoints.IsEmpty)
        {
            // A package's client that has no configured address is not in use.
            if (!isPackage)
            {
                graph.CountEndpoint(resolved: false);
                graph.AddUnlinked(
                    new(
                        call.Name,
                        call.Key is null
                            ? "the code does not show the address"
                            : $"no file or variable of this workload sets '{call.Key}'",
                        caller,
                        [],
                        call.Evidence
                    )
                    {
                        Kind = ComponentKinds.Meant(call.Technology),
                        Technology = call.Technology,
                        Key = call.Key,
                        IsSoft = call.Strength == Strength.Soft,
                    }
                );
            }

            return;
        }

        var strength = isPackage && call.Strength == Strength.Hard ? Strength.Unknown : call.Strength;
        var doubt = isPackage
            ? $"it references the package '{need.Name}', but it is unknown whether its code reaches this call"
            : "its code does not show what happens when the call fails";
        ImmutableArray<Evidence> addressEvidence =
            set.Length > 0 ? [call.Evidence[0], set[0].At with { Layer = EvidenceLayer.Config }] : call.Evidence;
        var edge = new Dependency
        {
            From = caller,
            Targets = [],
            Strength = strength,
            Phase = call.Phase,
            Evidence = [.. addressEvidence, need.At with { How = Certainty.Resolved }],
            Unknowns = strength == Strength.Unknown ? [new(Unknown.Strength, doubt, call.Evidence[0].At)] : [],
        };
        hosts.Add(repository, edge, endpoints, host.Namespace, call.Technology);
    }

    /// <summary>Returns the workload's addresses that are set at or under the call's configuration key.</summary>
    private static SetAddress[] AddressesOf(CodeCall call, CodeHost host) =>
        call.Key is not { } key
            ? []
            :
            [
                .. host.Addresses.Where(a =>
                    a.Key.Equals(key, StringComparison.OrdinalIgnoreCase)
                    || a.Key.StartsWith(key + ":", StringComparison.OrdinalIgnoreCase)
                ),
            ];

    private Provider[] Find(string repository, NameKind kind, string name) =>
        _providers.Find(repository, kind, name, all =>
            Array.FindAll(all, p => p.Repository != repository && _code.ContainsKey(p.Name.NodeId))
        );
}
