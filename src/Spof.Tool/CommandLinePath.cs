using Spof.Files;

namespace Spof.Tool;

/// <summary>
/// Validates paths from the command line. Such a path can be anywhere. However, a CI pipeline fixes the path while a pull request
/// controls the files, so a symbolic link inside a repository must not redirect the path outside that repository.
/// </summary>
internal static class CommandLinePath
{
    /// <summary>Returns the full path, unless a link redirects it outside a Git working tree or the scanned root.</summary>
    /// <param name="path">A file or folder, which does not have to exist.</param>
    /// <param name="root">The scanned root, which need not be a Git working tree; null for none.</param>
    /// <exception cref="UserError">A link points outside, or into a folder such as <c>.git</c>.</exception>
    public static string Validate(string path, string? root = null)
    {
        var full = Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));
        for (var folder = Path.GetDirectoryName(full); folder is not null; folder = Path.GetDirectoryName(folder))
        {
            var isRepository = ScanRoot.PathComparer.Equals(folder, root) || Path.Exists(Path.Join(folder, ".git"));
            if (isRepository && new ScanRoot(folder).IsEscapingLink(full))
            {
                throw new UserError(
                    $"A symbolic link leads '{path}' outside the scanned files of '{folder}'. Remove the link, or use the path of its target."
                );
            }
        }

        return full;
    }
}
