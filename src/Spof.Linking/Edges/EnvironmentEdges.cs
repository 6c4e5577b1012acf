using Spof.Shared;

namespace Spof.Linking;

/// <summary>Summarizes the analysis of the code that runs in a container.</summary>
/// <param name="HasProject">False if no project was found for the container, which may run code in another language.</param>
/// <param name="FullyAnalyzedProjectName">The name of the project if all its calls were resolved; otherwise, null.</param>
/// <param name="ConsumedKeys">The configuration keys that the code is known to read.</param>
/// <param name="CalledComponentIds">The ids of the components that the code is known to call.</param>
internal sealed record ContainerCodeSummary(
    bool HasProject,
    string? FullyAnalyzedProjectName,
    IReadOnlySet<string> ConsumedKeys,
    IReadOnlySet<string> CalledComponentIds
)
{
    /// <summary>True if the address of every client found in the code is known.</summary>
    public bool HasAllAddresses { get; init; }
}

/// <summary>
/// Adds edges for hosts in environment variables that no analyzed code reads. A host that is passed to a program in another
/// language is inferred to be a hard dependency, unless it receives telemetry or is used for links or callbacks.
/// </summary>
internal sealed class EnvironmentEdges(TargetGraph graph, HostResolver hosts, AddressLinker linker)
{
    private readonly Dictionary<SourcePosition, int> _workloadCountByListPosition = CountWorkloadsPerListEntry(graph.Declaration);

    /// <summary>Adds an edge for each address in a container's environment variables that its code does not read.</summary>
    /// <param name="component">The component that the container belongs to.</param>
    /// <param name="workload">The declaration of the component.</param>
    /// <param name="container">The container whose variables are linked.</param>
    /// <param name="code">The summary of the container's code.</param>
    public void AddVariableEdges(
        Component component,
        WorkloadDeclaration workload,
        ContainerDeclaration container,
        ContainerCodeSummary code
    )
    {
        foreach (var variable in container.Environment)
        {
            var key = ConfigurationKey.Normalize(variable.Key);
            if (
                code.ConsumedKeys.Contains(variable.Key)
                || code.ConsumedKeys.Contains(key)
                || ConfigurationKey.IsNonEndpointKey(key)
                || (
                    code.HasAllAddresses
                    && ConfigurationKey.IsLinkOrCallbackKey(key)
                    && variable.Endpoints is [{ Scheme: "https" }]
                )
            )
            {
                continue;
            }

            AddVariableEdge(
                component,
                workload,
                MergeNumberedVariables(variable, workload, container),
                code,
                container.IsInitContainer ? UsagePhases.Startup : UsagePhases.Request,
                isMonitoringOnly: ConfigurationKey.IsTelemetryKey(key) || HealthCheckAddresses.IsHealthCheckKey(key)
            );
        }
    }

    /// <summary>Merges the endpoints of numbered variables into one host list if they all name members of one cluster.</summary>
    private Setting MergeNumberedVariables(Setting variable, WorkloadDeclaration workload, ContainerDeclaration container)
    {
        if (
            variable is not { Endpoints.IsEmpty: false, Key: [.. var keyPrefix, >= '0' and <= '9'] }
            || !keyPrefix.EndsWith("__", StringComparison.Ordinal)
        )
        {
            return variable;
        }

        ImmutableArray<EndpointAddress> allEndpoints =
        [
            .. container
                .Environment.Where(v => v.Key.StartsWith(keyPrefix, StringComparison.Ordinal))
                .SelectMany(v => v.Endpoints),
        ];
        var hostIds = allEndpoints.Select(e => hosts.Find(e.Host, workload.Scope) ?? e.Host).Distinct();
        var isSingleCluster = linker.CollapseToCluster([.. hostIds]).Length == 1;
        return isSingleCluster ? variable with { Endpoints = allEndpoints } : variable;
    }

    /// <summary>Returns true if a proxy whose configuration is in its image is given the address of one of the programs.</summary>
    private bool IsBackendOfUnreadProxy(WorkloadDeclaration workload, ImmutableArray<string> targetIds) =>
        targetIds.All(id => graph.FindComponent(id) is { Projects.IsEmpty: false })
        && graph.Declaration.Unknowns.Any(unknown => unknown.UnresolvedCallerId == workload.Id);

