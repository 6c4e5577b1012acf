using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads a workload's instance count from the replicas of all its definitions, or from its autoscaler.</summary>
internal sealed class ScalingReader
{
    private const string PausedReplicasAnnotation = "autoscaling.keda.sh/paused-replicas";

    /// <summary>The KEDA scalers that watch a queue or stream (keda.sh/docs/scalers).</summary>
    private static readonly HashSet<string?> QueueTriggers =
    [
        "activemq",
        "apache-kafka",
        "artemis-queue",
        "aws-kinesis-stream",
        "aws-sqs-queue",
        "azure-eventhub",
        "azure-queue",
        "azure-servicebus",
        "gcp-pubsub",
        "kafka",
        "nats-jetstream",
        "pulsar",
        "rabbitmq",
        "redis",
        "redis-streams",
    ];

    private readonly Dictionary<(string Kind, string Namespace, string Name), KubernetesObject> _autoscalersByTarget;
    private readonly ReplicaChanges _changes;

    public ScalingReader(KubernetesObjectSet objects, ReplicaChanges changes) =>
        (_autoscalersByTarget, _changes) = (IndexAutoscalers(objects), changes);

    /// <summary>Returns the autoscaler of each workload that has one.</summary>
    public static Dictionary<(string Kind, string Namespace, string Name), KubernetesObject> IndexAutoscalers(
        KubernetesObjectSet objects
    )
    {
        var autoscalers = new Dictionary<(string Kind, string Namespace, string Name), KubernetesObject>();
        foreach (var scaler in objects.GetByKind("HorizontalPodAutoscaler").Concat(objects.GetByKind("ScaledObject")))
        {
            var target = scaler.Spec?["scaleTargetRef"];
            if (target?["name"]?.Text is { } name)
            {
                autoscalers.TryAdd((target["kind"]?.Text ?? "Deployment", scaler.Namespace, name), scaler);
            }
        }

        return autoscalers;
    }

    /// <summary>Returns a gap for each autoscaler whose target workload is not declared.</summary>
    public IEnumerable<Gap> FindMissingTargetGaps(KubernetesObjectSet objects)
    {
        foreach (var ((kind, ns, name), scaler) in _autoscalersByTarget)
        {
            if (objects.Find(kind, ns, name) is not null)
            {
                continue;
            }

            var message = $"{scaler.Kind} '{scaler.Name}' scales {kind} '{name}', which no manifest declares.";
            var scale = SharedName.CreateForScale(kind, name, ns, scaler.Id, scaler.ToEvidence());
            yield return new Gap(scaler.At, message, GapKind.Note)
            {
                Subject = GapSubject.ScaleTarget,
                ProvidedScale = scale with { Instances = GetAutoscaledInstanceCount(scaler).Instances },
            };
        }
    }

    /// <summary>Reads the instance count of a workload. Its autoscaler takes precedence, unless it declares 0 replicas.</summary>
    /// <returns>The instance count and the location that declares it.</returns>
    public (Count Instances, Evidence At) GetInstanceCount(KubernetesObject workload)
    {
        var declared = GetDeclaredInstanceCount(workload);
        declared.Instances = _changes.Apply(workload, declared.Instances, declared.At.At);
        if (declared.Instances.Max == 0 || FindAutoscaler(workload) is not { } scaler)
        {
            return declared;
        }

        return FindCountReset(workload) is { IsContinuous: true, IsBelowMinimum: true } reset
            ? (reset.GetInstances(), reset.At)
            : GetAutoscaledInstanceCount(scaler);
    }

    /// <summary>Returns the declared count that overwrites the count of the workload's autoscaler; null if there is none.</summary>
    public ReplicaCountReset? FindCountReset(KubernetesObject workload)
    {
        var isCertain = workload is { Variants.Count: 0, Basis: PremiseBasis.Read };
        if (!isCertain || FindAutoscaler(workload) is not { } scaler || workload.Spec?["replicas"]?.IntegerValue is not { } count)
        {
            return null;
        }

        var (autoscaled, autoscalerAt) = GetAutoscaledInstanceCount(scaler);
        var (declaredAt, sync) = (ReadReplicas(workload).At, ReplicaSyncAnnotation.Read(workload));

        // Terraform can ignore the count with 'ignore_changes', which is not read.
        var mayKeepCount = sync == ReplicaSync.Never || workload.At.Path.EndsWith(".tf", StringComparison.Ordinal);
        return !mayKeepCount && autoscaled.Min is not null && count < autoscaled.Max
            ? new(workload.Name, count, autoscaled, sync, declaredAt, autoscalerAt)
            : null;
    }

    /// <summary>Returns the rule by which KEDA stops the workload until a message arrives; null if there is none.</summary>
    public ScaleToZero? FindScaleToZero(KubernetesObject workload)
    {
        if (FindAutoscaler(workload) is not { Kind: "ScaledObject", Spec: { } spec } scaler)
        {
            return null;
        }

        var minimum = spec["idleReplicaCount"] ?? spec["minReplicaCount"];
        var triggers = (spec["triggers"]?.Items ?? []).Select(t => t["type"]?.Text).Except(["cpu", "memory"]).ToList();
        if (minimum is { IntegerValue: not 0 } || triggers.Count == 0 || !triggers.TrueForAll(QueueTriggers.Contains))
        {
            return null;
        }

        return new(
            WakeUpTrigger.Messages,
            new(EvidenceLayer.Manifest, minimum?.At ?? scaler.At, $"ScaledObject {scaler.Name}, minimum 0")
        );
    }

