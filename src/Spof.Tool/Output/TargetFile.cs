namespace Spof.Tool.Output;

/// <summary>Names of files that hold one deployment target each: <c>shop.opsa.xml</c> becomes <c>shop.compose-shop.opsa.xml</c>.</summary>
internal static class TargetFile
{
    private const string LongExtension = ".opsa.xml";
    private const int MaxName = 80;

    /// <param name="path">The file that was asked for.</param>
    /// <param name="target">The target that it is to hold.</param>
    /// <param name="all">All targets that get a file.</param>
    public static string FileOfTarget(string path, DeploymentTarget target, IReadOnlyList<DeploymentTarget> all)
    {
        var name = NameOf(target);

        // File systems may ignore case, and ids may differ in nothing that a name shows.
        var before = all.TakeWhile(t => t != target)
            .Count(t => string.Equals(NameOf(t), name, StringComparison.OrdinalIgnoreCase));
        var extension = path.EndsWith(LongExtension, StringComparison.OrdinalIgnoreCase)
            ? path[^LongExtension.Length..]
            : Path.GetExtension(path);
        return $"{path[..^extension.Length]}.{name}{(before > 0 ? $"-{before + 1}" : "")}{extension}";
    }

    /// <summary>Ids come from scanned files: nothing of them leads to another folder.</summary>
    private static string NameOf(DeploymentTarget target)
    {
        var name = string.Concat(target.Id.Select(c => char.IsAsciiLetterOrDigit(c) || c == '_' ? c : '-')).Trim('-');
        return name.Length <= MaxName ? name : name[..MaxName];
    }
}
