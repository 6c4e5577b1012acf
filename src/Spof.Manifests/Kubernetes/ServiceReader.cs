using Spof.Manifests.Clustering;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads Kubernetes Services: their host names, their backends and whether they are exposed externally.</summary>
internal sealed class ServiceReader(ObjectSet objects, PodIndex pods)
{
    private readonly OperatorPods _operatorPods = new(objects);
    private readonly ILookup<(string, string), KubernetesObject> _slices = objects
        .OfKind("EndpointSlice")
        .ToLookup(s => (s.Namespace, s.Node.Find("metadata", "labels", "kubernetes.io/service-name")?.Text ?? ""));

    public List<NameDeclaration> Names { get; } = [];

    public List<ExposureDeclaration> Exposures { get; } = [];

    public List<Unknown> Unknowns { get; } = [];

    public void Read() => objects.ReadEach(objects.OfKind("Service"), Read);

    private void Read(KubernetesObject service)
    {
        var selector = service.Spec?["selector"]?.Entries ?? [];
        var isExternal = service.Spec?["type"]?.Text == "ExternalName";
        var pod = service.Spec?.Find("selector", "statefulset.kubernetes.io/pod-name")?.Text;
        var behind = isExternal ? [] : FindBackends(service, selector, pod);
        var serves = Access.Both;
        if (behind.IsEmpty && !isExternal)
        {
            (behind, serves) = PatroniMembers(service, selector);
        }

        ImmutableArray<string> ids = [.. behind.Select(w => w.Declaration.Id)];
        if (ids.IsEmpty && !isExternal && _operatorPods.Find(service.Namespace, selector) is { } made)
        {
            (ids, serves) = ([made.ResourceId], made.Serves);
        }

        var external = isExternal ? ExternalName(service) : null;
        if (!isExternal && selector.Count == 0)
        {
            external = Endpoint(service);
        }

        var takesNoTraffic = selector.Count == 0 && service.Spec?["ports"]?.Items is not { Count: > 0 } && !isExternal;
        if (ids.IsEmpty && external is null && !takesNoTraffic)
        {
            Unknowns.Add(
                new Unknown(service.Id, DescribeMissingBackend(isExternal, hasSelector: selector.Count > 0), service.At)
            );
        }

        var ports = Ports(service, behind);
        if (FindMissingTargetPort(service, behind) is { } missing)
        {
            Unknowns.Add(new Unknown(service.Id, $"its pods have no port named '{missing.Text}'", missing.At));
        }

        Names.Add(
            new NameDeclaration
            {
                Id = service.Id,
                Name = service.Name,
                Scope = service.Namespace,
                OtherNames = ServiceNames.HostsOfService(service.Name, service.Namespace),
                WorkloadIds = ids,
                Pod = pod,
                External = external,
                Serves = serves,
                Ports = ports,
                HasOnlyListedPorts =
                    !isExternal
                    && service.Variants.Count == 0
                    && service.Spec?["clusterIP"]?.Text != "None"
                    && !ports.IsEmpty
                    && ports.Length == service.Spec?["ports"]?.Items.Count,
                At = service.ToEvidence(),
            }
        );

        // A variant may expose a Service that is internal in the base definition.
        if (service.Variants.Prepend(service).FirstOrDefault(IsOpen) is { } open)
        {
            Expose(open);
        }
    }

