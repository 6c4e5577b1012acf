using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Fixing.Manifests;

/// <summary>
/// Adds a property to a block of Terraform or Bicep text. It finds the structure from the indentation, so it does not apply to
/// a block that is written on one line.
/// </summary>
internal sealed partial class BlockEditor(string text, bool isBicep)
{
    private const int MaxHeaderLines = 3;

    private readonly SourceLines _lines = new(text);

    /// <summary>Creates an edit that adds a property, and the nested blocks that are missing.</summary>
    /// <param name="declaration">The first line of the resource or module call.</param>
    /// <param name="path">The names of the nested blocks, followed by the name of the property.</param>
    /// <param name="value">A scalar.</param>
    public static TextEdit Add(SourcePosition declaration, string[] path, Value value)
    {
        var isBicep = declaration.Path.EndsWith(".bicep", StringComparison.Ordinal);
        return new(declaration, text =>
            new BlockEditor(text, isBicep).AddToDeclaration(declaration.Line, path, FormatLiteral(value, isBicep))
        );
    }

    /// <summary>Creates an edit that adds attributes to the <c>ignore_changes</c> of a Terraform resource, unless they are there.</summary>
    public static TextEdit IgnoreChanges(SourcePosition declaration, string[] attributes) =>
        new(declaration, text => new BlockEditor(text, isBicep: false).AddIgnoredAttributes(declaration.Line, attributes));

    /// <summary>Formats a scalar from the built-in catalog, which needs no escaping.</summary>
    public static string FormatLiteral(Value value, bool isBicep)
    {
        var quote = isBicep ? "'" : "\"";
        return value.Data is string ? quote + value.Text + quote : value.Text!;
    }

    [GeneratedRegex(@"\{\s*((#|//).*)?$")]
    private static partial Regex GetBlockStartRegex();

    private bool StartsBlock(int line) => GetBlockStartRegex().IsMatch(_lines[line]);

    [GeneratedRegex(@"^[^#/]*\bignore_changes\s*=\s*(all\b|\[)")]
    private static partial Regex GetIgnoreChangesRegex();

    /// <summary>Returns the last line of a block before its closing brace.</summary>
    private int FindLastLine(int start) =>
        _lines.FindBlockEnd(start, line => !_lines[line].StartsWith(_lines.GetIndent(start) + "}", StringComparison.Ordinal));

    private string? AddIgnoredAttributes(int start, string[] attributes)
    {
        if (!StartsBlock(start) || !_lines[start].TrimStart().StartsWith("resource ", StringComparison.Ordinal))
        {
            return null;
        }

        int[] body = [.. Enumerable.Range(start + 1, FindLastLine(start) - start).Where(line => !_lines.IsBlankOrComment(line))];
        var list = Array.Find(body, line => GetIgnoreChangesRegex().IsMatch(_lines[line]));
        if (list == 0)
        {
            return AddToBlock(start, ["lifecycle", "ignore_changes"], $"[{string.Join(", ", attributes)}]");
        }

        var opening = GetIgnoreChangesRegex().Match(_lines[list]).Value;
        var items = body.SkipWhile(line => line < list)
            .TakeWhile(line => line == list || _lines.GetIndent(line).Length > _lines.GetIndent(list).Length);
        var words = items.SelectMany(line => Regex.Split(_lines[line].Split('#')[0], @"\W+"));
        string[] missing = opening.EndsWith('[') ? [.. attributes.ExceptBy(words, attribute => attribute.Split('.')[^1])] : [];
        if (missing.Length == 0)
        {
            return _lines.ToString();
        }

        var rest = _lines[list][opening.Length..].Trim();
        return rest is "" or ['#', ..]
            ? _lines.InsertAfter(list, missing.Select(attribute => $"{_lines.GetIndent(list)}  {attribute},")).ToString()
            : _lines.Replace(list, opening.Length, 0, string.Join(", ", missing) + (rest[0] == ']' ? "" : ", ")).ToString();
    }

    private string? AddToDeclaration(int line, string[] path, string value) =>
        Enumerable.Range(line, MaxHeaderLines).FirstOrDefault(StartsBlock) is > 0 and var start
            ? AddToBlock(start, path, value)
            : null;

    private string? AddToBlock(int start, string[] path, string value)
    {
        var outerIndent = _lines.GetIndent(start);
        var end = FindLastLine(start);
        int[] content = [.. Enumerable.Range(start + 1, end - start).Where(line => !_lines.IsBlankOrComment(line))];
        var indent = content.Length > 0 ? _lines.GetIndent(content[0]) : outerIndent + "  ";
        var keyPattern = $@"^{indent}{Regex.Escape(path[0])}\b";
        var existing = Array.Find(content, line => Regex.IsMatch(_lines[line], keyPattern, RegexOptions.IgnoreCase));
        if (existing > 0)
        {
            return path.Length > 1 && StartsBlock(existing) ? AddToBlock(existing, path[1..], value) : null;
        }

        // 'terraform fmt' aligns the equal signs of adjacent lines. After a blank line, no other line has to change.
        string[] separator = isBicep || content.Length == 0 ? [] : [""];
        var step = indent[Math.Min(outerIndent.Length, indent.Length)..];
        return _lines.InsertAfter(end, [.. separator, .. Format(path, value, step).Select(line => indent + line)]).ToString();
    }

    private string[] Format(string[] path, string value, string step)
    {
        if (path is [var name])
        {
            return [name + (isBicep ? ": " : " = ") + value];
        }

        return [path[0] + (isBicep ? ": {" : " {"), .. Format(path[1..], value, step).Select(line => step + line), "}"];
    }
}
