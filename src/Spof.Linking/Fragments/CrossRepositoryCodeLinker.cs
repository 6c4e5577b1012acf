namespace Spof.Linking;

/// <summary>
/// Matches code to the workloads that run it when the two are in different repositories. A program is matched by its container
/// image, and a library by its NuGet package. The code's addresses are then resolved from the settings of that workload.
/// </summary>
internal sealed class CrossRepositoryCodeLinker
{
    private readonly ProviderIndex _providers;
    private readonly Dictionary<string, SharedCode> _codeByProjectId;
    private readonly Dictionary<string, SharedCodeHost> _workloadsById;
    private readonly List<(string Repository, SharedName Need, NameProvider[] Found)> _codeMatches;
    private readonly Dictionary<string, string> _workloadByProgram = new(StringComparer.Ordinal);
    private readonly ILookup<string, string> _programsByWorkload;
    private readonly HashSet<(string Host, SourcePosition At)> _settingsReadByCode;

    public CrossRepositoryCodeLinker(ProviderIndex providers, IReadOnlyList<RepositoryFragment> fragments)
    {
        _providers = providers;
        _codeByProjectId = fragments
            .SelectMany(f => f.Body.Code)
            .DistinctBy(c => c.ProjectId)
            .ToDictionary(c => c.ProjectId, StringComparer.Ordinal);
        _workloadsById = fragments
            .SelectMany(f => f.Body.Hosts)
            .DistinctBy(h => h.NodeId)
            .ToDictionary(h => h.NodeId, StringComparer.Ordinal);
        _codeMatches =
        [
            .. from fragment in fragments
            from requiredName in fragment.Body.Needs
            where
                requiredName.Kind is SharedNameKind.Image or SharedNameKind.Package
                && _workloadsById.ContainsKey(requiredName.NodeId)
            let found = FindProvidersInOtherRepositories(fragment.Head.Repository, requiredName.Kind, requiredName.Name)
            where found.Length > 0
            select (fragment.Head.Repository, requiredName, found),
        ];
        var images = _codeMatches
            .Where(j => j is { Need.Kind: SharedNameKind.Image, Found.Length: 1 })
            .Select(j => (Host: j.Need.NodeId, Program: j.Found[0].Name.NodeId))
            .ToList();
        images.ForEach(image => _workloadByProgram.TryAdd(image.Program, image.Host));
        _programsByWorkload = images.ToLookup(image => image.Host, image => image.Program, StringComparer.Ordinal);
        _settingsReadByCode =
        [
            .. images.SelectMany(
                image =>
                    _codeByProjectId[image.Program]
                        .Calls.SelectMany(call => GetConfiguredAddresses(call, _workloadsById[image.Host])),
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
        foreach (var (repository, requiredName, found) in _codeMatches.Where(j => graph.FindComponent(j.Need.NodeId) is not null))
        {
            AddCode(repository, _workloadsById[requiredName.NodeId], requiredName, found);
        }

        void AddCode(string repository, SharedCodeHost host, SharedName requiredName, NameProvider[] found)
        {
            if (found is not [var provider])
            {
                graph.CountEndpoint(resolved: false);
                hosts.ReportUnresolvedName(host.NodeId, requiredName, requiredName.Name, found, [requiredName.At], isSoft: false);
                return;
            }

            if (!added.Add((host.NodeId, provider.Name.NodeId)))
            {
                return;
            }

            var code = _codeByProjectId[provider.Name.NodeId];
            foreach (var call in code.Calls)
            {
                AddCall(graph, hosts, repository, host, requiredName, call);
            }

            foreach (var package in code.Packages)
            {
                if (
                    FindProvidersInOtherRepositories(provider.Repository, SharedNameKind.Package, package)
                    is [_, ..] packageProviders
                )
                {
                    AddCode(
                        repository,
                        host,
                        requiredName with
                        {
                            Kind = SharedNameKind.Package,
                            Name = package,
                        },
                        packageProviders
                    );
                }
            }
        }
    }

    private static void AddCall(
        TargetGraph graph,
        CrossRepositoryHostLinker hosts,
        string repository,
        SharedCodeHost host,
        SharedName requiredName,
        SharedCodeDependency call
    )
    {
        var addresses = GetConfiguredAddresses(call, host);
        var isPackage = requiredName.Kind == SharedNameKind.Package;
        ImmutableArray<EndpointAddress> endpoints =
            addresses.Length > 0 ? [.. addresses.SelectMany(a => a.Endpoints)] : call.Endpoints;

        // If the program's routes are held by its "any route" component, that component is the caller. Otherwise the program
        // itself is, so that the call also affects its route groups, which all depend on the program.
        var caller = graph.FindComponent(host.NodeId + RouteGroupSplitter.AnyRouteSuffix)
            is { Routes.IsEmpty: false } anyRouteComponent
            ? anyRouteComponent.Id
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
            ? $"it references the package '{requiredName.Name}', but it is unknown whether its code reaches this call"
            : "its code does not show what happens when the call fails";
        ImmutableArray<Evidence> addressEvidence =
            addresses.Length > 0 ? [call.Evidence[0], addresses[0].At with { Layer = EvidenceLayer.Config }] : call.Evidence;
        var edge = new Dependency
        {
            From = caller,
            Targets = [],
            Strength = strength,
            Phase = call.Phase,
            Evidence = [.. addressEvidence, requiredName.At],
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
            Array.FindAll(all, p => p.Repository != repository && _codeByProjectId.ContainsKey(p.Name.NodeId))
        );
}
