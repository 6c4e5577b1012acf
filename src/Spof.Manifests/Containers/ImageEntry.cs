namespace Spof.Manifests.Containers;

/// <summary>Describes the program that an image built from a Dockerfile starts.</summary>
/// <param name="EntryAssembly">The .NET assembly name without extension, or null if it cannot be determined.</param>
/// <param name="ProjectFiles">The projects that are published into the image, relative to the scanned root.</param>
/// <param name="Command">The words of the entry point, followed by those of the command.</param>
/// <param name="At">The location of the entry point.</param>
internal sealed record ImageEntry(
    string? EntryAssembly,
    ImmutableArray<string> ProjectFiles,
    ImmutableArray<string> Command,
    SourcePosition? At
)
{
    private static readonly string[] ScriptExtensions =
    [
        ".sh",
        ".bash",
        ".py",
        ".js",
        ".mjs",
        ".ts",
        ".rb",
        ".pl",
        ".php",
        ".jar",
        ".bat",
        ".cmd",
        ".ps1",
    ];

    /// <summary>Determines the entry point of the image that a stage produces.</summary>
    /// <param name="dockerfile">The Dockerfile.</param>
    /// <param name="stage">The stage that is built.</param>
    /// <param name="context">The build context, relative to the scanned root.</param>
    public static ImageEntry EntryOfStage(Dockerfile dockerfile, DockerfileStage stage, string context)
    {
        var projects = PublishedProjects.ProjectsOfStage(dockerfile, stage, context);
        var (entry, command) = Effective(dockerfile, stage);
        var start = entry is { Words.IsEmpty: false } ? entry : command;
        if (start is null)
        {
            return new ImageEntry(null, projects.Files, [], null);
        }

        var words = start.Words;
        if (entry is { Words.IsEmpty: false, IsShell: false } && command is not null)
        {
            // Only the exec form of ENTRYPOINT receives CMD as its arguments.
            words = words.AddRange(command.Words);
        }
        var assembly = Assembly(words, projects.UsesDotnet || BaseIsDotnet(dockerfile, stage));
        return new ImageEntry(assembly, projects.Files, words, start.At);
    }

    /// <summary>
    /// Returns the name of the .NET assembly that a command line starts, or null if there is none or it is unknown.
    /// </summary>
    /// <param name="words">The words of the command line.</param>
    /// <param name="isDotnetImage">Whether the image is known to contain .NET, so that an executable may be a .NET app.</param>
    public static string? Assembly(ImmutableArray<string> words, bool isDotnetImage)
    {
        var flat = Flatten(words);
        for (var i = 0; i < flat.Count; i++)
        {
            if (
                !FileName(flat[i]).Equals("dotnet", StringComparison.OrdinalIgnoreCase)
                && !FileName(flat[i]).Equals("dotnet.exe", StringComparison.OrdinalIgnoreCase)
            )
            {
                continue;
            }

            for (var j = i + 1; j < flat.Count && !CommandWords.IsSeparator(flat[j]); j++)
            {
                if (flat[j].EndsWith(".dll", StringComparison.OrdinalIgnoreCase))
                {
                    return Plain(FileName(flat[j])[..^4]);
                }
            }

            return null;
        }

        if (flat.Count == 0)
        {
            return null;
        }

        var first = flat[0] == "exec" && flat.Count > 1 ? flat[1] : flat[0];
        if (first.EndsWith(".exe", StringComparison.OrdinalIgnoreCase))
        {
            return isDotnetImage ? Plain(FileName(first)[..^4]) : null;
        }

        var isLocal = first.StartsWith("./", StringComparison.Ordinal) || first.StartsWith("/app/", StringComparison.Ordinal);
        return isDotnetImage && isLocal && !ScriptExtensions.Any(e => first.EndsWith(e, StringComparison.OrdinalIgnoreCase))
            ? Plain(FileName(first))
            : null;
    }

    private static (DockerfileCommand? Entry, DockerfileCommand? Command) Effective(Dockerfile dockerfile, DockerfileStage stage)
    {
        DockerfileCommand? command = null;
        foreach (var ancestor in dockerfile.Lineage(stage))
        {
            command ??= ancestor.Command;
            if (ancestor.EntryPoint is { } entry)
            {
                return (entry, command);
            }
        }

        return (null, command);
    }

    private static bool BaseIsDotnet(Dockerfile dockerfile, DockerfileStage stage)
    {
        var image = dockerfile.Lineage(stage).Last().BaseImage;
        return image.Contains("dotnet", StringComparison.OrdinalIgnoreCase)
            || image.Contains("aspnet", StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Splits the words that contain a whole command line, as in <c>sh -c "…"</c>.</summary>
    private static List<string> Flatten(ImmutableArray<string> words)
    {
        var flat = new List<string>();
        foreach (var word in words)
        {
            if (word.Contains(' '))
            {
                flat.AddRange(CommandWords.Split(word));
            }
            else
            {
                flat.Add(word);
            }
        }

        return flat;
    }

    private static string FileName(string path) => path[(path.LastIndexOfAny(['/', '\\']) + 1)..];

    private static string? Plain(string name) => name.Length == 0 || name.AsSpan().IndexOfAny("$*%`{") >= 0 ? null : name;
}
