namespace Spof.Tool.Output;

/// <summary>
/// Builds file names for outputs with one deployment target per file: <c>shop.opsa.xml</c> becomes
/// <c>shop.compose-shop.opsa.xml</c>.
/// </summary>
internal static class PerTargetFileNames
{
    private const string OpenPsaExtension = ".opsa.xml";
    private const int MaxTargetNameLength = 80;

    /// <summary>Returns the path of the output file for one deployment target.</summary>
    /// <param name="path">The path that the user requested.</param>
    /// <param name="target">The target that the file describes.</param>
    /// <param name="all">All targets that get a file.</param>
    public static string GetPathForTarget(string path, DeploymentTarget target, IReadOnlyList<DeploymentTarget> all)
    {
        var name = GetSafeFileName(target);

        // Names can collide, because file systems may ignore case and different IDs may be sanitized to the same name.
        var collisionCount = all.TakeWhile(t => t != target)
            .Count(t => string.Equals(GetSafeFileName(t), name, StringComparison.OrdinalIgnoreCase));
        var extension = path.EndsWith(OpenPsaExtension, StringComparison.OrdinalIgnoreCase)
            ? path[^OpenPsaExtension.Length..]
            : Path.GetExtension(path);
        var collisionSuffix = collisionCount > 0 ? $"-{collisionCount + 1}" : "";
        return $"{path[..^extension.Length]}.{name}{collisionSuffix}{extension}";
    }

    /// <summary>
    /// Converts a target ID to a safe file name. IDs come from scanned files and must not allow path traversal.
    /// </summary>
    private static string GetSafeFileName(DeploymentTarget target)
    {
        var name = string.Concat(target.Id.Select(c => char.IsAsciiLetterOrDigit(c) || c == '_' ? c : '-')).Trim('-');
        return name.Length <= MaxTargetNameLength ? name : name[..MaxTargetNameLength];
    }
}