    private ImmutableArray<WorkloadReading> FindBackends(
        KubernetesObject service,
        IReadOnlyList<YamlEntry> selector,
        string? podName
    )
    {
        if (podName is null)
        {
            return WithPorts(service, pods.Select(service.Namespace, selector));
        }

        return
        [
            .. pods.AllOf(service.Namespace)
                .Where(w =>
                    w.Declaration.SourceKind == "StatefulSet" && podName.TrimEnd([.. "0123456789"]) == w.Declaration.Name + "-"
                ),
        ];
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
    private static ImmutableArray<WorkloadReading> WithPorts(KubernetesObject service, ImmutableArray<WorkloadReading> selected)
    {
        var asked = (service.Spec?["ports"]?.Items ?? []).Select(p => p["targetPort"]).ToList();
        if (selected.Length < 2 || asked.Exists(p => p?.Text is null || p.Integer is not null))
        {
            return selected;
        }

        var answering = selected
            .Where(w => asked.Exists(p => w.Containers.Any(c => c.NamedPorts.ContainsKey(p!.Text!))))
            .ToImmutableArray();
        return answering.IsEmpty ? selected : answering;
    }

    /// <summary>Returns a named target port if the selected pods have none of the Service's ports.</summary>
    private static YamlNode? FindMissingTargetPort(KubernetesObject service, ImmutableArray<WorkloadReading> behind)
    {
        YamlNode?[] targets = [.. (service.Spec?["ports"]?.Items ?? []).Select(p => p["targetPort"])];
        return !behind.IsEmpty && Array.TrueForAll(targets, IsMissing) ? targets.FirstOrDefault() : null;

        bool IsMissing(YamlNode? target) =>
            target is { Integer: null, Text: [>= 'a' and <= 'z', ..] name }
            && !behind.SelectMany(w => w.Containers).Any(c => c.NamedPorts.ContainsKey(name));
    }

    private static bool IsOpen(KubernetesObject service) => service.Spec?["type"]?.Text is "LoadBalancer" or "NodePort";

    private void Expose(KubernetesObject service)
    {
        var type = service.Spec!["type"]!;
        var (kind, field) = type.Text == "NodePort" ? (ExposureKind.NodePort, "nodePort") : (ExposureKind.LoadBalancer, "port");
        var at = new Evidence(EvidenceLayer.Manifest, type.At, $"Service {service.Name}, type: {type.Text}");
        foreach (var port in service.Spec["ports"]?.Items.Select(p => p[field]?.Integer) ?? [null])
        {
            Exposures.Add(new ExposureDeclaration(service.Id, kind, service.Id, port, at));
        }
    }

    private (ImmutableArray<WorkloadReading>, Access) PatroniMembers(KubernetesObject service, IReadOnlyList<YamlEntry> selector)
    {
        if (selector.Count == 0)
        {
            // For a Service without a selector, Patroni writes the leader's address into the Endpoints named after its scope.
            return ([.. pods.AllOf(service.Namespace).Where(w => LeaderName(w) == service.Name)], Access.Both);
        }

        // Patroni adds the role label to its pods at run time, so the label is in the selector but not in the pod template.
        var found = (
            from role in selector
            from workload in pods.Select(service.Namespace, selector.Where(e => e.Key != role.Key).ToList())
            where Scope(workload) is not null && workload.Containers.Any(c => PatroniClusters.RoleLabel(c.View) == role.Key)
            select (Role: role.Value.Text, Workload: workload)
        ).ToList();
        return ([.. found.Select(f => f.Workload)], found is [{ Role: "replica" }, ..] ? Access.Read : Access.Both);
    }

    // Citus groups share one scope and are distinguished by their group number.
    private static string? LeaderName(WorkloadReading workload) =>
        Variable(workload, "PATRONI_CITUS_GROUP") is { } group ? $"{Scope(workload)}-{group}" : Scope(workload);

    private static string? Scope(WorkloadReading workload) =>
        workload.Containers.Select(c => c.View.ValueOf(PatroniClusters.ScopeVariable(c.View))).FirstOrDefault(s => s is not null);

    private static string? Variable(WorkloadReading workload, string name) =>
        workload.Containers.Select(c => c.View.ValueOf(name)).FirstOrDefault(s => s is not null);

    private static EndpointAddress? ExternalName(KubernetesObject service) =>
        service.Spec?["externalName"]?.Text is { Length: > 0 } host
            ? new EndpointAddress(
                host.TrimEnd('.').ToLowerInvariant(),
                service.Spec["ports"]?.Items.FirstOrDefault()?["port"]?.Integer
            )
            : null;

    private EndpointAddress? Endpoint(KubernetesObject service)
    {
        var found = new List<(string Host, int? Port)>();
        foreach (var subset in objects.Find("Endpoints", service.Namespace, service.Name)?.Node["subsets"]?.Items ?? [])
        {
            var port = subset["ports"]?.Items.FirstOrDefault()?["port"]?.Integer;
            foreach (var address in subset["addresses"]?.Items ?? [])
            {
                Add(address["ip"]?.Text ?? address["hostname"]?.Text, port);
            }
        }

        foreach (var slice in _slices[(service.Namespace, service.Name)])
        {
            var port = slice.Node["ports"]?.Items.FirstOrDefault()?["port"]?.Integer;
            foreach (var endpoint in slice.Node["endpoints"]?.Items ?? [])
            {
                Add(endpoint["addresses"]?.Items.FirstOrDefault()?.Text, port);
            }
        }

        if (found.Count > 1)
        {
            Unknowns.Add(
                new Unknown(service.Id, $"the Service has {found.Count} addresses; only the first is analyzed", service.At)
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

    private static ImmutableArray<PortMapping> Ports(KubernetesObject service, ImmutableArray<WorkloadReading> behind)
    {
        var ports = ImmutableArray.CreateBuilder<PortMapping>();
        foreach (var port in service.Spec?["ports"]?.Items ?? [])
        {
            if (port["port"]?.Integer is not { } number)
            {
                continue;
            }

            var target = port["targetPort"];
            var inside = target?.Text is null ? number : target.Integer ?? NamedPort(target.Text, behind);
            ports.Add(new PortMapping(port["name"]?.Text, number, inside));
        }

        return ports.ToImmutable();
    }

    private static int? NamedPort(string name, ImmutableArray<WorkloadReading> behind) =>
        behind.SelectMany(w => w.Containers).Select(c => c.NamedPorts.GetValueOrDefault(name)).FirstOrDefault(p => p is not null);
}
