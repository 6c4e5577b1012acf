namespace SpofAnalyzers.Corpus.PublicExamples;

/// <summary>
/// Represents an example from public code, rewritten as a small program with the same structure but different names and strings.
/// </summary>
/// <param name="Rule">The rule that the example was collected for.</param>
/// <param name="Title">A one-line description.</param>
/// <param name="Wanted">The rules whose warnings an on-call engineer would want here.</param>
/// <param name="Now">The rules that warn today. They differ from the wanted rules if there is a known, accepted
/// deviation.</param>
/// <param name="Settings">The configuration files.</param>
/// <param name="Source">The program.</param>
internal sealed record PublicCodeExample(
    string Rule,
    string Title,
    IReadOnlySet<string> Wanted,
    IReadOnlySet<string> Now,
    IReadOnlyList<(string Path, string Text)> Settings,
    string Source
)
{
    /// <summary>
    /// The using directives and types that all examples of a rule share. They are compiled as a separate file with each program.
    /// </summary>
    public required string Shared { get; init; }

    /// <summary>Returns true if the example is relevant to the rule.</summary>
    public bool IsRelevantTo(string rule) => Rule == rule || Wanted.Contains(rule) || Now.Contains(rule);

    /// <summary>
    /// Reads <c>Programs/SPOFnnnn.cs</c>. The text before the first example is shared. An example begins with <c>//# rules that
    /// should warn, or none | title</c>. If the actual warnings differ, <c>now …</c> can precede the title.
    /// </summary>
    public static IReadOnlyList<PublicCodeExample> Read(string path)
    {
        var parts = File.ReadAllText(path).ReplaceLineEndings("\n").Split("\n//# ");
        return [.. parts.Skip(1).Select(p => Parse(Path.GetFileName(path).Split('.')[0], parts[0], p))];
    }

    private static PublicCodeExample Parse(string rule, string shared, string text)
    {
        var lines = text.Split('\n');
        var head = lines[0].Split(" | ");
        var wanted = ParseRuleIds(head[0]);
        var settings = lines
            .Skip(1)
            .TakeWhile(l => l.StartsWith("//settings ", StringComparison.Ordinal))
            .Select(l => l.Split(' ', 3))
            .ToArray();
        return new PublicCodeExample(
            rule,
            head[^1],
            wanted,
            head is [_, var now, _] ? ParseRuleIds(now["now ".Length..]) : wanted,
            [.. settings.Select(s => (s[1], s[2]))],
            string.Join('\n', lines.Skip(1 + settings.Length))
        )
        {
            Shared = shared,
        };
    }

    private static IReadOnlySet<string> ParseRuleIds(string words) =>
        words == "none" ? new HashSet<string>() : words.Split(' ').ToHashSet();
}
