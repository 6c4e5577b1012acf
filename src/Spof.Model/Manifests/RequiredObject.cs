namespace Spof.Model;

/// <summary>A Kubernetes object without which a pod does not start: a Secret, a ConfigMap or a PersistentVolumeClaim.</summary>
/// <param name="Name">The kind and name of the object, such as "Secret orders-db".</param>
/// <param name="IsDeclared">True if a scanned manifest declares the object.</param>
/// <param name="MissingKey">A key that the pod requires and the declared object lacks; otherwise null.</param>
/// <param name="At">The location of the reference.</param>
public sealed record RequiredObject(string Name, bool IsDeclared, string? MissingKey, SourcePosition At)
{
    /// <summary>
    /// Describes the missing key or object, such as "key 'url' of Secret orders-db"; null if nothing is missing.
    /// </summary>
    public string? DescribeMissing()
    {
        if (MissingKey is not null)
        {
            return $"key '{MissingKey}' of {Name}";
        }

        return IsDeclared ? null : Name;
    }
}
