using Spof.Files;

namespace Spof.Tool.Output;

internal enum OutputFormat
{
    Text,
    Json,
    Sarif,

    /// <summary>Open-PSA Model Exchange Format: the system as a fault tree.</summary>
    Opsa,
    Html,

    /// <summary>Markdown for the summary of a job.</summary>
    Md,

    /// <summary>Markdown for a pull request; empty where there is nothing to say.</summary>
    Comment,
    Csv,
    JUnit,

    /// <summary>Its code quality report.</summary>
    GitLab,
    MsBuild,

    /// <summary>Annotations of GitHub Actions.</summary>
    GitHub,

    /// <summary>Issues of Azure Pipelines.</summary>
    Azure,
}

/// <param name="Format">What is written.</param>
/// <param name="Path">Where; <see cref="Stdout"/>, <see cref="Stderr"/> or a file.</param>
internal sealed record OutputTarget(OutputFormat Format, string Path)
{
    public const string Stdout = "-";

    /// <summary>Where text for people goes when stdout carries a file format; no path is empty.</summary>
    public const string Stderr = "";

    /// <summary>As users write them, with commas.</summary>
    public static string FormatNames => string.Join(", ", Enum.GetNames<OutputFormat>()).ToLowerInvariant();

    /// <summary>True for a file that later commands can answer from; nothing can be read back from a device.</summary>
    public bool IsResultFile =>
        Format == OutputFormat.Json
        && Path is not (Stdout or Stderr)
        && !System.IO.Path.GetFullPath(Path).StartsWith("/dev/", StringComparison.Ordinal);

    /// <summary>Reads <c>[format=]path</c>; without a format the extension decides.</summary>
    /// <exception cref="UserError">The format or extension is not known, or the path names no file.</exception>
    public static OutputTarget Parse(string text)
    {
        var equals = text.IndexOf('=', StringComparison.Ordinal);
        var target =
            equals > 0 && Enum.TryParse<OutputFormat>(text[..equals], ignoreCase: true, out var named)
                ? new OutputTarget(named, text[(equals + 1)..])
                : ByExtension(text);
        return string.IsNullOrWhiteSpace(target.Path)
                ? throw new UserError(
                    $"'-o {text}' has no file name. Write {target.Format.ToString().ToLowerInvariant()}=PATH, or use - for stdout."
                )
            : Directory.Exists(target.Path) ? throw new UserError($"'{target.Path}' is a folder. Give a file name.")
            : target.Path != Stdout && !HasPlace(target.Path)
                ? throw new UserError(
                    $"The folder of '{target.Path}' does not exist. spof creates folders only below the current folder."
                )
            : target;
    }

    /// <summary>A folder elsewhere that does not exist is a slip of the pen; one below the current folder is where artefacts go.</summary>
    private static bool HasPlace(string path)
    {
        var folder = System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(path))!;
        return Directory.Exists(folder) || ScanRoot.IsBelow(Directory.GetCurrentDirectory(), folder);
    }

    /// <summary>Where everything goes: with a file format on stdout, the text for people goes to stderr.</summary>
    /// <param name="outputs">Values of <c>-o</c>.</param>
    /// <param name="format">Format of stdout, or null when the user did not say.</param>
    /// <exception cref="UserError">An output is wrong, or two of them want stdout.</exception>
    public static IReadOnlyList<OutputTarget> ParseAll(IEnumerable<string> outputs, OutputFormat? format)
    {
        var targets = outputs.Select(Parse).ToList();
        var onStdout = targets.Count(t => t.Path == Stdout);
        if (onStdout + (format is null ? 0 : 1) > 1)
        {
            throw new UserError("Only one output can go to stdout. Write the others to files.");
        }

        return targets.Contains(new(OutputFormat.Text, Stdout))
            ? targets
            : [.. targets, new(format ?? OutputFormat.Text, onStdout > 0 ? Stderr : Stdout)];
    }

    private static OutputTarget ByExtension(string text) =>
        System.IO.Path.GetExtension(text).ToLowerInvariant() switch
        {
            ".xml" when text.EndsWith(".opsa.xml", StringComparison.OrdinalIgnoreCase) => new OutputTarget(
                OutputFormat.Opsa,
                text
            ),
            ".sarif" => new OutputTarget(OutputFormat.Sarif, text),
            ".json" => new OutputTarget(OutputFormat.Json, text),
            ".html" => new OutputTarget(OutputFormat.Html, text),
            ".md" => new OutputTarget(OutputFormat.Md, text),
            ".csv" => new OutputTarget(OutputFormat.Csv, text),
            ".txt" => new OutputTarget(OutputFormat.Text, text),
            _ when text.Length == 0 => throw new UserError("'-o' has no file name."),
            var extension => throw new UserError(
                $"The extension '{extension}' of '{text}' is not a known format. Write FORMAT=PATH with one of: {FormatNames}."
            ),
        };
}
