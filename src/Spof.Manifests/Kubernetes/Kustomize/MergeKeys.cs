using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Kustomize;

/// <summary>Provides the key by which a strategic merge patch matches list items at a location in an object.</summary>
/// <remarks>A list without a merge key is replaced.</remarks>
internal abstract record MergeKeys
{
    /// <summary>Gets the merge keys of the built-in Kubernetes API, applied to any kind.</summary>
    public static MergeKeys Usual { get; } = new ByField(null);

    /// <summary>Returns the default merge keys of an object. Kustomize has none for custom resources.</summary>
    public static MergeKeys Of(Value item) =>
        !item.Group.Contains('.')
        || (item.Group.EndsWith(".k8s.io", StringComparison.Ordinal) && item.Group != "gateway.networking.k8s.io")
            ? Usual
            : new BySchema(Value.Null, Value.Null);

    /// <summary>Returns the merge keys from an OpenAPI schema, which replaces the defaults even for built-in kinds.</summary>
    public static MergeKeys Of(Value item, Value schema) =>
        new BySchema(
            schema["definitions"],
            schema["definitions"]
                .Entries.Values.FirstOrDefault(
                    type =>
                        type["x-kubernetes-group-version-kind"]
                            .Items.Exists(id => id.ObjectKind == item.ObjectKind && (id["group"].Text ?? "") == item.Group),
                    Value.Null
                )
        );

    public abstract MergeKeys Below(string field);

    /// <summary>Returns the merge keys that apply inside the items of this list.</summary>
    public abstract MergeKeys OfItems();

    public abstract string? KeyOf(List<Value> items);

    private sealed record ByField(string? Field) : MergeKeys
    {
        public override MergeKeys Below(string field) => new ByField(field);

        public override MergeKeys OfItems() => Usual;

        public override string? KeyOf(List<Value> items) =>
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

    private sealed record BySchema(Value Definitions, Value Type) : MergeKeys
    {
        private Value Resolved => Type["$ref"].Text is { } reference ? Definitions[reference.Split('/')[^1]] : Type;

        public override MergeKeys Below(string field) =>
            this with
            {
                Type = Resolved["properties"][field].Or(Resolved["additionalProperties"]),
            };

        public override MergeKeys OfItems() => this with { Type = Resolved["items"] };

        public override string? KeyOf(List<Value> items) =>
            Resolved["x-kubernetes-patch-strategy"].Text?.Split(',').Contains("merge") == true
                ? Resolved["x-kubernetes-patch-merge-key"].Text
                : null;
    }
}
