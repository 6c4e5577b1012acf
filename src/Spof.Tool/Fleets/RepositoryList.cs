using System.Globalization;

namespace Spof.Tool.Fleets;

/// <summary>One repository of a fleet, the list of repositories that <c>spof fleet</c> scans together.</summary>
/// <param name="Name">The unique name of the repository in the fleet.</param>
/// <param name="Source">The full path of a folder, or a Git URL to clone.</param>
/// <param name="Size">The relative size, in any unit. It is used to balance the shards.</param>
internal sealed record ListedRepository(string Name, string Source, long Size)
{
    /// <summary>True for a URL, and for <c>user@host:path</c>.</summary>
    public bool IsRemote => IsGitUrl(Source);

    public static bool IsGitUrl(string source) =>
        source.Contains("://", StringComparison.Ordinal)
        || source.Split('/')[0].Split(':') is [var host, _, ..] && host.Contains('@');
}

/// <summary>Reads a list of repositories with one <c>source[,name[,size]]</c> entry per line.</summary>
internal static class RepositoryList
{
    /// <summary>Reads the repositories in a list file. Blank lines, comments and a header row are skipped.</summary>
    /// <param name="path">The list file. Relative folders in it are resolved against its location.</param>
    /// <exception cref="SettingsException">A line is invalid, or two repositories have the same name.</exception>
    /// <exception cref="UserError">The file does not exist or lists no repository.</exception>
    public static List<ListedRepository> Read(string path)
    {
        var lines = File.Exists(path)
            ? File.ReadAllLines(CommandLinePath.Validate(path))
            : throw new UserError($"--repos: '{path}' does not exist.");
        var repositories = new List<ListedRepository>();
        var names = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        foreach (var (index, line) in lines.Index())
        {
            if (line.Trim() is "" or ['#', ..])
            {
                continue;
            }

            var position = new SourcePosition(path, index + 1);
            var cells = Array.ConvertAll(line.Split(','), cell => cell.Trim().Trim('"'));
            var isHeaderRow = repositories.Count == 0 && cells is ["source", "name", ..];
            if (isHeaderRow)
            {
                continue;
            }

            var source = ListedRepository.IsGitUrl(cells[0])
                ? cells[0]
                : Path.TrimEndingDirectorySeparator(Path.GetFullPath(cells[0], Path.GetDirectoryName(Path.GetFullPath(path))!));
            var name = cells is [_, { Length: > 0 } configuredName, ..] ? configuredName : GetRepositoryName(source);
            var size = 1L;
            var hasInvalidSize =
                cells is [_, _, { Length: > 0 } sizeText]
                && !long.TryParse(sizeText, NumberStyles.None, CultureInfo.InvariantCulture, out size);
            if (cells.Length > 3 || hasInvalidSize)
            {
                throw new SettingsException(
                    position,
                    "a line must be 'source', 'source,name' or 'source,name,size', where size is a whole number"
                );
            }

            if (
                Uri.TryCreate(source, UriKind.Absolute, out var address)
                && address is { Scheme: "http" or "https", UserInfo.Length: > 0 }
            )
            {
                throw new SettingsException(
                    position,
                    "a URL must not contain a user, password or token, because the process list would show it; use a Git credential helper"
                );
            }

            if (!FragmentHeader.IsValidRepositoryName(name))
            {
                throw new SettingsException(
                    position,
                    "a name can contain only letters, digits, '.', '-', '_' and '/'; add a valid name after a comma"
                );
            }

            if (!names.Add(name))
            {
                throw new SettingsException(position, $"the name '{name}' is already used; add a unique name after a comma");
            }

            repositories.Add(new(name, source, Math.Clamp(size, 1, int.MaxValue)));
        }

        return repositories.Count > 0 ? repositories : throw new UserError($"--repos: '{path}' does not list any repository.");
    }

    /// <summary>Returns the last segment of a path or Git URL, without a <c>.git</c> suffix.</summary>
    public static string GetRepositoryName(string source)
    {
        var lastSegment = source.TrimEnd('/', '\\').Split('/', '\\', ':')[^1];
        return lastSegment.EndsWith(".git", StringComparison.Ordinal) ? lastSegment[..^".git".Length] : lastSegment;
    }
}
