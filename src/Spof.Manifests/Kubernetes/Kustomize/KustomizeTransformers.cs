using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Applies the transformers of a kustomization to the objects that it has collected.</summary>
/// <param name="folder">The folder of the kustomization.</param>
/// <param name="resources">The objects to transform.</param>
/// <param name="getFieldSpecs">A function that returns the additional field specs of a transformer by name.</param>
/// <param name="getMergeKeys">A function that returns the merge keys of an object.</param>
/// <param name="rendering">The context of the current build.</param>
internal sealed class KustomizeTransformers(
    string folder,
    List<KustomizeResource> resources,
    Func<string, IEnumerable<Value>> getFieldSpecs,
    Func<Value, MergeKeys> getMergeKeys,
    RenderContext rendering
)
{
    private static readonly string[] KindsWithPodTemplate =
    [
        "Deployment",
        "StatefulSet",
        "DaemonSet",
        "ReplicaSet",
        "ReplicationController",
        "Job",
    ];

    /// <summary>The paths of the selectors that receive common labels only if they already exist.</summary>
    private static readonly string[] SchedulingSelectorPaths =
    [
        .. from kind in new[] { "podAffinity", "podAntiAffinity" }
        from term in new[]
        {
            "requiredDuringSchedulingIgnoredDuringExecution",
            "preferredDuringSchedulingIgnoredDuringExecution/podAffinityTerm",
        }
        select $"spec/template/spec/affinity/{kind}/{term}/labelSelector/matchLabels",
        "spec/template/spec/topologySpreadConstraints/labelSelector/matchLabels",
    ];

    public void ApplyPatches(Value entry)
    {
        var patches = ReadPatches(entry).SelectMany(p => KubernetesValueExtensions.EnumerateObjects(p).DefaultIfEmpty(p));
        foreach (var patch in patches)
        {
            var targets = entry["target"].IsNull
                ? GetRequiredMatches(r => r.IsTargetOf(patch), "the patch")
                : resources.FindAll(r => r.IsSelectedBy(entry["target"]));
            foreach (var target in targets)
            {
                target.PreviousIds.Add((target.Node.Name, target.Node.Namespace));
                if (rendering.Budget.SpendOnTraversal(patch).Map is not null)
                {
                    ApplyMergePatch(target, patch, entry["options"]);
                }

                // Kustomize stores internal data in the annotations, so a patch can rely on that map existing.
                target.Node.GetOrCreateMap("metadata").GetOrCreateMap("annotations");
                foreach (var operation in patch.Items)
                {
                    KustomizePatches.ApplyJsonPatchOperation(
                        rendering.Budget.SpendOnTraversal(target.Node),
                        operation,
                        rendering.Budget
                    );
                }
            }
        }
    }

    public void SetNamespace(Value name)
    {
        foreach (var resource in resources.Where(r => r.Kind == "Namespace" || !KubernetesKindCatalog.IsClusterScoped(r.Kind)))
        {
            resource.Rename(resource.Kind == "Namespace" ? "name" : "namespace", name.Text ?? "");
        }

        FindConfiguredFields("namespace").ForEach(field => field.SetValue(name));
    }

    public void AddNamePrefixAndSuffix(string? prefix, string? suffix)
    {
        foreach (var resource in resources.Where(r => r.Kind is not ("Namespace" or "CustomResourceDefinition" or "APIService")))
        {
            resource.Rename("name", prefix + resource.Node.Name + suffix);
        }

        NameReferences.Update(resources, getFieldSpecs("nameReference"));
    }

    public void AddLabels(Value entry)
    {
        var withSelectors = entry["includeSelectors"].Data is true;
        var withTemplates = withSelectors || entry["includeTemplates"].Data is true;
        AddPairs(entry["pairs"], [.. GetMetadataFields("labels", withTemplates), .. FindFieldsBySpecs(entry["fields"].Items)]);
        if (withSelectors)
        {
            AddPairs(
                entry["pairs"],
                [.. resources.SelectMany(r => GetSelectorFields(r.Node)), .. FindConfiguredFields("commonLabels")]
            );
        }
    }

    public void AddAnnotations(Value pairs) => AddPairs(pairs, [.. GetMetadataFields("annotations", withTemplates: true)]);

    public void SetReplicas(Value entry)
    {
        var builtInSpec = Value.CreateMap(
            ("kind", "Deployment|StatefulSet|ReplicaSet|ReplicationController"),
            ("path", "spec/replicas")
        );
        var specs = getFieldSpecs("replicas").Append(builtInSpec).ToList();
        var targets = GetRequiredMatches(
            r => r.HasCurrentOrPreviousName(entry["name"].Text) && specs.Exists(r.IsSelectedBy),
            "the entry of 'replicas'"
        );
        foreach (var resource in targets)
        {
            var path = specs.Find(resource.IsSelectedBy)!["path"].Text ?? "";
            var fields = FieldPaths.FindByFieldSpec(resource.Node, path, createMissing: true);
            fields.ForEach(field => field.SetValue(entry["count"].DefaultIfNull(0L)));
        }
    }

    public void SetImage(Value entry)
    {
        var images = FindConfiguredFields("images");
        foreach (var resource in resources.Where(r => r.Kind != "CustomResourceDefinition"))
        {
            resource.VisitMaps(resource.Node, (parentKey, map) =>
                images.AddRange(parentKey is "containers" or "initContainers" ? [WritableField.FromMapEntry(map, "image")] : [])
            );
        }

        var tagSuffix = entry["newTag"].Text is { } tag ? ":" + tag : "";
        var digestSuffix = entry["digest"].Text is { } digest ? "@" + digest : "";
        var version = tagSuffix + digestSuffix;
        foreach (var image in images)
        {
            var text = image.Value.Text ?? "";
            var nameEnd = (text + ":").IndexOfAny([':', '@'], text.LastIndexOf('/') + 1);
            if (entry["name"].Text is { } imageName && (text[..nameEnd] == imageName || text == imageName))
            {
                image.SetText((entry["newName"].Text ?? text[..nameEnd]) + (version.Length > 0 ? version : text[nameEnd..]));
            }
        }
    }

    public void ApplyReplacements(Value entry)
    {
        var replacements = entry["path"].IsNull ? [entry] : ReadReplacements(entry["path"]);
        foreach (var replacement in replacements)
        {
            var value = replacement["sourceValue"].IsNull
                ? ReadReplacementSource(replacement["source"])
                : replacement["sourceValue"];
            foreach (var target in replacement["targets"].Items)
            {
                foreach (var field in FindTargetFields(target))
                {
                    field.SetValue(
                        rendering.Budget.CreateDeepCopy(CreateReplacementValue(field.Value, value, target["options"]))
                    );
                }
            }
        }
    }

    private IEnumerable<WritableField> FindTargetFields(Value target)
    {
        var createMissing = target["options"]["create"].Data is true;
        var selected = resources.Where(resource =>
            resource.IsSelectedBy(target["select"]) && !target["reject"].Items.Exists(resource.IsSelectedBy)
        );
        return from resource in selected
            from path in target["fieldPaths"].Items.DefaultIfEmpty("metadata.name")
            from field in FieldPaths.FindByFieldPath(resource.Node, path.Text ?? "", createMissing)
            select field;
    }

    private IEnumerable<Value> ReadReplacements(Value path) =>
        rendering.ReadDocuments(rendering.Open(folder, path)).SelectMany(d => d.Map is null ? d.Items : [d]);

    /// <summary>Reads the patches of an entry. On failure, marks the replica count of every possible target as unknown.</summary>
    private List<Value> ReadPatches(Value entry)
    {
        try
        {
            var isInline = !entry["patch"].IsNull || entry.Text?.Contains(": ", StringComparison.Ordinal) == true;
            var text = isInline ? entry["patch"].DefaultIfNull(entry) : ReadFileText(entry["path"].DefaultIfNull(entry));
            return YamlValueConverter.Parse(text, rendering.Budget);
        }
        catch (EvaluationException)
        {
            var unknownReplicas = new Value(null, entry.At) { Unknown = new("a patch that cannot be read may set it") };
            resources
                .FindAll(r => KubernetesObjectReader.IsControllerKind(r.Kind) && r.IsSelectedBy(entry["target"]))
                .ForEach(r => r.Node.GetOrCreateMap("spec").Entries["replicas"] = unknownReplicas);
            throw;
        }
    }

    private Value ReadFileText(Value path)
    {
        var file = rendering.Open(folder, path);
        return new(file.Text, file.Start);
    }

    /// <summary>Returns the value that a replacement writes to a field. A string field remains a string.</summary>
    private static Value CreateReplacementValue(Value old, Value value, Value options)
    {
        if (value.Text is not { } text)
        {
            return value;
        }

        if (options["delimiter"].Text is { } delimiter)
        {
            var (parts, index) = ((old.Text ?? "").Split(delimiter), GetIndexOption(options));
            text = string.Join(delimiter, parts.Take(index).Append(text).Concat(parts.Skip(index + 1)));
        }

        var data = old.Data is string ? text : YamlValueConverter.ResolvePlainScalar(text, isHelm: false);
        var position = old.At is { } at ? at with { ValuePosition = value.At } : value.At;
        return value with { Data = data, At = position };
    }

    private static int GetIndexOption(Value options) => (int)(options["index"].Data as long? ?? 0);

    private Value ReadReplacementSource(Value source)
    {
        var resource = GetRequiredMatches(r => r.IsSelectedBy(source), "the source of the replacement")[0];
        var fields = FieldPaths.FindByFieldPath(resource.Node, source["fieldPath"].Text ?? "metadata.name");
        var original = fields.FirstOrDefault()?.Value
            ?? throw new EvaluationException("the source of the replacement has no such field", source.At);
        var value = rendering.Budget.SpendOnTraversal(original).Copy();
        if (source["options"]["delimiter"].Text is not { } delimiter)
        {
            return value;
        }

        return value with
        {
            Data = value.Text?.Split(delimiter).ElementAtOrDefault(GetIndexOption(source["options"])),
        };
    }

    private List<KustomizeResource> GetRequiredMatches(Predicate<KustomizeResource> isMatch, string description) =>
        resources.FindAll(isMatch) is [_, ..] found ? found : throw new EvaluationException($"no object matches {description}");

    /// <summary>Applies a strategic merge patch. The name and kind are preserved unless the options allow a change.</summary>
    private void ApplyMergePatch(KustomizeResource target, Value patch, Value options)
    {
        var node = target.Node;
        var kindSource = options["allowKindChange"].Data is true ? patch : node;
        var nameSource = options["allowNameChange"].Data is true ? patch : node;
        var identity = Value.CreateMap(
            ("apiVersion", node["apiVersion"]),
            ("kind", kindSource["kind"]),
            ("metadata", Value.CreateMap(("name", nameSource["metadata"]["name"]), ("namespace", node["metadata"]["namespace"])))
        );
        if (KustomizePatches.ApplyStrategicMerge(node, HelmValues.Merge(patch, identity), getMergeKeys(node)) is { } merged)
        {
            target.Node = merged;
        }
        else
        {
            resources.Remove(target);
        }
    }

    private void AddPairs(Value pairs, List<WritableField> maps) =>
        maps.ForEach(map => map.SetValue(HelmValues.Merge(map.Value, rendering.Budget.CreateDeepCopy(pairs))));

    private IEnumerable<WritableField> GetMetadataFields(string field, bool withTemplates) =>
        from resource in resources
        from owner in withTemplates ? GetMetadataOwnerPaths(resource.Kind) : [""]
        from map in FieldPaths.FindByFieldSpec(resource.Node, $"{owner}/metadata/{field}", createMissing: true)
        select map;

    private static string[] GetMetadataOwnerPaths(string kind)
    {
        if (kind == "CronJob")
        {
            return ["", "spec/jobTemplate", "spec/jobTemplate/spec/template"];
        }

        return KindsWithPodTemplate.Contains(kind) ? ["", "spec/template"] : [""];
    }

    private static IEnumerable<WritableField> GetSelectorFields(Value node) =>
        node.ObjectKind switch
        {
            "Service" or "ReplicationController" when node.Group.Length == 0 => FieldPaths.FindByFieldSpec(
                node,
                "spec/selector",
                createMissing: true
            ),
            "Deployment" or "StatefulSet" =>
            [
                .. FieldPaths.FindByFieldSpec(node, "spec/selector/matchLabels", createMissing: true),
                .. SchedulingSelectorPaths.SelectMany(path => FieldPaths.FindByFieldSpec(node, path)),
            ],
            "DaemonSet" or "ReplicaSet" or "Job" or "PodDisruptionBudget" => FieldPaths.FindByFieldSpec(
                node,
                "spec/selector/matchLabels",
                createMissing: node.ObjectKind.EndsWith("Set", StringComparison.Ordinal)
            ),
            "NetworkPolicy" => new[] { "spec", "spec/ingress/from", "spec/egress/to" }.SelectMany(path =>
                FieldPaths.FindByFieldSpec(node, path + "/podSelector/matchLabels")
            ),
            _ => [],
        };

    private List<WritableField> FindConfiguredFields(string transformer) => FindFieldsBySpecs(getFieldSpecs(transformer));

    private List<WritableField> FindFieldsBySpecs(IEnumerable<Value> specs) =>
        [
            .. specs.SelectMany(spec =>
                resources
                    .Where(r => r.IsSelectedBy(spec))
                    .SelectMany(r => FieldPaths.FindByFieldSpec(r.Node, spec["path"].Text ?? "", spec["create"].Data is true))
            ),
        ];
}
