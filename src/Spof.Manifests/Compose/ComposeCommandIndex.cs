using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>
/// Finds the commands in the repository's scripts that start Compose files. Files in one folder that are started under the same
/// project name, or without one, share a network, even if separate commands start them.
/// </summary>
internal sealed class ComposeCommandIndex
{
    private static readonly string[] ComposeCommandPrefixes =
    [
        "docker compose ",
        "docker-compose ",
        "podman-compose ",
        "podman compose ",
        "docker stack deploy ",
    ];
    private static readonly string[] FileOptions = ["-f", "--file", "-c", "--compose-file"];
    private static readonly string[] ProjectOptions = ["-p", "--project-name"];

    private readonly Lazy<List<(string Project, List<string> Files)>> _commands;
    private readonly Lazy<ILookup<string, string>> _projectNamesByFile;

    public ComposeCommandIndex(ScannedFiles files)
    {
        _commands = new(() => [.. ReadCommands(files)]);
        _projectNamesByFile = new(() =>
            _commands
                .Value.SelectMany(c => c.Files, (c, file) => (file, c.Project))
                .Distinct()
                .ToLookup(p => p.file, p => p.Project, StringComparer.Ordinal)
        );
    }

    /// <summary>
    /// Returns the files of a command that names this file last, as in <c>-f base.yml -f this.yml</c>, or null if there is none.
    /// </summary>
    public IReadOnlyList<string>? FindFileListEndingWith(string path) =>
        _commands.Value.Find(c => c.Files.Count > 1 && c.Files[^1] == path).Files;

    /// <summary>Returns the distinct file lists of the commands that merge files from several folders.</summary>
    public IEnumerable<IReadOnlyList<string>> GetCrossFolderFileLists() =>
        _commands
            .Value.Select(c => c.Files)
            .Where(f => f.Select(RepositoryPath.GetFolder).Distinct(StringComparer.Ordinal).Skip(1).Any())
            .DistinctBy(f => string.Join('\n', f));

    /// <summary>Determines whether scripts start both files under the same project name.</summary>
    public bool AreStartedTogether(string firstPath, string secondPath) =>
        _projectNamesByFile.Value[firstPath].Intersect(_projectNamesByFile.Value[secondPath], StringComparer.Ordinal).Any();

    private static IEnumerable<(string, List<string>)> ReadCommands(ScannedFiles files)
    {
        var scriptPaths = files.Paths.Where(p =>
            ScriptCommandParser.IsScript(RepositoryPath.GetFileName(p)) || ScriptCommandParser.IsPipeline(p)
        );
        foreach (var path in scriptPaths)
        {
            if (
                files.Open(path) is not { } script
                || !Array.Exists(ComposeCommandPrefixes, p => script.Text.Contains(p, StringComparison.Ordinal))
            )
            {
                continue;
            }

            foreach (var command in ScriptCommandParser.ReadCommands(script))
            {
                var words = command.Text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
                var isStartCommand =
                    Array.Exists(ComposeCommandPrefixes, p => command.Text.StartsWith(p, StringComparison.Ordinal))
                    && words.Any(w => w is "up" or "start" or "create" or "run" or "deploy");
                if (!isStartCommand)
                {
                    continue;
                }

                var composeFiles = GetOptionValues(words, FileOptions)
                    .Select(v => ResolveFileArgument(v, script.Folder, files))
                    .OfType<string>()
                    .ToList();
                if (composeFiles.Count > 0)
                {
                    yield return (GetOptionValues(words, ProjectOptions).FirstOrDefault() ?? "", composeFiles);
                }
            }
        }
    }

    private static IEnumerable<string> GetOptionValues(string[] words, string[] options)
    {
        for (var i = 0; i < words.Length; i++)
        {
            if (options.Contains(words[i]) && i + 1 < words.Length)
            {
                yield return words[++i].Trim('"', '\'');
            }
            else if (Array.Find(options, o => words[i].StartsWith(o + "=", StringComparison.Ordinal)) is { } option)
            {
                yield return words[i][(option.Length + 1)..].Trim('"', '\'');
            }
        }
    }

    /// <summary>
    /// Resolves a file argument against the script's folder, and then against the root, which is the working directory in CI. A
    /// leading variable is assumed to hold the script's folder.
    /// </summary>
    private static string? ResolveFileArgument(string argument, string folder, ScannedFiles files)
    {
        var path =
            argument.StartsWith('$') && argument.IndexOf('/', StringComparison.Ordinal) is > 0 and var slash
                ? argument[(slash + 1)..]
                : argument;
        return new[] { files.Resolve(folder, path), files.Resolve("", path) }.FirstOrDefault(p =>
            p is not null && files.Contains(p)
        );
    }
}
