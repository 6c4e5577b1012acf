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
/// <param name="siblings">The objects that are deployed with it, which can provide its values.</param>
/// <param name="configMapsAndSecrets">The ConfigMaps and Secrets in the scanned files.</param>
/// <param name="files">The scanned files.</param>
internal sealed partial class FluxReader(
    Value item,
    IEnumerable<Value> siblings,
    IEnumerable<YamlNode> configMapsAndSecrets,
    ScannedFiles files
)
{
    private static readonly string[] KustomizeFields = ["namePrefix", "nameSuffix", "images", "patches", "components"];

    private readonly Value _spec = item["spec"];

    public DeploymentSource CreateHelmDeployment()
    {
        var chartSpec = _spec["chart"]["spec"];
        var chart = chartSpec["chart"]
            .DefaultIfNull(_spec["chart"]["path"])
            .DefaultIfNull(_spec["chart"]["name"])
            .DefaultIfNull(_spec["chartRef"]["name"]);
        var isInGit = chartSpec["sourceRef"].ObjectKind == "GitRepository" || !_spec["chart"]["path"].IsNull;
        var folder = isInGit
            ? DeploymentSource.ResolveRepositoryPath(chart.Text, files)
            : PublishedCharts.Find(chart.Text, files);
        var targetNamespace = _spec["targetNamespace"].Text;

        var ignoresMissingFiles = chartSpec["ignoreMissingValuesFiles"].Data is true;
        var valuesFiles = isInGit || folder is not null ? chartSpec["valuesFiles"].Items : [];
        var paths = valuesFiles
            .ConvertAll(ResolveValuesFile)
            .FindAll(path => files.Contains(path.Text ?? "") || !ignoresMissingFiles);
        var release = ReplicaSyncAnnotation.AddForHelmRelease(
            DeploymentSource.FromChart(folder, chart, ReadRelease),
            _spec["driftDetection"]
        );
        return release with
        {
            EnvironmentHints = [.. paths.Select(p => p.Text).Reverse(), targetNamespace, item.Namespace],
            Render = rendering => ApplyPostRenderers(release.Render(rendering), rendering),
        };

        // Values files are relative to the root of the source. For a published chart, that is the chart itself.
        Value ResolveValuesFile(Value path)
        {
            var resolvedPath = isInGit
                ? DeploymentSource.ResolveRepositoryPath(path.Text, files)
                : files.Resolve(folder!, path.Text ?? "", path.At);
            return path with { Data = resolvedPath };
        }

        HelmRelease ReadRelease(RenderContext rendering)
        {
            var name = _spec["releaseName"].Text ?? (targetNamespace is null ? item.Name : $"{targetNamespace}-{item.Name}");
            var fileValues = rendering.ReadValuesFiles(folder: "", paths);
            var values = MergeReleaseValues(fileValues, HelmChart.IsChartFolder(folder, files), rendering);
            return new(name, targetNamespace ?? item.Namespace, values);
        }
    }

    private IEnumerable<Value> ApplyPostRenderers(IEnumerable<Value> objects, RenderContext rendering)
    {
        var kustomizeSteps = _spec["postRenderers"].Items.Where(step => step["kustomize"].Map is not null);
        foreach (var step in kustomizeSteps)
        {
            objects = new KustomizeBuilder(rendering).Build(step["kustomize"], "", objects);
        }

        return objects;
    }

    /// <summary>
    /// Returns the deployment of a <c>Kustomization</c>, or nothing if its path is not among the scanned files.
    /// </summary>
    /// <remarks>A folder without a kustomization file is included recursively.</remarks>
    public IEnumerable<DeploymentSource> CreateKustomizeDeployments(RenderContext selectionContext)
    {
        if (DeploymentSource.ResolveRepositoryPath(_spec["path"].Text, files) is not { } folder)
        {
            selectionContext.Gaps.Add(new Gap(item.At!, "Flux: the deployed source is not in the scanned files."));
            return [];
        }

        var resources = files
            .GetPathsInFolder(folder)
            .Where(path => ManifestFileExtensions.IsYaml(path))
            .Select(path => GetResourcePath(path[RepositoryPath.Join(folder, "").Length..]))
            .Distinct();
        var overlay = DeploymentSource.FromOverlay(
            folder,
            _spec["path"].At!,
            [
                ("resources", Value.CreateList(resources)),
                ("namespace", _spec["targetNamespace"]),
                .. KustomizeFields.Select(field => (field, _spec[field])),
            ]
        );
        overlay = ReplicaSyncAnnotation.AddForKustomization(overlay);
        if (_spec["postBuild"].IsNull)
        {
            return [overlay];
        }

        return [overlay with { Render = rendering => SubstituteVariables(overlay.Render(rendering), rendering) }];

        string GetResourcePath(string relative) =>
            RepositoryPath
                .GetAncestorFolders(relative)
                .Select(inner => "./" + inner)
                .FirstOrDefault(
                    inner => KustomizeBuilder.FindKustomizationFile(RepositoryPath.Resolve(folder, inner), files) is not null,
                    relative
                );
    }

    /// <summary>Merges the values of a release. Inline values override <c>valuesFrom</c> without a <c>targetPath</c>.</summary>
    private Value MergeReleaseValues(Value fileValues, bool isRendered, RenderContext rendering)
    {
        var referencedValues = _spec["valuesFrom"]
            .Items.Select(r => (Path: r["targetPath"].Text, Text: ReadReferencedText(r)))
            .ToList();
        var referencedDocuments = referencedValues
            .Where(referenced => referenced.Path is null)
            .SelectMany(referenced => YamlValueConverter.Parse(referenced.Text, rendering.Budget, isHelm: true));
        var values = HelmValues.Merge([fileValues, .. referencedDocuments, _spec["values"]]);
        foreach (var (path, text) in referencedValues)
        {
            if (path is not null && !text.IsNull)
            {
                HelmValues.Set(values, path, text);
            }
        }

        return values;

        Value ReadReferencedText(Value reference)
        {
            var gapKind = isRendered && CanContainReplicaCounts(reference) ? GapKind.Error : GapKind.Unread;
            var text = ReadReferencedData(reference, rendering, gapKind)[reference["valuesKey"].Text ?? "values.yaml"];
            var fallback = reference["targetPath"].IsNull
                ? Value.Null
                : new(UnknownValueInfo.PlaceholderText, reference.At)
                {
                    Unknown = new("Flux reads it from an object that is not in the scanned files"),
                };
            return text.DefaultIfNull(fallback);
        }

        bool CanContainReplicaCounts(Value reference)
        {
            if (!reference["targetPath"].IsNull)
            {
                return false;
            }

            if (reference.ObjectKind != "Secret")
            {
                return true;
            }

            // If other values are present, a Secret is assumed to contain only passwords.
            var hasOtherValues =
                fileValues.IsTruthy()
                || _spec["values"].IsTruthy()
                || _spec["valuesFrom"].Items.Exists(r => r.ObjectKind != "Secret");
            return !hasOtherValues;
        }
    }

    /// <summary>
    /// Finds a referenced ConfigMap or Secret among the objects deployed with this one. Falls back to the nearest scanned object
    /// that does not belong to another environment, if it is unique.
    /// </summary>
    private Value FindReferencedObject(Value reference)
    {
        var name = reference["name"].Text;
        var fluxObjectPath = item.At!.Path;
        var nearest = configMapsAndSecrets
            .Where(node => node["kind"]?.Text == reference.ObjectKind && node.Find("metadata", "name")?.Text == name)
            .Where(node => !BelongsToOtherEnvironment(node.At.Path, fluxObjectPath))
            .GroupBy(node => node.At.Path.Split('/').AsSpan().CommonPrefixLength(fluxObjectPath.Split('/')))
            .MaxBy(group => group.Key)
            ?.ToList();
        var candidates = nearest is [var only] ? siblings.Append(YamlValueConverter.Default.ToValue(only)) : siblings;
        return candidates.FirstOrDefault(
            o => o.ObjectKind == reference.ObjectKind && o.Name == name && o["sops"].IsNull,
            Value.Null
        );
    }

    private static bool BelongsToOtherEnvironment(string path, string fluxObjectPath)
    {
        if (EnvironmentNames.FindEnvironmentName(path, requestedEnvironment: "") is not { } environment)
        {
            return false;
        }

        var fluxObjectEnvironment = EnvironmentNames.FindEnvironmentName(fluxObjectPath, requestedEnvironment: "") ?? "";
        return !EnvironmentNames.AreEquivalent(environment, fluxObjectEnvironment);
    }

    private Value ReadReferencedData(Value reference, RenderContext rendering, GapKind missingGapKind = GapKind.Unread)
    {
        var source = FindReferencedObject(reference);
        if (source.IsNull)
        {
            rendering.Gaps.Add(
                new Gap(
                    reference.At!,
                    $"Flux: the values in {reference.ObjectKind} '{reference["name"].Text}' are not among the objects that are deployed with it.",
                    missingGapKind
                )
            );
        }

        return source.ObjectKind != "Secret"
            ? source["data"]
            : HelmValues.Merge(
                source["data"].Copy(encoded => new TemplateFunctions(rendering.Budget).Call("b64dec", [encoded])),
                source["stringData"]
            );
    }

    /// <summary>Applies <c>postBuild</c> substitution. An unset variable takes its default or is left unchanged.</summary>
    /// <remarks>If a referenced ConfigMap is missing, a value that uses an unset variable is marked as unknown.</remarks>
    private IEnumerable<Value> SubstituteVariables(IEnumerable<Value> objects, RenderContext rendering)
    {
        var variables = HelmValues.Merge([
            .. _spec["postBuild"]["substituteFrom"].Items.Select(r => ReadReferencedData(r, rendering)),
            _spec["postBuild"]["substitute"],
        ]);
        var isConfigMapMissing = _spec["postBuild"]
            ["substituteFrom"]
            .Items.Exists(r => r.ObjectKind == "ConfigMap" && FindReferencedObject(r).IsNull);
        var missingConfigMap = isConfigMapMissing
            ? new UnknownValueInfo("a ConfigMap that is not in the scanned files may set it")
            : null;
        return objects.Select(o => o.Copy(SubstituteScalar));

        Value SubstituteScalar(Value scalar)
        {
            if (scalar.Data is not string text)
            {
                return scalar;
            }

            var substituted = VariableRegex().Replace(text, GetReplacement);
            if (substituted == text)
            {
                return scalar;
            }

            var result = scalar with { Data = YamlValueConverter.ResolvePlainScalar(substituted, isHelm: false) };
            var usesUnsetVariable = VariableRegex().Matches(text).Any(m => variables[m.Groups[1].Value].IsNull);
            return result.WithUnknownReason(usesUnsetVariable ? missingConfigMap : null);
        }

        string GetReplacement(Match match) =>
            rendering.Budget.SpendOnTraversal(variables[match.Groups[1].Value]).Text
            ?? match.Groups[match.Groups[2].Success ? 2 : 0].Value;
    }

    /// <summary>Matches <c>${name}</c> or <c>${name:=default}</c>. Group 1 is the name, and group 2 is the default.</summary>
    [GeneratedRegex(@"(?<!\$)\$\{(\w+)(?::?[=-]([^{}]*))?\}")]
    private static partial Regex VariableRegex();
}
