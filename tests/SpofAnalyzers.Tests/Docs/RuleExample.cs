using System.Globalization;
using System.Text.RegularExpressions;

namespace SpofAnalyzers.Tests.Docs;

/// <summary>The "Bad" or "Good" example of a rule page, completed to a set of files by the rule's template.</summary>
/// <remarks>
/// A template is a text file that is named after its rule. Its lines have these meanings:
/// <list type="bullet">
/// <item><c>=== path</c> starts a file.</item>
/// <item><c>&lt;&lt;&lt; path</c> adds a file of the repository.</item>
/// <item><c>{{2}}</c> inserts the second code block of the section, with the indentation of the placeholder.</item>
/// <item><c>{{bad 2}}</c> inserts that block of the "Bad" section into both examples.</item>
/// <item>A line that starts with <c>[bad]</c> or <c>[good]</c> belongs only to that example.</item>
/// </list>
/// </remarks>
/// <param name="Files">The text of each file by its relative path.</param>
/// <param name="MarkCount">The number of comments in the section's code that name the rule.</param>
internal sealed partial record RuleExample(IReadOnlyDictionary<string, string> Files, int MarkCount)
{
    /// <summary>The heading of the example that raises the rule.</summary>
    public const string Bad = "Bad";

    /// <summary>The heading of the example that passes the rule.</summary>
    public const string Good = "Good";

    private const string FileHeader = "=== ";
    private const string FileReference = "<<< ";

    /// <summary>Reads one example. Fails the test if the template is missing or leaves out a code block of the section.</summary>
    /// <param name="pagePath">The full path of the rule page.</param>
    /// <param name="templateFolder">The folder that contains the rule's template.</param>
    /// <param name="section"><see cref="Bad" /> or <see cref="Good" />.</param>
    public static RuleExample Read(string pagePath, string templateFolder, string section)
    {
        var rule = Path.GetFileNameWithoutExtension(pagePath);
        var templatePath = Path.Combine(templateFolder, rule + ".txt");
        Assert.True(File.Exists(templatePath), $"Add {templatePath}, which completes the examples of {rule}.");

        var page = File.ReadAllText(pagePath).ReplaceLineEndings("\n");
        var blocks = FindCodeBlocks(page, section);
        Assert.NotEmpty(blocks);

        var unusedBlocks = blocks.ToHashSet();
        var files = new Dictionary<string, string>();
        var path = "";
        foreach (var line in SelectLines(File.ReadLines(templatePath), section))
        {
            if (line.StartsWith(FileHeader, StringComparison.Ordinal))
            {
                path = line[FileHeader.Length..];
                files.Add(path, "");
            }
            else if (line.StartsWith(FileReference, StringComparison.Ordinal))
            {
                var file = Path.Join(Path.GetDirectoryName(pagePath), "../..", line[FileReference.Length..]);
                files.Add(Path.GetFileName(file), File.ReadAllText(file));
            }
            else if (GetPlaceholderRegex().Match(line) is { Success: true } placeholder)
            {
                var source = placeholder.Groups["bad"].Success ? FindCodeBlocks(page, Bad) : blocks;
                var block = source[int.Parse(placeholder.Groups["number"].Value, CultureInfo.InvariantCulture) - 1];
                unusedBlocks.Remove(block);
                files[path] += string.Concat(block.Split('\n').Select(text => $"{placeholder.Groups["indent"]}{text}\n"));
            }
            else
            {
                files[path] += line + "\n";
            }
        }

        Assert.True(unusedBlocks.Count == 0, $"The template of {rule} leaves out:\n{string.Join("\n\n", unusedBlocks)}");
        return new RuleExample(files, blocks.Sum(block => Regex.Count(block, $"// {rule}")));
    }

    /// <summary>Returns the first word of the default severity on a rule page: "Warning", "Info" or "None".</summary>
    public static string ReadDefaultSeverity(string pagePath) =>
        GetSeverityRegex().Match(File.ReadAllText(pagePath)).Groups["severity"].Value;

    private static string[] FindCodeBlocks(string page, string section)
    {
        var text = page.Split("\n## ").Single(part => part.StartsWith(section + "\n", StringComparison.Ordinal));
        return [.. GetCodeBlockRegex().Matches(text).Select(match => match.Groups["code"].Value)];
    }

    private static IEnumerable<string> SelectLines(IEnumerable<string> template, string section)
    {
        foreach (var line in template)
        {
            var condition = GetConditionRegex().Match(line);
            if (!condition.Success || condition.Groups["section"].Value.Equals(section, StringComparison.OrdinalIgnoreCase))
            {
                yield return line[condition.Length..];
            }
        }
    }

    [GeneratedRegex(@"^```\w*\n(?<code>.*?)\n```", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex GetCodeBlockRegex();

    [GeneratedRegex(@"\| Default severity \| (?<severity>\w+)")]
    private static partial Regex GetSeverityRegex();

    [GeneratedRegex(@"^\[(?<section>bad|good)\] ?")]
    private static partial Regex GetConditionRegex();

    [GeneratedRegex(@"^(?<indent> *)\{\{(?<bad>bad )?(?<number>\d+)\}\}$")]
    private static partial Regex GetPlaceholderRegex();
}
