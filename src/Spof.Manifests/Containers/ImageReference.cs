namespace Spof.Manifests.Containers;

/// <summary>Provides operations on container image references.</summary>
internal static class ImageReference
{
    /// <summary>
    /// Removes credentials from a reference such as <c>user:password@registry/app</c>. No runtime accepts this form, but it
    /// occurs in manifests. A digest (<c>app@sha256:…</c>) is preserved.
    /// </summary>
    public static string RemoveCredentials(string image)
    {
        var digest = image.IndexOf("@sha256:", StringComparison.Ordinal);
        var atSignIndex = image.AsSpan(0, digest < 0 ? image.Length : digest).LastIndexOf('@');
        return image[(atSignIndex + 1)..];
    }
}
