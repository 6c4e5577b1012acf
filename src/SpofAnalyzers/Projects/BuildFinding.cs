using System.Globalization;

namespace SpofAnalyzers.Projects;

/// <summary>Specifies the severity of a <see cref="BuildFinding"/>. The names are the levels of SARIF.</summary>
internal enum BuildSeverity
{
    Note,
    Warning,
    Error,
}

/// <summary>A range of a file. Lines and columns start at 1, and the end is exclusive.</summary>
internal sealed record FileRange(string Path, int Line, int Column, int EndLine, int EndColumn);

/// <summary>A finding after severities and suppressions were applied, as the analysis passes it to MSBuild.</summary>
/// <param name="ProjectPath">The project that has the file.</param>
/// <param name="RuleId">The rule ID.</param>
/// <param name="Severity">The severity that the project selects.</param>
/// <param name="Range">The location.</param>
/// <param name="Message">The message, in one line.</param>
/// <param name="HelpLink">The page of the rule, or empty.</param>
/// <param name="IncludesHostName">True if the message names the host, should the project have several.</param>
internal sealed record BuildFinding(
    string ProjectPath,
    string RuleId,
    BuildSeverity Severity,
    FileRange Range,
    string Message,
    string HelpLink,
    bool IncludesHostName
)
{
    /// <summary>The ID under which the compiler reports an exception of an analyzer.</summary>
    public const string FailureId = "AD0001";

    private const string Key = "finding\t";

    /// <summary>Returns the findings among the lines of an undamaged record.</summary>
    public static List<BuildFinding> ParseAll(IEnumerable<string> lines) =>
        [.. lines.Where(line => line.StartsWith(Key, StringComparison.Ordinal)).Select(Parse)];

    public string Format()
    {
        var position = $"{Range.Line} {Range.Column} {Range.EndLine} {Range.EndColumn}";
        return Key + string.Join("\t", ProjectPath, RuleId, Severity, Range.Path, position, Message, HelpLink, IncludesHostName);
    }

    private static BuildFinding Parse(string line)
    {
        var fields = line.Split('\t');
        var position = Array.ConvertAll(fields[5].Split(' '), number => int.Parse(number, CultureInfo.InvariantCulture));
        return new(
            ProjectPath: fields[1],
            RuleId: fields[2],
            Severity: (BuildSeverity)Enum.Parse(typeof(BuildSeverity), fields[3]),
            Range: new(fields[4], position[0], position[1], position[2], position[3]),
            Message: fields[6],
            HelpLink: fields[7],
            IncludesHostName: bool.Parse(fields[8])
        );
    }
}
