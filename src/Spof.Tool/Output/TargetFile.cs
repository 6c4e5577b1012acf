namespace Spof.Tool.Output;

/// <summary>
/// Builds file names for outputs with one deployment target per file: <c>shop.opsa.xml</c> becomes
/// <c>shop.compose-shop.opsa.xml</c>.
/// </summary>
internal static class TargetFile
{
    private const string LongExtension = ".opsa.xml";
    private const int MaxName = 80;

    /// <summary>Returns the path of the output file for one deployment target.</summary>
    /// <param name="path">The path that the user requested.</param>
    /// <param name="target">The target that the file describes.</param>
    /// <param name="all">All targets that get a file.</param>
    public static string FileOfTarget(string path, DeploymentTarget target, IReadOnlyList<DeploymentTarget> all)
    {
        var name = NameOf(target);

        // Names can collide, because file systems may ignore case and different IDs may be sanitized to the same name.
        var before = all.TakeWhile(t => t != target)
            .Count(t => string.Equals(NameOf(t), name, StringComparison.OrdinalIgnoreCase));
        var extension = path.EndsWith(LongExtension, StringComparison.OrdinalIgnoreCase)
            ? path[^LongExtension.Length..]
            : Path.GetExtension(path);
        return $"{path[..^extension.Length]}.{name}{(before > 0 ? $"-{before + 1}" : "")}{extension}";
    }

    /// <summary>
    /// Converts a target ID to a safe file name. IDs come from scanned files and must not allow path traversal.
    /// </summary>
    private static string NameOf(DeploymentTarget target)
    {
        var name = string.Concat(target.Id.Select(c => char.IsAsciiLetterOrDigit(c) || c == '_' ? c : '-')).Trim('-');
        return name.Length <= MaxName ? name : name[..MaxName];
    }
}
