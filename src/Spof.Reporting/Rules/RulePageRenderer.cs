using Markdig;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Spof.Reporting;

/// <summary>Renders the Markdown of a rule page for a terminal.</summary>
/// <param name="output">The writer to write to.</param>
/// <param name="screen">The width and color support of the terminal.</param>
public sealed class RulePageRenderer(TextWriter output, TerminalStyle screen)
{
    /// <summary>The maximum line length. Longer lines of prose are hard to read, even on a wide terminal.</summary>
    internal const int MaxWidth = 100;

    private const string Indent = "  ";
    private const string ColumnGap = "  ";

    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder().UsePipeTables().Build();

    /// <summary>Writes the page. Prose and tables are wrapped; code and single words are never broken.</summary>
    public void Write(string markdown)
    {
        var document = Markdig.Markdown.Parse(markdown, Pipeline);
        var lines = RenderBlocks(document, Math.Min(screen.Width, MaxWidth), isTight: false);
        foreach (var line in lines)
        {
            output.WriteLine(line.TrimEnd());
        }
    }

    private List<string> RenderBlocks(ContainerBlock blocks, int width, bool isTight)
    {
        var lines = new List<string>();
        var nonEmptyBlocks = blocks.Select(block => RenderBlock(block, width)).Where(blockLines => blockLines.Count > 0);
        foreach (var rendered in nonEmptyBlocks)
        {
            if (lines.Count > 0 && !isTight)
            {
                lines.Add("");
            }

            lines.AddRange(rendered);
        }

        return lines;
    }

    private List<string> RenderBlock(Block block, int width) =>
        block switch
        {
            HeadingBlock heading => RenderHeading(heading, width),
            ParagraphBlock paragraph => Wrap(RenderInline(paragraph.Inline), width),
            CodeBlock code => [.. code.Lines.ToString().Split('\n').Select(line => Indent + Indent + line)],
            ListBlock list => RenderList(list, width),
            Table table => RenderTable(table, width),
            QuoteBlock quote => [.. RenderBlocks(quote, width - Indent.Length, isTight: false).Select(line => Indent + line)],
            _ => [],
        };

    /// <summary>Renders a heading with an underline, so that it stands out without color.</summary>
    private List<string> RenderHeading(HeadingBlock heading, int width)
    {
        var lines = Wrap(RenderInline(heading.Inline), width);
        var underline = new string(heading.Level == 1 ? '═' : '─', lines.Max(line => line.Length));
        return [.. lines.Select(screen.FormatBold), screen.FormatFaint(underline)];
    }

    private List<string> RenderList(ListBlock list, int width)
    {
        var lines = new List<string>();
        foreach (var item in list.Cast<ListItemBlock>())
        {
            var marker = Indent + (list.IsOrdered ? $"{item.Order}. " : "• ");
            var content = RenderBlocks(item, width - marker.Length, isTight: !list.IsLoose);
            lines.AddRange(content.Take(1).Select(line => marker + line));
            lines.AddRange(content.Skip(1).Select(line => new string(' ', marker.Length) + line));
        }

        return lines;
    }

    private List<string> RenderTable(Table table, int width)
    {
        var columns = table.Cast<TableRow>().Max(row => row.Count);
        (bool IsHeader, string[] Cells)[] rows =
        [
            .. from row in table.Cast<TableRow>()
            let cells = Enumerable.Range(0, columns).Select(column => RenderCell(row, column)).ToArray()
            where cells.Any(cell => cell.Length > 0)
            select (row.IsHeader, cells),
        ];
        var widths = FitColumns([.. rows.Select(row => row.Cells)], columns, width - Indent.Length);
        var lines = new List<string>();
        foreach (var (isHeader, cells) in rows)
        {
            List<string>[] wrapped = [.. cells.Zip(widths, Wrap)];
            for (var index = 0; index < wrapped.Max(cell => cell.Count); index++)
            {
                var parts = wrapped.Zip(widths, (cell, columnWidth) =>
                    (cell.ElementAtOrDefault(index) ?? "").PadRight(columnWidth)
                );
                var line = string.Join(ColumnGap, parts).TrimEnd();
                lines.Add(Indent + (isHeader ? screen.FormatBold(line) : line));
            }

            if (isHeader)
            {
                lines.Add(
                    Indent
                        + screen.FormatFaint(string.Join(ColumnGap, widths.Select(columnWidth => new string('─', columnWidth))))
                );
            }
        }

        return lines;
    }

    /// <summary>Narrows the widest column until the table fits, but no column below its longest word.</summary>
    private static int[] FitColumns(string[][] rows, int columns, int width)
    {
        var widths = new int[columns];
        var minWidths = new int[columns];
        foreach (var (column, cell) in rows.SelectMany(row => row.Index()))
        {
            widths[column] = Math.Max(widths[column], cell.Length);
            minWidths[column] = Math.Max(minWidths[column], cell.Split(' ').Max(word => word.Length));
        }

        while (widths.Sum() + (ColumnGap.Length * (columns - 1)) > width)
        {
            int[] shrinkable = [.. Enumerable.Range(0, columns).Where(column => widths[column] > minWidths[column])];
            if (shrinkable.Length == 0)
            {
                break;
            }

            widths[shrinkable.MaxBy(column => widths[column])]--;
        }

        return widths;
    }

    private static string RenderCell(TableRow row, int column) =>
        row.ElementAtOrDefault(column) is TableCell cell
            ? string.Join(' ', cell.OfType<LeafBlock>().Select(leaf => RenderInline(leaf.Inline))).Trim()
            : "";

    private static string RenderInline(Inline? inline) =>
        inline switch
        {
            LiteralInline literal => literal.Content.ToString(),
            CodeInline code => code.Content,
            LineBreakInline => " ",
            AutolinkInline link => link.Url,
            HtmlEntityInline entity => entity.Transcoded.ToString(),
            HtmlInline html when !html.Tag.StartsWith("<!--", StringComparison.Ordinal) => html.Tag,
            LinkInline link when link.Url?.StartsWith("http", StringComparison.Ordinal) == true =>
                $"{RenderChildren(link)} ({link.Url})",
            DelimiterInline delimiter => delimiter.ToLiteral() + RenderChildren(delimiter),
            ContainerInline container => RenderChildren(container),
            _ => "",
        };

    private static string RenderChildren(ContainerInline container) => string.Concat(container.Select(RenderInline));

    private static List<string> Wrap(string text, int width)
    {
        var lines = new List<string> { "" };
        foreach (var word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (lines[^1].Length == 0)
            {
                lines[^1] = word;
            }
            else if (lines[^1].Length + 1 + word.Length <= width)
            {
                lines[^1] += " " + word;
            }
            else
            {
                lines.Add(word);
            }
        }

        return lines;
    }
}
