using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Emulates <c>kustomize build</c> version 5 without network access or plug-ins.</summary>
/// <remarks>A step that fails is recorded as a gap, and the remaining steps continue.</remarks>
internal sealed partial class KustomizeBuilder(RenderContext rendering)
{
    private static readonly string[] KustomizationFileNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

    /// <summary>The keys in whose values <c>vars</c> are expanded by default.</summary>
    private static readonly string[] VariableExpansionKeys =
    [
        "command",
        "args",
        "value",
        "mountPath",
        "labels",
        "annotations",
        "host",
        "hosts",
        "secretName",
        "server",
    ];

    /// <summary>The fields of a kustomization, compared case-insensitively. Kustomize rejects all others.</summary>
    private static readonly string[] KnownFields =
    [
        "apiVersion",
        "kind",
        "metadata",
        "openapi",
        "resources",
        "bases",
        "components",
        "crds",
        "configurations",
        "configMapGenerator",
        "secretGenerator",
        "generatorOptions",
        "helmCharts",
        "helmGlobals",
        "generators",
        "patches",
        "patchesStrategicMerge",
        "patchesJson6902",
        "namespace",
        "namePrefix",
        "nameSuffix",
        "labels",
        "commonLabels",
        "commonAnnotations",
        "replicas",
        "images",
        "imageTags",
        "replacements",
        "transformers",
        "vars",
        "validators",
        "sortOptions",
        "buildMetadata",
    ];

    private readonly HashSet<string> _kustomizationsInProgress = [];
    private readonly List<Value> _configurations = [];
    private readonly Dictionary<string, (KustomizeResource Source, string Path)> _variables = [];
    private Func<Value, MergeKeys>? _getSchemaMergeKeys;
    private bool _isBaseMissing;

