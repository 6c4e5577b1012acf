using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes;

/// <summary>Provides helpers for evaluated values that represent Kubernetes objects.</summary>
internal static class KubernetesValueExtensions
{
    extension(Value item)
    {
        public string Group => KubernetesKindCatalog.GetApiGroup(item["apiVersion"].Text ?? "");

        public string ObjectKind => item["kind"].Text ?? "";

        public string Name => item["metadata"]["name"].Text ?? "";

        public string Namespace =>
            item["metadata"]["namespace"].Text is { Length: > 0 } declaredNamespace ? declaredNamespace : "default";
    }

    /// <summary>Returns the items of a List recursively, the document itself if it is another object, or else nothing.</summary>
    public static IEnumerable<Value> EnumerateObjects(Value document)
    {
        if (document.ObjectKind.EndsWith("List", StringComparison.Ordinal) && document.Entries.ContainsKey("items"))
        {
            return document["items"].Items.SelectMany(EnumerateObjects);
        }

        return document.ObjectKind.Length > 0 ? [document] : [];
    }

    /// <summary>Sets the namespace, in place, on the objects that specify none, and returns all objects.</summary>
    public static List<Value> ApplyDefaultNamespace(IEnumerable<Value> objects, string? ns)
    {
        var all = objects.ToList();
        var objectsWithoutNamespace = all.FindAll(o => ns is not null && string.IsNullOrEmpty(o["metadata"]["namespace"].Text));
        foreach (var item in objectsWithoutNamespace)
        {
            item.GetOrCreateMap("metadata").Entries["namespace"] = ns;
        }
        return all;
    }
}
