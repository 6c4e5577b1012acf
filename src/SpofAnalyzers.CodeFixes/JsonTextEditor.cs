using System.Globalization;
using System.Text;
using Microsoft.CodeAnalysis.Text;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Inserts properties into JSON text. Preserves comments and formatting, and matches the surrounding layout.</summary>
internal static class JsonTextEditor
{
    /// <summary>Returns the text change that appends a property to an object.</summary>
    /// <param name="source">The JSON text.</param>
    /// <param name="parent">The object to append to.</param>
    /// <param name="value">The property value, as JSON text.</param>
    /// <param name="names">The property name. Additional names create nested objects.</param>
    public static TextChange AppendProperty(string source, JsonValue parent, string value, params string[] names)
    {
        var newLine = source.IndexOf("\r\n", StringComparison.Ordinal) >= 0 ? "\r\n" : "\n";
        var parentIndent = GetLineIndentation(source, parent.Position.Offset);
        if (parent.Members.Count == 0)
        {
            var propertyIndent = parentIndent + "  ";
            var property = FormatNestedProperty(value, names, nameIndex: 0, newLine, propertyIndent, indentUnit: "  ");
            var betweenBraces = TextSpan.FromBounds(parent.Position.Offset + 1, parent.Position.Offset + parent.Length - 1);
            return new TextChange(betweenBraces, newLine + propertyIndent + property + newLine + parentIndent);
        }

        var last = parent.Members[parent.Members.Count - 1];
        var end = new TextSpan(last.Value.Position.Offset + last.Value.Length, 0);
        if (!IsFirstOnLine(source, last.Position.Offset))
        {
            var inlineProperty = FormatNestedProperty(value, names, nameIndex: 0, newLine: null, indent: "", indentUnit: "");
            return new TextChange(end, ", " + inlineProperty);
        }

        var indent = GetLineIndentation(source, last.Position.Offset);
        var indentUnit =
            indent.Length > parentIndent.Length && indent.StartsWith(parentIndent, StringComparison.Ordinal)
                ? indent.Substring(parentIndent.Length)
                : "  ";
        return new TextChange(end, "," + newLine + indent + FormatNestedProperty(value, names, 0, newLine, indent, indentUnit));
    }

    public static string FormatStringLiteral(string text)
    {
        var quoted = new StringBuilder("\"");
        foreach (var c in text)
        {
            _ = c switch
            {
                '"' or '\\' => quoted.Append('\\').Append(c),
                < ' ' => quoted.Append("\\u").Append(((int)c).ToString("x4", CultureInfo.InvariantCulture)),
                _ => quoted.Append(c),
            };
        }

        return quoted.Append('"').ToString();
    }

    /// <summary>Formats a property, with one nested object for each additional name.</summary>
    /// <param name="value">The innermost value, as JSON text.</param>
    /// <param name="names">The property names, outermost first.</param>
    /// <param name="nameIndex">The index of the first name to format.</param>
    /// <param name="newLine">The line ending, or null to format on a single line.</param>
    /// <param name="indent">The indentation of the property.</param>
    /// <param name="indentUnit">The indentation that each nesting level adds.</param>
    private static string FormatNestedProperty(
        string value,
        string[] names,
        int nameIndex,
        string? newLine,
        string indent,
        string indentUnit
    )
    {
        var name = FormatStringLiteral(names[nameIndex]) + ": ";
        if (nameIndex + 1 == names.Length)
        {
            return name + value;
        }

        if (newLine is null)
        {
            var inlineProperty = FormatNestedProperty(value, names, nameIndex + 1, newLine: null, indent: "", indentUnit: "");
            return name + "{ " + inlineProperty + " }";
        }

        var nested = FormatNestedProperty(value, names, nameIndex + 1, newLine, indent + indentUnit, indentUnit);
        return name + "{" + newLine + indent + indentUnit + nested + newLine + indent + "}";
    }

    /// <summary>Returns the leading whitespace of the line that contains the offset.</summary>
    private static string GetLineIndentation(string source, int offset)
    {
        var start = offset == 0 ? 0 : source.LastIndexOf('\n', offset - 1) + 1;
        var end = start;
        while (end < source.Length && source[end] is ' ' or '\t')
        {
            end++;
        }

        return source.Substring(start, end - start);
    }

    private static bool IsFirstOnLine(string source, int offset)
    {
        while (offset > 0 && source[offset - 1] is ' ' or '\t')
        {
            offset--;
        }

        return offset == 0 || source[offset - 1] == '\n';
    }
}
