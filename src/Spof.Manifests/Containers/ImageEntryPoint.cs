using Spof.Manifests.Scanning;

namespace Spof.Manifests.Containers;

/// <summary>Describes the program that an image built from a Dockerfile starts.</summary>
/// <param name="EntryAssembly">The .NET assembly name without extension, or null if it cannot be determined.</param>
/// <param name="ProjectFiles">The projects that are published into the image, relative to the scanned root.</param>
/// <param name="Command">The words of the entry point, followed by those of the command.</param>
/// <param name="At">The location of the entry point.</param>
internal sealed record ImageEntryPoint(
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
    /// <param name="buildContext">The build context, relative to the scanned root.</param>
    /// <param name="files">The files in which to find the project of a published folder; null to ignore folders.</param>
    public static ImageEntryPoint FromStage(
        Dockerfile dockerfile,
        DockerfileStage stage,
        string buildContext,
        ScannedFiles? files = null
    )
    {
        var projects = PublishedProjects.FromStage(dockerfile, stage, buildContext, files);
        var (entryPoint, command) = GetEffectiveCommands(dockerfile, stage);
        var startCommand = entryPoint is { Words.IsEmpty: false } ? entryPoint : command;
        if (startCommand is null)
        {
            return new ImageEntryPoint(null, projects.Files, [], null);
        }

        var words = startCommand.Words;
        if (entryPoint is { Words.IsEmpty: false, IsShellForm: false } && command is not null)
        {
            // Only the exec form of ENTRYPOINT receives CMD as its arguments.
            words = words.AddRange(command.Words);
        }
        var assembly = FindEntryAssembly(words, projects.UsesDotnet || HasDotnetBaseImage(dockerfile, stage));
        return new ImageEntryPoint(ResolveLink(assembly, dockerfile, stage), projects.Files, words, startCommand.At);
    }

    /// <summary>Returns the assembly that the image links to the started name, or else that name.</summary>
    private static string? ResolveLink(string? assembly, Dockerfile dockerfile, DockerfileStage stage)
    {
        var targets =
            from run in dockerfile.GetStageAndAncestors(stage).SelectMany(ancestor => ancestor.RunInstructions)
            let operands = run.Words.SkipWhile(word => word != "ln").Skip(1).Where(word => !word.StartsWith('-')).Take(2).ToList()
            where operands.Count == 2 && GetFileName(operands[1]) == assembly + ".dll"
            select GetLiteralNameOrNull(Path.GetFileNameWithoutExtension(operands[0]));
        return targets.FirstOrDefault() ?? assembly;
    }

    /// <summary>
    /// Returns the name of the .NET assembly that a command line starts, or null if there is none or it is unknown.
    /// </summary>
    /// <param name="words">The words of the command line.</param>
    /// <param name="isDotnetImage">Whether the image is known to contain .NET, so that an executable may be a .NET app.</param>
    public static string? FindEntryAssembly(ImmutableArray<string> words, bool isDotnetImage)
    {
        var splitWords = SplitNestedCommands(words);
        for (var i = 0; i < splitWords.Count; i++)
        {
            if (IsDotnetHost(splitWords[i]))
            {
                return FindAssemblyArgument(splitWords.Skip(i + 1));
            }
        }

        if (splitWords.Count == 0 || !isDotnetImage)
        {
            return null;
        }

        var program = splitWords[0] == "exec" && splitWords.Count > 1 ? splitWords[1] : splitWords[0];
        if (program.EndsWith(".exe", StringComparison.OrdinalIgnoreCase))
        {
            return GetLiteralNameOrNull(GetFileName(program)[..^4]);
        }

        var isInApplicationFolder =
            program.StartsWith("./", StringComparison.Ordinal) || program.StartsWith("/app/", StringComparison.Ordinal);
        if (
            !isInApplicationFolder
            || ScriptExtensions.Any(extension => program.EndsWith(extension, StringComparison.OrdinalIgnoreCase))
        )
        {
            return null;
        }

        return GetLiteralNameOrNull(GetFileName(program));
    }

    private static bool IsDotnetHost(string word)
    {
        var fileName = GetFileName(word);
        return fileName.Equals("dotnet", StringComparison.OrdinalIgnoreCase)
            || fileName.Equals("dotnet.exe", StringComparison.OrdinalIgnoreCase);
    }

    private static string? FindAssemblyArgument(IEnumerable<string> arguments)
    {
        var path = arguments
            .TakeWhile(word => !CommandLineTokenizer.IsCommandSeparator(word))
            .FirstOrDefault(word => word.EndsWith(".dll", StringComparison.OrdinalIgnoreCase));
        return path is null ? null : GetLiteralNameOrNull(GetFileName(path)[..^4]);
    }

    private static (DockerfileCommand? Entry, DockerfileCommand? Command) GetEffectiveCommands(
        Dockerfile dockerfile,
        DockerfileStage stage
    )
    {
        DockerfileCommand? command = null;
        foreach (var ancestor in dockerfile.GetStageAndAncestors(stage))
        {
            command ??= ancestor.Command;
            if (ancestor.EntryPoint is { } entry)
            {
                return (entry, command);
            }
        }

        return (null, command);
    }

    private static bool HasDotnetBaseImage(Dockerfile dockerfile, DockerfileStage stage)
    {
        var image = dockerfile.GetStageAndAncestors(stage).Last().BaseImage;
        return image.Contains("dotnet", StringComparison.OrdinalIgnoreCase)
            || image.Contains("aspnet", StringComparison.OrdinalIgnoreCase);
    }

    /// <summary>Splits the words that contain a whole command line, as in <c>sh -c "…"</c>.</summary>
    private static List<string> SplitNestedCommands(ImmutableArray<string> words)
    {
        var flat = new List<string>();
        foreach (var word in words)
        {
            if (word.Contains(' '))
            {
                flat.AddRange(CommandLineTokenizer.Split(word));
            }
            else
            {
                flat.Add(word);
            }
        }

        return flat;
    }

    private static string GetFileName(string path) => path[(path.LastIndexOfAny(['/', '\\']) + 1)..];

    private static string? GetLiteralNameOrNull(string name) =>
        name.Length == 0 || name.AsSpan().IndexOfAny("$*%`{") >= 0 ? null : name;
}
