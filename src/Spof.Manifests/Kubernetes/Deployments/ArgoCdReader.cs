using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Finds the deployments that an Argo CD <c>Application</c> or <c>ApplicationSet</c> defines.</summary>
internal static partial class ArgoCdReader
{
    private static readonly string[] KustomizeFields =
    [
        "namePrefix",
        "nameSuffix",
        "namespace",
        "replicas",
        "patches",
        "components",
        "commonLabels",
    ];

    public static IEnumerable<DeploymentSource> FindDeployments(Value item, RenderContext rendering) =>
        from application in item.ObjectKind == "Application"
            ? [item]
            : GenerateApplications(item["spec"], rendering).DefaultIfEmpty(item)
        from source in application["spec"]
            ["sources"]
            .Items.DefaultIfEmpty(application["spec"]["source"])
            .Select(ReplaceHelmPlugin)
        let deployment = CreateSourceDeployment(application, source, rendering)
        where deployment is not null
        let destination = application["spec"]["destination"]
        select ReplicaSyncAnnotation.AddForArgoCd(deployment, application) with
        {
            EnvironmentHints =
            [
                .. source["helm"]["valueFiles"].Items.Select(f => f.Text).Reverse(),
                application.Name,
                destination["namespace"].Text,
                destination["name"].Text,
                deployment.Folder,
            ],
        };

    /// <summary>
    /// Replaces a plugin whose <c>HELM_ARGS</c> only name values files with the equivalent Helm source. Plugins that insert
    /// secrets, such as the Vault plugin, run <c>helm template</c> with these arguments.
    /// </summary>
    private static Value ReplaceHelmPlugin(Value source)
    {
        var variable = source["plugin"]
            ["env"]
            .Items.Find(v => "HELM_ARGS".Equals(v["name"].Text, StringComparison.OrdinalIgnoreCase));
        var options = CommandLineTokenizer.Split(variable?["value"].Text ?? "").Chunk(2).ToList();
        if (options.Count == 0 || !options.TrueForAll(option => option is ["-f" or "--values", _]))
        {
            return source;
        }

        var files = Value.CreateList(options.Select(option => new Value(option[1], variable!.At)));
        var helmSource = Value.CreateMap(("plugin", Value.Null), ("helm", Value.CreateMap(("valueFiles", files))));
        return HelmValues.Merge(source, helmSource) with { At = source.At };
    }

    /// <summary>Creates the deployment of an application source, or returns null if the source deploys nothing.</summary>
    /// <remarks>
    /// An unsupported field can change everything that a source renders. Its gap is attached to the deployment, so that it is
    /// ignored if the deployment belongs to another environment.
    /// </remarks>
    private static DeploymentSource? CreateSourceDeployment(Value application, Value source, RenderContext rendering)
    {
        var folder = DeploymentSource.ResolveRepositoryPath(source["path"].Text, rendering.Files)
            ?? PublishedCharts.Find(source["chart"].Text, rendering.Files);
        source = ApplySourceOverrides(source, folder, application.Name, rendering);
        var gapKind = folder is null ? GapKind.Unread : GapKind.Error;
        Gap[] unsupportedFieldGaps =
        [
            .. from field in new[] { "plugin", "helm.fileParameters" }
            where source.Find(field) is { At: not null, IsNull: false }
            select new Gap(source.Find(field).At!, $"Argo CD: '{field}' of a source is not read.", gapKind)
            {
                Deploys = "Argo CD",
            },
        ];
        var deployment = CreateChartOrOverlayDeployment(application, source, folder, rendering);
        if (deployment is null && unsupportedFieldGaps.Length == 0)
        {
            return null;
        }

        // A deployment that renders no objects is still needed to report the gaps.
        deployment ??= new("Argo CD", folder ?? "", Render: _ => []);
        return deployment with
        {
            Render = renderContext =>
            {
                renderContext.Gaps.AddRange(unsupportedFieldGaps);
                return deployment.Render(renderContext);
            },
        };
    }

