using Spof.Manifests.Clustering;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads Kubernetes Services: their host names, their backends and whether they are exposed externally.</summary>
internal sealed class ServiceReader(KubernetesObjectSet objects, PodIndex pods)
{
    private readonly OperatorPodResolver _operatorPods = new(objects);
    private readonly ILookup<(string, string), KubernetesObject> _endpointSlicesByService = objects
        .GetByKind("EndpointSlice")
        .ToLookup(s => (s.Namespace, s.Node.Find("metadata", "labels", "kubernetes.io/service-name")?.Text ?? ""));

    public List<HostNameDeclaration> Names { get; } = [];

    public List<ExposureDeclaration> Exposures { get; } = [];

    public List<UnknownFact> Unknowns { get; } = [];

    public void Read() => objects.ReadEach(objects.GetByKind("Service"), Read);

    private void Read(KubernetesObject service)
    {
        var selector = service.Spec?["selector"]?.Entries ?? [];
        var isExternal = service.Spec?["type"]?.Text == "ExternalName";
        var isHeadless = service.Spec?["clusterIP"]?.Text == "None";
        var podName = service.Spec?.Find("selector", "statefulset.kubernetes.io/pod-name")?.Text;
        var backends = isExternal ? [] : FindBackends(service, selector, podName);
        var servedAccess = AccessModes.Both;
        if (backends.IsEmpty && !isExternal)
        {
            (backends, servedAccess) = FindPatroniMembers(service, selector);
        }

        ImmutableArray<string> workloadIds = [.. backends.Select(w => w.Declaration.Id)];
        if (
            workloadIds.IsEmpty
            && !isExternal
            && _operatorPods.FindOwningResource(service.Namespace, selector) is { } operatorResource
        )
        {
            (workloadIds, servedAccess) = ([operatorResource.ResourceId], operatorResource.Serves);
        }

        var externalAddress = isExternal ? ReadExternalName(service) : null;
        if (!isExternal && selector.Count == 0)
        {
            externalAddress = ReadFirstEndpointAddress(service);
        }

        var takesNoTraffic = selector.Count == 0 && service.Spec?["ports"]?.Items is not { Count: > 0 } && !isExternal;
        if (workloadIds.IsEmpty && externalAddress is null && !takesNoTraffic)
        {
            Unknowns.Add(
                new UnknownFact(service.Id, DescribeMissingBackend(isExternal, hasSelector: selector.Count > 0), service.At)
            );
        }

        var ports = ReadPortMappings(service, backends);
        if (FindMissingTargetPort(service, backends) is { } missing)
        {
            Unknowns.Add(new UnknownFact(service.Id, $"its pods have no port named '{missing.Text}'", missing.At));
        }

        Names.Add(
            new HostNameDeclaration
            {
                Id = service.Id,
                Name = service.Name,
                Scope = service.Namespace,
                OtherNames = ServiceDnsNames.GetQualifiedNames(service.Name, service.Namespace),
                WorkloadIds = workloadIds,
                Pod = podName,
                ExternalAddress = externalAddress,
                ServedAccess = servedAccess,
                Ports = ports,
                HasOnlyListedPorts =
                    !isExternal
                    && service.Variants.Count == 0
                    && !isHeadless
                    && !ports.IsEmpty
                    && ports.Length == service.Spec?["ports"]?.Items.Count,
                At = service.ToEvidence(),
            }
        );

        // A variant may expose a Service that is internal in the base definition.
        if (service.Variants.Prepend(service).FirstOrDefault(IsExposedExternally) is { } exposedService)
        {
            AddExposures(exposedService);
        }
    }

