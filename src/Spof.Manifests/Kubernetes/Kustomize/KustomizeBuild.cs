using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Manifests.Templates;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Emulates <c>kustomize build</c> version 5 without network access or plug-ins.</summary>
/// <remarks>A step that fails is recorded as a gap, and the remaining steps continue.</remarks>
internal sealed partial class KustomizeBuild(Rendering rendering)
{
    private static readonly string[] FileNames = ["kustomization.yaml", "kustomization.yml", "Kustomization"];

    /// <summary>The keys in whose values <c>vars</c> are expanded by default.</summary>
    private static readonly string[] VariablePlaces =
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

    private readonly HashSet<string> _open = [];
    private readonly List<Value> _configurations = [];
    private readonly Dictionary<string, (Resource Source, string Path)> _variables = [];
    private Func<Value, MergeKeys>? _mergeKeys;
    private bool _lacksBase;

    public static bool IsKustomization(string path) => FileNames.Contains(RootedPath.FileName(path));

    /// <summary>Returns the path of a folder's kustomization file, or null if it has none.</summary>
    public static string? FileIn(string? folder, FileSet files) =>
        folder is null ? null : FileNames.Select(name => RootedPath.Join(folder, name)).FirstOrDefault(files.Contains);

    /// <summary>Builds the objects of a kustomization, which can come from a file or be created in memory.</summary>
    /// <param name="kustomization">The kustomization. It must have a source position.</param>
    /// <param name="folder">The folder that its paths are relative to.</param>
    /// <param name="given">The initial objects, or null for none.</param>
    public List<Value> Build(Value kustomization, string folder, IEnumerable<Value>? given = null)
    {
        var resources = (given ?? []).Select(o => new Resource(o, rendering.Budget)).ToList();
        Accumulate(kustomization, folder, resources);
        rendering.Try(kustomization.At!, () =>
        {
            resources.FindAll(r => r.NeedsHash).ForEach(r => r.Rename("name", $"{r.Node.Name}-{Generators.HashOf(r.Node)}"));
            NameReferences.Update(resources, Configured("nameReference"));
            resources.FindAll(_ => _variables.Count > 0).ForEach(ExpandVariables);
            rendering.Gaps.AddRange(NameReferences.DeadLinks(resources));
        });
        resources
            .FindAll(r => !r.Node["metadata"]["annotations"].IsTrue())
            .ForEach(r => r.Node["metadata"].Entries.Remove("annotations"));
        return
        [
            .. resources
                .Select(r => r.Node)
                .Where(o => o["metadata"]["annotations"]["config.kubernetes.io/local-config"].Text is null or "false"),
        ];
    }

    private IEnumerable<Value> Configured(string transformer) => _configurations.SelectMany(c => c[transformer].Items);

