namespace SpofAnalyzers.Corpus.Places;

/// <summary>A place of public code, retyped as a small program: the shape is theirs, names and texts are not.</summary>
/// <param name="Rule">The rule that it was looked up for.</param>
/// <param name="Title">What it is, in one line.</param>
/// <param name="Wanted">The rules whose warning an engineer on call would want there.</param>
/// <param name="First">The rules that warned when the place was first read.</param>
/// <param name="Now">The rules that warn today; differs from what is wanted where that is known and left.</param>
/// <param name="Settings">Configuration files.</param>
/// <param name="Source">The program.</param>
internal sealed record PublicPlace(
    string Rule,
    string Title,
    IReadOnlySet<string> Wanted,
    IReadOnlySet<string> First,
    IReadOnlySet<string> Now,
    IReadOnlyList<(string Path, string Text)> Settings,
    string Source
)
{
    /// <summary>What all places of a rule share: usings and types, a file of its own beside each program.</summary>
    public required string Shared { get; init; }

    /// <summary>True when the place says something about the rule.</summary>
    public bool IsAbout(string rule) => Rule == rule || Wanted.Contains(rule) || First.Contains(rule) || Now.Contains(rule);

    /// <summary>
    /// Reads <c>Programs/SPOFnnnn.cs</c>. What stands before the first place is shared. A place begins with
    /// <c>//# rules that should warn, or none | title</c>; in front of the title may stand <c>first …</c> and <c>now …</c>, where they differ from it.
    /// </summary>
    public static IReadOnlyList<PublicPlace> Read(string path)
    {
        var parts = File.ReadAllText(path).ReplaceLineEndings("\n").Split("\n//# ");
        return [.. parts.Skip(1).Select(p => Parse(Path.GetFileNameWithoutExtension(path), parts[0], p))];
    }

    private static PublicPlace Parse(string rule, string shared, string text)
    {
        var lines = text.Split('\n');
        var head = lines[0].Split(" | ");
        var wanted = Rules(head[0]);
        var settings = lines
            .Skip(1)
            .TakeWhile(l => l.StartsWith("//settings ", StringComparison.Ordinal))
            .Select(l => l.Split(' ', 3))
            .ToArray();
        return new PublicPlace(
            rule,
            head[^1],
            wanted,
            Said("first ") ?? wanted,
            Said("now ") ?? wanted,
            [.. settings.Select(s => (s[1], s[2]))],
            string.Join('\n', lines.Skip(1 + settings.Length))
        )
        {
            Shared = shared,
        };

        IReadOnlySet<string>? Said(string when) =>
            head[1..^1].FirstOrDefault(h => h.StartsWith(when, StringComparison.Ordinal)) is { } said
                ? Rules(said[when.Length..])
                : null;
    }

    private static IReadOnlySet<string> Rules(string words) =>
        words == "none" ? new HashSet<string>() : words.Split(' ').ToHashSet();
}
