using Spof.Manifests.Containers;
using Spof.Manifests.Expressions;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>What the providers for Kubernetes, kubectl and Helm install, for the reader of Kubernetes.</summary>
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

    /// <summary>Blocks that are the items of a list whose name is their plural.</summary>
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

    /// <summary>Each release, and all objects together.</summary>
    public List<(Deployment, SourcePosition)> DeploymentsOf(IEnumerable<CloudResource> resources)
    {
        var releases = resources.Where(r => r.Type == "helm_release").Select(r => (Release(r), r.At)).ToList();
        var objects = resources.Select(ObjectOf).OfType<Value>().Where(o => !o.IsNull).ToList();
        return objects.Count == 0
            ? releases
            : [.. releases, (new Deployment(root.Format, root.Name, _ => objects), evaluation.Start)];
    }

    private static string Camel(string name) =>
        string.Concat(
            name.Split('_', StringSplitOptions.RemoveEmptyEntries)
                .Select(
                    (word, i) =>
                        i == 0 ? word
                        : word == "ip" ? "IP"
                        : char.ToUpperInvariant(word[0]) + word[1..]
                )
        );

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

    /// <summary>Names of blocks and attributes are those of the API in snake case; the keys of maps stay.</summary>
    private Value OfBlock(Value block, string around) =>
        evaluation.Nested(() =>
            Value.MapOf(
                from entry in block.Object
                where !entry.Value.IsNull
                let name = Camel(entry.Key)
                let blocks = entry.Value.Items.Where(item => item.IsObject).Select(item => OfBlock(item, name)).ToList()
                select blocks.Count == 0 ? (name, entry.Value)
                : Singulars.Contains(name) && around != "service" ? (name + "s", Value.ListOf(blocks))
                : (
                    name,
                    Lists.Contains(name)
                    || around.StartsWith("podA", StringComparison.Ordinal)
                        && name.StartsWith("required", StringComparison.Ordinal)
                        ? Value.ListOf(blocks)
                        : blocks[0]
                )
            ) with
            {
                At = block.At,
            }
        );

    private Deployment Release(CloudResource resource)
    {
        var values = HelmValues.Overlay(
            Operands.Flatten(evaluation.Budget.Walk(Own("values"))).Items.Select(text => Resolved(Document(text, resource)))
        );
        foreach (
            var set in new[] { "set", "set_list", "set_sensitive" }
                .SelectMany(name => Told(Own(name), resource).Items)
                .Select(item => (Value)item.Object)
        )
        {
            HelmValues.Set(values, set["name"].Text ?? "", Resolved(set["value"]), set["type"].Text == "string");
        }

        var path = RootedPath.Join(Own("repository").Text ?? "", Own("chart").Text ?? "");
        var folder = RootedPath.Resolve(path.StartsWith('/') ? "" : root.Name, path.TrimStart('/'));
        var release = new HelmRelease(Shown("name") ?? evaluation.Symbols.Shown(resource.Label), Shown("namespace"), values);
        return Deployment.OfChart(
            Chart.IsAt(folder, evaluation.Files) ? folder : Deployment.Published(RootedPath.FileName(path), evaluation.Files),
            new(Shown("chart"), resource.At),
            _ => release
        );

        Value Own(string name) => (resource.Properties.Data as LazyObject)?[name] ?? resource.Properties[name];

        string? Shown(string name) => evaluation.Symbols.Shown(Own(name).Text) is { Length: > 0 } text ? text : null;
    }

    private Value Document(Value written, CloudResource resource) =>
        Told(
            written.Text is null ? written : evaluation.Guard(resource.At, () => evaluation.Decode(written, isResource: true)),
            resource
        )
            is { Map: not null } document
            ? document
            : Value.Null;

    /// <summary>The same, after a gap where it is not wholly known.</summary>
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
