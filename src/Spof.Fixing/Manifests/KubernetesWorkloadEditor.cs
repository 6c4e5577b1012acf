using Spof.Manifests.Kubernetes;
using Spof.Manifests.Values;

namespace Spof.Fixing.Manifests;

/// <summary>Decides which fields of a Kubernetes workload, its autoscaler or its PodDisruptionBudget an edit changes.</summary>
internal sealed class KubernetesWorkloadEditor(
    WorkloadDeclaration workload,
    KubernetesObjectSet objects,
    KubernetesPlacement placement,
    string? livenessPath
) : IWorkloadEditor
{
    /// <summary>The key of the selector in a spread constraint.</summary>
    public const string SelectorKey = "labelSelector";

    private const string SpreadKey = "topologySpreadConstraints";
    private const int StartupSeconds = 300;
    private const int DefaultProbePeriodSeconds = 10;

    private static readonly string[] PodSpecPath = ["spec", "template", "spec"];

    public EditAlternatives? Propose(EditKind kind, Func<string, string?> readText)
    {
        if (objects.FindById(workload.Id) is not { Basis: PremiseBasis.Read } source)
        {
            return null;
        }

        if (kind == EditKind.IsolateLiveness && livenessPath is null)
        {
            return TcpLivenessEditor.Propose(source);
        }

        var change = kind switch
        {
            EditKind.AddInstance => AddInstance(source),
            EditKind.SpreadOverHosts => SpreadOverHosts(source),
            EditKind.SpreadOverZones => SpreadOverZones(source),
            EditKind.AllowEviction => AllowEviction(source),
            EditKind.EnableAffinity => EnableAffinity(),
            EditKind.AllowLongerStartup => new(new($"allow {StartupSeconds} s for startup"), source, ListStartupProbeChanges),
            EditKind.IsolateLiveness => new(
                new($"probe liveness at {livenessPath}") { SuitsAllEnvironments = true },
                source,
                ListLivenessChanges
            ),
            _ => null,
        };
        if (change is null)
        {
            return null;
        }

        // If several files define the object, it is unknown which one is deployed, so all of them change.
        var definitions = change.Target.Variants.Prepend(change.Target).ToList();
        string[] names = [.. definitions.Append(source).Select(item => Renderings.GetName(item.Kind, item.Name))];
        var alternatives = change.FieldSelectors.SelectMany(listChanges =>
            TextEdit.CombineAlternatives(
                definitions.SelectMany(listChanges, (item, field) => placement.Place(item, field, source, readText))
            )
        );
        var maxChangedValues = change
            .FieldSelectors.Select(listChanges => listChanges(change.Target).Count())
            .DefaultIfEmpty()
            .Max();
        return new(change.Description with { ObjectNames = [.. names], MaxChangedValues = maxChangedValues }, alternatives);
    }

    private static ObjectChange Refuse(KubernetesObject source, string reason, SourcePosition at) =>
        new(ProposedEdit.Refuse(reason, at), source);

    private static IEnumerable<FieldChange> RaiseToTwo(KubernetesObject item, string key, string nextKey) =>
        item.Spec?[key]?.IntegerValue is null or 1
            ? [new(["spec", key], 2) { NextKey = nextKey, HelmSwitch = "runTwoReplicas" }]
            : [];

    private static IEnumerable<FieldChange> ListSpreadChanges(KubernetesObject item, string topologyKey, string helmSwitch)
    {
        // Without these settings, a rolling update can put all pods into one domain, and the pods of a failed domain are not
        // replaced (measured with Kubernetes 1.34.3).
        var revisionLabel = item.Kind switch
        {
            "Rollout" => "rollouts-pod-template-hash",
            "StatefulSet" => "controller-revision-hash",
            _ => "pod-template-hash",
        };
        var constraint = Value.CreateMap(
            ("topologyKey", topologyKey),
            ("maxSkew", 1),
            ("minDomains", 2),
            ("whenUnsatisfiable", "DoNotSchedule"),
            ("nodeTaintsPolicy", "Honor"),
            ("matchLabelKeys", Value.CreateList([revisionLabel]))
        );
        string[] listPath = [.. PodSpecPath, SpreadKey];
        var existing = item.Node.Find(listPath)?.Items.ToList() ?? [];
        var index = existing.FindIndex(other => other["topologyKey"]?.Text == topologyKey);
        if (index >= 0)
        {
            return from entry in constraint.Entries
                where
                    existing[index][entry.Key] is not { } current
                    || (entry.Key != "minDomains" && current.Text != entry.Value.Text)
                select new FieldChange([.. listPath, $"{index}", entry.Key], entry.Value) { NextKey = SelectorKey };
        }

        if (item.Spec?["selector"] is not { } selector || (selector["matchLabels"] ?? selector["matchExpressions"]) is null)
        {
            return [];
        }

        constraint.Entries[SelectorKey] = YamlValueConverter.Default.ToValue(selector);
        return existing.Count > 0
            ? [new([.. listPath, YamlEditor.AppendSegment], constraint)]
            : [new(listPath, Value.CreateList([constraint])) { NextKey = "containers", HelmSwitch = helmSwitch }];
    }

    private static IEnumerable<FieldChange> ListStartupProbeChanges(KubernetesObject item)
    {
        var containers = item.Node.Find(PodSpecPath)?["containers"]?.Items ?? [];
        foreach (var (index, container) in containers.Index())
        {
            if (ProbeReader.ReadStartupLimit(container) is not { Seconds: < StartupSeconds } limit)
            {
                continue;
            }

            string[] path = [.. PodSpecPath, "containers", $"{index}", "startupProbe"];
            if (limit.IsOfStartupProbe)
            {
                var period = container.Find("startupProbe", "periodSeconds")?.IntegerValue ?? DefaultProbePeriodSeconds;
                var threshold = (long)Math.Ceiling((double)StartupSeconds / Math.Max(1, period));
                yield return new([.. path, "failureThreshold"], threshold);
                continue;
            }

            var check = container["livenessProbe"]!
                .Entries.Where(entry => entry.Key is "httpGet" or "tcpSocket" or "grpc" or "exec" or "timeoutSeconds")
                .Select(entry => (entry.Key, YamlValueConverter.Default.ToValue(entry.Value)));
            var probe = Value.CreateMap([.. check, ("failureThreshold", StartupSeconds / DefaultProbePeriodSeconds)]);
            yield return new(path, probe) { NextKey = "livenessProbe", HelmSwitch = "startupProbeEnabled" };
        }
    }

    private IEnumerable<FieldChange> ListLivenessChanges(KubernetesObject item) =>
        TcpLivenessEditor.FindOnlyProbe(item) is var (index, _)
            ? [new([.. PodSpecPath, "containers", $"{index}", "livenessProbe", "httpGet", "path"], livenessPath)]
            : [];

    private ObjectChange? AddInstance(KubernetesObject source)
    {
        if (source.Kind is "Pod" or "DaemonSet" or "Job" or "CronJob" || workload.Instances.Min is null)
        {
            return null;
        }

        var dataVolumes = workload.Volumes.Where(volume => volume.CanHoldPersistentData).ToList();
        if (dataVolumes.Find(volume => volume.IsPerInstance || volume.Kind == VolumeKind.Host) is { } data)
        {
            return Refuse(
                source,
                "It keeps data on a volume that a second replica would not share. Move the data to a database or blob storage.",
                data.At.At
            );
        }

        if (workload.Placement.SingleHostVolume is { } claim)
        {
            return Refuse(
                source,
                "It mounts a ReadWriteOnce volume, which only one host can attach. Use ReadWriteMany or blob storage.",
                claim.At
            );
        }

        if (source.Spec?.Find("strategy", "type") is { Text: "Recreate" } strategy)
        {
            return Refuse(
                source,
                "Its strategy is Recreate, which suggests that two instances must not run together. If they may, use RollingUpdate.",
                strategy.At
            );
        }

        if (source.Spec?.Find("template", "spec", "nodeName") is { Text.Length: > 0 } node)
        {
            return Refuse(
                source,
                "Its pods are bound to one node, where a second one may not be able to run. Remove nodeName.",
                node.At
            );
        }

        if (workload.ScaleToZero is { } idle)
        {
            return Refuse(source, "Its autoscaler stops it when it is idle. Raise its minimum to keep it running.", idle.At.At);
        }

        var description = new ProposedEdit("run 2 replicas")
        {
            UnsafeReason = (source.Kind, dataVolumes) switch
            {
                ("StatefulSet", _) => "The pods of a StatefulSet usually hold different data.",
                (_, [var shared, ..]) => $"Both replicas would use the files on the volume '{shared.Name}'.",
                _ => null,
            },
        };
        if (FindAutoscaler(source) is not { } scaler)
        {
            return new(description, source, item => RaiseToTwo(item, "replicas", "selector"));
        }

        var (minKey, maxKey) =
            scaler.Kind == "ScaledObject" ? ("minReplicaCount", "maxReplicaCount") : ("minReplicas", "maxReplicas");
        if (scaler.Spec?[maxKey]?.IntegerValue < 2)
        {
            return new(description with { RaisesMaximum = true }, scaler, item =>
                [.. RaiseToTwo(item, minKey, maxKey), .. RaiseToTwo(item, maxKey, minKey)]
            );
        }

        // If the minimum is high enough, the count of the workload overwrites it.
        return scaler.Spec?[minKey]?.IntegerValue > 1
            ? new(description, source, item => RaiseToTwo(item, "replicas", "selector"))
            : new(description with { Summary = "run at least 2 replicas" }, scaler, item => RaiseToTwo(item, minKey, maxKey));
    }

    private ObjectChange? EnableAffinity()
    {
        const string Annotation = "nginx.ingress.kubernetes.io/affinity";
        var at = workload.BalancerWithoutAffinity?.At;
        var balancer = objects
            .GetByKind("Ingress")
            .Concat(objects.GetByKind("Service"))
            .Where(item => item.At.Path == at?.Path && item.At.Line <= at.Line)
            .MaxBy(item => item.At.Line);
        var description = new ProposedEdit("enable session affinity") { SuitsAllEnvironments = true };
        if (balancer is { Kind: "Service" })
        {
            const string Reason =
                "Affinity by client address works only if the load balancer keeps that address, and the node of a client.";
            return new(description with { UnsafeReason = Reason }, balancer, _ =>
                [new(["spec", "sessionAffinity"], "ClientIP") { NextKey = "ports" }]
            );
        }

        var ingressClass = balancer?.Spec?["ingressClassName"]
            ?? balancer?.Node.Find("metadata", "annotations", "kubernetes.io/ingress.class");
        return ingressClass?.Text == "nginx"
            ? new(
                description with
                {
                    UnsafeReason = "The annotation works only with ingress-nginx, and only for clients that keep cookies.",
                },
                balancer!,
                item => [SetAnnotation(item, Annotation, "cookie")]
            )
            : null;
    }

    private static FieldChange SetAnnotation(KubernetesObject item, string name, string value) =>
        item.Node.Find("metadata", "annotations")?.Entries is [var first, ..]
            ? new(["metadata", "annotations", name], value) { NextKey = first.Key }
            : new(["metadata", "annotations"], Value.CreateMap((name, value))) { NextKey = "name" };

    private KubernetesObject? FindAutoscaler(KubernetesObject source) =>
        ScalingReader.IndexAutoscalers(objects).GetValueOrDefault((source.Kind, source.Namespace, source.Name));

    private ObjectChange? SpreadOverHosts(KubernetesObject source)
    {
        if (workload.Placement is not { Host: null, SingleHostConstraint: null } || !CanSpread(source))
        {
            return null;
        }

        var description = new ProposedEdit("spread the pods over hosts")
        {
            Caution = "A pod stays pending while fewer than two nodes have room for it. The nodes can be in one zone.",
        };
        return new(description, source, item => ListSpreadChanges(item, "kubernetes.io/hostname", "spreadOverHosts"));
    }

    private ObjectChange? SpreadOverZones(KubernetesObject source)
    {
        if (workload.Placement is not { Zones.Length: not 1, SingleZoneConstraint: null } || !CanSpread(source))
        {
            return null;
        }

        var description = new ProposedEdit("spread the pods over zones")
        {
            Caution = "A pod stays pending while fewer than two zones have room for it.",
            UnsafeReason = workload.Placement.Zones.IsEmpty
                ? "The files do not show that the cluster has zones. Without zones, no pod can be scheduled."
                : null,
        };
        return new(description, source, item => ListSpreadChanges(item, "topology.kubernetes.io/zone", "spreadOverZones"));
    }

    /// <summary>Returns false for pods with their own volumes, which may be bound to one host or zone.</summary>
    private bool CanSpread(KubernetesObject source) =>
        source.Kind is "Deployment" or "StatefulSet" or "Rollout"
        && !workload.Volumes.Any(volume => volume is { Kind: VolumeKind.Claim, IsPerInstance: true });

    private ObjectChange? AllowEviction(KubernetesObject source)
    {
        var budget = objects.GetByKind("PodDisruptionBudget").FirstOrDefault(IsBudgetOfWorkload);
        if (budget is null || workload.DisruptionBudget is not { } limit)
        {
            return null;
        }

        if (workload.Instances.Min is not (> 1 and var instances))
        {
            return Refuse(source, "A drain would evict its only replica. Run two replicas first.", limit.At.At);
        }

        var description = new ProposedEdit("allow the eviction of one pod");
        var allowOne = new FieldChange(["spec", "maxUnavailable"], 1);
        if (budget.Spec?["minAvailable"] is null)
        {
            return new(description, budget, _ => [allowOne]);
        }

        return new(
            description,
            budget,
            _ => [allowOne with { ReplacedKey = "minAvailable" }],
            _ => [new(["spec", "minAvailable"], instances - 1)]
        );

        bool IsBudgetOfWorkload(KubernetesObject item) =>
            item.Namespace == source.Namespace
            && LabelSelector.Matches(item.Spec?["selector"], source.Spec?.Find("template", "metadata", "labels"));
    }

    /// <summary>A change to one object.</summary>
    /// <param name="Description">The description of the edit.</param>
    /// <param name="Target">The object to change.</param>
    /// <param name="FieldSelectors">The alternative ways to make the change. Each returns the fields for one definition.</param>
    private sealed record ObjectChange(
        ProposedEdit Description,
        KubernetesObject Target,
        params Func<KubernetesObject, IEnumerable<FieldChange>>[] FieldSelectors
    );
}
