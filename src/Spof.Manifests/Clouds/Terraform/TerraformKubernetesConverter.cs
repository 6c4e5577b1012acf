using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Converts resources of the Kubernetes, kubectl and Helm providers to input for the Kubernetes reader.</summary>
internal sealed class TerraformKubernetesConverter(
    CloudContainerMapper containers,
    CloudRootModule root,
    EvaluationContext evaluation
)
{
    private static readonly Dictionary<string, string> ApiVersionsByKind = new()
    {
        ["Deployment"] = "apps/v1",
        ["StatefulSet"] = "apps/v1",
        ["DaemonSet"] = "apps/v1",
        ["Pod"] = "v1",
        ["Service"] = "v1",
        ["ConfigMap"] = "v1",
        ["Secret"] = "v1",
        ["PersistentVolumeClaim"] = "v1",
        ["Job"] = "batch/v1",
        ["CronJob"] = "batch/v1",
        ["Ingress"] = "networking.k8s.io/v1",
        ["PodDisruptionBudget"] = "policy/v1",
        ["HorizontalPodAutoscaler"] = "autoscaling/v2",
    };

    /// <summary>The singular block names whose Kubernetes field is a list with the plural name.</summary>
    private static readonly string[] PluralizedBlockNames =
    [
        "container",
        "initContainer",
        "port",
        "volume",
        "volumeMount",
        "volumeClaimTemplate",
        "topologySpreadConstraint",
        "toleration",
        "rule",
        "path",
        "nodeSelectorTerm",
        "metric",
    ];

    /// <summary>The block names whose Kubernetes field is a list with the same name.</summary>
    private static readonly string[] ListBlockNames =
    [
        "env",
        "envFrom",
        "matchExpressions",
        "items",
        "tls",
        "preferredDuringSchedulingIgnoredDuringExecution",
    ];

    /// <summary>The names that replace the partly unknown names of ConfigMaps and Secrets, so that references still find them.</summary>
    private readonly Dictionary<string, string> _substituteNames = [];

    public static bool IsKubernetesResource(CloudResource resource) =>
        resource.Type is "helm_release" or "kubectl_manifest"
        || resource.Type.StartsWith("kubernetes_", StringComparison.Ordinal);

    /// <summary>Creates one deployment for each Helm release, and one for all other Kubernetes objects.</summary>
    public List<(DeploymentSource, SourcePosition)> CreateDeployments(IEnumerable<CloudResource> resources)
    {
        foreach (var resource in resources.Where(IsConfiguration))
        {
            AddSubstituteName(ConvertBlock(resource.Properties, "")["metadata"]["name"]);
        }

        var releases = resources.Where(r => r.Type == "helm_release").Select(r => (CreateHelmDeployment(r), r.At)).ToList();
        var objects = resources.Select(CreateKubernetesObject).OfType<Value>().Where(o => !o.IsNull).ToList();
        return objects.Count == 0
            ? releases
            : [.. releases, (new DeploymentSource(root.Format, root.Name, _ => objects), evaluation.StartPosition)];
    }

    private static bool IsConfiguration(CloudResource resource) =>
        resource.Type is "kubernetes_config_map" or "kubernetes_config_map_v1" or "kubernetes_secret" or "kubernetes_secret_v1";

    /// <summary>Modules often end such a name with a hash of the content, which is unknown if any value in it is.</summary>
    private void AddSubstituteName(Value name)
    {
        if (name.Unknown is not null && evaluation.Symbols.GetDisplayName(name.Text) is { Length: > 0 } knownPart)
        {
            _substituteNames.TryAdd(name.AsString, $"{knownPart}-{_substituteNames.Count + 1}");
        }
    }

    private static string ToCamelCase(string name)
    {
        var words = name.Split('_', StringSplitOptions.RemoveEmptyEntries);
        return string.Concat(words.Select((word, i) => i == 0 ? word : Capitalize(word)));

        static string Capitalize(string word) => word == "ip" ? "IP" : char.ToUpperInvariant(word[0]) + word[1..];
    }

    private Value? CreateKubernetesObject(CloudResource resource)
    {
        if (resource.Type.EndsWith("_manifest", StringComparison.Ordinal))
        {
            var body = (Value)resource.Properties.AsMap;
            return ResolveCloudReferences(DecodeDocument(body["manifest"].DefaultIfNull(body["yaml_body"]), resource));
        }

        // For example, "kubernetes_stateful_set_v1" gives "statefulset".
        var name = string.Concat(resource.Type.Split('_').Skip(1).Where(word => word is not ['v', >= '0' and <= '9', ..]));
        if (ApiVersionsByKind.Keys.FirstOrDefault(k => k.Equals(name, StringComparison.OrdinalIgnoreCase)) is not { } kind)
        {
            return null;
        }

        var kubernetesObject = ValueOperations.MergeObjects([
            ConvertBlock(resource.Properties, ""),
            Value.CreateMap(("apiVersion", ApiVersionsByKind[kind]), ("kind", kind)),
        ]);
        if (kind == "Secret" && kubernetesObject.Entries.Remove("data", out var data))
        {
            kubernetesObject.Entries["stringData"] = data;
        }

        return ResolveCloudReferences(kubernetesObject with { At = resource.At });
    }

    /// <summary>Converts a block to a Kubernetes object. Snake-case names become camel case; the keys of maps are kept.</summary>
    private Value ConvertBlock(Value block, string blockName) =>
        evaluation.EvaluateWithDepthLimit(() =>
        {
            var fields = block
                .AsMap.Where(e => !e.Value.IsNull)
                .Select(e => ConvertField(ToCamelCase(e.Key), e.Value, blockName));
            return Value.CreateMap(fields) with { At = block.At };
        });

    private (string Name, Value Value) ConvertField(string name, Value value, string parentName)
    {
        var blocks = value.Items.Where(item => item.IsObject).Select(item => ConvertBlock(item, name)).ToList();
        if (blocks.Count == 0)
        {
            return (name, value);
        }

        if (PluralizedBlockNames.Contains(name) && parentName != "service")
        {
            return (name + "s", Value.CreateList(blocks));
        }

        // "podA" matches podAffinity and podAntiAffinity.
        var isRequiredPodAffinity =
            parentName.StartsWith("podA", StringComparison.Ordinal) && name.StartsWith("required", StringComparison.Ordinal);
        return (name, ListBlockNames.Contains(name) || isRequiredPodAffinity ? Value.CreateList(blocks) : blocks[0]);
    }

    private static Value GetArgument(CloudResource resource, string name) =>
        (resource.Properties.Data as LazyObject)?[name] ?? resource.Properties[name];

    private DeploymentSource CreateHelmDeployment(CloudResource resource)
    {
        var valueFiles = ValueOperations.Flatten(evaluation.Budget.SpendOnTraversal(GetArgument(resource, "values"))).Items;
        var values = HelmValues.Merge(valueFiles.Select(text => ResolveCloudReferences(DecodeDocument(text, resource))));
        var overrides = new[] { "set", "set_list", "set_sensitive" }
            .SelectMany(name => ReportIfUnknown(GetArgument(resource, name), resource).Items)
            .Select(item => (Value)item.AsMap);
        foreach (var set in overrides)
        {
            HelmValues.Set(values, set["name"].Text ?? "", ResolveCloudReferences(set["value"]), set["type"].Text == "string");
        }

        var path = RepositoryPath.Join(GetArgument(resource, "repository").Text ?? "", GetArgument(resource, "chart").Text ?? "");
        var folder = evaluation.Files.Resolve(path.StartsWith('/') ? "" : root.Name, path.TrimStart('/'));
        var releaseName = GetKnownText("name") ?? evaluation.Symbols.GetDisplayName(resource.Label);
        var release = new HelmRelease(releaseName, GetKnownText("namespace"), values);
        return DeploymentSource.FromChart(
            HelmChart.IsChartFolder(folder, evaluation.Files)
                ? folder
                : PublishedCharts.Find(RepositoryPath.GetFileName(path), evaluation.Files),
            new(GetKnownText("chart"), resource.At),
            _ => release
        );

        string? GetKnownText(string name) =>
            evaluation.Symbols.GetDisplayName(GetArgument(resource, name).Text) is { Length: > 0 } text ? text : null;
    }

    /// <summary>Returns an object or YAML string as a map, or <see cref="Value.Null"/> if it is not one.</summary>
    private Value DecodeDocument(Value value, CloudResource resource)
    {
        var document = value.Text is null
            ? value
            : evaluation.EvaluateOrUnknown(resource.At, () => evaluation.Decode(value, isResource: true));
        ReportIfUnknown(document, resource);
        return document.Map is null ? Value.Null : document;
    }

    /// <summary>Reports a gap if a value is not fully known, and returns the value.</summary>
    private Value ReportIfUnknown(Value document, CloudResource resource)
    {
        if (document.Unknown is { } unknown)
        {
            evaluation.AddGap(
                resource.At,
                $"some of the installed objects are unknown: {unknown.Reason}",
                mayDeployResources: true
            );
        }

        return document;
    }

    private Value ResolveCloudReferences(Value value) => evaluation.Budget.SpendOnTraversal(value).Copy(ResolveScalar);

    private Value ResolveScalar(Value scalar) =>
        scalar.Data switch
        {
            LazyObject => Value.Null,
            string text when _substituteNames.TryGetValue(text, out var name) => new(name, scalar.At),
            _ => containers.ResolveForKubernetes(scalar),
        };
}