    private void AddVariableEdge(
        Component component,
        WorkloadDeclaration workload,
        Setting variable,
        ContainerCodeSummary code,
        UsagePhases phase,
        bool isMonitoringOnly
    )
    {
        var endpoints = GetVariableEndpoints(variable, workload);
        if (endpoints.IsEmpty)
        {
            if (!isMonitoringOnly && variable.UnknownReason is { } reason && IsAddressKey(variable.Key))
            {
                graph.CountEndpoint(resolved: false);
                graph.AddUnlinkedEndpoint(
                    new UnlinkedEndpoint(variable.Key, reason, component.Id, [], variable.Evidence)
                    {
                        IsSoft = code.FullyAnalyzedProjectName is not null || ConfigurationKey.IsLinkOrCallbackKey(variable.Key),
                    }
                );
            }

            return;
        }

        if (phase == UsagePhases.Startup && workload.PlatformDependencies.Any(wait => wait.Address?.Host == endpoints[0].Host))
        {
            // The script of the init container shows how the address is used.
            return;
        }

        var chain = variable.Evidence.Select(e => e with { Layer = EvidenceLayer.Config }).ToImmutableArray();
        chain = chain.SetItem(chain.Length - 1, chain[^1].MarkAsGuess());
        var caller = new AddressCaller(
            component.Id,
            workload.Scope,
            IsSoft: isMonitoringOnly || code.FullyAnalyzedProjectName is not null
        );
        var reportUnresolved = IsAddressKey(variable.Key) || variable.Endpoints.Any(IsUnambiguousAddress);
        if (linker.Link(endpoints, caller, chain, reportUnresolved: reportUnresolved) is not { } linked)
        {
            return;
        }

        if (linked.Targets.All(code.CalledComponentIds.Contains))
        {
            return;
        }

        // A workload that only monitors another one stays up when that one is down.
        isMonitoringOnly |=
            linked.IsSoft
            || (code.HasProject && linked.Targets.All(id => graph.FindComponent(id)!.Technology == ProductImages.Dashboard))
            || endpoints.All(e => HealthCheckAddresses.IsHealthCheckPath(e.Path));

        if (
            workload.Replication is { CoordinatorHosts.Length: > 0 } replication
            && endpoints.All(e => replication.CoordinatorHosts.Contains(e.Host))
        )
        {
            // The cluster already has a more precise edge: without its coordinator, it serves reads but not writes.
            return;
        }

        var unknownReason = code.HasProject
            ? $"no known call of '{code.FullyAnalyzedProjectName ?? component.Name}' uses '{variable.Key}'"
            : FindUnknownStrengthReason(variable, linked);
        var isProxy =
            component.Kind is ComponentKind.Gateway or ComponentKind.LoadBalancer
            || IsBackendOfUnreadProxy(workload, linked.Targets);
        var isCalledByUnreadCode = !code.HasProject && !isProxy && !IsStoreAddress(endpoints, linked);
        if (isCalledByUnreadCode && ConfigurationKey.IsLinkOrCallbackKey(variable.Key))
        {
            unknownReason ??= $"'{variable.Key}' may be used only for links or callbacks";
        }

        var strength = (isMonitoringOnly, unknownReason) switch
        {
            (true, _) => DependencyStrength.Soft,
            (_, null) => DependencyStrength.Hard,
            _ => DependencyStrength.Unknown,
        };
        var unreadCodeReason = $"the code of '{component.Name}' was not read, so it is unknown whether it has a fallback";
        graph.AddDependency(
            new Dependency
            {
                From = component.Id,
                Targets = linked.Targets,
                Strength = strength,
                Phase = phase,
                Reaches = linked.ProvidedAccess,
                IsTelemetry = variable.Key.StartsWith("OTEL_EXPORTER_", StringComparison.Ordinal),
                Evidence = chain,
                Unknowns = strength switch
                {
                    DependencyStrength.Unknown => [new(UnknownFact.StrengthSubject, unknownReason!, chain[0].At)],
                    DependencyStrength.Hard when isCalledByUnreadCode =>
                    [
                        new(UnknownFact.StrengthSubject, unreadCodeReason, chain[0].At),
                    ],
                    _ => [],
                },
            }
        );
    }

