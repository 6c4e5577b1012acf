using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>What a <c>HelmRelease</c> or <c>Kustomization</c> of Flux deploys.</summary>
/// <param name="item">The object.</param>
/// <param name="beside">The objects that are deployed with it, among which are those that it takes values from.</param>
/// <param name="files">The tree.</param>
internal sealed partial class Flux(Value item, IEnumerable<Value> beside, FileSet files)
{
    private static readonly string[] KustomizeFields = ["namePrefix", "nameSuffix", "images", "patches", "components"];

    private readonly Value _spec = item["spec"];

    public Deployment Release()
    {
        var chart = _spec["chart"]["spec"]["chart"].Or(_spec["chart"]["path"]).Or(_spec["chart"]["name"]).Or(_spec["chartRef"]["name"]);
        var isInGit = _spec["chart"]["spec"]["sourceRef"].ObjectKind == "GitRepository" || !_spec["chart"]["path"].IsNull;
        var (target, paths) = (_spec["targetNamespace"].Text, _spec["chart"]["spec"]["valuesFiles"].Items.FindAll(_ => isInGit));
        var release = Deployment.OfChart(isInGit ? Deployment.Locate(chart.Text, files) : Deployment.Published(chart, files), chart, rendering => new(
            _spec["releaseName"].Text ?? (target is null ? item.Name : $"{target}-{item.Name}"), target ?? item.Namespace,
            HelmValues.Overlay(
                [rendering.ValuesIn("", paths.Select(p => p with { Data = Deployment.Locate(p.Text, files) })), .. _spec["valuesFrom"].Items.Select(r => ValuesFrom(r, rendering)), _spec["values"]])));
        return release with
        {
            Hints = [.. paths.Select(p => p.Text).Reverse(), target, item.Namespace],
            Render = rendering => _spec["postRenderers"].Items.Where(p => p["kustomize"].Map is not null)
                .Aggregate(release.Render(rendering), (objects, step) => new KustomizeBuild(rendering).Build(step["kustomize"], "", objects)),
        };
    }

    /// <summary>None where its path is not in the tree. A folder without a kustomization is taken with all that lies below it.</summary>
    public IEnumerable<Deployment> Overlay(Rendering choosing)
    {
        if (Deployment.Locate(_spec["path"].Text, files) is not { } folder)
        {
            choosing.Gaps.Add(new Gap(item.At!, "Flux: what is deployed here is not in the scanned files."));
            return [];
        }

        var parts = files.In(folder).Where(path => FileNames.IsYaml(path)).Select(path => PartOf(path[RootedPath.Join(folder, "").Length..])).Distinct();
        var overlay = Deployment.OfOverlay(
            folder, _spec["path"].At!, [("resources", Value.ListOf(parts)), ("namespace", _spec["targetNamespace"]), .. KustomizeFields.Select(field => (field, _spec[field]))]);
        return [_spec["postBuild"].IsNull ? overlay : overlay with { Render = rendering => Substitute(overlay.Render(rendering), rendering) }];

        string PartOf(string relative) => RootedPath.FoldersAround(relative).Select(inner => "./" + inner)
            .FirstOrDefault(inner => KustomizeBuild.FileIn(RootedPath.Resolve(folder, inner), files) is not null, relative);
    }

    private Value ValuesFrom(Value reference, Rendering rendering)
    {
        var text = DataOf(reference, rendering)[reference["valuesKey"].Text ?? "values.yaml"];
        if (reference["targetPath"].Text is not { } path || text.IsNull)
        {
            return HelmValues.Overlay(YamlConversion.Parse(text, isHelm: true));
        }

        Value values = new ValueMap();
        HelmValues.Set(values, path, text);
        return values;
    }

    private Value DataOf(Value reference, Rendering rendering)
    {
        var source = beside.FirstOrDefault(o => o.ObjectKind == reference.ObjectKind && o.Name == reference["name"].Text && o["sops"].IsNull, Value.Null);
        if (source.IsNull)
        {
            rendering.Gaps.Add(new Gap(reference.At!, $"Flux: the values in {reference.ObjectKind} '{reference["name"].Text}' are not among the objects that are deployed with it."));
        }

        return source.ObjectKind != "Secret" ? source["data"]
            : HelmValues.Overlay(source["data"].Copy(encoded => new TemplateFunctions(rendering.Budget).Call("b64dec", [encoded])), source["stringData"]);
    }

    /// <summary>A variable that nobody sets stays as it is written, unless it has a default.</summary>
    private IEnumerable<Value> Substitute(IEnumerable<Value> objects, Rendering rendering)
    {
        var variables = HelmValues.Overlay([.. _spec["postBuild"]["substituteFrom"].Items.Select(r => DataOf(r, rendering)), _spec["postBuild"]["substitute"]]);
        return objects.Select(o => o.Copy(scalar => scalar.Data is string text && Variable().Replace(text, ValueOf) is var made && made != text
            ? scalar with { Data = YamlConversion.Resolve(made, isHelm: false) } : scalar));

        string ValueOf(Match match) => rendering.Budget.Walk(variables[match.Groups[1].Value]).Text ?? match.Groups[match.Groups[2].Success ? 2 : 0].Value;
    }

    [GeneratedRegex(@"(?<!\$)\$\{(\w+)(?::?[=-]([^{}]*))?\}")]
    private static partial Regex Variable();
}
