using Spof.Files;

namespace Spof.Tool;

/// <summary>
/// Checks the paths that a command line names. Such a path can be anywhere. But a pipeline names it before a pull request decides what is
/// there, so a link inside a repository must not lead it out of that repository.
/// </summary>
internal static class NamedPath
{
    /// <summary>Returns the full path if no link leads it out of a Git working tree or out of the scanned root.</summary>
    /// <param name="path">A file or folder, which does not have to exist.</param>
    /// <param name="root">The scanned root, which need not be a Git working tree; null for none.</param>
    /// <exception cref="UserError">A link leads out, or into a folder such as <c>.git</c>.</exception>
    public static string Check(string path, string? root = null)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        for (var folder = Path.GetDirectoryName(full); folder is not null; folder = Path.GetDirectoryName(folder))
        {
            var isRepository = ScanRoot.PathComparer.Equals(folder, root) || Path.Exists(Path.Join(folder, ".git"));
            if (isRepository && new ScanRoot(folder).IsEscapedBy(full))
            {
                throw new UserError(
                    $"A symbolic link leads '{path}' outside the scanned files of '{folder}'. Remove the link, or use the path of its target."
                );
            }
        }

        return full;
    }
}
