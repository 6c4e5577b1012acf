using System.IO.Enumeration;
using System.Text.RegularExpressions;
using Spof.Files;

namespace Spof.Tool.Checkouts;

/// <summary>
/// Applies the ignore files of a repository that Git does not answer for. It errs on the side of ignoring: it knows neither
/// exceptions with '!' nor which files are tracked, and a wildcard also matches a slash.
/// </summary>
internal static partial class IgnoreFiles
{
    [GeneratedRegex(@"\[[^\]]+\]")]
    private static partial Regex CharacterClass { get; }

    /// <summary>Returns the full paths of the ignored files and folders.</summary>
    public static IEnumerable<string> ListMatches(string repository) =>
        ListMatches(repository, [.. ReadPatterns(repository, Path.Join(".git", "info", "exclude"))]);

    private static IEnumerable<string> ListMatches(string folder, Pattern[] inherited)
    {
        Pattern[] patterns = [.. inherited, .. ReadPatterns(folder, ".gitignore")];
        var entries = new DirectoryInfo(folder).EnumerateFileSystemInfos("*", new EnumerationOptions { AttributesToSkip = 0 });
        return entries
            .Where(entry => !ToolFolderClassifier.IsAlwaysIgnored(entry.Name))
            .SelectMany(entry =>
                entry switch
                {
                    _ when Array.Exists(patterns, pattern => pattern.Matches(entry)) => [entry.FullName],
                    DirectoryInfo { LinkTarget: null } => ListMatches(entry.FullName, patterns),
                    _ => [],
                }
            );
    }

    private static IEnumerable<Pattern> ReadPatterns(string folder, string file) =>
        from line in WorkingTree.ReadTextOrEmpty(Path.Join(folder, file)).Split('\n', StringSplitOptions.TrimEntries)
        where line is not ("" or ['#' or '!', ..])
        select new Pattern(folder, line);

    private sealed class Pattern(string folder, string line)
    {
        private readonly bool _isAnchored = line.TrimEnd('/').Contains('/', StringComparison.Ordinal);
        private readonly string _wildcards = CharacterClass.Replace(
            line.Replace("**/", "*", StringComparison.Ordinal).Trim('/'),
            "?"
        );

        public bool Matches(FileSystemInfo entry) =>
            (entry is DirectoryInfo || !line.EndsWith('/'))
            && FileSystemName.MatchesSimpleExpression(
                _wildcards,
                _isAnchored ? entry.FullName[folder.Length..].Replace('\\', '/').TrimStart('/') : entry.Name
            );
    }
}
