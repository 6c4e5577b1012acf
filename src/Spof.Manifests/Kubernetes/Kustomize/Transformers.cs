using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Applies the transformers of a kustomization to the objects that it has collected.</summary>
/// <param name="folder">The folder of the kustomization.</param>
/// <param name="resources">The objects to transform.</param>
/// <param name="configured">A function that returns the additional field specs of a transformer by name.</param>
/// <param name="keysOf">A function that returns the merge keys of an object.</param>
/// <param name="rendering">The context of the current build.</param>
internal sealed class Transformers(
    string folder,
    List<Resource> resources,
    Func<string, IEnumerable<Value>> configured,
    Func<Value, MergeKeys> keysOf,
    Rendering rendering
)
{
    private static readonly string[] PodOwners =
    [
        "Deployment",
        "StatefulSet",
        "DaemonSet",
        "ReplicaSet",
        "ReplicationController",
        "Job",
    ];

    /// <summary>The paths of the selectors that receive common labels only if they already exist.</summary>
    private static readonly string[] SchedulingSelectors =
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

    public void Patch(Value entry)
    {
        foreach (var patch in PatchesOf(entry).SelectMany(p => ObjectValues.ObjectsIn(p).DefaultIfEmpty(p)))
        {
            foreach (
                var target in entry["target"].IsNull
                    ? Required(r => r.IsMeantBy(patch), "the patch")
                    : resources.FindAll(r => r.IsSelectedBy(entry["target"]))
            )
            {
                target.Earlier.Add((target.Node.Name, target.Node.Namespace));
                if (rendering.Budget.Walk(patch).Map is not null)
                {
                    Merge(target, patch, entry["options"]);
                }

                // Kustomize stores internal data in the annotations, so a patch can rely on that map existing.
                target.Node.Section("metadata").Section("annotations");
                patch.Items.ForEach(operation => Patches.Apply(rendering.Budget.Walk(target.Node), operation, rendering.Budget));
            }
        }
    }

    public void SetNamespace(Value name)
    {
        foreach (var resource in resources.Where(r => r.Kind == "Namespace" || !KindCatalog.IsClusterWide(r.Kind)))
        {
            resource.Rename(resource.Kind == "Namespace" ? "name" : "namespace", name.Text ?? "");
        }

        Configured("namespace").ForEach(field => field.Set(name));
    }

    public void Affix(string? prefix, string? suffix)
    {
        foreach (var resource in resources.Where(r => r.Kind is not ("Namespace" or "CustomResourceDefinition" or "APIService")))
        {
            resource.Rename("name", prefix + resource.Node.Name + suffix);
        }

        NameReferences.Update(resources, configured("nameReference"));
    }

    public void Label(Value entry)
    {
        var withSelectors = entry["includeSelectors"].Data is true;
        AddPairs(
            entry["pairs"],
            [.. Metadata("labels", withSelectors || entry["includeTemplates"].Data is true), .. BySpecs(entry["fields"].Items)]
        );
        AddPairs(
            entry["pairs"],
            withSelectors ? [.. resources.SelectMany(r => Selectors(r.Node)), .. Configured("commonLabels")] : []
        );
    }

    public void Annotate(Value pairs) => AddPairs(pairs, [.. Metadata("annotations", withTemplates: true)]);

    public void SetReplicas(Value entry)
    {
        var specs = configured("replicas")
            .Append(Value.MapOf(("kind", "Deployment|StatefulSet|ReplicaSet|ReplicationController"), ("path", "spec/replicas")))
            .ToList();
        foreach (
            var resource in Required(
                r => r.IsOrWasCalled(entry["name"].Text) && specs.Exists(r.IsSelectedBy),
                "the entry of 'replicas'"
            )
        )
        {
            Fields
                .BySpec(resource.Node, specs.Find(resource.IsSelectedBy)!["path"].Text ?? "", creates: true)
                .ForEach(field => field.Set(entry["count"].Or(0L)));
        }
    }

    public void SetImage(Value entry)
    {
        var images = Configured("images");
        foreach (var resource in resources.Where(r => r.Kind != "CustomResourceDefinition"))
        {
            resource.VisitMaps(resource.Node, (under, map) =>
                images.AddRange(under is "containers" or "initContainers" ? [Field.InMap(map, "image")] : [])
            );
        }

        var tagSuffix = entry["newTag"].Text is { } tag ? ":" + tag : "";
        var digestSuffix = entry["digest"].Text is { } digest ? "@" + digest : "";
        var version = tagSuffix + digestSuffix;
        foreach (var image in images)
        {
            var text = image.Value.Text ?? "";
            var end = (text + ":").IndexOfAny([':', '@'], text.LastIndexOf('/') + 1);
            if (entry["name"].Text is { } wanted && (text[..end] == wanted || text == wanted))
            {
                image.SetText((entry["newName"].Text ?? text[..end]) + (version.Length > 0 ? version : text[end..]));
            }
        }
    }

    public void Replace(Value entry)
    {
        var replacements = entry["path"].IsNull ? [entry] : ReadReplacements(entry["path"]);
        foreach (var replacement in replacements)
        {
            var value = replacement["sourceValue"].IsNull ? SourceOf(replacement["source"]) : replacement["sourceValue"];
            var places =
                from target in replacement["targets"].Items
                from resource in resources
                where resource.IsSelectedBy(target["select"]) && !target["reject"].Items.Exists(resource.IsSelectedBy)
                from path in target["fieldPaths"].Items.DefaultIfEmpty("metadata.name")
                from field in Fields.ByPath(resource.Node, path.Text ?? "", target["options"]["create"].Data is true)
                select (field, target["options"]);
            foreach (var (field, options) in places)
            {
                field.Set(rendering.Budget.Copy(Replaced(field.Value, value, options)));
            }
        }
    }

    private IEnumerable<Value> ReadReplacements(Value path) =>
        rendering.Documents(rendering.Open(folder, path)).SelectMany(d => d.Map is null ? d.Items : [d]);

    /// <summary>Reads the patches of an entry. On failure, marks the replica count of every possible target as unknown.</summary>
    private List<Value> PatchesOf(Value entry)
    {
        try
        {
            return YamlConversion.Parse(
                !entry["patch"].IsNull || entry.Text?.Contains(": ", StringComparison.Ordinal) == true
                    ? entry["patch"].Or(entry)
                    : TextOf(entry["path"].Or(entry)),
                rendering.Budget
            );
        }
        catch (EvaluationException)
        {
            var open = new Value(null, entry.At) { Unknown = new("a patch that cannot be read may set it") };
            resources
                .FindAll(r => ObjectReader.IsController(r.Kind) && r.IsSelectedBy(entry["target"]))
                .ForEach(r => r.Node.Section("spec").Entries["replicas"] = open);
            throw;
        }
    }

    private Value TextOf(Value path)
    {
        var file = rendering.Open(folder, path);
        return new(file.Text, file.Start);
    }

    /// <summary>Returns the value that a replacement writes to a field. A string field remains a string.</summary>
    private static Value Replaced(Value old, Value value, Value options)
    {
        if (value.Text is not { } text)
        {
            return value;
        }

        if (options["delimiter"].Text is { } delimiter)
        {
            var (parts, index) = ((old.Text ?? "").Split(delimiter), IndexIn(options));
            text = string.Join(delimiter, parts.Take(index).Append(text).Concat(parts.Skip(index + 1)));
        }

        var data = old.Data is string ? text : YamlConversion.Resolve(text, isHelm: false);
        var position = old.At is { } at ? at with { ValueAt = value.At } : value.At;
        return value with { Data = data, At = position };
    }

    private static int IndexIn(Value options) => (int)(options["index"].Data as long? ?? 0);

    private Value SourceOf(Value source)
    {
        var found = Fields.ByPath(
            Required(r => r.IsSelectedBy(source), "the source of the replacement")[0].Node,
            source["fieldPath"].Text ?? "metadata.name"
        );
        var value = rendering
            .Budget.Walk(
                found.FirstOrDefault()?.Value
                    ?? throw new EvaluationException("the source of the replacement has no such field", source.At)
            )
            .Copy();
        return source["options"]["delimiter"].Text is { } delimiter
            ? value with
            {
                Data = value.Text?.Split(delimiter).ElementAtOrDefault(IndexIn(source["options"])),
            }
            : value;
    }

    private List<Resource> Required(Predicate<Resource> isMeant, string what) =>
        resources.FindAll(isMeant) is [_, ..] found ? found : throw new EvaluationException($"no object matches {what}");

    /// <summary>Applies a strategic merge patch. The name and kind are preserved unless the options allow a change.</summary>
    private void Merge(Resource target, Value patch, Value options)
    {
        var node = target.Node;
        var kindSource = options["allowKindChange"].Data is true ? patch : node;
        var nameSource = options["allowNameChange"].Data is true ? patch : node;
        var identity = Value.MapOf(
            ("apiVersion", node["apiVersion"]),
            ("kind", kindSource["kind"]),
            ("metadata", Value.MapOf(("name", nameSource["metadata"]["name"]), ("namespace", node["metadata"]["namespace"])))
        );
        if (Patches.Merge(node, HelmValues.Overlay(patch, identity), keysOf(node)) is { } merged)
        {
            target.Node = merged;
        }
        else
        {
            resources.Remove(target);
        }
    }

    private void AddPairs(Value pairs, List<Field> maps) =>
        maps.ForEach(map => map.Set(HelmValues.Overlay(map.Value, rendering.Budget.Copy(pairs))));

    private IEnumerable<Field> Metadata(string field, bool withTemplates) =>
        from resource in resources
        from owner in withTemplates ? GetMetadataOwnerPaths(resource.Kind) : [""]
        from map in Fields.BySpec(resource.Node, $"{owner}/metadata/{field}", creates: true)
        select map;

    private static string[] GetMetadataOwnerPaths(string kind)
    {
        if (kind == "CronJob")
        {
            return ["", "spec/jobTemplate", "spec/jobTemplate/spec/template"];
        }

        return PodOwners.Contains(kind) ? ["", "spec/template"] : [""];
    }

    private static IEnumerable<Field> Selectors(Value node) =>
        node.ObjectKind switch
        {
            "Service" or "ReplicationController" when node.Group.Length == 0 => Fields.BySpec(
                node,
                "spec/selector",
                creates: true
            ),
            "Deployment" or "StatefulSet" =>
            [
                .. Fields.BySpec(node, "spec/selector/matchLabels", creates: true),
                .. SchedulingSelectors.SelectMany(path => Fields.BySpec(node, path)),
            ],
            "DaemonSet" or "ReplicaSet" or "Job" or "PodDisruptionBudget" => Fields.BySpec(
                node,
                "spec/selector/matchLabels",
                creates: node.ObjectKind.EndsWith("Set", StringComparison.Ordinal)
            ),
            "NetworkPolicy" => new[] { "spec", "spec/ingress/from", "spec/egress/to" }.SelectMany(path =>
                Fields.BySpec(node, path + "/podSelector/matchLabels")
            ),
            _ => [],
        };

    private List<Field> Configured(string transformer) => BySpecs(configured(transformer));

    private List<Field> BySpecs(IEnumerable<Value> specs) =>
        [
            .. specs.SelectMany(spec =>
                resources
                    .Where(r => r.IsSelectedBy(spec))
                    .SelectMany(r => Fields.BySpec(r.Node, spec["path"].Text ?? "", spec["create"].Data is true))
            ),
        ];
}
