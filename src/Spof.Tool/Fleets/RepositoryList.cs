using System.Globalization;

namespace Spof.Tool.Fleets;

/// <summary>One repository of a fleet.</summary>
/// <param name="Name">What it is called among the others.</param>
/// <param name="Source">Full path of a folder, or an address that git clones.</param>
/// <param name="Size">In any unit; the split gives each shard about the same.</param>
internal sealed record ListedRepository(string Name, string Source, long Size)
{
    /// <summary>True for a URL, and for <c>user@host:path</c>.</summary>
    public bool IsRemote => IsAddress(Source);

    public static bool IsAddress(string source) =>
        source.Contains("://", StringComparison.Ordinal)
        || source.Split('/')[0].Split(':') is [var host, _, ..] && host.Contains('@');
}

/// <summary>Reads a list of repositories: one a line, as <c>source[,name[,size]]</c>.</summary>
internal static class RepositoryList
{
    /// <param name="path">The file; folders in it are relative to it.</param>
    /// <exception cref="SettingsException">A line is wrong, or two have one name.</exception>
    /// <exception cref="UserError">The file does not exist, or names none.</exception>
    public static List<ListedRepository> Read(string path)
    {
        var lines = File.Exists(path)
            ? File.ReadAllLines(NamedPath.Check(path))
            : throw new UserError($"--repos: '{path}' does not exist.");
        var (all, names) = (new List<ListedRepository>(), new HashSet<string>(StringComparer.OrdinalIgnoreCase));
        foreach (var (number, line) in lines.Index().Where(l => l.Item.Trim() is not ("" or ['#', ..])))
        {
            var (at, cells) = (
                new SourcePosition(path, number + 1),
                Array.ConvertAll(line.Split(','), cell => cell.Trim().Trim('"'))
            );
            if (all.Count == 0 && cells is ["source", "name", ..])
            {
                continue;
            }

            var source = ListedRepository.IsAddress(cells[0])
                ? cells[0]
                : Path.TrimEndingDirectorySeparator(Path.GetFullPath(cells[0], Path.GetDirectoryName(Path.GetFullPath(path))!));
            var name = cells is [_, { Length: > 0 } given, ..] ? given : NameOf(source);
            var size = 1L;
            var problem =
                cells.Length > 3
                || (
                    cells is [_, _, { Length: > 0 } written]
                    && !long.TryParse(written, NumberStyles.None, CultureInfo.InvariantCulture, out size)
                )
                    ? "a line must be 'source', 'source,name' or 'source,name,size', where size is a whole number"
                : Uri.TryCreate(source, UriKind.Absolute, out var address)
                && address is { Scheme: "http" or "https", UserInfo.Length: > 0 }
                    ? "a URL must not contain a user, password or token, because the process list would show it; use a Git credential helper"
                : !FragmentHead.IsRepositoryName(name)
                    ? "a name can contain only letters, digits, '.', '-', '_' and '/'; add a valid name after a comma"
                : !names.Add(name) ? $"the name '{name}' is already used; add a unique name after a comma"
                : null;
            all.Add(
                problem is null ? new(name, source, Math.Clamp(size, 1, int.MaxValue)) : throw new SettingsException(at, problem)
            );
        }

        return all.Count > 0 ? all : throw new UserError($"--repos: '{path}' does not list any repository.");
    }

    /// <summary>The last part of a path or an address.</summary>
    public static string NameOf(string source) =>
        source.TrimEnd('/', '\\').Split('/', '\\', ':')[^1] is var last && last.EndsWith(".git", StringComparison.Ordinal)
            ? last[..^".git".Length]
            : last;
}
