namespace Spof.Reporting;

/// <summary>The text of <c>spof rules</c>.</summary>
public static class RuleList
{
    private const string VariableSeverity = "depends on impact";

    /// <summary>Writes the ID, default severity and title of each rule, grouped by category.</summary>
    public static void Write(TextWriter output, IEnumerable<RulePage> pages, Screen screen)
    {
        foreach (var category in pages.GroupBy(page => page.Category))
        {
            output.WriteLine(screen.Bold(category.Key));
            var width = category.Max(page => (page.DefaultSeverity ?? VariableSeverity).Length);
            foreach (var page in category)
            {
                var head = $"  {page.Id}  {(page.DefaultSeverity ?? VariableSeverity).PadRight(width)}  ";
                output.WriteFilled(
                    head,
                    page.Title.Replace("`", "", StringComparison.Ordinal),
                    Math.Min(screen.Width, RulePageText.MaxWidth)
                );
            }

            output.WriteLine();
        }

        output.WriteLine("Run 'spof explain RULE' to read about a rule.");
    }
}
