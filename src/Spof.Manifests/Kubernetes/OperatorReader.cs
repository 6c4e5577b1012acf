using System.Globalization;
using Spof.Manifests.Clustering;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>Converts operator custom resources to replicated workloads and the Services that the operator creates.</summary>
internal sealed class OperatorReader(ObjectSet objects)
{
    /// <summary>The routes from connection poolers to their stores, populated by <see cref="Read"/>.</summary>
    public List<RouteDeclaration> Routes { get; } = [];

    /// <summary>The gaps for stopped resources and invalid replica counts, populated by <see cref="Read"/>.</summary>
    public List<Gap> Gaps { get; } = [];

    public List<(WorkloadDeclaration Workload, IReadOnlyList<NameDeclaration> Names)> Read()
    {
        var found = new List<(WorkloadDeclaration, IReadOnlyList<NameDeclaration>)>();
        objects.ReadEach(objects.All, resource =>
        {
            if (objects.Operators.Find(resource.Group, resource.Kind) is not { } known)
            {
                return;
            }

            if (FindStop(resource, known) is var (state, at))
            {
                Gaps.Add(new StoppedWorkload(resource.Id, state).ToGap(at, $"{resource.Kind} '{resource.Name}'"));
                return;
            }

            if (resource.Spec is { } spec && known.GetBackend?.Invoke(spec) is { } backend)
            {
                Routes.Add(CreateRoute(resource, backend, known.Parts[0].Port));
            }

            var parts = known.Parts.Where(p => Exists(p, resource)).ToList();
            ImmutableArray<string> coordinators = [.. parts.Where(p => p.Suffix != "").Select(p => resource.Id + p.Suffix)];
            foreach (var part in parts)
            {
                var names = part.Names.Select(n => Name(resource, part, n.Pattern, n.Serves));
                found.Add((Workload(resource, known, part, coordinators), [.. names]));
            }
        });
        return found;
    }

