namespace Spof.Linking;

/// <summary>
/// Matches code to the workloads that run it when the two are in different repositories. A program is matched by its container
/// image, and a library by its NuGet package. The code's addresses are then resolved from the settings of that workload.
/// </summary>
internal sealed class CrossRepositoryCodeLinker
{
    private readonly ProviderIndex _providers;
    private readonly Dictionary<string, SharedCode> _code;
    private readonly Dictionary<string, SharedCodeHost> _hosts;
    private readonly List<(string Repository, SharedName Need, NameProvider[] Found)> _joins;
    private readonly Dictionary<string, string> _workloadByProgram = new(StringComparer.Ordinal);
    private readonly ILookup<string, string> _programsByWorkload;
    private readonly HashSet<(string Host, SourcePosition At)> _settingsReadByCode;

    public CrossRepositoryCodeLinker(ProviderIndex providers, IReadOnlyList<RepositoryFragment> fragments)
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
            where need.Kind is SharedNameKind.Image or SharedNameKind.Package && _hosts.ContainsKey(need.NodeId)
            let found = FindProvidersInOtherRepositories(fragment.Head.Repository, need.Kind, need.Name)
            where found.Length > 0
            select (fragment.Head.Repository, need, found),
        ];
        var images = _joins
            .Where(j => j is { Need.Kind: SharedNameKind.Image, Found.Length: 1 })
            .Select(j => (Host: j.Need.NodeId, Program: j.Found[0].Name.NodeId))
            .ToList();
        images.ForEach(image => _workloadByProgram.TryAdd(image.Program, image.Host));
        _programsByWorkload = images.ToLookup(image => image.Host, image => image.Program, StringComparer.Ordinal);
        _settingsReadByCode =
        [
            .. images.SelectMany(
                image => _code[image.Program].Calls.SelectMany(call => GetConfiguredAddresses(call, _hosts[image.Host])),
                (image, address) => (image.Host, address.At.At)
            ),
        ];
    }

    /// <summary>Returns the id of the workload in another repository that runs a component's program, or null.</summary>
    public string? FindHostingWorkloadId(Component component) =>
        component.Projects is [var project] && !_programsByWorkload.Contains(component.Id)
            ? FindHostingWorkloadId(project)
            : null;

    public string? FindHostingWorkloadId(string project) => _workloadByProgram.GetValueOrDefault(project);

    /// <summary>Returns the component with the programs from other repositories that run in it.</summary>
    public Component WithPrograms(Component component) =>
        !_programsByWorkload.Contains(component.Id)
            ? component
            : component with
            {
                Projects = [.. component.Projects, .. _programsByWorkload[component.Id]],
                Technology = component.Technology ?? ".NET",
            };

    /// <summary>Returns true for an edge that was inferred from a variable that the linked code is now known to read.</summary>
    public bool IsSupersededByCode(Dependency edge) =>
        _settingsReadByCode.Count > 0 && edge.Evidence is [var first, ..] && _settingsReadByCode.Contains((edge.From, first.At));

    public void AddEdges(TargetGraph graph, CrossRepositoryHostLinker hosts)
    {
        var added = new HashSet<(string Host, string Project)>();
        foreach (var (repository, need, found) in _joins.Where(j => graph.FindComponent(j.Need.NodeId) is not null))
        {
            AddCode(repository, _hosts[need.NodeId], need, found);
        }

        void AddCode(string repository, SharedCodeHost host, SharedName need, NameProvider[] found)
        {
            if (found is not [var provider])
            {
                graph.CountEndpoint(resolved: false);
                hosts.ReportUnresolvedName(host.NodeId, need, need.Name, found, [need.At], isSoft: false);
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
                if (FindProvidersInOtherRepositories(provider.Repository, SharedNameKind.Package, package) is [_, ..] further)
                {
                    AddCode(repository, host, need with { Kind = SharedNameKind.Package, Name = package }, further);
                }
            }
        }
    }

    private static void AddCall(
        TargetGraph graph,
        CrossRepositoryHostLinker hosts,
        string repository,
        SharedCodeHost host,
        SharedName need,
        SharedCodeDependency call
    )
    {
        var addresses = GetConfiguredAddresses(call, host);
        var isPackage = need.Kind == SharedNameKind.Package;
        ImmutableArray<EndpointAddress> endpoints =
            addresses.Length > 0 ? [.. addresses.SelectMany(a => a.Endpoints)] : call.Endpoints;

        // If the program's routes are held by its "any route" component, that component is the caller. Otherwise the program
        // itself is, so that the call also affects its route groups, which all depend on the program.
        var caller = graph.FindComponent(host.NodeId + RouteGroupSplitter.AnyRouteSuffix) is { Routes.IsEmpty: false } all
            ? all.Id
            : host.NodeId;
        if (endpoints.IsEmpty)
        {
            // A package's client that has no configured address is not in use.
            if (!isPackage)
            {
                graph.CountEndpoint(resolved: false);
                var reason = call.Key is null
                    ? "the code does not show the address"
                    : $"no file or variable of this workload sets '{call.Key}'";
                graph.AddUnlinkedEndpoint(
                    new(call.Name, reason, caller, Candidates: [], call.Evidence)
                    {
                        Kind = ComponentClassifier.GetExpectedKind(call.Technology),
                        Technology = call.Technology,
                        Key = call.Key,
                        IsSoft = call.Strength == DependencyStrength.Soft,
                    }
                );
            }

            return;
        }

        var strength = isPackage && call.Strength == DependencyStrength.Hard ? DependencyStrength.Unknown : call.Strength;
        var unknownReason = isPackage
            ? $"it references the package '{need.Name}', but it is unknown whether its code reaches this call"
            : "its code does not show what happens when the call fails";
        ImmutableArray<Evidence> addressEvidence =
            addresses.Length > 0 ? [call.Evidence[0], addresses[0].At with { Layer = EvidenceLayer.Config }] : call.Evidence;
        var edge = new Dependency
        {
            From = caller,
            Targets = [],
            Strength = strength,
            Phase = call.Phase,
            Evidence = [.. addressEvidence, need.At with { How = EvidenceCertainty.Resolved }],
            Unknowns =
                strength == DependencyStrength.Unknown
                    ? [new(UnknownFact.StrengthSubject, unknownReason, call.Evidence[0].At)]
                    : [],
        };
        hosts.AddEdge(repository, edge, endpoints, host.Namespace, call.Technology);
    }

    /// <summary>Returns the workload's addresses that are set at or under the call's configuration key.</summary>
    private static AddressSetting[] GetConfiguredAddresses(SharedCodeDependency call, SharedCodeHost host) =>
        call.Key is not { } key
            ? []
            :
            [
                .. host.Addresses.Where(a =>
                    a.Key.Equals(key, StringComparison.OrdinalIgnoreCase)
                    || a.Key.StartsWith(key + ":", StringComparison.OrdinalIgnoreCase)
                ),
            ];

    private NameProvider[] FindProvidersInOtherRepositories(string repository, SharedNameKind kind, string name) =>
        _providers.FindProviders(repository, kind, name, all =>
            Array.FindAll(all, p => p.Repository != repository && _code.ContainsKey(p.Name.NodeId))
        );
}
