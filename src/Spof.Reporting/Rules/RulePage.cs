namespace Spof.Reporting;

/// <summary>
/// Represents the documentation of a rule (<c>docs/rules/SPOFnnnn.md</c>), which is the single source for <c>spof explain</c>,
/// the SARIF help and the website.
/// </summary>
/// <param name="Id">The rule ID.</param>
/// <param name="Title">The text that follows the ID in the page's title.</param>
/// <param name="Markdown">The whole page.</param>
/// <param name="Sections">The text of each section, by heading.</param>
public sealed record RulePage(string Id, string Title, string Markdown, ImmutableDictionary<string, string> Sections)
{
    /// <summary>The first paragraph of the "Impact" section, or the title if there is no such section.</summary>
    public string Summary =>
        Sections.TryGetValue("Impact", out var text) ? text.Split("\n\n", 2)[0].ReplaceLineEndings(" ").Trim() : Title;

    /// <summary>The name of the rule category, which is determined by the first digit of the ID.</summary>
    public string Category =>
        Id["SPOF".Length] switch
        {
            '1' => "Endpoints",
            '2' => "Data stores and brokers",
            '3' => "Remote calls",
            '4' => "In-process state",
            '5' => "Health and automation",
            '6' => "Cloud resources",
            '7' => "The whole system",
            _ => "Other",
        };

    /// <summary>
    /// The first default severity that the page names, such as "warning"; null if the severity depends on the impact.
    /// </summary>
    public string? DefaultSeverity
    {
        get
        {
            var firstWord = FindProperty("Default severity")?.Split(' ', ';', ',', ':')[0].ToLowerInvariant();
            return firstWord == "depends" ? null : firstWord;
        }
    }

    /// <summary>True if the IDE offers a code fix.</summary>
    public bool HasCodeFix => FindProperty("Code fix")?.StartsWith("yes", StringComparison.OrdinalIgnoreCase) == true;

    public static RulePage Parse(string id, string markdown)
    {
        var lines = markdown.ReplaceLineEndings("\n").Split('\n');
        var heading = lines.FirstOrDefault(l => l.StartsWith("# ", StringComparison.Ordinal)) ?? "# " + id;
        var colon = heading.IndexOf(':', StringComparison.Ordinal);
        var sections = ImmutableDictionary.CreateBuilder<string, string>(StringComparer.OrdinalIgnoreCase);
        string? section = null;
        var text = new List<string>();

        // The appended heading marker ends the last section.
        foreach (var line in lines.Append("## "))
        {
            if (!line.StartsWith("## ", StringComparison.Ordinal))
            {
                text.Add(line);
                continue;
            }

            if (section is not null)
            {
                sections[section] = string.Join('\n', text).Trim();
            }

            section = line[3..].Trim();
            text.Clear();
        }

        return new RulePage(id, colon < 0 ? heading[2..] : heading[(colon + 1)..].Trim(), markdown, sections.ToImmutable());
    }

    /// <summary>Returns a value of the table at the top of the page; null if there is no such row.</summary>
    private string? FindProperty(string name) =>
        Markdown
            .Split('\n')
            .Select(line => line.Split('|', StringSplitOptions.TrimEntries))
            .FirstOrDefault(cells => cells.Length > 3 && cells[1] == name)
            ?[2];
}
