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
        return new(declaration, text => new BlockEditor(text, isBicep).AddToDeclaration(declaration.Line, path, value));
    }

    /// <summary>Formats a scalar from the built-in catalog, which needs no escaping.</summary>
    public static string FormatLiteral(Value value, bool isBicep)
    {
        var quote = isBicep ? "'" : "\"";
        return value.Data is string ? quote + value.Text + quote : value.Text!;
    }

    [GeneratedRegex(@"\{\s*((#|//).*)?$")]
    private static partial Regex GetBlockStartRegex();

    private bool StartsBlock(int line) => GetBlockStartRegex().IsMatch(_lines[line]);

    private string? AddToDeclaration(int line, string[] path, Value value) =>
        Enumerable.Range(line, MaxHeaderLines).FirstOrDefault(StartsBlock) is > 0 and var start
            ? AddToBlock(start, path, value)
            : null;

    private string? AddToBlock(int start, string[] path, Value value)
    {
        var outerIndent = _lines.GetIndent(start);
        var end = _lines.FindBlockEnd(start, line => !_lines[line].StartsWith(outerIndent + "}", StringComparison.Ordinal));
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

    private string[] Format(string[] path, Value value, string step)
    {
        if (path is [var name])
        {
            return [name + (isBicep ? ": " : " = ") + FormatLiteral(value, isBicep)];
        }

        return [path[0] + (isBicep ? ": {" : " {"), .. Format(path[1..], value, step).Select(line => step + line), "}"];
    }
}
