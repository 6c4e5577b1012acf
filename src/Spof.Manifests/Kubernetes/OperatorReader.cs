using System.Globalization;
using Spof.Manifests.Clustering;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>Converts operator custom resources to replicated workloads and the Services that the operator creates.</summary>
internal sealed class OperatorReader(KubernetesObjectSet objects)
{
    /// <summary>The routes from connection poolers to their stores, populated by <see cref="Read"/>.</summary>
    public List<RouteDeclaration> Routes { get; } = [];

    /// <summary>The gaps for stopped resources and invalid replica counts, populated by <see cref="Read"/>.</summary>
    public List<Gap> Gaps { get; } = [];

    public List<(WorkloadDeclaration Workload, IReadOnlyList<HostNameDeclaration> Names)> Read()
    {
        var workloads = new List<(WorkloadDeclaration, IReadOnlyList<HostNameDeclaration>)>();
        objects.ReadEach(objects.All, resource =>
        {
            if (objects.Operators.Find(resource.Group, resource.Kind) is not { } operatorResource)
            {
                return;
            }

            if (FindStopAnnotation(resource, operatorResource) is var (state, annotationPosition))
            {
                Gaps.Add(new StoppedWorkload(resource.Id, state).ToGap(annotationPosition, $"{resource.Kind} '{resource.Name}'"));
                return;
            }

            var components = operatorResource.Components.Where(p => IsComponentPresent(p, resource)).ToList();

            // The data store itself has no ID suffix. Every other component except a pooler coordinates it.
            ImmutableArray<string> coordinators =
            [
                .. components.Where(p => p is { IdSuffix: not "", BackendPattern: null }).Select(p => resource.Id + p.IdSuffix),
            ];
            foreach (var component in components)
            {
                if (component.BackendPattern is { } pattern)
                {
                    Routes.Add(CreateRoute(resource, ExpandPattern(pattern, resource), component));
                }

                var names = component.ServiceNamePatterns.Select(n =>
                    CreateServiceName(resource, component, n.Pattern, n.Serves)
                );
                workloads.Add((CreateWorkload(resource, operatorResource, component, coordinators), [.. names]));
            }
        });
        return workloads;
    }

    private static (string State, SourcePosition At)? FindStopAnnotation(
        KubernetesObject resource,
        OperatorResource operatorResource
    )
    {
        foreach (var (name, value) in operatorResource.StopAnnotations)
        {
            if (
                resource.Node.Find("metadata", "annotations", name) is { Text: { } text } annotation
                && text.Contains(value, StringComparison.Ordinal)
            )
            {
                return ($"is stopped by '{name}'", annotation.At);
            }
        }

        return null;
    }

    private static RouteDeclaration CreateRoute(KubernetesObject pooler, string backend, OperatorComponent component) =>
        new()
        {
            Id = $"{pooler.Id}#:{component.Port}",
            ProxyWorkloadId = pooler.Id + component.IdSuffix,
            ListenPort = component.Port,
            Backends =
            [
                new(new EndpointAddress(backend, component.Port), pooler.Namespace, IsBackup: false, pooler.ToEvidence()),
            ],
            At = pooler.ToEvidence(),
        };

    private static bool IsComponentPresent(OperatorComponent component, KubernetesObject resource) =>
        !component.IsOptional
        || (component.EnabledPath is { } path && resource.Spec?.Find(path.Split('/')) is { BooleanValue: not false })
        || FindCountNodes(resource.Spec, component.InstanceCountPath).Any(n => n is not null);

