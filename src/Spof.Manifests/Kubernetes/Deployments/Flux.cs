using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Creates the deployment that a Flux <c>HelmRelease</c> or <c>Kustomization</c> defines.</summary>
/// <param name="item">The Flux object.</param>
/// <param name="beside">The objects that are deployed with it, which can provide its values.</param>
/// <param name="settings">The ConfigMaps and Secrets in the scanned files.</param>
/// <param name="files">The scanned files.</param>
internal sealed partial class Flux(Value item, IEnumerable<Value> beside, IEnumerable<YamlNode> settings, FileSet files)
{
    private static readonly string[] KustomizeFields = ["namePrefix", "nameSuffix", "images", "patches", "components"];

    private readonly Value _spec = item["spec"];

    public Deployment Release()
    {
        var chart = _spec["chart"]
            ["spec"]["chart"]
            .Or(_spec["chart"]["path"])
            .Or(_spec["chart"]["name"])
            .Or(_spec["chartRef"]["name"]);
        var isInGit = _spec["chart"]["spec"]["sourceRef"].ObjectKind == "GitRepository" || !_spec["chart"]["path"].IsNull;
        var folder = isInGit ? Deployment.Locate(chart.Text, files) : Deployment.Published(chart, files);
        var target = _spec["targetNamespace"].Text;

        // Values files are relative to the root of the source. For a published chart, that is the chart itself.
        var paths = _spec["chart"]
            ["spec"]["valuesFiles"]
            .Items.FindAll(_ => isInGit || folder is not null)
            .ConvertAll(p =>
                p with
                {
                    Data = isInGit ? Deployment.Locate(p.Text, files) : RootedPath.Resolve(folder!, p.Text ?? ""),
                }
            )
            .FindAll(p => files.Contains(p.Text ?? "") || _spec["chart"]["spec"]["ignoreMissingValuesFiles"].Data is not true);
        var release = Deployment.OfChart(folder, chart, rendering =>
            new(
                _spec["releaseName"].Text ?? (target is null ? item.Name : $"{target}-{item.Name}"),
                target ?? item.Namespace,
                ValuesOver(rendering.ValuesIn("", paths), Chart.IsAt(folder, files), rendering)
            )
        );
        return release with
        {
            Hints = [.. paths.Select(p => p.Text).Reverse(), target, item.Namespace],
            Render = rendering =>
                _spec["postRenderers"]
                    .Items.Where(p => p["kustomize"].Map is not null)
                    .Aggregate(release.Render(rendering), (objects, step) =>
                        new KustomizeBuild(rendering).Build(step["kustomize"], "", objects)
                    ),
        };
    }

    /// <summary>
    /// Returns the deployment of a <c>Kustomization</c>, or nothing if its path is not among the scanned files.
    /// </summary>
    /// <remarks>A folder without a kustomization file is included recursively.</remarks>
    public IEnumerable<Deployment> Overlay(Rendering choosing)
    {
        if (Deployment.Locate(_spec["path"].Text, files) is not { } folder)
        {
            choosing.Gaps.Add(new Gap(item.At!, "Flux: the deployed source is not in the scanned files."));
            return [];
        }

        var parts = files
            .In(folder)
            .Where(path => FileNames.IsYaml(path))
            .Select(path => PartOf(path[RootedPath.Join(folder, "").Length..]))
            .Distinct();
        var overlay = Deployment.OfOverlay(
            folder,
            _spec["path"].At!,
            [
                ("resources", Value.ListOf(parts)),
                ("namespace", _spec["targetNamespace"]),
                .. KustomizeFields.Select(field => (field, _spec[field])),
            ]
        );
        return
        [
            _spec["postBuild"].IsNull
                ? overlay
                : overlay with
                {
                    Render = rendering => Substitute(overlay.Render(rendering), rendering),
                },
        ];

        string PartOf(string relative) =>
            RootedPath
                .FoldersAround(relative)
                .Select(inner => "./" + inner)
                .FirstOrDefault(inner => KustomizeBuild.FileIn(RootedPath.Resolve(folder, inner), files) is not null, relative);
    }

