using System.Globalization;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Describes a Gateway API controller that creates a Deployment with one pod for each Gateway, per its documentation.
/// </summary>
/// <param name="ControllerName">The <c>controllerName</c> of its GatewayClass.</param>
/// <param name="Product">The display name.</param>
/// <param name="DeploymentName">The name of the Deployment, in which {0} is the Gateway and {1} its class.</param>
/// <param name="NameLabel">The pod label that holds the name of the Gateway.</param>
/// <param name="ReplicaPaths">The paths of the replica count in the parameters, in order of precedence.</param>
/// <param name="PodPath">The path of the scheduling settings in the parameters.</param>
/// <param name="ClassName">The class that its installation creates; null if there is none.</param>
/// <param name="DaemonSetPath">The path of the parameter that selects a DaemonSet; null if there is none.</param>
internal sealed record GatewayController(
    string ControllerName,
    string Product,
    string DeploymentName,
    string NameLabel,
    string[] ReplicaPaths,
    string PodPath,
    string? ClassName = null,
    string? DaemonSetPath = null
);

/// <summary>Infers the workloads that Gateway API controllers create.</summary>
internal sealed class GatewayDeployments
{
    private static readonly GatewayController[] Controllers = EmbeddedTable.Read(
        "gateways.json",
        ManifestTables.Default.GatewayControllerArray
    );

    private readonly KubernetesObjectSet _objects;
    private readonly Dictionary<KubernetesObject, string> _workloadIdsByGateway = [];
    private readonly Dictionary<string, GatewayController> _controllersByWorkloadId = [];

    public GatewayDeployments(KubernetesObjectSet objects)
    {
        _objects = objects;
        objects.ReadEach(objects.GetByKind("Gateway"), Read);
    }

    /// <summary>The workloads that the files do not declare themselves.</summary>
    public List<KubernetesObject> Created { get; } = [];

    /// <summary>Returns the ID of the workload that runs a Gateway; null if it is unknown.</summary>
    public string? FindWorkloadId(KubernetesObject? gateway) =>
        gateway is null ? null : _workloadIdsByGateway.GetValueOrDefault(gateway);

    /// <summary>Marks one of the <see cref="Created"/> workloads as a gateway. Returns any other unchanged.</summary>
    public WorkloadDeclaration Classify(WorkloadDeclaration workload) =>
        _controllersByWorkloadId.TryGetValue(workload.Id, out var controller)
            ? workload with
            {
                Kind = ComponentKind.Gateway,
                Technology = controller.Product,
                Containers = [],
                InstanceFix = new($"Add an instance: set '{controller.ReplicaPaths[^1]}' in the Gateway's 'parametersRef'."),
            }
            : workload;

    private void Read(KubernetesObject gateway)
    {
        var className = gateway.Spec?["gatewayClassName"]?.Text ?? "";
        var gatewayClass = _objects.Find("GatewayClass", "", className)?.Spec;
        var controller = Array.Find(Controllers, c =>
            gatewayClass is null ? c.ClassName == className : c.ControllerName == gatewayClass["controllerName"]?.Text
        );

        // A Gateway with the host name of a Service uses the pods of that Service.
        if (controller is null || gateway.Spec!["addresses"]?.Items.Any(address => address["type"]?.Text == "Hostname") == true)
        {
            return;
        }

        var name = string.Format(CultureInfo.InvariantCulture, controller.DeploymentName, gateway.Name, className);
        if (_objects.Find("Deployment", gateway.Namespace, name) is not { } workload)
        {
            YamlNode?[] references = [gateway.Spec.Find("infrastructure", "parametersRef"), gatewayClass?["parametersRef"]];
            workload = CreateWorkload(
                gateway,
                name,
                controller,
                [.. references.OfType<YamlNode>().Select(reference => ReadParameters(reference, gateway))]
            );
            Created.Add(workload);
            _controllersByWorkloadId[workload.Id] = controller;
        }

        _workloadIdsByGateway[gateway] = workload.Id;
    }

    /// <summary>
    /// Returns the spec of a custom resource or the documents in a ConfigMap; null if they are missing or invalid.
    /// </summary>
    private Value? ReadParameters(YamlNode reference, KubernetesObject gateway)
    {
        if (
            _objects.Find(
                reference["kind"]?.Text ?? "",
                reference["namespace"]?.Text ?? gateway.Namespace,
                reference["name"]?.Text ?? ""
            )
            is not { } source
        )
        {
            return null;
        }

        var content = YamlValueConverter.Default.ToValue(source.Node);
        try
        {
            var documents = content["data"]
                .Entries.Select(entry => (entry.Key, YamlValueConverter.Parse(entry.Value).FirstOrDefault(Value.Null)));
            return content["spec"].DefaultIfNull(Value.CreateMap(documents));
        }
        catch (EvaluationException)
        {
            return null;
        }
    }

    private static KubernetesObject CreateWorkload(
        KubernetesObject gateway,
        string name,
        GatewayController controller,
        Value?[] parameters
    )
    {
        var defaultReplicas = parameters.Contains(null)
            ? Value.Null with
            {
                Unknown = new("the parameters of the Gateway could not be read"),
            }
            : 1;
        var pod = Value.CreateMap(
            ("containers", Value.CreateList([Value.CreateMap(("name", "proxy"))])),
            ("affinity", Find(controller.PodPath)["affinity"]),
            ("topologySpreadConstraints", Find(controller.PodPath)["topologySpreadConstraints"])
        );
        // An autoscaler overrides the replica count even if it sets only a maximum.
        var hasAutoscaler = !Find(
            controller.ReplicaPaths[0].Replace("minReplicas", "maxReplicas", StringComparison.Ordinal)
        ).IsNull;
        var replicaPaths = hasAutoscaler ? controller.ReplicaPaths[..1] : controller.ReplicaPaths;
        var metadata = Value.CreateMap(("labels", Value.CreateMap((controller.NameLabel, gateway.Name))));
        var spec = Value.CreateMap(
            ("replicas", Find(replicaPaths).DefaultIfNull(defaultReplicas)),
            ("template", Value.CreateMap(("metadata", metadata), ("spec", pod)))
        );
        var annotations = Value.CreateMap((KubernetesObject.InferredAnnotation, "true"));
        var workload = Value.CreateMap(("metadata", Value.CreateMap(("annotations", annotations))), ("spec", spec));
        var kind = controller.DaemonSetPath is { } path && !Find(path).IsNull ? "DaemonSet" : "Deployment";
        return new("apps", kind, gateway.Namespace, name, YamlValueConverter.ToYaml(workload, gateway.At), gateway.At);

        Value Find(params string[] paths) =>
            parameters
                .OfType<Value>()
                .SelectMany(values => paths.Select(values.Find))
                .FirstOrDefault(value => !value.IsNull, Value.Null);
    }
}
