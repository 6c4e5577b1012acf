namespace Spof.Manifests.Kubernetes;

/// <summary>Lists the Kubernetes kinds that are supported and those that are irrelevant to availability.</summary>
internal static class KubernetesKindCatalog
{
    private static readonly Dictionary<string, string[]> SupportedGroupsByKind = new(StringComparer.Ordinal)
    {
        ["Deployment"] = ["apps", "extensions"],
        ["StatefulSet"] = ["apps"],
        ["DaemonSet"] = ["apps", "extensions"],
        ["ReplicaSet"] = ["apps", "extensions"],
        ["ReplicationController"] = [""],
        ["Pod"] = [""],
        ["Job"] = ["batch"],
        ["CronJob"] = ["batch"],
        ["Rollout"] = ["argoproj.io"],
        ["DeploymentConfig"] = ["apps.openshift.io", ""],
        ["Route"] = ["route.openshift.io", ""],
        ["Service"] = [""],
        ["Endpoints"] = [""],
        ["EndpointSlice"] = ["discovery.k8s.io"],
        ["Ingress"] = ["networking.k8s.io", "extensions"],
        ["IngressClass"] = ["networking.k8s.io"],
        ["Gateway"] = ["gateway.networking.k8s.io", "networking.istio.io"],
        ["GatewayClass"] = ["gateway.networking.k8s.io"],
        ["ListenerSet"] = ["gateway.networking.k8s.io"],
        ["EnvoyProxy"] = ["gateway.envoyproxy.io"],
        ["NginxProxy"] = ["gateway.nginx.org"],
        ["HTTPRoute"] = ["gateway.networking.k8s.io", "policy.linkerd.io"],
        ["VirtualService"] = ["networking.istio.io"],
        ["DestinationRule"] = ["networking.istio.io"],
        ["TrafficSplit"] = ["split.smi-spec.io"],
        ["ServiceProfile"] = ["linkerd.io"],
        ["GRPCRoute"] = ["gateway.networking.k8s.io"],
        ["TCPRoute"] = ["gateway.networking.k8s.io"],
        ["HorizontalPodAutoscaler"] = ["autoscaling"],
        ["ScaledObject"] = ["keda.sh"],
        ["PodDisruptionBudget"] = ["policy"],
        ["NetworkPolicy"] = ["networking.k8s.io", "extensions"],
        ["MutatingWebhookConfiguration"] = ["admissionregistration.k8s.io"],
        ["ValidatingWebhookConfiguration"] = ["admissionregistration.k8s.io"],
        ["AuthorizationPolicy"] = ["security.istio.io"],
        ["IstioOperator"] = ["install.istio.io"],
        ["SecurityPolicy"] = ["gateway.envoyproxy.io"],
        ["IngressRoute"] = ["traefik.io", "traefik.containo.us"],
        ["Middleware"] = ["traefik.io", "traefik.containo.us"],
        ["Namespace"] = [""],
        ["ConfigMap"] = [""],
        ["Secret"] = [""],
        ["ExternalSecret"] = ["external-secrets.io"],
        ["SealedSecret"] = ["bitnami.com"],
        ["PersistentVolumeClaim"] = [""],
        ["PersistentVolume"] = [""],
        ["StorageClass"] = ["storage.k8s.io"],
        ["KafkaNodePool"] = ["kafka.strimzi.io"],
        ["Queue"] = ["rabbitmq.com"],
        ["Vhost"] = ["rabbitmq.com"],
        ["KafkaTopic"] = ["kafka.strimzi.io"],
    };

    private static readonly HashSet<string> ClusterScopedKinds = new(StringComparer.Ordinal)
    {
        "GatewayClass",
        "IngressClass",
        "Namespace",
        "PersistentVolume",
        "StorageClass",
        "PriorityClass",
        "ClusterRole",
        "ClusterRoleBinding",
        "CustomResourceDefinition",
        "MutatingWebhookConfiguration",
        "ValidatingWebhookConfiguration",
        "APIService",
    };

