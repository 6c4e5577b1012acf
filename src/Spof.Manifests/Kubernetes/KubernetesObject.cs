namespace Spof.Manifests.Kubernetes;

/// <summary>Represents a Kubernetes object in a manifest, together with any other definitions of the same object.</summary>
internal sealed class KubernetesObject(string group, string kind, string ns, string name, YamlNode node, SourcePosition at)
{
    /// <summary>The annotation of an object that no file declares, and that was inferred from the values of a chart.</summary>
    public const string InferredAnnotation = "spof/inferred";

    private List<KubernetesObject>? _variants;
    private Evidence? _evidence;

    /// <summary>The API group, or an empty string for the core group.</summary>
    public string Group { get; } = group;

    public string Kind { get; } = kind;

    /// <summary>The namespace. It is "default" if the manifest specifies none, and empty for cluster-scoped kinds.</summary>
    public string Namespace { get; } = ns;

    public string Name { get; } = name;

    public YamlNode Node { get; } = node;

    /// <summary>The location of the object's <c>kind</c>.</summary>
    public SourcePosition At { get; } = at;

    /// <summary>The logical ID, in the form <c>k8s:namespace/kind/name</c>.</summary>
    public string Id => field ??= NodeId.FormatKubernetesObject(Namespace, Kind, Name);

    public YamlNode? Spec => Node["spec"];

    /// <summary>The later definitions of the same object, ordered by path.</summary>
    public IReadOnlyList<KubernetesObject> Variants => _variants ?? (IReadOnlyList<KubernetesObject>)[];

    public void AddVariant(KubernetesObject other) => (_variants ??= []).Add(other);

    public PremiseBasis Basis => GetAnnotation(InferredAnnotation) is null ? PremiseBasis.Read : PremiseBasis.Guessed;

    public Evidence ToEvidence() => _evidence ??= new(EvidenceLayer.Manifest, At, $"{Kind} {Name}", Basis);

    public string? GetAnnotation(string key) => Node["metadata"]?["annotations"]?[key]?.Text;
}
