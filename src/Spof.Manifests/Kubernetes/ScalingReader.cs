using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads a workload's instance count from the replicas of all its definitions, or from its autoscaler.</summary>
internal sealed class ScalingReader
{
    private const string PausedReplicas = "autoscaling.keda.sh/paused-replicas";

    private readonly Dictionary<(string Kind, string Namespace, string Name), KubernetesObject> _scalers = [];

    public ScalingReader(ObjectSet objects)
    {
        foreach (var scaler in objects.OfKind("HorizontalPodAutoscaler").Concat(objects.OfKind("ScaledObject")))
        {
            var target = scaler.Spec?["scaleTargetRef"];
            if (target?["name"]?.Text is { } name)
            {
                _scalers.TryAdd((target["kind"]?.Text ?? "Deployment", scaler.Namespace, name), scaler);
            }
        }
    }

    /// <summary>Returns a gap for each autoscaler whose target workload is not declared.</summary>
    public IEnumerable<Gap> WithoutTarget(ObjectSet objects) =>
        from pair in _scalers
        where objects.Find(pair.Key.Kind, pair.Key.Namespace, pair.Key.Name) is null
        let scaler = pair.Value
        select new Gap(
            scaler.At,
            $"{scaler.Kind} '{scaler.Name}' scales {pair.Key.Kind} '{pair.Key.Name}', which no manifest declares.",
            GapKind.Note
        )
        {
            Subject = GapSubject.ScaleTarget,
            Scale = SharedName.OfScale(pair.Key.Kind, pair.Key.Name, pair.Key.Namespace, scaler.Id, scaler.ToEvidence()) with
            {
                Instances = Scaled(scaler).Instances,
            },
        };

    /// <returns>The instance count and the location that declares it.</returns>
    public (Count Instances, Evidence At) InstancesOfWorkload(KubernetesObject workload)
    {
        var declared = Declared(workload);
        return
            declared.Instances.Max != 0
            && _scalers.TryGetValue((workload.Kind, workload.Namespace, workload.Name), out var scaler)
            ? Scaled(scaler)
            : declared;
    }

    /// <summary>Returns the CPU target of the workload's autoscaler, or null if it has no autoscaler.</summary>
    public ScalingDeclaration? TargetOf(KubernetesObject workload)
    {
        if (!_scalers.TryGetValue((workload.Kind, workload.Namespace, workload.Name), out var scaler))
        {
            return null;
        }

        // Which of several definitions is deployed is not known.
        var target = ScalingTarget.TargetOfScaler(scaler);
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
        workload.Variants.Prepend(workload).Select(ReplicasOf).Where(r => r.Count.Max == 0).Select(r => r.At.At).FirstOrDefault();

    private static (Count Instances, Evidence At) Declared(KubernetesObject workload)
    {
        var first = ReplicasOf(workload);
        var all = workload.Variants.Select(ReplicasOf).Prepend(first).ToList();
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
            return (Count.Exactly(min), first.At);
        }

        // The deployed definition is unknown, so a minimum of one instance must not be reported as certain.
        return (new Count(min > 1 ? min : null, max, Differing(all)), first.At);
    }

    private static string Differing(List<(Count Count, Evidence At)> definitions)
    {
        const int Shown = 4;
        var times = definitions.Count == 2 ? "twice" : $"{definitions.Count} times";
        var said = definitions.Take(Shown).Select(d => $"{d.At.At.Path}:{d.At.At.Line} sets {d.Count.Min}");
        return $"defined {times}: {string.Join(", ", said)}{(definitions.Count > Shown ? ", …" : "")}";
    }

    private static (Count Count, Evidence At) ReplicasOf(KubernetesObject workload)
    {
        var node = workload.Kind switch
        {
            "Job" => workload.Spec?["parallelism"],
            "CronJob" => workload.Spec?.Find("jobTemplate", "spec", "parallelism"),
            _ => workload.Spec?["replicas"],
        };
        if (workload.Kind is "Pod" || node is null or { IsNull: true })
        {
            return (Count.Exactly(1), workload.ToEvidence());
        }

        var field = workload.Kind is "Job" or "CronJob" ? "parallelism" : "replicas";
        if (node.Integer is >= 0 and var replicas)
        {
            return (Count.Exactly(replicas), new Evidence(EvidenceLayer.Manifest, node.At, $"{field}: {node.Integer}"));
        }

        var unknownCount = EvaluatedScalar.OpenCount(node) ?? Count.Unknown($"'{field}' is not a number");
        return (unknownCount, new Evidence(EvidenceLayer.Manifest, node.At, field));
    }

    private static (Count Instances, Evidence At) Scaled(KubernetesObject scaler)
    {
        var isKeda = scaler.Kind == "ScaledObject";
        var minNode = scaler.Spec?[isKeda ? "minReplicaCount" : "minReplicas"];
        var maxNode = scaler.Spec?[isKeda ? "maxReplicaCount" : "maxReplicas"];

        // KEDA holds a paused workload at the count in this annotation.
        if (
            isKeda
            && scaler.Node.Find("metadata", "annotations", PausedReplicas) is { } paused
            && int.TryParse(paused.Text, out var held)
            && held >= 0
        )
        {
            return (Count.Exactly(held), new Evidence(EvidenceLayer.Manifest, paused.At, $"{PausedReplicas}: {held}"));
        }

        if (EvaluatedScalar.OpenCount(minNode) is { } open)
        {
            return (open with { Max = null }, scaler.ToEvidence());
        }

        // A workload that is scaled to zero starts again on the first request, so the effective minimum is one instance.
        var min = Math.Max(1, minNode?.Integer ?? 1);
        var max = Math.Max(min, maxNode?.Integer ?? (isKeda ? 100 : min));
        var at = minNode is { Integer: not null }
            ? new Evidence(EvidenceLayer.Manifest, minNode.At, $"{scaler.Kind} {scaler.Name}, minimum {min}")
            : scaler.ToEvidence();
        return (
            min == max
                ? Count.Exactly(min)
                : Count.Between(min, max, $"{scaler.Kind} '{scaler.Name}' scales from {min} to {max}"),
            at
        );
    }
}