    public static bool IsKustomization(string path) =>
        KustomizationFileNames.Contains(RepositoryPath.GetFileName(path), StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns the path of a folder's kustomization file, or null if it has none.</summary>
    public static string? FindKustomizationFile(string? folder, ScannedFiles files) =>
        folder is null
            ? null
            : KustomizationFileNames
                .Select(name => files.MatchCase(RepositoryPath.Join(folder, name)))
                .FirstOrDefault(files.Contains);

    /// <summary>Builds the objects of a kustomization, which can come from a file or be created in memory.</summary>
    /// <param name="kustomization">The kustomization. It must have a source position.</param>
    /// <param name="folder">The folder that its paths are relative to.</param>
    /// <param name="initialObjects">The initial objects, or null for none.</param>
    public List<Value> Build(Value kustomization, string folder, IEnumerable<Value>? initialObjects = null)
    {
        var resources = (initialObjects ?? []).Select(o => new KustomizeResource(o, rendering.Budget)).ToList();
        ApplyKustomization(kustomization, folder, resources);
        rendering.RunStep(kustomization.At!, () =>
        {
            foreach (var resource in resources.FindAll(r => r.IsHashSuffixRequired))
            {
                resource.Rename("name", $"{resource.Node.Name}-{KustomizeGenerators.ComputeNameSuffixHash(resource.Node)}");
            }

            NameReferences.Update(resources, GetTransformerConfiguration("nameReference"));
            if (_variables.Count > 0)
            {
                resources.ForEach(ExpandVariables);
            }

            rendering.Gaps.AddRange(NameReferences.FindStaleHostNames(resources));
        });
        var withEmptyAnnotations = resources.FindAll(r => !r.Node["metadata"]["annotations"].IsTruthy());
        foreach (var resource in withEmptyAnnotations)
        {
            resource.Node["metadata"].Entries.Remove("annotations");
        }
        return
        [
            .. resources
                .Select(r => r.Node)
                .Where(o => o["metadata"]["annotations"]["config.kubernetes.io/local-config"].Text is null or "false"),
        ];
    }

    private IEnumerable<Value> GetTransformerConfiguration(string transformer) =>
        _configurations.SelectMany(c => c[transformer].Items);

    /// <summary>
    /// Applies a kustomization to the resources. The steps run in a fixed order, regardless of the file's order.
    /// </summary>
    private void ApplyKustomization(Value kustomization, string folder, List<KustomizeResource> resources)
    {
        var generators = new KustomizeGenerators(kustomization, folder, resources, rendering);
        var transformers = new KustomizeTransformers(
            folder,
            resources,
            GetTransformerConfiguration,
            item => (_getSchemaMergeKeys ?? MergeKeys.GetForObject)(item),
            rendering
        );
        ForEachEntry("openapi", entry =>
            _getSchemaMergeKeys ??= entry["path"].IsNull ? null : LoadMergeKeySchema(entry["path"], folder)
        );
        ForEachEntry("resources bases", entry => resources.AddRange(LoadEntry(entry, folder, [])));
        ForEachEntry("configurations", entry => _configurations.AddRange(rendering.ReadDocuments(rendering.Open(folder, entry))));
        ForEachEntry("configMapGenerator", entry => generators.GenerateConfigMapOrSecret("ConfigMap", entry));
        ForEachEntry("secretGenerator", entry => generators.GenerateConfigMapOrSecret("Secret", entry));
        ForEachEntry("helmCharts", generators.InflateHelmChart);
        ForEachEntry("generators", RunBuiltInPlugIns);
        ForEachEntry("components", entry => LoadEntry(entry, folder, resources, missingGapKind: GapKind.Error));
        ForEachEntry("patchesStrategicMerge patches", transformers.ApplyPatches);
        ForEachEntry("namespace", transformers.SetNamespace);
        ForEachEntry("namePrefix", prefix => transformers.AddNamePrefixAndSuffix(prefix.Text, null));
        ForEachEntry("nameSuffix", suffix => transformers.AddNamePrefixAndSuffix(null, suffix.Text));
        ForEachEntry("labels", transformers.AddLabels);
        ForEachEntry("commonLabels", pairs =>
            transformers.AddLabels(Value.CreateMap(("pairs", pairs), ("includeSelectors", true)))
        );
        ForEachEntry("commonAnnotations", transformers.AddAnnotations);
        ForEachEntry("patchesJson6902", transformers.ApplyPatches);
        ForEachEntry("replicas", transformers.SetReplicas);
        ForEachEntry("images imageTags", transformers.SetImage);
        ForEachEntry("replacements", transformers.ApplyReplacements);
        ForEachEntry("transformers", RunBuiltInPlugIns);
        ForEachEntry("vars", DefineVariable);

        void DefineVariable(Value entry)
        {
            var source = resources.Find(r => r.IsSelectedBy(entry["objref"]))
                ?? throw new EvaluationException("no object matches the variable");
            var fieldReference = entry["fieldref"].DefaultIfNull(entry["fieldRef"]);
            var fieldPath = fieldReference.Entries.Values.FirstOrDefault()?.Text ?? "metadata.name";
            _variables[entry["name"].Text ?? ""] = (source, fieldPath);
        }

        void RunBuiltInPlugIns(Value entry)
        {
            var isInlineYaml = entry.Text?.Contains('\n') == true;
            var plugIns = isInlineYaml
                ? YamlValueConverter.Parse(entry, rendering.Budget)
                : LoadEntry(entry, folder, [], missingGapKind: GapKind.Error).ConvertAll(r => r.Node);
            foreach (var plugIn in plugIns)
            {
                ApplyKustomization(ToKustomization(plugIn) with { At = plugIn.At ?? kustomization.At }, folder, resources);
            }
        }

        // Runs a step for each entry of the kustomization fields that are listed, separated by spaces.
        void ForEachEntry(string fields, Action<Value> step)
        {
            var entries = fields
                .Split(' ')
                .SelectMany(f => kustomization.Entries.Where(e => e.Key.Equals(f, StringComparison.OrdinalIgnoreCase)))
                .SelectMany(e => e.Value.Data as List<Value> ?? [e.Value])
                .Where(e => e.IsTruthy() && !_isBaseMissing);
            foreach (var entry in entries)
            {
                rendering.RunStep(entry.At ?? kustomization.At!, () =>
                {
                    rendering.Budget.Spend(100 + resources.Count);
                    step(entry with { At = entry.At ?? kustomization.At });
                });
            }
        }
    }

    /// <summary>Loads an OpenAPI schema and returns a function that gets the merge keys of an object.</summary>
    /// <remarks>A remote schema is assumed to give custom resources the merge keys of the built-in kinds.</remarks>
    private Func<Value, MergeKeys> LoadMergeKeySchema(Value path, string folder)
    {
        if (
            rendering.Open(rendering.Files.Resolve(folder, path.Text ?? "", path.At)) is { } file
            && rendering.ReadDocuments(file) is [var schema]
        )
        {
            return item => MergeKeys.GetForObject(item, schema);
        }

        rendering.Gaps.Add(
            new Gap(
                path.At!,
                "Kustomize: this schema is not in the scanned files; lists in custom resources are patched like those of built-in kinds."
            )
        );
        return _ => MergeKeys.BuiltIn;
    }

    /// <summary>Adds the objects of a file to the resources, or applies the kustomization of a folder to them.</summary>
    /// <remarks>A missing resource only omits objects, but a missing component or plug-in could change all of them.</remarks>
    private List<KustomizeResource> LoadEntry(
        Value entry,
        string folder,
        List<KustomizeResource> resources,
        GapKind missingGapKind = GapKind.Unread
    )
    {
        var path = rendering.Files.Resolve(folder, entry.Text ?? "", entry.At) is { } resolved
            ? rendering.Files.ResolveLinks(resolved)
            : null;
        if (rendering.Open(path) is { } objects)
        {
            resources.AddRange(
                rendering
                    .ReadDocuments(objects)
                    .SelectMany(rendering.ExtractObjectsAndChargeBudget)
                    .Select(o => new KustomizeResource(o, rendering.Budget))
            );
        }
        else if (path is null && entry.Text?.StartsWith("..", StringComparison.Ordinal) == true)
        {
            _isBaseMissing = true;
            throw new EvaluationException(
                "the included path is outside the scanned folder; scan a folder that contains both, and select the overlay with --environment"
            );
        }
        else if (rendering.Open(FindKustomizationFile(path, rendering.Files)) is not { } file)
        {
            rendering.Gaps.Add(
                new Gap(entry.At!, "Kustomize: the included path is not in the scanned files.", missingGapKind)
                {
                    Deploys = "Kustomize",
                }
            );
        }
        else if (_kustomizationsInProgress.Count < EvaluationBudget.MaxDepth && _kustomizationsInProgress.Add(file.Path))
        {
            foreach (var kustomization in rendering.ReadDocuments(file))
            {
                rendering.Gaps.AddRange(
                    from field in kustomization.Entries
                    where
                        kustomization.Group is "" or "kustomize.config.k8s.io"
                        && !KnownFields.Contains(field.Key, StringComparer.OrdinalIgnoreCase)
                    select new Gap(
                        field.Value.KeyPosition ?? file.Start,
                        "Kustomize: this kustomization field is not supported.",
                        GapKind.Error
                    )
                );
                ApplyKustomization(kustomization, file.Folder, resources);
            }

            _kustomizationsInProgress.Remove(file.Path);
        }
        else
        {
            throw new EvaluationException("cycle detected: a kustomization includes itself");
        }

        return resources;
    }

    /// <summary>Converts the configuration of a built-in plug-in to the equivalent kustomization fields.</summary>
    private static Value ToKustomization(Value plugIn) =>
        plugIn.ObjectKind switch
        {
            "PatchTransformer" or "PatchJson6902Transformer" => Value.CreateMap(
                ("patches", Helm.HelmValues.Merge(Value.CreateMap(("patch", plugIn["jsonOp"])), plugIn))
            ),
            "PatchStrategicMergeTransformer" => Value.CreateMap(
                ("patches", Value.CreateList(plugIn["paths"].Items.Append(plugIn["patches"])))
            ),
            "NamespaceTransformer" when plugIn["unsetOnly"].Data is not true => Value.CreateMap(("namespace", plugIn.Namespace)),
            "PrefixSuffixTransformer"
            or "PrefixTransformer"
            or "SuffixTransformer"
                when plugIn["fieldSpecs"].Items.TrueForAll(s => s["path"].Text == "metadata/name" && s["kind"].IsNull) =>
                Value.CreateMap(("namePrefix", plugIn["prefix"]), ("nameSuffix", plugIn["suffix"])),
            "LabelTransformer" => Value.CreateMap(
                ("labels", Value.CreateMap(("pairs", plugIn["labels"]), ("fields", plugIn["fieldSpecs"])))
            ),
            "AnnotationsTransformer" => Value.CreateMap(("commonAnnotations", plugIn["annotations"])),
            "ReplicaCountTransformer" => Value.CreateMap(("replicas", plugIn["replica"])),
            "ImageTagTransformer" => Value.CreateMap(("images", plugIn["imageTag"])),
            "ReplacementTransformer" => Value.CreateMap(("replacements", plugIn["replacements"])),
            "HelmChartInflationGenerator" => Value.CreateMap(("helmCharts", plugIn)),
            "ConfigMapGenerator" => Value.CreateMap(("configMapGenerator", Helm.HelmValues.Merge(plugIn, plugIn["metadata"]))),
            "SecretGenerator" => Value.CreateMap(("secretGenerator", Helm.HelmValues.Merge(plugIn, plugIn["metadata"]))),
            _ => throw new EvaluationException("this plug-in is not run", plugIn.At),
        };

    private void ExpandVariables(KustomizeResource resource)
    {
        var fields = GetTransformerConfiguration("varReference")
            .Where(resource.IsSelectedBy)
            .SelectMany(spec => FieldPaths.FindByFieldSpec(resource.Node, spec["path"].Text ?? ""))
            .ToList();
        var searchesOnlyMetadata = resource.Node.Group.Contains('.') && resource.Kind != "Ingress";
        var searchRoot = searchesOnlyMetadata ? resource.Node["metadata"] : resource.Node;
        resource.VisitMaps(searchRoot, (parentKey, map) =>
        {
            if (parentKey != "data")
            {
                var keys = VariableExpansionKeys.Where(key => map.Entries.ContainsKey(key));
                fields.AddRange(keys.Select(key => WritableField.FromMapEntry(map, key)));
            }
        });
        foreach (var field in fields)
        {
            field.SetValue(field.Value.Copy(ExpandScalar));
        }

        Value ExpandScalar(Value scalar) =>
            scalar.Data is string text ? scalar with { Data = VariableRegex().Replace(text, GetReplacement) } : scalar;

        string GetReplacement(Match reference)
        {
            if (!_variables.TryGetValue(reference.Groups[1].Value, out var variable))
            {
                return reference.Value;
            }

            if (FieldPaths.FindByFieldPath(variable.Source.Node, variable.Path) is not [var field])
            {
                return reference.Value;
            }

            return rendering.Budget.SpendOnTraversal(field.Value).Text ?? reference.Value;
        }
    }

    [GeneratedRegex(@"\$\(([^()]+)\)")]
    private static partial Regex VariableRegex();
}
