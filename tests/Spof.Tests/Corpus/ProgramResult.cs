namespace SpofAnalyzers.Corpus;

/// <summary>Represents the expected and actual diagnostics for one program.</summary>
/// <param name="Program">A name that identifies the program.</param>
/// <param name="Analyzed">The rules that the program was written for, or null if it was written for all rules.</param>
/// <param name="Expected">The rules that must report the program.</param>
/// <param name="Found">The rules that reported the program.</param>
internal sealed record ProgramResult(
    string Program,
    IReadOnlySet<string>? Analyzed,
    IReadOnlySet<string> Expected,
    IReadOnlySet<string> Found
)
{
    /// <summary>Returns true if the program is relevant to the rule.</summary>
    public bool IsRelevantTo(string rule) => Analyzed is null || Analyzed.Contains(rule);

    public bool IsMissed(string rule) => IsRelevantTo(rule) && Expected.Contains(rule) && !Found.Contains(rule);

    public bool IsFalsePositive(string rule) => IsRelevantTo(rule) && !Expected.Contains(rule) && Found.Contains(rule);

    public bool IsFound(string rule) => IsRelevantTo(rule) && Expected.Contains(rule) && Found.Contains(rule);
}
