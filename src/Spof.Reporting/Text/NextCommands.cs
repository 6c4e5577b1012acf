namespace Spof.Reporting;

/// <summary>The commands that a report names, as they run from the folder of the scan.</summary>
/// <param name="Path">Scanned path as the user wrote it; null for the current folder.</param>
/// <param name="ResultFile">The spof.json that the scan wrote; null for none.</param>
/// <param name="Options">Options of the scan that decided its answer; a flag has no value.</param>
public sealed record NextCommands(string? Path, string? ResultFile, ImmutableArray<(string Name, string? Value)> Options)
{
    private const string UsualResult = "spof.json";

    /// <summary>After a scan of the current folder without options.</summary>
    public static NextCommands Default { get; } = new(null, null, []);

    /// <summary>The arguments of the merge that the answer comes from; null after a scan.</summary>
    public ImmutableArray<string>? Merge { get; init; }

    /// <summary>After a merge that has kept no result, the command that keeps one: further questions need it. Else null.</summary>
    public string? KeepResult => Merge is not null && ResultFile is null ? Scan("-o", UsualResult) : null;

    /// <summary>Explains a finding or what was found about a node, from the result file where there is one.</summary>
    /// <param name="what">Fingerprint, or name of the node.</param>
    public string Explain(string what) => Join(["spof", "explain", what, .. Source()]);

    /// <summary>What stops without the node.</summary>
    public string Fail(string node) => Join(["spof", "fail", node, .. Source()]);

    /// <summary>Lists the dependencies of each route.</summary>
    public string Routes() => Join(["spof", "routes", .. Source()]);

    /// <summary>What to change first.</summary>
    public string Advise() => Join(["spof", "advise", .. Source()]);

    /// <summary>What the scan lacks, and what mends it.</summary>
    public string Doctor() => (KeepResult is { } first ? first + "; " : "") + Join(["spof", "doctor", .. Source()]);

    /// <summary>What stops without the node once a change is made.</summary>
    public string Fail(string node, string fix) => Join(["spof", "fail", node, "--with-fix", fix, .. Source()]);

    /// <summary>The same scan with one more option.</summary>
    public string Scan(string option, string value) => Join([.. Same(), .. Carried(option), option, value]);

    /// <summary>The same scan with one more flag.</summary>
    public string Scan(string flag) => Join([.. Same(), .. Carried(flag), flag]);

    private string[] Same() =>
        Merge is { } arguments ? ["spof", "merge", .. arguments]
        : Path is null ? ["spof", "scan"]
        : ["spof", "scan", Path];

    /// <summary>The result file where there is one, else the same scan.</summary>
    private IEnumerable<string> Source() =>
        (ResultFile ?? (Merge is null ? null : UsualResult)) is { } file
            ? ["--from", file]
            : [.. Path is null ? [] : new[] { "--path", Path }, .. Carried(null)];

    private IEnumerable<string> Carried(string? replaced) =>
        Options.Where(o => o.Name != replaced).SelectMany(o => o.Value is null ? new[] { o.Name } : [o.Name, o.Value]);

    private static string Join(IEnumerable<string> words) => string.Join(' ', words.Select(Quoted));

    /// <summary>As the shell of this system needs it: single quotes keep everything but themselves on Unix; Windows has no such quotes.</summary>
    private static string Quoted(string word)
    {
        if (
            word.Length > 0
            && word.All(c =>
                char.IsAsciiLetterOrDigit(c)
                || c is '-' or '_' or '.' or '/' or ':' or '@' or '=' or '+' or ','
                || (c == '\\' && OperatingSystem.IsWindows())
            )
        )
        {
            return word;
        }

        return OperatingSystem.IsWindows() ? $"\"{word}\"" : $"'{word.Replace("'", @"'\''", StringComparison.Ordinal)}'";
    }
}
