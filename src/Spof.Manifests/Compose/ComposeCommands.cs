using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>
/// Which Compose files the scripts of the repository start, and how. Files of one folder that are started with one name of a project, or
/// without any, share its network, whether one command names them or several do.
/// </summary>
internal sealed class ComposeCommands
{
    private static readonly string[] Programs =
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
    private readonly Lazy<ILookup<string, string>> _projects;

    public ComposeCommands(FileSet files)
    {
        _commands = new(() => [.. Read(files)]);
        _projects = new(() =>
            _commands
                .Value.SelectMany(c => c.Files, (c, file) => (file, c.Project))
                .Distinct()
                .ToLookup(p => p.file, p => p.Project, StringComparer.Ordinal)
        );
    }

    /// <summary>The files of the command that lays this one over others, in its order; null when there is none.</summary>
    public IReadOnlyList<string>? EndingIn(string path) =>
        _commands.Value.Find(c => c.Files.Count > 1 && c.Files[^1] == path).Files;

    /// <summary>Commands that lay files of several folders over each other, each list of files once.</summary>
    public IEnumerable<IReadOnlyList<string>> AcrossFolders() =>
        _commands
            .Value.Select(c => c.Files)
            .Where(f => f.Select(RootedPath.Folder).Distinct(StringComparer.Ordinal).Skip(1).Any())
            .DistinctBy(f => string.Join('\n', f));

    /// <summary>True when scripts start both, under one name.</summary>
    public bool StartTogether(string one, string other) =>
        _projects.Value[one].Intersect(_projects.Value[other], StringComparer.Ordinal).Any();

    private static IEnumerable<(string, List<string>)> Read(FileSet files)
    {
        foreach (
            var path in files.Paths.Where(p => ScriptCommands.IsScript(RootedPath.FileName(p)) || ScriptCommands.IsPipeline(p))
        )
        {
            if (
                files.Open(path) is not { } script
                || !Array.Exists(Programs, p => script.Text.Contains(p, StringComparison.Ordinal))
            )
            {
                continue;
            }

            foreach (var command in ScriptCommands.CommandsInFile(script))
            {
                var words = command.Text.Split(' ', StringSplitOptions.RemoveEmptyEntries);
                if (
                    Array.Exists(Programs, p => command.Text.StartsWith(p, StringComparison.Ordinal))
                    && words.Any(w => w is "up" or "start" or "create" or "run" or "deploy")
                    && Values(words, FileOptions).Select(v => Find(v, script.Folder, files)).OfType<string>().ToList()
                        is { Count: > 0 } named
                )
                {
                    yield return (Values(words, ProjectOptions).FirstOrDefault() ?? "", named);
                }
            }
        }
    }

    private static IEnumerable<string> Values(string[] words, string[] options)
    {
        for (var i = 0; i < words.Length; i++)
        {
            var value =
                options.Contains(words[i]) && i + 1 < words.Length ? words[++i]
                : Array.Find(options, o => words[i].StartsWith(o + "=", StringComparison.Ordinal)) is { } option
                    ? words[i][(option.Length + 1)..]
                : null;
            if (value is not null)
            {
                yield return value.Trim('"', '\'');
            }
        }
    }

    /// <summary>The file that is meant, seen from the script, or from the root, where a build server stands; what a variable holds is taken for the script's own folder.</summary>
    private static string? Find(string written, string folder, FileSet files)
    {
        var path =
            written.StartsWith('$') && written.IndexOf('/', StringComparison.Ordinal) is > 0 and var slash
                ? written[(slash + 1)..]
                : written;
        return new[] { RootedPath.Resolve(folder, path), RootedPath.Resolve("", path) }.FirstOrDefault(p =>
            p is not null && files.Contains(p)
        );
    }
}
