using System.Globalization;
using System.Text;
using Microsoft.CodeAnalysis.Text;
using Spof.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Inserts properties into JSON text. Preserves comments and formatting, and matches the surrounding layout.</summary>
internal static class JsonInsertion
{
    /// <summary>Returns the text change that appends a property to an object.</summary>
    /// <param name="source">The JSON text.</param>
    /// <param name="parent">The object to append to.</param>
    /// <param name="value">The property value, as JSON text.</param>
    /// <param name="names">The property name. Additional names create nested objects.</param>
    public static TextChange Member(string source, JsonValue parent, string value, params string[] names)
    {
        var newLine = source.IndexOf("\r\n", StringComparison.Ordinal) >= 0 ? "\r\n" : "\n";
        var outer = Indent(source, parent.At.Offset);
        if (parent.Members.Count == 0)
        {
            var body = newLine + outer + "  " + Text(value, names, 0, newLine, outer + "  ", "  ") + newLine + outer;
            return new TextChange(TextSpan.FromBounds(parent.At.Offset + 1, parent.At.Offset + parent.Length - 1), body);
        }

        var last = parent.Members[parent.Members.Count - 1];
        var end = new TextSpan(last.Value.At.Offset + last.Value.Length, 0);
        if (!IsFirstOnLine(source, last.At.Offset))
        {
            return new TextChange(end, ", " + Text(value, names, 0, null, "", ""));
        }

        var indent = Indent(source, last.At.Offset);
        var step =
            indent.Length > outer.Length && indent.StartsWith(outer, StringComparison.Ordinal)
                ? indent.Substring(outer.Length)
                : "  ";
        return new TextChange(end, "," + newLine + indent + Text(value, names, 0, newLine, indent, step));
    }

    public static string Quoted(string text)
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
    /// <param name="at">The index of the first name to format.</param>
    /// <param name="newLine">The line ending, or null to format on a single line.</param>
    /// <param name="indent">The indentation of the property.</param>
    /// <param name="step">The indentation that each nesting level adds.</param>
    private static string Text(string value, string[] names, int at, string? newLine, string indent, string step)
    {
        var name = Quoted(names[at]) + ": ";
        if (at + 1 == names.Length)
        {
            return name + value;
        }

        if (newLine is null)
        {
            return name + "{ " + Text(value, names, at + 1, null, "", "") + " }";
        }

        var nested = Text(value, names, at + 1, newLine, indent + step, step);
        return name + "{" + newLine + indent + step + nested + newLine + indent + "}";
    }

    /// <summary>Returns the leading whitespace of the line that contains the offset.</summary>
    private static string Indent(string source, int at)
    {
        var start = at == 0 ? 0 : source.LastIndexOf('\n', at - 1) + 1;
        var end = start;
        while (end < source.Length && source[end] is ' ' or '\t')
        {
            end++;
        }

        return source.Substring(start, end - start);
    }

    private static bool IsFirstOnLine(string source, int at)
    {
        while (at > 0 && source[at - 1] is ' ' or '\t')
        {
            at--;
        }

        return at == 0 || source[at - 1] == '\n';
    }
}