    /// <summary>Returns the endpoints in a variable. A single word counts as a host if the key suggests an address.</summary>
    private ImmutableArray<EndpointAddress> GetVariableEndpoints(Setting variable, WorkloadDeclaration workload)
    {
        if (!variable.Endpoints.IsEmpty)
        {
            return variable.Endpoints;
        }

        if (!IsAddressKey(variable.Key) || variable.NonSecretValue is not { } word)
        {
            return [];
        }

        var isHost =
            hosts.Find(word, workload.Scope) is not null || (ConfigurationKey.IsHostKey(variable.Key) && IsHostName(word));
        return isHost ? [new EndpointAddress(word.ToLowerInvariant())] : [];
    }

    /// <summary>Returns true if the word can only be a host name, not a bind address, a number or a Boolean.</summary>
    private static bool IsHostName(string word) =>
        word.Length > 1
        && char.IsAsciiLetter(word[0])
        && word.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.')
        && !bool.TryParse(word, out _);

    /// <summary>Returns the reason why the variable alone does not prove a hard dependency, or null if it does.</summary>
    private string? FindUnknownStrengthReason(Setting variable, LinkedAddress linked)
    {
        if (linked.Targets.All(IsPlainPublicName) || linked.Targets.All(IsOwnPublicHost))
        {
            // It may be the system's own public address.
            return $"no code that reads '{variable.Key}' was found";
        }

        return
            _workloadCountByListPosition.GetValueOrDefault(variable.Evidence[^1].At) is > 1 and var workloadCount
            && variable.IsBulkImported
            ? $"{workloadCount} workloads import the list that contains '{variable.Key}', and it is unknown which of them read it"
            : null;
    }

    /// <summary>
    /// Returns true if an address points to a data store. Also checks the port and database name, because a load balancer may
    /// hide it.
    /// </summary>
    private bool IsStoreAddress(ImmutableArray<EndpointAddress> endpoints, LinkedAddress linked)
    {
        return endpoints.Any(e => e.Database is not null || HasKnownPort(e))
            || linked.Targets.Any(id => IsStore(id) || IsRouteToStore(id));

        static bool HasKnownPort(EndpointAddress endpoint) =>
            endpoint.Port is { } port && ComponentClassifier.ClassifyByPort(port) is not null;

        bool IsRouteToStore(string id) =>
            graph.FindComponent(id)!.Kind == ComponentKind.Route
            && graph.GetDependencies(id).SelectMany(d => d.Targets).Any(IsStore);
    }

    private bool IsStore(string id) => graph.FindComponent(id)!.Kind.IsStore();

    private bool IsOwnPublicHost(string id) =>
        new NodeId(id) is { IsHost: true } host
        && graph.Declaration.Routes.Any(route => route.IsPublic && route.Host == host.Path);

    /// <summary>Counts the workloads that import each entry of a shared variable list, by the entry's source position.</summary>
    private static Dictionary<SourcePosition, int> CountWorkloadsPerListEntry(TargetDeclaration declaration)
    {
        var counts = new Dictionary<SourcePosition, int>();
        foreach (var workload in declaration.Workloads)
        {
            var positions = workload
                .Containers.SelectMany(c => c.Environment)
                .Where(v => v.IsBulkImported)
                .Select(v => v.Evidence[^1].At);
            foreach (var position in positions.Distinct())
            {
                counts[position] = counts.GetValueOrDefault(position) + 1;
            }
        }

        return counts;
    }

    private static bool IsUnambiguousAddress(EndpointAddress endpoint) =>
        endpoint.Scheme is not null
        || HostClassifier.Classify(endpoint.Host, HostClassifierOptions.Empty).Class == HostClass.KubernetesService;

    public static bool IsAddressKey(string key) =>
        ConfigurationKey.IsHostKey(key)
        || ConfigurationKey
            .Normalize(key)
            .StartsWith(ConfigurationKey.ConnectionStringsPrefix, StringComparison.OrdinalIgnoreCase);

    private static bool IsPlainPublicName(string id) =>
        new NodeId(id).IsHost
        && HostClassifier.Classify(new NodeId(id).Path, HostClassifierOptions.Empty).Class
            is HostClass.PublicName
                or HostClass.PublicIp;
}
