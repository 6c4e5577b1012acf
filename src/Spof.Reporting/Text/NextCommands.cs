namespace Spof.Reporting;

/// <summary>Builds the follow-up commands that a report suggests, to be run from the same folder as the scan.</summary>
/// <param name="Path">The scanned path as the user wrote it; null for the current folder.</param>
/// <param name="ResultFile">The <c>spof.json</c> that the scan wrote; null if it wrote none.</param>
/// <param name="Options">The options that affected the result of the scan. A flag has a null value.</param>
public sealed record NextCommands(string? Path, string? ResultFile, ImmutableArray<(string Name, string? Value)> Options)
{
    private const string UsualResult = "spof.json";

    /// <summary>The commands for a scan of the current folder without options.</summary>
    public static NextCommands Default { get; } = new(null, null, []);

    /// <summary>The arguments of the <c>spof merge</c> that produced the result; null for a scan.</summary>
    public ImmutableArray<string>? Merge { get; init; }

    /// <summary>The command that saves the result of a merge, which the other commands need; null if it is not needed.</summary>
    public string? KeepResult => Merge is not null && ResultFile is null ? Scan("-o", UsualResult) : null;

    /// <summary>Returns the <c>spof explain</c> command for a finding or a node.</summary>
    /// <param name="what">The fingerprint of a finding, or the name of a node.</param>
    public string Explain(string what) => Join(["spof", "explain", what, .. Source()]);

    /// <summary>Returns the <c>spof fail</c> command that simulates the failure of a node.</summary>
    public string Fail(string node) => Join(["spof", "fail", node, .. Source()]);

    /// <summary>Returns the <c>spof routes</c> command, which lists the dependencies of each route.</summary>
    public string Routes() => Join(["spof", "routes", .. Source()]);

    /// <summary>Returns the <c>spof advise</c> command, which ranks the fixes.</summary>
    public string Advise() => Join(["spof", "advise", .. Source()]);

    /// <summary>Returns the <c>spof doctor</c> command, preceded by <see cref="KeepResult"/> if that is needed.</summary>
    public string Doctor() => (KeepResult is { } first ? first + "; " : "") + Join(["spof", "doctor", .. Source()]);

    /// <summary>Returns the <c>spof fail</c> command that simulates the failure of a node with a fix applied.</summary>
    public string Fail(string node, string fix) => Join(["spof", "fail", node, "--with-fix", fix, .. Source()]);

    /// <summary>Returns the command that repeats the scan with an option added or replaced.</summary>
    public string Scan(string option, string value) => Join([.. Same(), .. Carried(option), option, value]);

    /// <summary>Returns the command that repeats the scan with a flag added.</summary>
    public string Scan(string flag) => Join([.. Same(), .. Carried(flag), flag]);

    private string[] Same()
    {
        if (Merge is { } arguments)
        {
            return ["spof", "merge", .. arguments];
        }

        return Path is null ? ["spof", "scan"] : ["spof", "scan", Path];
    }

    /// <summary>Returns the arguments that select the result file or, if there is none, repeat the scan.</summary>
    private IEnumerable<string> Source()
    {
        if (ResultFile is not null || Merge is not null)
        {
            return ["--from", ResultFile ?? UsualResult];
        }

        string[] pathArguments = Path is null ? [] : ["--path", Path];
        return [.. pathArguments, .. Carried(null)];
    }

    private IEnumerable<string> Carried(string? replaced) =>
        Options.Where(o => o.Name != replaced).SelectMany(o => o.Value is null ? new[] { o.Name } : [o.Name, o.Value]);

    private static string Join(IEnumerable<string> words) => string.Join(' ', words.Select(Quoted));

    /// <summary>Quotes an argument for the shell if necessary, with single quotes on Unix and double quotes on Windows.</summary>
    private static string Quoted(string word)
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