    /// <summary>
    /// Applies a kustomization to the resources. The steps run in a fixed order, regardless of the file's order.
    /// </summary>
    private void Accumulate(Value kustomization, string folder, List<Resource> resources)
    {
        var generators = new Generators(kustomization, folder, resources, rendering);
        var transformers = new Transformers(folder, resources, Configured, item => (_mergeKeys ?? MergeKeys.Of)(item), rendering);
        Each("openapi", entry => _mergeKeys ??= entry["path"].IsNull ? null : SchemaAt(entry["path"], folder));
        Each("resources bases", entry => resources.AddRange(Load(entry, folder, [])));
        Each("configurations", entry => _configurations.AddRange(rendering.Documents(rendering.Open(folder, entry))));
        Each("configMapGenerator", entry => generators.Generate("ConfigMap", entry));
        Each("secretGenerator", entry => generators.Generate("Secret", entry));
        Each("helmCharts", generators.Inflate);
        Each("generators", RunBuiltIn);
        Each("components", entry => Load(entry, folder, resources, ifAbsent: GapKind.Error));
        Each("patchesStrategicMerge patches", transformers.Patch);
        Each("namespace", transformers.SetNamespace);
        Each("namePrefix", prefix => transformers.Affix(prefix.Text, null));
        Each("nameSuffix", suffix => transformers.Affix(null, suffix.Text));
        Each("labels", transformers.Label);
        Each("commonLabels", pairs => transformers.Label(Value.MapOf(("pairs", pairs), ("includeSelectors", true))));
        Each("commonAnnotations", transformers.Annotate);
        Each("patchesJson6902", transformers.Patch);
        Each("replicas", transformers.SetReplicas);
        Each("images imageTags", transformers.SetImage);
        Each("replacements", transformers.Replace);
        Each("transformers", RunBuiltIn);
        Each("vars", entry =>
            _variables[entry["name"].Text ?? ""] = (
                resources.Find(r => r.IsSelectedBy(entry["objref"]))
                    ?? throw new EvaluationException("no object matches the variable"),
                entry["fieldref"].Or(entry["fieldRef"]).Entries.Values.FirstOrDefault()?.Text ?? "metadata.name"
            )
        );

        void RunBuiltIn(Value entry)
        {
            foreach (
                var plugIn in entry.Text?.Contains('\n') == true
                    ? YamlConversion.Parse(entry, rendering.Budget)
                    : Load(entry, folder, [], ifAbsent: GapKind.Error).ConvertAll(r => r.Node)
            )
            {
                Accumulate(AsKustomization(plugIn) with { At = plugIn.At ?? kustomization.At }, folder, resources);
            }
        }

        void Each(string fields, Action<Value> step)
        {
            foreach (
                var entry in fields
                    .Split(' ')
                    .SelectMany(f => kustomization.Entries.Where(e => e.Key.Equals(f, StringComparison.OrdinalIgnoreCase)))
                    .SelectMany(e => e.Value.Data as List<Value> ?? [e.Value])
                    .Where(e => e.IsTrue() && !_lacksBase)
            )
            {
                rendering.Try(entry.At ?? kustomization.At!, () =>
                {
                    rendering.Budget.Spend(100 + resources.Count);
                    step(entry with { At = entry.At ?? kustomization.At });
                });
            }
        }
    }

    /// <summary>Loads an OpenAPI schema and returns a function that gets the merge keys of an object.</summary>
    /// <remarks>A remote schema is assumed to give custom resources the merge keys of the built-in kinds.</remarks>
    private Func<Value, MergeKeys> SchemaAt(Value path, string folder)
    {
        if (rendering.Open(RootedPath.Resolve(folder, path.Text ?? "")) is { } file && rendering.Documents(file) is [var schema])
        {
            return item => MergeKeys.Of(item, schema);
        }

        rendering.Gaps.Add(
            new Gap(
                path.At!,
                "Kustomize: this schema is not in the scanned files; lists in custom resources are patched like those of built-in kinds."
            )
        );
        return _ => MergeKeys.Usual;
    }

    /// <summary>Adds the objects of a file to the resources, or applies the kustomization of a folder to them.</summary>
    /// <remarks>A missing resource only omits objects, but a missing component or plug-in could change all of them.</remarks>
    private List<Resource> Load(Value entry, string folder, List<Resource> resources, GapKind ifAbsent = GapKind.Unread)
    {
        var path = RootedPath.Resolve(folder, entry.Text ?? "") is { } written ? rendering.Files.Real(written) : null;
        if (rendering.Open(path) is { } objects)
        {
            resources.AddRange(
                rendering.Documents(objects).SelectMany(rendering.PayForObjects).Select(o => new Resource(o, rendering.Budget))
            );
        }
        else if (path is null && entry.Text?.StartsWith("..", StringComparison.Ordinal) == true)
        {
            _lacksBase = true;
            throw new EvaluationException(
                "the included path is outside the scanned folder; scan a folder that contains both, and select the overlay with --environment"
            );
        }
        else if (rendering.Open(FileIn(path, rendering.Files)) is not { } file)
        {
            rendering.Gaps.Add(
                new Gap(entry.At!, "Kustomize: the included path is not in the scanned files.", ifAbsent)
                {
                    Deploys = "Kustomize",
                }
            );
        }
        else if (_open.Count < Budget.MaxDepth && _open.Add(file.Path))
        {
            foreach (var kustomization in rendering.Documents(file))
            {
                rendering.Gaps.AddRange(
                    from field in kustomization.Entries
                    where
                        kustomization.Group is "" or "kustomize.config.k8s.io"
                        && !KnownFields.Contains(field.Key, StringComparer.OrdinalIgnoreCase)
                    select new Gap(
                        field.Value.KeyAt ?? file.Start,
                        "Kustomize: this kustomization field is not supported.",
                        GapKind.Error
                    )
                );
                Accumulate(kustomization, file.Folder, resources);
            }

            _open.Remove(file.Path);
        }
        else
        {
            throw new EvaluationException("cycle detected: a kustomization includes itself");
        }

        return resources;
    }