    private WorkloadDeclaration CreateWorkload(
        KubernetesObject resource,
        OperatorResource operatorResource,
        OperatorComponent part,
        ImmutableArray<string> coordinators
    )
    {
        var (instances, instancesEvidence) = ReadInstanceCount(resource, part);
        var id = resource.Id + part.IdSuffix;
        var unknowns = ImmutableArray.CreateBuilder<UnknownFact>();
        if (part.UnknownReplicationReason is { } reason && instances.Max > 1)
        {
            unknowns.Add(new UnknownFact("replication", reason, resource.At));
        }

        var replication = CreateReplication(resource, part, coordinators);
        return new WorkloadDeclaration
        {
            Id = id,
            Name = resource.Name + part.IdSuffix.Replace('#', '-'),
            Scope = resource.Namespace,
            SourceKind = resource.Kind,
            Instances = instances,
            InstancesAt = instancesEvidence,
            Placement = ReadPlacement(resource, operatorResource, part),
            Update = UpdateStyle.Rolling,
            Repair = SelfHealingPolicy.OnExitOrUnhealthy,
            // As in a StatefulSet, a member's data must not be used by two pods, so it moves only after its node is removed.
            Relocation = part.Kind.IsStore() ? RelocationPolicy.AfterHostRemoval : RelocationPolicy.Elsewhere,
            Kind = part.Kind,
            Technology = part.Technology,
            Replication = replication,
            At = resource.ToEvidence(),
            Variants = [.. resource.Variants.Select(v => v.ToEvidence())],
            Unknowns = unknowns.ToImmutable(),
        };
    }

    private ReplicationDeclaration CreateReplication(
        KubernetesObject resource,
        OperatorComponent component,
        ImmutableArray<string> coordinators
    )
    {
        var synchronous = component.StandbySetting?.Read(resource.Spec);
        var style = resource.Spec?["replsets"]?.Items.Count > 1 ? ReplicationStyle.Sharded : component.Style;
        var coordinatorHosts = component.IdSuffix == "" ? coordinators : [];
        var destinations = component.Kind == ComponentKind.Broker ? ReadBrokerDestinations(resource) : [];
        return new ReplicationDeclaration
        {
            Style = style,
            Failover = component.Failover,
            Members = [resource.Id + component.IdSuffix],
            ClusterName = resource.Name,
            CoordinatorHosts = coordinatorHosts,
            Destinations = destinations,
            ArbiterCount = CountArbiters(resource, component),
            SynchronousStandbys = synchronous?.Number ?? 0,
            Evidence = synchronous is { } setting ? [resource.ToEvidence(), setting.At] : [resource.ToEvidence()],
        };
    }

    private static int CountArbiters(KubernetesObject resource, OperatorComponent component)
    {
        const int MaxVotingMembers = 7;
        var arbiters = component.ArbiterPath is { } path ? FindCountNodes(resource.Spec, path).FirstOrDefault() : null;
        var count = arbiters?["enabled"]?.BooleanValue == true ? arbiters["size"]?.IntegerValue ?? 1 : arbiters?.IntegerValue;
        return Math.Clamp(count ?? 0, 0, MaxVotingMembers);
    }

    private static string ExpandPattern(string pattern, KubernetesObject resource) =>
        string.Concat(
            pattern
                .Split('{', '}')
                .Select(part =>
                    part.Split('|') switch
                    {
                        ["0"] => resource.Name,
                        [var path, var fallback] => resource.Spec?.Find(path.Split('/'))?.Text ?? fallback,
                        _ => part,
                    }
                )
        );

    private (Count, Evidence) ReadInstanceCount(KubernetesObject resource, OperatorComponent component)
    {
        // Newer Strimzi versions declare the broker count in separate KafkaNodePool resources.
        var pools =
            resource.Kind == "Kafka" && component.IdSuffix == ""
                ? objects.GetByKind("KafkaNodePool").Where(p => IsKafkaBrokerPool(p, resource)).ToList()
                : [];
        var countNodes =
            pools.Count > 0
                ? pools.ConvertAll(p => p.Spec?["replicas"])
                : FindCountNodes(resource.Spec, component.InstanceCountPath).ToList();
        var firstCountNode = countNodes.Find(n => n is not null);
        if (countNodes.Exists(n => n is not null && n.IntegerValue is null))
        {
            var unknownCount = EvaluatedScalar.GetUnknownInstanceCount(firstCountNode)
                ?? Count.CreateUnknown("the number of instances is not a number");
            return (unknownCount, resource.ToEvidence());
        }

        var count =
            countNodes.Count == 0
                ? component.DefaultInstanceCount
                : countNodes.Sum(n => (long)(n?.IntegerValue ?? component.DefaultInstanceCount));
        var negative = countNodes.Find(n => n?.IntegerValue < 0);
        if (negative is not null || count > int.MaxValue)
        {
            Gaps.Add(
                new Gap(
                    (negative ?? firstCountNode!).At,
                    $"The replica count of {resource.Kind} '{resource.Name}' is out of range.",
                    GapKind.Error
                )
            );
            return (Count.CreateUnknown("the replica count is out of range"), resource.ToEvidence());
        }

        var field = component.InstanceCountPath[(component.InstanceCountPath.LastIndexOf('/') + 1)..];
        var evidence = firstCountNode is null
            ? resource.ToEvidence()
            : new Evidence(EvidenceLayer.Manifest, firstCountNode.At, $"{field}: {firstCountNode.IntegerValue}");
        return (Count.FromExact((int)count), evidence);
    }