    /// <summary>Merges the values of a release. Inline values override <c>valuesFrom</c> without a <c>targetPath</c>.</summary>
    private Value ValuesOver(Value ofFiles, bool isRendered, Rendering rendering)
    {
        var taken = _spec["valuesFrom"].Items.Select(r => (Path: r["targetPath"].Text, Text: TextOf(r))).ToList();
        var values = HelmValues.Overlay([
            ofFiles,
            .. taken.Where(t => t.Path is null).SelectMany(t => YamlConversion.Parse(t.Text, rendering.Budget, isHelm: true)),
            _spec["values"],
        ]);
        taken.FindAll(t => t is { Path: not null, Text.IsNull: false }).ForEach(t => HelmValues.Set(values, t.Path!, t.Text));
        return values;

        Value TextOf(Value reference)
        {
            var gapKind = isRendered && MayHoldCounts(reference) ? GapKind.Error : GapKind.Unread;
            var text = DataOf(reference, rendering, gapKind)[reference["valuesKey"].Text ?? "values.yaml"];
            var fallback = reference["targetPath"].IsNull
                ? Value.Null
                : new(Doubt.StandIn, reference.At)
                {
                    Unknown = new("Flux reads it from an object that is not in the scanned files"),
                };
            return text.Or(fallback);
        }

        // If other values are present, a Secret is assumed to contain only passwords.
        bool MayHoldCounts(Value reference) =>
            reference["targetPath"].IsNull
            && (
                reference.ObjectKind != "Secret"
                || !(
                    ofFiles.IsTrue()
                    || _spec["values"].IsTrue()
                    || _spec["valuesFrom"].Items.Exists(r => r.ObjectKind != "Secret")
                )
            );
    }

    /// <summary>
    /// Finds a referenced ConfigMap or Secret among the objects deployed with this one. Falls back to the nearest scanned object
    /// that does not belong to another environment, if it is unique.
    /// </summary>
    private Value SourceOf(Value reference)
    {
        var (name, own) = (reference["name"].Text, item.At!.Path);
        var nearest = settings
            .Where(node =>
                node["kind"]?.Text == reference.ObjectKind
                && node.Find("metadata", "name")?.Text == name
                && (
                    EnvironmentNames.NameIn(node.At.Path, "") is not { } environment
                    || EnvironmentNames.AreSame(environment, EnvironmentNames.NameIn(own, "") ?? "")
                )
            )
            .GroupBy(node => node.At.Path.Split('/').AsSpan().CommonPrefixLength(own.Split('/')))
            .MaxBy(group => group.Key)
            ?.ToList();
        return beside
            .Concat(nearest is [var only] ? [YamlConversion.Plain.ToValue(only)] : [])
            .FirstOrDefault(o => o.ObjectKind == reference.ObjectKind && o.Name == name && o["sops"].IsNull, Value.Null);
    }

    private Value DataOf(Value reference, Rendering rendering, GapKind ifAbsent = GapKind.Unread)
    {
        var source = SourceOf(reference);
        if (source.IsNull)
        {
            rendering.Gaps.Add(
                new Gap(
                    reference.At!,
                    $"Flux: the values in {reference.ObjectKind} '{reference["name"].Text}' are not among the objects that are deployed with it.",
                    ifAbsent
                )
            );
        }

        return source.ObjectKind != "Secret"
            ? source["data"]
            : HelmValues.Overlay(
                source["data"].Copy(encoded => new TemplateFunctions(rendering.Budget).Call("b64dec", [encoded])),
                source["stringData"]
            );
    }

    /// <summary>Applies <c>postBuild</c> substitution. An unset variable takes its default or is left unchanged.</summary>
    /// <remarks>If a referenced ConfigMap is missing, a value that uses an unset variable is marked as unknown.</remarks>
    private IEnumerable<Value> Substitute(IEnumerable<Value> objects, Rendering rendering)
    {
        var variables = HelmValues.Overlay([
            .. _spec["postBuild"]["substituteFrom"].Items.Select(r => DataOf(r, rendering)),
            _spec["postBuild"]["substitute"],
        ]);
        var doubt = _spec["postBuild"]["substituteFrom"].Items.Exists(r => r.ObjectKind == "ConfigMap" && SourceOf(r).IsNull)
            ? new Doubt("a ConfigMap that is not in the scanned files may set it")
            : null;
        return objects.Select(o => o.Copy(SubstituteScalar));

        Value SubstituteScalar(Value scalar)
        {
            if (scalar.Data is not string text)
            {
                return scalar;
            }

            var substituted = Variable().Replace(text, ValueOf);
            if (substituted == text)
            {
                return scalar;
            }

            var result = scalar with { Data = YamlConversion.Resolve(substituted, isHelm: false) };
            var usesUnsetVariable = Variable().Matches(text).Any(m => variables[m.Groups[1].Value].IsNull);
            return result.DependingOn(usesUnsetVariable ? doubt : null);
        }

        string ValueOf(Match match) =>
            rendering.Budget.Walk(variables[match.Groups[1].Value]).Text ?? match.Groups[match.Groups[2].Success ? 2 : 0].Value;
    }

    [GeneratedRegex(@"(?<!\$)\$\{(\w+)(?::?[=-]([^{}]*))?\}")]
    private static partial Regex Variable();
}
