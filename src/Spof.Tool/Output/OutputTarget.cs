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

    /// <summary>Markdown for the summary of a CI job.</summary>
    Md,

    /// <summary>Markdown for a pull request comment; empty if there is nothing to report.</summary>
    Comment,
    Csv,
    JUnit,

    /// <summary>A GitLab Code Quality report.</summary>
    GitLab,
    MsBuild,

    /// <summary>GitHub Actions workflow commands that create annotations.</summary>
    GitHub,

    /// <summary>Azure Pipelines logging commands that create issues.</summary>
    Azure,
}

/// <summary>The format and destination of one report.</summary>
/// <param name="Format">The format of the report.</param>
/// <param name="Path"><see cref="Stdout"/>, <see cref="Stderr"/> or the path of a file.</param>
internal sealed record OutputTarget(OutputFormat Format, string Path)
{
    public const string Stdout = "-";

    /// <summary>The pseudo-path of standard error, which receives the text report if stdout is used for another format.</summary>
    public const string Stderr = "";

    /// <summary>The lowercase names of all formats, separated by commas.</summary>
    public static string FormatNames => string.Join(", ", Enum.GetNames<OutputFormat>()).ToLowerInvariant();

    /// <summary>Whether the format shows the edit that resolves a finding.</summary>
    public bool CanShowEdits => Format is OutputFormat.Sarif or OutputFormat.Html or OutputFormat.Md;

    /// <summary>Whether this is a JSON file that later commands can read. A device cannot be read back.</summary>
    public bool IsReadableJsonFile =>
        Format == OutputFormat.Json
        && Path is not (Stdout or Stderr)
        && !System.IO.Path.GetFullPath(Path).StartsWith("/dev/", StringComparison.Ordinal);

    /// <summary>Parses <c>[format=]path</c>. If the format is omitted, it is inferred from the extension.</summary>
    /// <exception cref="UserError">The format or extension is unknown, or the path is not a valid file path.</exception>
    public static OutputTarget Parse(string text)
    {
        var target = ParseWithExplicitFormat(text) ?? FromFileExtension(text);
        if (string.IsNullOrWhiteSpace(target.Path))
        {
            throw new UserError(
                $"'-o {text}' has no file name. Write {target.Format.ToString().ToLowerInvariant()}=PATH, or use - for stdout."
            );
        }

        if (Directory.Exists(target.Path))
        {
            throw new UserError($"'{target.Path}' is a folder. Give a file name.");
        }

        if (target.Path != Stdout && !HasUsableParentFolder(target.Path))
        {
            throw new UserError(
                $"The folder of '{target.Path}' does not exist. spof creates folders only below the current folder."
            );
        }

        return target;
    }

    private static OutputTarget? ParseWithExplicitFormat(string text)
    {
        var equals = text.IndexOf('=', StringComparison.Ordinal);
        if (equals <= 0 || !Enum.TryParse<OutputFormat>(text[..equals], ignoreCase: true, out var format))
        {
            return null;
        }

        return new OutputTarget(format, text[(equals + 1)..]);
    }

    /// <summary>Determines whether the file's folder exists or may be created.</summary>
    /// <remarks>A missing folder below the current one is a usual place for artifacts. Elsewhere it is probably a typo.</remarks>
    private static bool HasUsableParentFolder(string path)
    {
        var folder = System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(path))!;
        return Directory.Exists(folder) || ScanRoot.IsSameOrUnder(Directory.GetCurrentDirectory(), folder);
    }

    /// <summary>Parses all outputs and adds the console report, which goes to stderr if another output uses stdout.</summary>
    /// <param name="outputs">The values of <c>-o</c>.</param>
    /// <param name="format">The format of stdout; null if the user did not specify one.</param>
    /// <exception cref="UserError">An output is invalid, or more than one output uses stdout.</exception>
    public static IReadOnlyList<OutputTarget> ParseAll(IEnumerable<string> outputs, OutputFormat? format)
    {
        var targets = outputs.Select(Parse).ToList();
        var stdoutTargetCount = targets.Count(t => t.Path == Stdout);
        if (stdoutTargetCount + (format is null ? 0 : 1) > 1)
        {
            throw new UserError("Only one output can go to stdout. Write the others to files.");
        }

        if (targets.Contains(new(OutputFormat.Text, Stdout)))
        {
            return targets;
        }

        targets.Add(new(format ?? OutputFormat.Text, stdoutTargetCount > 0 ? Stderr : Stdout));
        return targets;
    }

    private static OutputTarget FromFileExtension(string text) =>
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