    private static DeploymentSource? CreateChartOrOverlayDeployment(
        Value application,
        Value source,
        string? folder,
        RenderContext rendering
    )
    {
        var (files, ns) = (rendering.Files, application["spec"]["destination"]["namespace"].Text);
        if (HelmChart.IsChart(folder, files) || !source["chart"].IsNull)
        {
            return DeploymentSource.FromChart(folder, source["chart"], r =>
                new(source["helm"]["releaseName"].Text ?? application.Name, ns, ReadHelmValues(source["helm"], folder, r))
            );
        }

        // A source that only provides values files to another source deploys nothing.
        if (folder is null && (source["ref"].IsNull || !source["path"].IsNull))
        {
            rendering.Gaps.Add(
                new Gap(source.At ?? application.At!, "Argo CD: the deployed source is not in the scanned files.")
            );
        }

        var plainManifests =
            folder is null || KustomizeBuilder.FindKustomizationFile(folder, files) is not null
                ? null
                : FindPlainManifests(folder, source["directory"], rendering);
        if (folder is null || plainManifests is [])
        {
            return null;
        }

        var overlay = DeploymentSource.FromOverlay(
            folder,
            source.At ?? application.At!,
            plainManifests is null
                ? KustomizeFields.Select(field => (field, source["kustomize"][field]))
                : [("resources", Value.CreateList(plainManifests))]
        );
        return overlay with { Render = r => KubernetesValueExtensions.ApplyDefaultNamespace(overlay.Render(r), ns) };
    }

    /// <summary>Applies the <c>.argocd-source*.yaml</c> files in the source folder, which override the application.</summary>
    private static Value ApplySourceOverrides(Value source, string? folder, string application, RenderContext rendering)
    {
        if (folder is null)
        {
            return source;
        }

        var overrideFiles = new[] { ".argocd-source.yaml", $".argocd-source-{application}.yaml" }
            .Where(name => rendering.Files.Contains(RepositoryPath.Join(folder, name)))
            .Select(name => (Value)name);
        var overrides = rendering.ReadValuesFiles(folder, overrideFiles);
        return HelmValues.Merge(source, overrides) with { At = source.At };
    }

    /// <summary>Returns the folder-relative paths of the plain manifests in a folder.</summary>
    /// <returns>
    /// An empty array if the manifests contain no workload or are filtered by patterns. They are then read as ordinary files.
    /// </returns>
    private static string[] FindPlainManifests(string folder, Value options, RenderContext rendering)
    {
        var files = rendering.Files;
        string[] paths = [.. files.GetPathsInFolder(folder).Where(IsManifest)];
        var hasPatterns = !options["include"].DefaultIfNull(options["exclude"]).IsNull;
        if (hasPatterns)
        {
            return [];
        }

        var documents = paths.SelectMany(path => files.Open(path)?.Yaml.Documents ?? []);
        if (new WorkloadSet(documents, rendering.Operators).Count == 0)
        {
            return [];
        }

        var prefixLength = RepositoryPath.Join(folder, "").Length;
        return [.. paths.Select(path => path[prefixLength..])];

        bool IsManifest(string path) =>
            ManifestFileExtensions.IsYaml(path) && (options["recurse"].Data is true || RepositoryPath.GetFolder(path) == folder);
    }

    /// <summary>Reads the Helm values of a source from its files, inline values and parameters.</summary>
    private static Value ReadHelmValues(Value helm, string? folder, RenderContext rendering)
    {
        var requiresAllFiles = helm["ignoreMissingValueFiles"].Data is not true && folder is not null;
        var paths = helm["valueFiles"]
            .Items.Select(ResolvePath)
            .SelectMany(ExpandGlob)
            .Where(path => rendering.Files.Contains(path.Text ?? "") || requiresAllFiles);
        var fileValues = rendering.ReadValuesFiles(folder: "", paths);
        var inlineValues = helm["valuesObject"].IsNull
            ? YamlValueConverter.Parse(helm["values"], rendering.Budget, isHelm: true)
            : [helm["valuesObject"]];
        var values = HelmValues.Merge([fileValues, .. inlineValues]);
        foreach (var parameter in helm["parameters"].Items)
        {
            HelmValues.Set(values, parameter["name"].Text ?? "", parameter["value"], parameter["forceString"].Data is true);
        }

        return values;

        Value ResolvePath(Value path)
        {
            // A path that starts with a slash or with the name of another source is relative to the repository root.
            if (path.Text is ['$' or '/', ..])
            {
                return path with { Data = DeploymentSource.ResolveRepositoryPath(path.Text.Split('/', 2)[^1], rendering.Files) };
            }

            return path with
            {
                Data = rendering.Files.Resolve(folder ?? "", path.Text ?? "", path.At),
            };
        }

        IEnumerable<Value> ExpandGlob(Value path)
        {
            if (path.Text?.Contains('*') != true)
            {
                return [path];
            }

            var glob = GoRegex.ParseGlob(path.Text);
            return rendering.Files.Paths.Where(p => glob.IsMatch(p)).Select(p => path with { Data = p }).DefaultIfEmpty(path);
        }
    }

