namespace Spof.Manifests.Kubernetes;

/// <summary>Recognizes the files that teams keep out of Git, so that a missing one is not invalid input.</summary>
internal static class SecretFiles
{
    /// <summary>Returns true if the file or its folder has a conventional name for secrets.</summary>
    public static bool HasConventionalName(string path)
    {
        var name = Path.GetFileName(path);
        var folder = Path.GetFileName(Path.GetDirectoryName(path) ?? "").TrimStart('.');
        return name.Contains("secret", StringComparison.OrdinalIgnoreCase)
            || name.StartsWith(".env", StringComparison.Ordinal)
            || folder.Equals("secrets", StringComparison.OrdinalIgnoreCase);
    }
}