    /// <summary>Converts the configuration of a built-in plug-in to the equivalent kustomization fields.</summary>
    private static Value AsKustomization(Value plugIn) =>
        plugIn.ObjectKind switch
        {
            "PatchTransformer" or "PatchJson6902Transformer" => Value.MapOf(
                ("patches", Helm.HelmValues.Overlay(Value.MapOf(("patch", plugIn["jsonOp"])), plugIn))
            ),
            "PatchStrategicMergeTransformer" => Value.MapOf(
                ("patches", Value.ListOf(plugIn["paths"].Items.Append(plugIn["patches"])))
            ),
            "NamespaceTransformer" when plugIn["unsetOnly"].Data is not true => Value.MapOf(("namespace", plugIn.Namespace)),
            "PrefixSuffixTransformer"
            or "PrefixTransformer"
            or "SuffixTransformer"
                when plugIn["fieldSpecs"].Items.TrueForAll(s => s["path"].Text == "metadata/name" && s["kind"].IsNull) =>
                Value.MapOf(("namePrefix", plugIn["prefix"]), ("nameSuffix", plugIn["suffix"])),
            "LabelTransformer" => Value.MapOf(
                ("labels", Value.MapOf(("pairs", plugIn["labels"]), ("fields", plugIn["fieldSpecs"])))
            ),
            "AnnotationsTransformer" => Value.MapOf(("commonAnnotations", plugIn["annotations"])),
            "ReplicaCountTransformer" => Value.MapOf(("replicas", plugIn["replica"])),
            "ImageTagTransformer" => Value.MapOf(("images", plugIn["imageTag"])),
            "ReplacementTransformer" => Value.MapOf(("replacements", plugIn["replacements"])),
            "HelmChartInflationGenerator" => Value.MapOf(("helmCharts", plugIn)),
            "ConfigMapGenerator" => Value.MapOf(("configMapGenerator", Helm.HelmValues.Overlay(plugIn, plugIn["metadata"]))),
            "SecretGenerator" => Value.MapOf(("secretGenerator", Helm.HelmValues.Overlay(plugIn, plugIn["metadata"]))),
            _ => throw new EvaluationException("this plug-in is not run", plugIn.At),
        };

    private void ExpandVariables(Resource resource)
    {
        var places = Configured("varReference")
            .Where(resource.IsSelectedBy)
            .SelectMany(spec => Fields.BySpec(resource.Node, spec["path"].Text ?? ""))
            .ToList();
        resource.VisitMaps(
            resource.Node.Group.Contains('.') && resource.Kind != "Ingress" ? resource.Node["metadata"] : resource.Node,
            (under, map) =>
                places.AddRange(
                    VariablePlaces
                        .Where(key => under != "data" && map.Entries.ContainsKey(key))
                        .Select(key => Field.InMap(map, key))
                )
        );
        places.ForEach(place =>
            place.Set(
                place.Value.Copy(scalar =>
                    scalar.Data is string text ? scalar with { Data = Variable().Replace(text, ValueOf) } : scalar
                )
            )
        );

        string ValueOf(Match name) =>
            _variables.TryGetValue(name.Groups[1].Value, out var variable)
            && Fields.ByPath(variable.Source.Node, variable.Path) is [var field]
                ? rendering.Budget.Walk(field.Value).Text ?? name.Value
                : name.Value;
    }

    [GeneratedRegex(@"\$\(([^()]+)\)")]
    private static partial Regex Variable();
}