    private ImmutableArray<ParsedWorkload> FindBackends(
        KubernetesObject service,
        IReadOnlyList<YamlEntry> selector,
        string? podName
    )
    {
        if (podName is null)
        {
            var selected = FilterByNamedTargetPorts(service, pods.FindByLabels(service.Namespace, selector));

            // The pods of a job end, so they are no redundancy for a workload that has the same labels.
            var permanent = selected.RemoveAll(workload => workload.Declaration.Role != WorkloadRole.Service);
            return permanent.IsEmpty ? selected : permanent;
        }

        // The pods of a StatefulSet are named <StatefulSet name>-<ordinal>.
        var podNamePrefix = podName.TrimEnd([.. "0123456789"]);
        var owners = pods.GetWorkloadsInNamespace(service.Namespace)
            .Where(w => w.Declaration.SourceKind == "StatefulSet" && podNamePrefix == w.Declaration.Name + "-");
        return [.. owners];
    }

    private static string DescribeMissingBackend(bool isExternal, bool hasSelector)
    {
        if (isExternal)
        {
            return "the Service has no external name";
        }

        return hasSelector
            ? "no workload in the scanned files matches the selector of the Service"
            : "the Service has no selector and no Endpoints in the scanned files";
    }

    // A pod receives no traffic from a Service unless it has one of the Service's named target ports.
    private static ImmutableArray<ParsedWorkload> FilterByNamedTargetPorts(
        KubernetesObject service,
        ImmutableArray<ParsedWorkload> selected
    )
    {
        var targetPorts = (service.Spec?["ports"]?.Items ?? []).Select(p => p["targetPort"]).ToList();
        if (selected.Length < 2 || targetPorts.Exists(p => p?.Text is null || p.IntegerValue is not null))
        {
            return selected;
        }

        var matching = selected
            .Where(w => targetPorts.Exists(p => w.Containers.Any(c => c.NamedPorts.ContainsKey(p!.Text!))))
            .ToImmutableArray();
        return matching.IsEmpty ? selected : matching;
    }

    /// <summary>Returns a named target port if the selected pods have none of the Service's ports.</summary>
    private static YamlNode? FindMissingTargetPort(KubernetesObject service, ImmutableArray<ParsedWorkload> backends)
    {
        YamlNode?[] targets = [.. (service.Spec?["ports"]?.Items ?? []).Select(p => p["targetPort"])];
        return !backends.IsEmpty && Array.TrueForAll(targets, IsMissing) ? targets.FirstOrDefault() : null;

        bool IsMissing(YamlNode? target) =>
            target is { IntegerValue: null, Text: [>= 'a' and <= 'z', ..] name }
            && !backends.SelectMany(w => w.Containers).Any(c => c.NamedPorts.ContainsKey(name));
    }

    private static bool IsExposedExternally(KubernetesObject service) =>
        service.Spec?["type"]?.Text is "LoadBalancer" or "NodePort";

    private void AddExposures(KubernetesObject service)
    {
        var type = service.Spec!["type"]!;
        var (kind, field) = type.Text == "NodePort" ? (ExposureKind.NodePort, "nodePort") : (ExposureKind.LoadBalancer, "port");
        var evidence = new Evidence(EvidenceLayer.Manifest, type.At, $"Service {service.Name}, type: {type.Text}");
        var ports = service.Spec["ports"]?.Items.Select(p => p[field]?.IntegerValue) ?? [null];
        foreach (var port in ports)
        {
            Exposures.Add(new ExposureDeclaration(service.Id, kind, service.Id, port, evidence));
        }
    }

    private (ImmutableArray<ParsedWorkload>, AccessModes) FindPatroniMembers(
        KubernetesObject service,
        IReadOnlyList<YamlEntry> selector
    )
    {
        if (selector.Count == 0)
        {
            // For a Service without a selector, Patroni writes the leader's address into the Endpoints named after its scope.
            var members = pods.GetWorkloadsInNamespace(service.Namespace)
                .Where(w => GetPatroniLeaderServiceName(w) == service.Name);
            return ([.. members], AccessModes.Both);
        }

        // Patroni adds the role label to its pods at run time, so the label is in the selector but not in the pod template.
        var found = new List<(string? Role, ParsedWorkload Workload)>();
        foreach (var role in selector)
        {
            var otherLabels = selector.Where(label => label.Key != role.Key).ToList();
            var workloads = pods.FindByLabels(service.Namespace, otherLabels)
                .Where(workload => UsesPatroniRoleLabel(workload, role.Key));
            found.AddRange(workloads.Select(workload => (role.Value.Text, workload)));
        }

        var access = found is [{ Role: "replica" }, ..] ? AccessModes.Read : AccessModes.Both;
        return ([.. found.Select(member => member.Workload)], access);

        bool UsesPatroniRoleLabel(ParsedWorkload workload, string labelName) =>
            GetPatroniScope(workload) is not null
            && workload.Containers.Any(c => PatroniClusters.GetRoleLabelName(c.View) == labelName);
    }

