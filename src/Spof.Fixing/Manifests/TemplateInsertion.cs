using System.Text.RegularExpressions;
using Spof.Manifests.Kubernetes;

namespace Spof.Fixing.Manifests;

/// <summary>Inserts a field into a Helm template, which is not YAML until it is rendered.</summary>
/// <param name="item">The rendered object.</param>
/// <param name="change">The field to insert.</param>
/// <param name="next">The template line of the key that will follow the field.</param>
internal sealed partial class TemplateInsertion(KubernetesObject item, FieldChange change, SourcePosition next)
{
    /// <summary>Creates the edit.</summary>
    /// <param name="condition">The template expression under which the field is rendered; null to render it always.</param>
    /// <remarks>A field under a condition changes no object by itself, so the objects of one template can share it.</remarks>
    public TextEdit Insert(string? condition) =>
        new(next, text => Insert(text, condition))
        {
            Redo = condition is null
                ? null
                : text => text.Contains(FormatCondition(condition), StringComparison.Ordinal) ? text : null,
        };

    private static string FormatCondition(string condition) => "{{- if " + condition + " }}";

    [GeneratedRegex(@"(?<=\bn?indent +)\d{1,3}\b")]
    private static partial Regex GetIndentWidthRegex();

    /// <summary>Moves a template line to the right, including the text that its <c>indent</c> functions produce.</summary>
    private static string Shift(string line, int columns)
    {
        var shifted = GetIndentWidthRegex().Replace(line, width => $"{int.Parse(width.Value) + columns}");
        return line.StartsWith("{{", StringComparison.Ordinal) ? shifted : new string(' ', columns) + shifted;
    }

    private string? Insert(string text, string? condition)
    {
        var lines = new SourceLines(text);
        var indent = lines.GetIndent(next.Line);
        var startsWithKey = lines[next.Line].StartsWith($"{indent}{change.NextKey}:", StringComparison.Ordinal);
        if (!startsWithKey || FormatField(lines, new(text), indent) is not { } field)
        {
            return null;
        }

        string[] added = condition is null ? field : [indent + FormatCondition(condition), .. field, indent + "{{- end }}"];
        return lines.InsertBefore(next.Line, added).ToString();
    }

    /// <summary>Formats the field. A selector is copied from the template, because its labels can depend on the release.</summary>
    private string[]? FormatField(SourceLines lines, YamlFormatter formatter, string indent)
    {
        var value = change.Value.Copy();
        var needsSelector = value.Items is [var constraint] && constraint.Entries.Remove(KubernetesWorkloadEditor.SelectorKey);
        string[] field = [.. formatter.FormatEntry(change.Key, value, indent)];
        if (!needsSelector)
        {
            return field;
        }

        var selector = item.Spec!.Entries.First(entry => entry.Key == "selector").KeyPosition;
        var selectorIndent = lines.GetIndent(selector.Line).Length;
        var columns = field[^1].Length - field[^1].TrimStart().Length - selectorIndent;
        if (selector.Path != next.Path || columns < 0)
        {
            return null;
        }

        var end = lines.FindBlockEnd(selector.Line, line =>
            lines.GetIndent(line).Length > selectorIndent
            || GetIndentWidthRegex().IsMatch(lines[line]) && !lines[line].Contains(':')
        );
        var header = lines[selector.Line]
            .Replace("selector:", KubernetesWorkloadEditor.SelectorKey + ":", StringComparison.Ordinal);
        var body = Enumerable.Range(selector.Line + 1, end - selector.Line).Select(line => lines[line]);
        return [.. field, .. body.Prepend(header).Where(line => line.Length > 0).Select(line => Shift(line, columns))];
    }
}