    private ImmutableArray<DestinationReplication> ReadBrokerDestinations(KubernetesObject broker) =>
        [
            .. objects
                .GetByKind("KafkaTopic")
                .Where(topic => BelongsToKafkaCluster(topic, broker))
                .Select(topic => new DestinationReplication(
                    topic.Spec?["topicName"]?.Text ?? topic.Name,
                    topic.Spec?["replicas"]?.IntegerValue,
                    topic.Spec?.Find("config", "min.insync.replicas")?.IntegerValue,
                    topic.ToEvidence()
                )),
            .. GetRabbitMqTopologyObjects(broker, "Queue").Select(queue => ReadQueueReplicas(queue, broker)),
            .. BrokerReplicationDefaults.ReadFromKafkaSettings(key =>
                broker.Spec?.Find("kafka", "config", key) is { Text: { } text } settingNode
                    ? (text, new Evidence(EvidenceLayer.Manifest, settingNode.At, $"{key}: {text}"))
                    : null
            ),
            .. ReadQueueDefaults(broker),
        ];

    private IEnumerable<KubernetesObject> GetRabbitMqTopologyObjects(KubernetesObject broker, string kind) =>
        objects
            .GetByKind(kind)
            .Where(topologyObject => topologyObject.Spec?.Find("rabbitmqClusterReference", "name")?.Text == broker.Name);

    private IEnumerable<DestinationReplication> ReadQueueDefaults(KubernetesObject broker)
    {
        var additionalConfig = broker.Spec?.Find("rabbitmq", "additionalConfig")?.Text ?? "";
        var brokerDefaults = BrokerReplicationDefaults.ReadFromRabbitMqConfig(additionalConfig, broker.At);
        var virtualHostDefaults = GetRabbitMqTopologyObjects(broker, "Vhost")
            .Where(host => host.Spec!["defaultQueueType"]?.Text == "quorum")
            .Select(host => new DestinationReplication(
                null,
                BrokerReplicationDefaults.DefaultQuorumQueueSize,
                null,
                host.ToEvidence()
            ));
        return brokerDefaults.Concat(virtualHostDefaults);
    }

    /// <summary>Reads a queue's replica count. A queue without a type uses the broker's default, or else is classic.</summary>
    private DestinationReplication ReadQueueReplicas(KubernetesObject queue, KubernetesObject broker)
    {
        var type = (queue.Spec!["type"] ?? queue.Spec.Find("arguments", "x-queue-type"))?.Text;
        var isClassic = type is null ? !ReadQueueDefaults(broker).Any() : type == "classic";
        var replicas = isClassic ? 1 : BrokerReplicationDefaults.DefaultQuorumQueueSize;
        var evidence = queue.ToEvidence().MarkAsGuess(type is null);
        return new(queue.Spec["name"]?.Text ?? queue.Name, replicas, null, evidence);
    }

    private static bool BelongsToKafkaCluster(KubernetesObject resource, KubernetesObject kafka) =>
        resource.Namespace == kafka.Namespace
        && resource.Node.Find("metadata", "labels", "strimzi.io/cluster")?.Text == kafka.Name;

    private static bool IsKafkaBrokerPool(KubernetesObject pool, KubernetesObject kafka) =>
        BelongsToKafkaCluster(pool, kafka) && (pool.Spec?["roles"]?.Items ?? []).Any(r => r.Text == "broker");

    private static HostNameDeclaration CreateServiceName(
        KubernetesObject resource,
        OperatorComponent component,
        string pattern,
        AccessModes serves
    )
    {
        var name = string.Format(CultureInfo.InvariantCulture, pattern, resource.Name);
        return new HostNameDeclaration
        {
            Id = NodeId.FormatKubernetesObject(resource.Namespace, "Service", name),
            Name = name,
            Scope = resource.Namespace,
            OtherNames = ServiceDnsNames.GetQualifiedNames(name, resource.Namespace),
            WorkloadIds = [resource.Id + component.IdSuffix],
            ServedAccess = serves,
            Ports = component.Port is { } port ? [new PortMapping(port, port)] : [],
            At = resource.ToEvidence(),
        };
    }

