using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>Indexes the Kubernetes objects of a deployment target by kind and by name.</summary>
internal sealed class KubernetesObjectSet
{
    private readonly Dictionary<string, List<KubernetesObject>> _byKind = new(StringComparer.Ordinal);
    private readonly Dictionary<(string, string, string), KubernetesObject> _byName = [];
    private readonly HashSet<(string Namespace, string Name)> _createdSecrets;
    private readonly Scanning.ManifestScanContext _scanContext;

    public KubernetesObjectSet(IReadOnlyList<KubernetesObject> objects, Scanning.ManifestScanContext scanContext)
    {
        _scanContext = scanContext;
        All = objects;
        foreach (var item in objects)
        {
            _byName.TryAdd((item.Kind, item.Namespace, item.Name), item);
            _byKind.GetOrAddNew(item.Kind).Add(item);
        }

        _createdSecrets =
        [
            .. GetByKind("ExternalSecret").Select(o => (o.Namespace, o.Spec?.Find("target", "name")?.Text ?? o.Name)),
            .. GetByKind("SealedSecret").Select(o => (o.Namespace, o.Name)),
        ];
    }

    /// <summary>All objects, ordered by path and position.</summary>
    public IReadOnlyList<KubernetesObject> All { get; }

    /// <summary>The catalog of operators whose custom resources are supported.</summary>
    public OperatorCatalog Operators => _scanContext.Models.Operators;

    public IReadOnlyList<KubernetesObject> GetByKind(string kind) => _byKind.TryGetValue(kind, out var found) ? found : [];

    /// <summary>Reads each object separately, so that an internal error affects only that object.</summary>
    public void ReadEach(IEnumerable<KubernetesObject> objects, Action<KubernetesObject> read)
    {
        foreach (var item in objects)
        {
            _scanContext.RunIsolated(item.At, "reading a Kubernetes object", () => read(item));
        }
    }

    /// <summary>Determines whether an ExternalSecret or SealedSecret generates a Secret. Its values are unknown.</summary>
    public bool IsGeneratedSecret(string ns, string name) => _createdSecrets.Contains((ns, name));

    /// <summary>Returns the object with a <see cref="KubernetesObject.Id"/>, or null.</summary>
    public KubernetesObject? FindById(string id) =>
        id.Split([':', '/'], 4) is ["k8s", var ns, var kind, var name] ? Find(kind, ns, name) : null;

    public KubernetesObject? Find(string kind, string ns, string name) => _byName.GetValueOrDefault((kind, ns, name));
}
