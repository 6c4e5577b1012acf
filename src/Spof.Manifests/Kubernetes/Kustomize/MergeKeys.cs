using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Provides the key by which a strategic merge patch matches list items at a location in an object.</summary>
/// <remarks>A list without a merge key is replaced.</remarks>
internal abstract record MergeKeys
{
    /// <summary>Gets the merge keys of the built-in Kubernetes API, applied to any kind.</summary>
    public static MergeKeys BuiltIn { get; } = new BuiltInMergeKeys(null);

    /// <summary>Returns the default merge keys of an object. Kustomize has none for custom resources.</summary>
    public static MergeKeys GetForObject(Value item)
    {
        var group = item.Group;
        var isBuiltInGroup =
            !group.Contains('.') || (group.EndsWith(".k8s.io", StringComparison.Ordinal) && group != "gateway.networking.k8s.io");
        return isBuiltInGroup ? BuiltIn : new SchemaMergeKeys(Value.Null, Value.Null);
    }

    /// <summary>Returns the merge keys from an OpenAPI schema, which replaces the defaults even for built-in kinds.</summary>
    public static MergeKeys GetForObject(Value item, Value schema)
    {
        var definitions = schema["definitions"];
        return new SchemaMergeKeys(definitions, definitions.Entries.Values.FirstOrDefault(DescribesItem, Value.Null));

        bool DescribesItem(Value type) =>
            type["x-kubernetes-group-version-kind"]
                .Items.Exists(id => id.ObjectKind == item.ObjectKind && (id["group"].Text ?? "") == item.Group);
    }

    public abstract MergeKeys GetFieldKeys(string field);

    /// <summary>Returns the merge keys that apply inside the items of this list.</summary>
    public abstract MergeKeys GetItemKeys();

    public abstract string? GetListMergeKey(List<Value> items);

    private sealed record BuiltInMergeKeys(string? Field) : MergeKeys
    {
        public override MergeKeys GetFieldKeys(string field) => new BuiltInMergeKeys(field);

        public override MergeKeys GetItemKeys() => BuiltIn;

        public override string? GetListMergeKey(List<Value> items) =>
            Field switch
            {
                "containers"
                or "initContainers"
                or "ephemeralContainers"
                or "env"
                or "volumes"
                or "imagePullSecrets"
                or "secrets"
                or "webhooks" => "name",
                "volumeMounts" => "mountPath",
                "volumeDevices" => "devicePath",
                "hostAliases" => "ip",
                "topologySpreadConstraints" => "topologyKey",
                "ports" => items.Exists(i => !i["containerPort"].IsNull) ? "containerPort" : "port",
                _ => null,
            };
    }

    private sealed record SchemaMergeKeys(Value Definitions, Value Type) : MergeKeys
    {
        private Value ResolvedType => Type["$ref"].Text is { } reference ? Definitions[reference.Split('/')[^1]] : Type;

        public override MergeKeys GetFieldKeys(string field) =>
            this with
            {
                Type = ResolvedType["properties"][field].DefaultIfNull(ResolvedType["additionalProperties"]),
            };

        public override MergeKeys GetItemKeys() => this with { Type = ResolvedType["items"] };

        public override string? GetListMergeKey(List<Value> items) =>
            ResolvedType["x-kubernetes-patch-strategy"].Text?.Split(',').Contains("merge") == true
                ? ResolvedType["x-kubernetes-patch-merge-key"].Text
                : null;
    }
}