    // Citus groups share one scope and are distinguished by their group number.
    private static string? GetPatroniLeaderServiceName(ParsedWorkload workload) =>
        GetEnvironmentVariable(workload, "PATRONI_CITUS_GROUP") is { } group
            ? $"{GetPatroniScope(workload)}-{group}"
            : GetPatroniScope(workload);

    private static string? GetPatroniScope(ParsedWorkload workload) =>
        workload
            .Containers.Select(c => c.View.GetVariableValue(PatroniClusters.GetScopeVariableName(c.View)))
            .FirstOrDefault(s => s is not null);

    private static string? GetEnvironmentVariable(ParsedWorkload workload, string name) =>
        workload.Containers.Select(c => c.View.GetVariableValue(name)).FirstOrDefault(s => s is not null);

    private static EndpointAddress? ReadExternalName(KubernetesObject service)
    {
        if (service.Spec?["externalName"]?.Text is not { Length: > 0 } host)
        {
            return null;
        }

        var port = service.Spec["ports"]?.Items.FirstOrDefault()?["port"]?.IntegerValue;
        return new EndpointAddress(host.TrimEnd('.').ToLowerInvariant(), port);
    }

    private EndpointAddress? ReadFirstEndpointAddress(KubernetesObject service)
    {
        var found = new List<(string Host, int? Port)>();
        foreach (var subset in objects.Find("Endpoints", service.Namespace, service.Name)?.Node["subsets"]?.Items ?? [])
        {
            var port = subset["ports"]?.Items.FirstOrDefault()?["port"]?.IntegerValue;
            foreach (var address in subset["addresses"]?.Items ?? [])
            {
                Add(address["ip"]?.Text ?? address["hostname"]?.Text, port);
            }
        }

        foreach (var slice in _endpointSlicesByService[(service.Namespace, service.Name)])
        {
            var port = slice.Node["ports"]?.Items.FirstOrDefault()?["port"]?.IntegerValue;
            foreach (var endpoint in slice.Node["endpoints"]?.Items ?? [])
            {
                Add(endpoint["addresses"]?.Items.FirstOrDefault()?.Text, port);
            }
        }

        if (found.Count > 1)
        {
            Unknowns.Add(
                new UnknownFact(service.Id, $"the Service has {found.Count} addresses; only the first is analyzed", service.At)
            );
        }

        return found is [var first, ..] ? new EndpointAddress(first.Host, first.Port) : null;

        void Add(string? host, int? port)
        {
            if (!string.IsNullOrEmpty(host))
            {
                found.Add((host.ToLowerInvariant(), port));
            }
        }
    }

    private static ImmutableArray<PortMapping> ReadPortMappings(KubernetesObject service, ImmutableArray<ParsedWorkload> backends)
    {
        var ports = ImmutableArray.CreateBuilder<PortMapping>();
        foreach (var port in service.Spec?["ports"]?.Items ?? [])
        {
            if (port["port"]?.IntegerValue is not { } number)
            {
                continue;
            }

            var target = port["targetPort"];
            var containerPort = target?.Text is null ? number : target.IntegerValue ?? ResolveNamedPort(target.Text, backends);
            ports.Add(new PortMapping(number, containerPort));
        }

        return ports.ToImmutable();
    }

    private static int? ResolveNamedPort(string name, ImmutableArray<ParsedWorkload> backends) =>
        backends
            .SelectMany(w => w.Containers)
            .Select(c => c.NamedPorts.GetValueOrDefault(name))
            .FirstOrDefault(p => p is not null);
}