    private static readonly HashSet<string> IgnoredKinds = new(StringComparer.Ordinal)
    {
        "APIService",
        "AppProject",
        "Build",
        "BuildConfig",
        "Certificate",
        "ClusterIssuer",
        "ClusterRole",
        "ClusterRoleBinding",
        "ClusterSecretStore",
        "Config",
        "CSIDriver",
        "ControllerRevision",
        "CustomResourceDefinition",
        "EgressFirewall",
        "EgressNetworkPolicy",
        "Event",
        "ImageStream",
        "ImageStreamTag",
        "Issuer",
        "Lease",
        "LimitRange",
        "Node",
        "PodMonitor",
        "PodSecurityPolicy",
        "PriorityClass",
        "Probe",
        "PrometheusRule",
        "ReferenceGrant",
        "ResourceQuota",
        "Role",
        "RoleBinding",
        "RuntimeClass",
        "SecretProviderClass",
        "SecretStore",
        "SecurityContextConstraints",
        "ServiceAccount",
        "ServiceMonitor",
        "StatusList",
        "TriggerAuthentication",
        "ValidatingAdmissionPolicy",
        "VerticalPodAutoscaler",
        "VolumeSnapshotClass",
    };

    // API groups of tool configuration files that use apiVersion and kind but deploy nothing themselves.
    private static readonly string[] IgnoredApiGroups =
    [
        "skaffold",
        "kind.x-k8s.io",
        "kubeadm.k8s.io",
        "k3d.io",
        "ctlptl.dev",
        "backstage.io",
        "kubelet.config.k8s.io",
        "apiserver.config.k8s.io",
        "audit.k8s.io",
        "config.k8s.io",
        "kustomize.config.k8s.io",
        "eksctl.io",
        "kops.k8s.io",
        "source.toolkit.fluxcd.io",
        "notification.toolkit.fluxcd.io",
        "image.toolkit.fluxcd.io",
        "security.istio.io",
        "telemetry.istio.io",
    ];

    public static bool IsSupportedKind(string group, string kind, OperatorCatalog operators) =>
        (SupportedGroupsByKind.TryGetValue(kind, out var groups) && groups.Contains(group, StringComparer.Ordinal))
        || group == Dapr.DaprResourceReader.ApiGroup
        || operators.Find(group, kind) is not null;

    /// <summary>Determines whether any kind in an API group is supported.</summary>
    public static bool IsSupportedGroup(string group, OperatorCatalog operators) =>
        SupportedGroupsByKind.Values.Any(groups => groups.Contains(group))
        || group == Dapr.DaprResourceReader.ApiGroup
        || operators.All.Any(r => r.Group == group);

    /// <summary>Determines whether a kind is read or ignored by name, in which case a custom operator cannot use it.</summary>
    public static bool HasBuiltInMeaning(string kind) => SupportedGroupsByKind.ContainsKey(kind) || IgnoredKinds.Contains(kind);

    public static bool IsIgnoredKind(string group, string kind) =>
        IgnoredKinds.Contains(kind) || IgnoredApiGroups.Contains(group, StringComparer.Ordinal);

    public static bool IsClusterScoped(string kind) => ClusterScopedKinds.Contains(kind);

    /// <summary>
    /// Determines whether the apiVersion is like "v1" or "group/version", and the kind is either capitalized or belongs to a
    /// built-in operator.
    /// </summary>
    public static bool IsValidObjectHeader(string? apiVersion, string? kind)
    {
        if (apiVersion is null || string.IsNullOrEmpty(kind))
        {
            return false;
        }

        var isValidKind =
            char.IsAsciiLetterUpper(kind[0]) || OperatorCatalog.BuiltIn.Find(GetApiGroup(apiVersion), kind) is not null;
        var isValidVersion = apiVersion.Contains('/', StringComparison.Ordinal) || apiVersion is ['v', >= '0' and <= '9', ..];
        return isValidKind && isValidVersion;
    }

    public static string GetApiGroup(string apiVersion) =>
        apiVersion.IndexOf('/', StringComparison.Ordinal) is > 0 and var slash ? apiVersion[..slash] : "";
}
