using System.Text.RegularExpressions;
using Spof.Model;

namespace Spof.Files;

/// <summary>Recognizes the symbolic links that hide a part of the deployment, because they cannot be followed.</summary>
internal static partial class BrokenLinks
{
    /// <summary>The length of "..". The copy of a partial clone has shorter placeholders, which must not be read.</summary>
    private const int MinTargetLength = 2;

    /// <summary>The size in bytes above which a file is not taken for the text of a link.</summary>
    private const int MaxTargetLength = 260;

    [GeneratedRegex(@"\A(?!//)[\w./@+~ -]*[\w/.]\z")]
    private static partial Regex PathText { get; }

    /// <summary>Returns true if a link may stand for a deployment file, or for a folder of the checkout.</summary>
    /// <param name="root">The scanned tree.</param>
    /// <param name="link">The full path of the link.</param>
    public static bool MayHideDeployment(ScanRoot root, string link)
    {
        if (InputFileNames.IsDeployment(link))
        {
            return true;
        }

        var mayBeFolder = Directory.Exists(link) || (!Path.HasExtension(link) && !HasTarget(link));
        return mayBeFolder && !IgnoredFiles.Current.Contains(root.GetRelativePath(link));
    }

    /// <summary>
    /// Returns the gap for a link whose target does not exist, or that was checked out as a file with the text of its target, as
    /// Git for Windows does by default. Returns null for any other file.
    /// </summary>
    /// <param name="root">The scanned tree.</param>
    /// <param name="path">The full path of a file.</param>
    public static Gap? FindGap(ScanRoot root, string path)
    {
        if (Path.HasExtension(path) && !InputFileNames.IsDeployment(path))
        {
            return null;
        }

        var file = new FileInfo(path);
        var reason = file.LinkTarget switch
        {
            null when IsLinkText(file) => "The file is a link that was checked out as text. Clone with core.symlinks=true.",
            not null when !HasTarget(path) && MayHideDeployment(root, path) => "The target of the link does not exist.",
            _ => null,
        };
        return reason is null ? null : Gap.CreateForMissingInput(root.GetRelativePath(path), reason);
    }

    private static bool HasTarget(string link) =>
        SymbolicLinkResolver.Resolve(link) is { } target && new FileInfo(target).LinkTarget is null && Path.Exists(target);

    /// <remarks>No deployment format allows a bare path as its content, and Git ends the text of a link without a line break.</remarks>
    private static bool IsLinkText(FileInfo file)
    {
        try
        {
            if (
                file.Length is < MinTargetLength or > MaxTargetLength
                || RegularFile.ReadText(file.FullName) is var text && !PathText.IsMatch(text)
            )
            {
                return false;
            }

            var isFileName = !text.Contains(' ', StringComparison.Ordinal) && InputFileNames.IsDeployment(text);
            return isFileName
                || text.StartsWith("../", StringComparison.Ordinal)
                || Path.Exists(Path.Combine(file.DirectoryName!, text));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            // The reader that needs the file reports this.
            return false;
        }
    }
}