    private KubernetesObject? FindAutoscaler(KubernetesObject workload) =>
        _autoscalersByTarget.GetValueOrDefault((workload.Kind, workload.Namespace, workload.Name));

    /// <summary>Returns the CPU target of the workload's autoscaler, or null if it has no autoscaler.</summary>
    public ScalingDeclaration? GetScalingTarget(KubernetesObject workload)
    {
        if (FindAutoscaler(workload) is not { } scaler)
        {
            return null;
        }

        // Which of several definitions is deployed is not known.
        var target = ScalingTargetReader.ReadTarget(scaler);
        return workload.Variants.Count > 0
            ? new ScalingDeclaration
            {
                At = target.At,
                UnknownReason = $"{workload.Kind} '{workload.Name}' is defined {workload.Variants.Count + 1} times",
            }
            : target;
    }

    /// <summary>Returns the location of a definition of the workload that has 0 replicas; null if there is none.</summary>
    public static SourcePosition? FindStoppedDefinition(KubernetesObject workload) =>
        workload
            .Variants.Prepend(workload)
            .Select(ReadReplicas)
            .Where(r => r.Count.Max == 0)
            .Select(r => r.At.At)
            .FirstOrDefault();

    private static (Count Instances, Evidence At) GetDeclaredInstanceCount(KubernetesObject workload)
    {
        var first = ReadReplicas(workload);
        var all = workload.Variants.Select(ReadReplicas).Prepend(first).ToList();
        var counts = all.ConvertAll(c => c.Count);
        if (counts.Find(c => c.Min is null) is { } unknown)
        {
            return (unknown, first.At);
        }

        // A definition with 0 replicas turns the workload off in that variant, so only the other definitions count.
        var running = counts.Select(c => c.Min!.Value).Where(n => n > 0).ToList();
        var (min, max) = running.Count == 0 ? (0, 0) : (running.Min(), running.Max());
        if (min == max)
        {
            return (Count.FromExact(min), first.At);
        }

        // The deployed definition is unknown, so a minimum of one instance must not be reported as certain.
        return (new Count(min > 1 ? min : null, max, DescribeConflictingDefinitions(all)), first.At);
    }

    private static string DescribeConflictingDefinitions(List<(Count Count, Evidence At)> definitions)
    {
        const int MaxListedDefinitions = 4;
        var times = definitions.Count == 2 ? "twice" : $"{definitions.Count} times";
        var descriptions = definitions
            .Take(MaxListedDefinitions)
            .Select(d => $"{d.At.At.Path}:{d.At.At.Line} sets {d.Count.Min}");
        var ellipsis = definitions.Count > MaxListedDefinitions ? ", …" : "";
        return $"defined {times}: {string.Join(", ", descriptions)}{ellipsis}";
    }

    private static (Count Count, Evidence At) ReadReplicas(KubernetesObject workload)
    {
        var node = workload.Kind switch
        {
            "Job" => workload.Spec?["parallelism"],
            "CronJob" => workload.Spec?.Find("jobTemplate", "spec", "parallelism"),
            _ => workload.Spec?["replicas"],
        };
        if (workload.Kind is "Pod" || node is null or { IsNull: true })
        {
            return (Count.FromExact(1), workload.ToEvidence());
        }

        var field = workload.Kind is "Job" or "CronJob" ? "parallelism" : "replicas";
        if (node.IntegerValue is >= 0 and var replicas)
        {
            return (
                Count.FromExact(replicas),
                new Evidence(EvidenceLayer.Manifest, node.At, $"{field}: {replicas}", workload.Basis)
            );
        }

        var unknownCount = EvaluatedScalar.GetUnknownInstanceCount(node) ?? Count.CreateUnknown($"'{field}' is not a number");
        return (unknownCount, new Evidence(EvidenceLayer.Manifest, node.At, field, workload.Basis));
    }

    private static (Count Instances, Evidence At) GetAutoscaledInstanceCount(KubernetesObject scaler)
    {
        var isKeda = scaler.Kind == "ScaledObject";
        var minNode = scaler.Spec?[isKeda ? "minReplicaCount" : "minReplicas"];
        var maxNode = scaler.Spec?[isKeda ? "maxReplicaCount" : "maxReplicas"];

        // KEDA holds a paused workload at the count in this annotation.
        if (
            isKeda
            && scaler.Node.Find("metadata", "annotations", PausedReplicasAnnotation) is { } paused
            && int.TryParse(paused.Text, out var pausedCount)
            && pausedCount >= 0
        )
        {
            return (
                Count.FromExact(pausedCount),
                new Evidence(EvidenceLayer.Manifest, paused.At, $"{PausedReplicasAnnotation}: {pausedCount}")
            );
        }

        if (EvaluatedScalar.GetUnknownInstanceCount(minNode) is { } unresolvedCount)
        {
            return (unresolvedCount with { Max = null }, scaler.ToEvidence());
        }

        // A workload that is scaled to zero starts again on the first request, so the effective minimum is one instance.
        var min = Math.Max(1, minNode?.IntegerValue ?? 1);
        const int KedaDefaultMaxReplicas = 100;
        var max = Math.Max(min, maxNode?.IntegerValue ?? (isKeda ? KedaDefaultMaxReplicas : min));
        var evidence = minNode is { IntegerValue: not null }
            ? new Evidence(EvidenceLayer.Manifest, minNode.At, $"{scaler.Kind} {scaler.Name}, minimum {min}", scaler.Basis)
            : scaler.ToEvidence();
        return (
            min == max
                ? Count.FromExact(min)
                : Count.FromRange(min, max, $"{scaler.Kind} '{scaler.Name}' scales from {min} to {max}"),
            evidence
        );
    }
}
