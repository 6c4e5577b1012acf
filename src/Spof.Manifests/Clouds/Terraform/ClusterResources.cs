using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Converts resources of the Kubernetes, kubectl and Helm providers to input for the Kubernetes reader.</summary>
internal sealed class ClusterResources(CloudContainers containers, CloudRoot root, Evaluation evaluation)
{
    private static readonly Dictionary<string, string> Versions = new()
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
    private static readonly string[] Singulars =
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
    private static readonly string[] Lists =
    [
        "env",
        "envFrom",
        "matchExpressions",
        "items",
        "tls",
        "preferredDuringSchedulingIgnoredDuringExecution",
    ];

    public static bool IsOne(CloudResource resource) =>
        resource.Type is "helm_release" or "kubectl_manifest"
        || resource.Type.StartsWith("kubernetes_", StringComparison.Ordinal);

    /// <summary>Creates one deployment for each Helm release, and one for all other Kubernetes objects.</summary>
    public List<(Deployment, SourcePosition)> DeploymentsOf(IEnumerable<CloudResource> resources)
    {
        var releases = resources.Where(r => r.Type == "helm_release").Select(r => (Release(r), r.At)).ToList();
        var objects = resources.Select(ObjectOf).OfType<Value>().Where(o => !o.IsNull).ToList();
        return objects.Count == 0
            ? releases
            : [.. releases, (new Deployment(root.Format, root.Name, _ => objects), evaluation.Start)];
    }

    private static string Camel(string name)
    {
        var words = name.Split('_', StringSplitOptions.RemoveEmptyEntries);
        return string.Concat(words.Select((word, i) => i == 0 ? word : Capitalize(word)));

        static string Capitalize(string word) => word == "ip" ? "IP" : char.ToUpperInvariant(word[0]) + word[1..];
    }

    private Value? ObjectOf(CloudResource resource)
    {
        if (resource.Type.EndsWith("_manifest", StringComparison.Ordinal))
        {
            var body = (Value)resource.Properties.Object;
            return Resolved(Document(body["manifest"].Or(body["yaml_body"]), resource));
        }

        var name = string.Concat(resource.Type.Split('_').Skip(1).Where(word => word is not ['v', >= '0' and <= '9', ..]));
        if (Versions.Keys.FirstOrDefault(k => k.Equals(name, StringComparison.OrdinalIgnoreCase)) is not { } kind)
        {
            return null;
        }

        var made = Operands.Merge([
            OfBlock(resource.Properties, ""),
            Value.MapOf(("apiVersion", Versions[kind]), ("kind", kind)),
        ]);
        if (kind == "Secret" && made.Entries.Remove("data", out var data))
        {
            made.Entries["stringData"] = data;
        }

        return Resolved(made with { At = resource.At });
    }

    /// <summary>Converts a block to a Kubernetes object. Snake-case names become camel case; the keys of maps are kept.</summary>
    private Value OfBlock(Value block, string blockName) =>
        evaluation.Nested(() =>
        {
            var fields = block.Object.Where(e => !e.Value.IsNull).Select(e => ConvertField(Camel(e.Key), e.Value, blockName));
            return Value.MapOf(fields) with { At = block.At };
        });

    private (string Name, Value Value) ConvertField(string name, Value value, string parentName)
    {
        var blocks = value.Items.Where(item => item.IsObject).Select(item => OfBlock(item, name)).ToList();
        if (blocks.Count == 0)
        {
            return (name, value);
        }

        if (Singulars.Contains(name) && parentName != "service")
        {
            return (name + "s", Value.ListOf(blocks));
        }

        var isRequiredPodAffinity =
            parentName.StartsWith("podA", StringComparison.Ordinal) && name.StartsWith("required", StringComparison.Ordinal);
        return (name, Lists.Contains(name) || isRequiredPodAffinity ? Value.ListOf(blocks) : blocks[0]);
    }

    private static Value GetArgument(CloudResource resource, string name) =>
        (resource.Properties.Data as LazyObject)?[name] ?? resource.Properties[name];

    private Deployment Release(CloudResource resource)
    {
        var valueFiles = Operands.Flatten(evaluation.Budget.Walk(GetArgument(resource, "values"))).Items;
        var values = HelmValues.Overlay(valueFiles.Select(text => Resolved(Document(text, resource))));
        var overrides = new[] { "set", "set_list", "set_sensitive" }
            .SelectMany(name => Told(GetArgument(resource, name), resource).Items)
            .Select(item => (Value)item.Object);
        foreach (var set in overrides)
        {
            HelmValues.Set(values, set["name"].Text ?? "", Resolved(set["value"]), set["type"].Text == "string");
        }

        var path = RootedPath.Join(GetArgument(resource, "repository").Text ?? "", GetArgument(resource, "chart").Text ?? "");
        var folder = RootedPath.Resolve(path.StartsWith('/') ? "" : root.Name, path.TrimStart('/'));
        var releaseName = GetKnownText("name") ?? evaluation.Symbols.Shown(resource.Label);
        var release = new HelmRelease(releaseName, GetKnownText("namespace"), values);
        return Deployment.OfChart(
            Chart.IsAt(folder, evaluation.Files) ? folder : Deployment.Published(RootedPath.FileName(path), evaluation.Files),
            new(GetKnownText("chart"), resource.At),
            _ => release
        );

        string? GetKnownText(string name) =>
            evaluation.Symbols.Shown(GetArgument(resource, name).Text) is { Length: > 0 } text ? text : null;
    }

    /// <summary>Returns an object or YAML string as a map, or <see cref="Value.Null"/> if it is not one.</summary>
    private Value Document(Value value, CloudResource resource)
    {
        var document = value.Text is null
            ? value
            : evaluation.Guard(resource.At, () => evaluation.Decode(value, isResource: true));
        Told(document, resource);
        return document.Map is null ? Value.Null : document;
    }

    /// <summary>Reports a gap if a value is not fully known, and returns the value.</summary>
    private Value Told(Value document, CloudResource resource)
    {
        if (document.Unknown is { } doubt)
        {
            evaluation.AddGap(resource.At, $"some of the installed objects are unknown: {doubt.Reason}", deploys: true);
        }

        return document;
    }

    private Value Resolved(Value value) =>
        evaluation.Budget.Walk(value).Copy(scalar => scalar.Data is LazyObject ? Value.Null : containers.ForCluster(scalar));
}