    /// <summary>Creates the applications of an ApplicationSet by rendering its template once for each parameter set.</summary>
    private static IEnumerable<Value> GenerateApplications(Value applicationSet, RenderContext rendering)
    {
        foreach (var generator in applicationSet["generators"].Items)
        {
            var template = MergeTemplates(applicationSet, generator);
            var parameterSets = IsSameOnAllClusters(generator, template, applicationSet)
                ? [CreatePlaceholderCluster()]
                : GenerateParameterSets(generator, CanReferToScannedFiles(template, rendering.Files), rendering);
            foreach (var parameters in parameterSets)
            {
                yield return RenderApplication(template, parameters, applicationSet, rendering);
            }
        }
    }

    /// <summary>Merges the template of an ApplicationSet with the overrides in the template of one of its generators.</summary>
    private static Value MergeTemplates(Value applicationSet, Value generator)
    {
        var overrides = generator.Entries.Values.Select(settings => RemoveEmptyFields(settings["template"]));
        var template = HelmValues.Merge([applicationSet["template"], .. overrides]);
        return template with { At = applicationSet["template"].At ?? applicationSet.At };
    }

    private static Value RenderApplication(Value template, Value parameters, Value applicationSet, RenderContext rendering)
    {
        var application = rendering
            .Budget.SpendOnTraversal(template)
            .Copy(scalar => RenderScalar(scalar, parameters, applicationSet, rendering));
        var patchText = new TemplateEngine(rendering.Budget).RenderText(applicationSet["templatePatch"], parameters);
        var patches = YamlValueConverter.Parse(patchText, rendering.Budget);
        return HelmValues.Merge([application, .. patches]) with { At = application.At };
    }

    private static Value RenderScalar(Value scalar, Value parameters, Value applicationSet, RenderContext rendering)
    {
        if (scalar.Data is not string text)
        {
            return scalar;
        }

        if (applicationSet["goTemplate"].Data is true)
        {
            return scalar with { Data = new TemplateEngine(rendering.Budget).RenderText(scalar, parameters).Text };
        }

        var substituted = ParameterRegex()
            .Replace(text, match =>
                rendering.Budget.SpendOnTraversal(GetParameterValue(parameters, match.Groups[1].Value.Trim())).Text ?? match.Value
            );
        return scalar with { Data = substituted };
    }

    /// <summary>Removes empty fields. The schema requires them in a generator's template, but they override nothing.</summary>
    private static Value RemoveEmptyFields(Value template)
    {
        if (template.Map is null)
        {
            return template;
        }

        var nonEmptyFields = template
            .Entries.Where(entry => entry.Value.Data is not (null or ""))
            .Select(entry => (entry.Key, RemoveEmptyFields(entry.Value)));
        return template with { Data = Value.CreateMap(nonEmptyFields).Data };
    }

    /// <summary>
    /// Returns whether a cluster generator produces the same source for all clusters. The clusters are known only to Argo CD, but
    /// in that case one placeholder can represent all of them.
    /// </summary>
    private static bool IsSameOnAllClusters(Value generator, Value template, Value applicationSet) =>
        generator.Entries.ContainsKey("clusters")
        && applicationSet["templatePatch"].IsNull
        && !GoFormatter
            .ToJson(template["spec"]["sources"].DefaultIfNull(template["spec"]["source"]))
            .Contains("{{", StringComparison.Ordinal);

