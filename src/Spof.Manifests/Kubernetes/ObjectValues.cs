using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>Values that are objects of Kubernetes.</summary>
internal static class ObjectValues
{
    extension(Value item)
    {
        public string Group => KindCatalog.GroupOf(item["apiVersion"].Text ?? "");

        public string ObjectKind => item["kind"].Text ?? "";

        public string Name => item["metadata"]["name"].Text ?? "";

        public string Namespace => item["metadata"]["namespace"].Text is { Length: > 0 } stated ? stated : "default";
    }

    /// <summary>The items of a list; any other object itself.</summary>
    public static IEnumerable<Value> ObjectsIn(Value document) =>
        document.ObjectKind.EndsWith("List", StringComparison.Ordinal) && document.Entries.ContainsKey("items")
            ? document["items"].Items.SelectMany(ObjectsIn)
        : document.ObjectKind.Length > 0 ? [document]
        : [];

    /// <summary>The objects, of which those that name no namespace get the one that they are installed in.</summary>
    public static List<Value> InNamespace(IEnumerable<Value> objects, string? ns)
    {
        var all = objects.ToList();
        all.FindAll(o => ns is not null && string.IsNullOrEmpty(o["metadata"]["namespace"].Text))
            .ForEach(o => o.Section("metadata").Entries["namespace"] = ns);
        return all;
    }
}
