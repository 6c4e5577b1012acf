namespace Spof.Model;

/// <summary>
/// A catalog file from outside the scanned folder. It describes Kubernetes operators or Terraform modules that the manifests
/// may use.
/// </summary>
/// <param name="Path">The path that messages show.</param>
/// <param name="Text">The JSON text.</param>
/// <param name="Package">The ID of the package that contains the file, or null.</param>
public sealed record ExternalCatalogFile(string Path, string Text, string? Package = null)
{
    /// <summary>The name of a catalog file in a repository.</summary>
    public const string FileName = CatalogFormat.FileName;
}