    private static (string State, SourcePosition At)? FindStop(KubernetesObject resource, OperatorResource known)
    {
        foreach (var (name, value) in known.StopAnnotations)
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

    private static RouteDeclaration CreateRoute(KubernetesObject pooler, string backend, int? port) =>
        new()
        {
            Id = $"{pooler.Id}#:{port}",
            ViaWorkloadId = pooler.Id,
            ListenPort = port,
            Backends = [new(new EndpointAddress(backend, port), pooler.Namespace, IsBackup: false, pooler.ToEvidence())],
            At = pooler.ToEvidence(),
        };

    private static bool Exists(OperatorPart part, KubernetesObject resource) =>
        !part.IsOptional || Numbers(resource.Spec, part.CountPath).Any(n => n is not null);

    private WorkloadDeclaration Workload(
        KubernetesObject resource,
        OperatorResource known,
        OperatorPart part,
        ImmutableArray<string> coordinators
    )
    {
        var (instances, at) = InstancesOf(resource, part);
        var id = resource.Id + part.Suffix;
        var unknowns = ImmutableArray.CreateBuilder<Unknown>();
        if (part.DataUnknown is { } reason && instances.Max > 1)
        {
            unknowns.Add(new Unknown("replication", reason, resource.At));
        }

        var replication = CreateReplication(resource, part, coordinators);
        return new WorkloadDeclaration
        {
            Id = id,
            Name = resource.Name + part.Suffix.Replace('#', '-'),
            Scope = resource.Namespace,
            SourceKind = resource.Kind,
            Instances = instances,
            InstancesAt = at,
            Placement = Placement(resource, known, part),
            Update = UpdateStyle.Rolling,
            Repair = SelfRepair.OnExitOrUnhealthy,
            // As in a StatefulSet, a member's data must not be used by two pods, so it moves only after its node is removed.
            Relocation = part.Component.IsStore() ? Relocation.OnceHostIsGone : Relocation.Elsewhere,
            Kind = part.Component,
            Technology = part.Technology,
            Replication = replication,
            At = resource.ToEvidence(),
            Variants = [.. resource.Variants.Select(v => v.ToEvidence())],
            Unknowns = unknowns.ToImmutable(),
        };
    }

    private ReplicationDeclaration CreateReplication(
        KubernetesObject resource,
        OperatorPart part,
        ImmutableArray<string> coordinators
    )
    {
        var synchronous = part.SynchronousPath is { } path ? Synchronous(resource, path) : null;
        var style = resource.Spec?["replsets"]?.Items.Count > 1 ? ReplicationStyle.Sharded : part.Style;
        var coordinatorHosts = part.Suffix == "" ? coordinators : [];
        var destinations = part.Component == ComponentKind.Broker ? DestinationsOf(resource) : [];
        return new ReplicationDeclaration
        {
            Style = style,
            Failover = part.Failover,
            Members = [resource.Id + part.Suffix],
            ClusterName = resource.Name,
            CoordinatorHosts = coordinatorHosts,
            Destinations = destinations,
            SynchronousStandbys = synchronous?.Standbys ?? 0,
            Evidence = synchronous is { } setting ? [resource.ToEvidence(), setting.At] : [resource.ToEvidence()],
        };
    }

    private (Count, Evidence) InstancesOf(KubernetesObject resource, OperatorPart part)
    {
        // Newer Strimzi versions declare the broker count in separate KafkaNodePool resources.
        var pools =
            resource.Kind == "Kafka" && part.Suffix == ""
                ? objects.OfKind("KafkaNodePool").Where(p => IsBrokerPoolOf(p, resource)).ToList()
                : [];
        var numbers =
            pools.Count > 0 ? pools.ConvertAll(p => p.Spec?["replicas"]) : Numbers(resource.Spec, part.CountPath).ToList();
        var stated = numbers.Find(n => n is not null);
        if (numbers.Exists(n => n is not null && n.Integer is null))
        {
            return (
                EvaluatedScalar.OpenCount(stated) ?? Count.Unknown("the number of instances is not a number"),
                resource.ToEvidence()
            );
        }

        var count = numbers.Count == 0 ? part.DefaultCount : numbers.Sum(n => (long)(n?.Integer ?? part.DefaultCount));
        var negative = numbers.Find(n => n?.Integer < 0);
        if (negative is not null || count > int.MaxValue)
        {
            Gaps.Add(
                new Gap(
                    (negative ?? stated!).At,
                    $"The replica count of {resource.Kind} '{resource.Name}' is out of range.",
                    GapKind.Error
                )
            );
            return (Count.Unknown("the replica count is out of range"), resource.ToEvidence());
        }

        var field = part.CountPath[(part.CountPath.LastIndexOf('/') + 1)..];
        var at = stated is null
            ? resource.ToEvidence()
            : new Evidence(EvidenceLayer.Manifest, stated.At, $"{field}: {stated.Integer}");
        return (Count.Exactly((int)count), at);
    }

    // With dataDurability "preferred", the operator lowers the number while standbys are unavailable. With standbyNamesPre or
    // standbyNamesPost, standbys outside the cluster also count. In both cases no fixed requirement is known.
    private static (int Standbys, Evidence At)? Synchronous(KubernetesObject resource, string path)
    {
        if (
            resource.Spec?.Find(path.Split('/')) is not { } synchronous
            || synchronous["number"] is not { Integer: > 0 and var number } at
            || synchronous["dataDurability"]?.Text == "preferred"
            || synchronous["standbyNamesPre"]?.Items.Count > 0
            || synchronous["standbyNamesPost"]?.Items.Count > 0
        )
        {
            return null;
        }

        return (number, new Evidence(EvidenceLayer.Manifest, at.At, $"synchronous number: {number}"));
    }

    private ImmutableArray<DestinationCopies> DestinationsOf(KubernetesObject broker) =>
        [
            .. objects
                .OfKind("KafkaTopic")
                .Where(topic => IsPartOf(topic, broker))
                .Select(topic => new DestinationCopies(
                    topic.Spec?["topicName"]?.Text ?? topic.Name,
                    topic.Spec?["replicas"]?.Integer,
                    topic.Spec?.Find("config", "min.insync.replicas")?.Integer,
                    topic.ToEvidence()
                )),
            .. TopologyOf(broker, "Queue").Select(queue => CopiesOf(queue, broker)),
            .. BrokerDefaults.OfKafka(key =>
                broker.Spec?.Find("kafka", "config", key) is { Text: { } text } set
                    ? (text, new Evidence(EvidenceLayer.Manifest, set.At, $"{key}: {text}"))
                    : null
            ),
            .. QueueDefaultsOf(broker),
        ];

    private IEnumerable<KubernetesObject> TopologyOf(KubernetesObject broker, string kind) =>
        objects.OfKind(kind).Where(part => part.Spec?.Find("rabbitmqClusterReference", "name")?.Text == broker.Name);

    private IEnumerable<DestinationCopies> QueueDefaultsOf(KubernetesObject broker) =>
        BrokerDefaults
            .OfRabbit(broker.Spec?.Find("rabbitmq", "additionalConfig")?.Text ?? "", broker.At)
            .Concat(
                TopologyOf(broker, "Vhost")
                    .Where(host => host.Spec!["defaultQueueType"]?.Text == "quorum")
                    .Select(host => new DestinationCopies(null, BrokerDefaults.QuorumSize, null, host.ToEvidence()))
            );

    /// <summary>Reads a queue's replica count. A queue without a type uses the broker's default, or else is classic.</summary>
    private DestinationCopies CopiesOf(KubernetesObject queue, KubernetesObject broker)
    {
        var type = (queue.Spec!["type"] ?? queue.Spec.Find("arguments", "x-queue-type"))?.Text;
        var isClassic = type is null ? !QueueDefaultsOf(broker).Any() : type == "classic";
        var replicas = isClassic ? 1 : BrokerDefaults.QuorumSize;
        var evidence = type is null ? queue.ToEvidence(Certainty.Inferred) : queue.ToEvidence();
        return new(queue.Spec["name"]?.Text ?? queue.Name, replicas, null, evidence);
    }

    private static bool IsPartOf(KubernetesObject part, KubernetesObject kafka) =>
        part.Namespace == kafka.Namespace && part.Node.Find("metadata", "labels", "strimzi.io/cluster")?.Text == kafka.Name;

    private static bool IsBrokerPoolOf(KubernetesObject pool, KubernetesObject kafka) =>
        IsPartOf(pool, kafka) && (pool.Spec?["roles"]?.Items ?? []).Any(r => r.Text == "broker");

    private static NameDeclaration Name(KubernetesObject resource, OperatorPart part, string pattern, Access serves)
    {
        var name = string.Format(CultureInfo.InvariantCulture, pattern, resource.Name);
        return new NameDeclaration
        {
            Id = $"k8s:{resource.Namespace}/Service/{name}",
            Name = name,
            Scope = resource.Namespace,
            OtherNames = ServiceNames.HostsOfService(name, resource.Namespace),
            WorkloadIds = [resource.Id + part.Suffix],
            Serves = serves,
            Ports = part.Port is { } port ? [new PortMapping(null, port, port)] : [],
            At = resource.ToEvidence(Certainty.Resolved),
        };
    }

    private static PlacementDeclaration Placement(KubernetesObject resource, OperatorResource known, OperatorPart part)
    {
        var labels = Labels(resource, known, part);
        if (known.AntiAffinity == AntiAffinityStyle.CloudNativePg)
        {
            var affinity = resource.Spec?["affinity"];
            var stated = PlacementReader.Read(
                resource.Namespace,
                labels,
                resource.Spec?["topologySpreadConstraints"],
                affinity?["additionalPodAntiAffinity"],
                affinity?["nodeSelector"],
                affinity?["nodeAffinity"]
            );
            if (affinity?["enablePodAntiAffinity"]?.Boolean == false)
            {
                return stated;
            }

            var isHard = affinity?["podAntiAffinityType"]?.Text == "required";
            return With(
                stated,
                Spread(affinity?["topologyKey"]?.Text ?? "kubernetes.io/hostname", isHard, affinity?.At ?? resource.At)
            );
        }

        if (known.AntiAffinity == AntiAffinityStyle.Percona)
        {
            var affinity = (resource.Spec?["pxc"] ?? resource.Spec?["replsets"]?.Items.FirstOrDefault())?["affinity"];
            return affinity?["antiAffinityTopologyKey"] is { Text: { } key } stated
                ? With(new PlacementDeclaration(), Spread(key, isHard: true, stated.At))
                : new PlacementDeclaration();
        }

        var template = part.PodTemplatePath switch
        {
            null => null,
            "" => resource.Spec,
            var path => resource.Spec?.Find(path.Split('/')),
        };
        return template is null
            ? new PlacementDeclaration()
            : PlacementReader.Read(resource.Namespace, labels, template).Placement;
    }

    private static PlacementDeclaration With(PlacementDeclaration placement, SpreadDeclaration? spread) =>
        spread is null ? placement : placement with { Spread = placement.Spread.Add(spread) };

    private static SpreadDeclaration? Spread(string topologyKey, bool isHard, SourcePosition at)
    {
        if (Topology.KindOf(topologyKey) is not { } kind)
        {
            return null;
        }

        var text = $"anti-affinity {(isHard ? "required" : "preferred")}, topologyKey: {topologyKey}";
        return new SpreadDeclaration(kind, null, null, isHard, new Evidence(EvidenceLayer.Manifest, at, text));
    }

    /// <summary>Returns the labels that the operator adds to its pods.</summary>
    private static YamlMapping Labels(KubernetesObject resource, OperatorResource known, OperatorPart part)
    {
        var labels = part.PodLabels.Select(l =>
            Label(l.Key, string.Format(CultureInfo.InvariantCulture, l.Value, resource.Name))
        );
        return YamlMapping.FromEntries(
            resource.At,
            [.. known.NameLabel is { } name ? labels.Prepend(Label(name, resource.Name)) : labels]
        );

        YamlEntry Label(string key, string value) =>
            new(key, resource.At, new YamlScalar(resource.At, null, value, isPlain: false));
    }

    /// <summary>Returns the instance count nodes at a path, with null for each one that is absent.</summary>
    private static IEnumerable<YamlNode?> Numbers(YamlNode? spec, string path)
    {
        var list = path.IndexOf("[]/", StringComparison.Ordinal);
        if (list < 0)
        {
            return [spec?.Find(path.Split('/'))];
        }

        return (spec?[path[..list]]?.Items ?? []).Select(item => item[path[(list + 3)..]]);
    }
}
