namespace Spof.Reporting;

/// <summary>Builds the follow-up commands that a report suggests, to be run from the same folder as the scan.</summary>
/// <param name="Path">The scanned path as the user wrote it; null for the current folder.</param>
/// <param name="ResultFile">The <c>spof.json</c> that the scan wrote; null if it wrote none.</param>
/// <param name="Options">The options that affected the result of the scan. A flag has a null value.</param>
public sealed record FollowUpCommands(string? Path, string? ResultFile, ImmutableArray<(string Name, string? Value)> Options)
{
    private const string DefaultResultFile = "spof.json";

    /// <summary>The commands for a scan of the current folder without options.</summary>
    public static FollowUpCommands Default { get; } = new(null, null, []);

    /// <summary>The arguments of the <c>spof merge</c> that produced the result; null for a scan.</summary>
    public ImmutableArray<string>? MergeArguments { get; init; }

    /// <summary>The command that saves the result of a merge, which the other commands need; null if it is not needed.</summary>
    public string? SaveResultCommand =>
        MergeArguments is not null && ResultFile is null ? FormatScanCommand("-o", DefaultResultFile) : null;

    /// <summary>Returns the <c>spof explain</c> command for a finding or a node.</summary>
    /// <param name="subject">The fingerprint of a finding, or the name of a node.</param>
    public string FormatExplainCommand(string subject) => JoinArguments(["spof", "explain", subject, .. GetInputArguments()]);

    /// <summary>Returns the <c>spof fail</c> command that simulates the failure of a node.</summary>
    public string FormatFailCommand(string node) => JoinArguments(["spof", "fail", node, .. GetInputArguments()]);

    /// <summary>Returns the <c>spof routes</c> command, which lists the dependencies of each route.</summary>
    public string FormatRoutesCommand() => JoinArguments(["spof", "routes", .. GetInputArguments()]);

    /// <summary>Returns the <c>spof init</c> command, which asks the open questions.</summary>
    public string FormatInitCommand() => JoinArguments(Path is null ? ["spof", "init"] : ["spof", "init", Path]);

    /// <summary>Returns the <c>spof fix</c> command. It always scans, because a result file does not contain the scanned text.</summary>
    public string FormatFixCommand(params string[] arguments) =>
        JoinArguments(["spof", "fix", .. arguments, .. (this with { ResultFile = null }).GetInputArguments()]);

    /// <summary>Returns the <c>spof doctor</c> command, preceded by <see cref="SaveResultCommand"/> if that is needed.</summary>
    public string FormatDoctorCommand() =>
        (SaveResultCommand is { } saveCommand ? saveCommand + "; " : "")
        + JoinArguments(["spof", "doctor", .. GetInputArguments()]);

    /// <summary>Returns the <c>spof fail</c> command that simulates the failure of a node with a fix applied.</summary>
    public string FormatFailCommand(string node, string fix) =>
        JoinArguments(["spof", "fail", node, "--with-fix", fix, .. GetInputArguments()]);

    /// <summary>Returns the command that repeats the scan with an option added or replaced.</summary>
    public string FormatScanCommand(string option, string value) =>
        JoinArguments([.. GetOriginalCommand(), .. GetOptionsExcept(option), option, value]);

    /// <summary>Returns the command that repeats the scan with a flag added.</summary>
    public string FormatScanCommand(string flag) => JoinArguments([.. GetOriginalCommand(), .. GetOptionsExcept(flag), flag]);

    private string[] GetOriginalCommand()
    {
        if (MergeArguments is { } arguments)
        {
            return ["spof", "merge", .. arguments];
        }

        return Path is null ? ["spof", "scan"] : ["spof", "scan", Path];
    }

    /// <summary>Returns the arguments that select the result file or, if there is none, repeat the scan.</summary>
    private IEnumerable<string> GetInputArguments()
    {
        if (ResultFile is not null || MergeArguments is not null)
        {
            return ["--from", ResultFile ?? DefaultResultFile];
        }

        string[] pathArguments = Path is null ? [] : ["--path", Path];
        return [.. pathArguments, .. GetOptionsExcept(null)];
    }

    private IEnumerable<string> GetOptionsExcept(string? excludedOption) =>
        Options.Where(o => o.Name != excludedOption).SelectMany(o => o.Value is null ? new[] { o.Name } : [o.Name, o.Value]);

    private static string JoinArguments(IEnumerable<string> words) => string.Join(' ', words.Select(QuoteArgument));

    /// <summary>Quotes an argument for the shell if necessary, with single quotes on Unix and double quotes on Windows.</summary>
    private static string QuoteArgument(string word)
    {
        if (word.Length > 0 && word.All(IsSafeWithoutQuotes))
        {
            return word;
        }

        return OperatingSystem.IsWindows() ? $"\"{word}\"" : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
    }

    private static bool IsSafeWithoutQuotes(char c) =>
        char.IsAsciiLetterOrDigit(c)
        || c is '-' or '_' or '.' or '/' or ':' or '@' or '=' or '+' or ','
        || (c == '\\' && OperatingSystem.IsWindows());
}