    private static PlacementDeclaration ReadPlacement(
        KubernetesObject resource,
        OperatorResource operatorResource,
        OperatorComponent component
    )
    {
        var labels = GetPodLabels(resource, operatorResource, component);
        if (operatorResource.AntiAffinity == AntiAffinityStyle.CloudNativePg)
        {
            var affinity = resource.Spec?["affinity"];
            var explicitPlacement = PlacementReader.Read(
                resource.Namespace,
                labels,
                resource.Spec?["topologySpreadConstraints"],
                affinity?["additionalPodAntiAffinity"],
                affinity?["nodeSelector"],
                affinity?["nodeAffinity"]
            );
            if (affinity?["enablePodAntiAffinity"]?.BooleanValue == false)
            {
                return explicitPlacement;
            }

            var isHard = affinity?["podAntiAffinityType"]?.Text == "required";
            var topologyKey = affinity?["topologyKey"]?.Text ?? "kubernetes.io/hostname";
            var spread = CreateAntiAffinitySpread(topologyKey, isHard, affinity?.At ?? resource.At);
            return AddSpread(explicitPlacement, spread);
        }

        if (operatorResource.AntiAffinity == AntiAffinityStyle.Percona)
        {
            var affinity = (resource.Spec?["pxc"] ?? resource.Spec?["replsets"]?.Items.FirstOrDefault())?["affinity"];
            return affinity?["antiAffinityTopologyKey"] is { Text: { } key } keyNode
                ? AddSpread(new PlacementDeclaration(), CreateAntiAffinitySpread(key, isHard: true, keyNode.At))
                : new PlacementDeclaration();
        }

        var template = component.PodTemplatePath switch
        {
            null => null,
            "" => resource.Spec,
            var path => resource.Spec?.Find(path.Split('/')),
        };
        return template is null
            ? new PlacementDeclaration()
            : PlacementReader.Read(resource.Namespace, labels, template).Placement;
    }

    private static PlacementDeclaration AddSpread(PlacementDeclaration placement, SpreadDeclaration? spread) =>
        spread is null ? placement : placement with { Spread = placement.Spread.Add(spread) };

    private static SpreadDeclaration? CreateAntiAffinitySpread(string topologyKey, bool isHard, SourcePosition at)
    {
        if (TopologyLabels.GetDomainKind(topologyKey) is not { } kind)
        {
            return null;
        }

        var strength = isHard ? "required" : "preferred";
        var text = $"anti-affinity {strength}, topologyKey: {topologyKey}";
        return new SpreadDeclaration(kind, null, null, isHard, new Evidence(EvidenceLayer.Manifest, at, text));
    }

    /// <summary>Returns the labels that the operator adds to its pods.</summary>
    private static YamlMapping GetPodLabels(
        KubernetesObject resource,
        OperatorResource operatorResource,
        OperatorComponent component
    )
    {
        var labels = component.PodLabels.Select(l =>
            CreateLabel(l.Key, string.Format(CultureInfo.InvariantCulture, l.Value, resource.Name))
        );
        return YamlMapping.FromEntries(
            resource.At,
            [.. operatorResource.NameLabel is { } name ? labels.Prepend(CreateLabel(name, resource.Name)) : labels]
        );

        YamlEntry CreateLabel(string key, string value) =>
            new(key, resource.At, new YamlScalar(resource.At, null, value, isPlain: false));
    }

    /// <summary>Returns the instance count nodes at a path, with null for each one that is absent.</summary>
    private static IEnumerable<YamlNode?> FindCountNodes(YamlNode? spec, string path)
    {
        var listMarkerIndex = path.IndexOf("[]/", StringComparison.Ordinal);
        if (listMarkerIndex < 0)
        {
            return [spec?.Find(path.Split('/'))];
        }

        var items = spec?[path[..listMarkerIndex]]?.Items ?? [];
        var countField = path[(listMarkerIndex + "[]/".Length)..];
        return items.Select(item => item[countField]);
    }
}
