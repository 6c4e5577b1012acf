namespace Spof.Reporting;

/// <summary>The text of <c>spof rules</c>.</summary>
public static class RuleList
{
    private const string VariableSeverity = "depends on impact";

    /// <summary>Writes the ID, default severity and title of each rule, grouped by category.</summary>
    public static void Write(TextWriter output, IEnumerable<RulePage> pages, TerminalStyle screen)
    {
        foreach (var category in pages.GroupBy(page => page.Category))
        {
            output.WriteLine(screen.FormatBold(category.Key));
            var width = category.Max(page => (page.DefaultSeverity ?? VariableSeverity).Length);
            foreach (var page in category)
            {
                var head = $"  {page.Id}  {(page.DefaultSeverity ?? VariableSeverity).PadRight(width)}  ";
                output.WriteWithHangingIndent(
                    head,
                    page.Title.Replace("`", "", StringComparison.Ordinal),
                    Math.Min(screen.Width, RulePageRenderer.MaxWidth)
                );
            }

            output.WriteLine();
        }

        output.WriteLine("Run 'spof explain RULE' to read about a rule.");
    }
}