    /// <summary>Returns whether the constant prefix of a source path can refer to the scanned files.</summary>
    private static bool CanReferToScannedFiles(Value template, ScannedFiles files)
    {
        var sources = template["spec"]["sources"].Items.DefaultIfEmpty(template["spec"]["source"]);
        return sources.Any(source => CanMatch(source["path"].Text));

        bool CanMatch(string? pathTemplate)
        {
            if (pathTemplate?.Split("{{") is not [var constantPrefix, .. var templatedParts])
            {
                return false;
            }

            if (constantPrefix.Length == 0)
            {
                return true;
            }

            var constantPath = templatedParts.Length == 0 ? constantPrefix : RepositoryPath.GetFolder(constantPrefix);
            return DeploymentSource.ResolveRepositoryPath(constantPath, files) is not null;
        }
    }

    private static Value CreatePlaceholderCluster() =>
        Value.CreateMap(
            ("name", "cluster"),
            ("nameNormalized", "cluster"),
            ("server", ""),
            ("values", new ValueMap()),
            ("metadata", Value.CreateMap(("labels", new ValueMap()), ("annotations", new ValueMap())))
        );

    private static Value GetParameterValue(Value parameters, string name) =>
        FieldPaths.FindByFieldPath(parameters, name.Replace("path[", "path.segments[", StringComparison.Ordinal))
            is [{ Value: var value }]
            ? value["path"].DefaultIfNull(value)
            : parameters[name];

    private static IEnumerable<Value> GenerateParameterSets(Value generator, bool canReferToScannedFiles, RenderContext rendering)
    {
        if (generator["matrix"]["generators"].Items is [var one, var other])
        {
            return GenerateParameterSets(one, canReferToScannedFiles, rendering)
                .SelectMany(
                    _ => GenerateParameterSets(other, canReferToScannedFiles, rendering),
                    (a, b) => rendering.Budget.SpendOnTraversal(HelmValues.Merge(b, a))
                );
        }

        if (generator["list"].IsNull && generator["git"].IsNull)
        {
            var isError = canReferToScannedFiles && !generator.Entries.ContainsKey("pullRequest");
            rendering.Gaps.Add(
                new Gap(
                    generator.At!,
                    "Argo CD: only the generators 'list', 'git' and 'matrix' are read, and 'clusters' if all clusters use the same source.",
                    isError ? GapKind.Error : GapKind.Unread
                )
            );
        }

        var folders = rendering.Files.Paths.SelectMany(p => RepositoryPath.GetAncestorFolders(p).Skip(1)).Distinct();
        var listParameters = generator["list"]["elements"].Items;
        var folderParameters = FilterByGlobs(generator["git"]["directories"], folders).Select(CreatePathParameters);
        var fileParameters =
            from path in FilterByGlobs(generator["git"]["files"], rendering.Files.Paths)
            from document in rendering.ReadDocuments(rendering.Open(folder: "", path))
            from entry in document.Items.DefaultIfEmpty(document)
            select HelmValues.Merge(entry, CreatePathParameters(RepositoryPath.GetFolder(path)));
        return listParameters.Concat(folderParameters).Concat(fileParameters);
    }

    private static IEnumerable<string> FilterByGlobs(Value patterns, IEnumerable<string> paths)
    {
        var globsByIsExcluded = patterns.Items.ToLookup(
            p => p["exclude"].Data is true,
            p => GoRegex.ParseGlob(p["path"].Text ?? "")
        );
        if (globsByIsExcluded.Count == 0)
        {
            return [];
        }

        var includes = globsByIsExcluded[false];
        var excludes = globsByIsExcluded[true];
        return paths.Where(path => includes.Any(glob => glob.IsMatch(path)) && !excludes.Any(glob => glob.IsMatch(path)));
    }

    private static Value CreatePathParameters(string folder) =>
        Value.CreateMap(
            (
                "path",
                Value.CreateMap(
                    ("path", folder),
                    ("basename", RepositoryPath.GetFileName(folder)),
                    ("basenameNormalized", RepositoryPath.GetFileName(folder).Replace('_', '-').ToLowerInvariant()),
                    ("segments", Value.CreateList(folder.Split('/')))
                )
            )
        );

    [GeneratedRegex(@"\{\{([^{}]+)\}\}")]
    private static partial Regex ParameterRegex();
}
