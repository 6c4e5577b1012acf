using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using Spof.Manifests.Values;
using Spof.Manifests.Yaml;

namespace Spof.Fixing.Manifests;

/// <summary>Sets a value in YAML or JSON text. All other characters stay as they are, including comments and quotes.</summary>
internal sealed partial class YamlEditor
{
    /// <summary>The path segment that appends an item to a list, as in a JSON patch.</summary>
    public const string AppendSegment = "-";

    /// <summary>The edits of all objects in a file start from the same text, so it is parsed once.</summary>
    private static readonly ConditionalWeakTable<string, YamlFile> FilesByText = [];

    private readonly SourceLines _lines;
    private readonly YamlFormatter _formatter;
    private readonly string? _nextKey;

    private YamlEditor(string text, string? nextKey) => (_lines, _formatter, _nextKey) = (new(text), new(text), nextKey);

    /// <summary>Creates an edit that sets a value in the first document of a file, and adds the keys that are missing.</summary>
    public static TextEdit SetInFile(string file, string[] path, Value value)
    {
        // Each redo gets another text, whose tree is not worth keeping.
        return new(new(file, 1), text => Apply(text, Parse(text))) { Redo = text => Apply(text, YamlReader.Read(file, text)) };

        string? Apply(string text, YamlFile parsed) =>
            parsed switch
            {
                { FirstFatalError: not null } => null,
                { Documents: [{ IsNull: false } root, ..] } => new YamlEditor(text, nextKey: null).Set(root, path, value),
                _ => new YamlEditor(text, nextKey: null).AppendToEmptyFile(path, value),
            };
    }

    /// <summary>Creates an edit that sets a value inside a mapping, and adds the keys that are missing.</summary>
    /// <param name="at">The position of the mapping, of its key, or of one of its keys that has a scalar value.</param>
    /// <param name="path">The keys and list indexes below the mapping.</param>
    /// <param name="value">The new value.</param>
    /// <param name="nextKey">The key before which a new key is inserted; null to insert it last.</param>
    public static TextEdit SetInMapping(SourcePosition at, string[] path, Value value, string? nextKey = null) =>
        new(at, text => FindMapping(text, at) is { } root ? new YamlEditor(text, nextKey).Set(root, path, value) : null);

    /// <summary>Returns the mapping at a position, as for <see cref="SetInMapping"/>; null if there is none.</summary>
    public static YamlNode? FindMapping(string text, SourcePosition at)
    {
        foreach (var (_, node) in Parse(text).Documents.SelectMany(root => EnumerateNodes(root, [])))
        {
            if (node.Entries.FirstOrDefault(entry => IsAt(entry.KeyPosition, at)).Value is { } value)
            {
                return value is YamlMapping ? value : node;
            }

            if (node is YamlMapping && IsAt(node.At, at))
            {
                return node;
            }
        }

        return null;
    }

    /// <summary>Returns the keys that lead to the scalar on a line; null if there is none or it is inside a list.</summary>
    public static string[]? FindPath(string? text, SourcePosition at) =>
        Parse(text ?? "")
            .Documents.SelectMany(root => EnumerateNodes(root, []))
            .Where(found => found.Node is YamlScalar && found.Node.Line == at.Line && !found.Path.Contains(AppendSegment))
            .OrderBy(found => found.Node.Column < at.Column)
            .Select(found => found.Path)
            .FirstOrDefault();

    /// <summary>Returns the first document of a file; null if it has none.</summary>
    public static YamlNode? ReadRoot(string? text) => Parse(text ?? "").Documents.FirstOrDefault();

    /// <summary>Returns a child by its key or list index; null if there is none.</summary>
    public static YamlNode? FindChild(YamlNode? node, string segment) =>
        node is YamlSequence && int.TryParse(segment, out var index) ? node.Items.ElementAtOrDefault(index) : node?[segment];

    private static YamlFile Parse(string text) => FilesByText.GetOrAdd(text, _ => YamlReader.Read("", text));

    private static bool IsAt(SourcePosition one, SourcePosition other) => (one.Line, one.Column) == (other.Line, other.Column);

    private static IEnumerable<(string[] Path, YamlNode Node)> EnumerateNodes(YamlNode node, string[] path) =>
        node
            .Entries.SelectMany(entry => EnumerateNodes(entry.Value, [.. path, entry.Key]))
            .Concat(node.Items.SelectMany(item => EnumerateNodes(item, [.. path, AppendSegment])))
            .Prepend((path, node));

    /// <summary>Wraps a value in the maps and lists that a path names.</summary>
    private static Value Nest(string[] path, Value value) =>
        path switch
        {
            [] => value,
            [AppendSegment, .. var rest] => Value.CreateList([Nest(rest, value)]),
            [var key, .. var rest] => Value.CreateMap((key, Nest(rest, value))),
        };

    [GeneratedRegex(@"\G[^:]*:(?<value>[ \t]*(\{\s*\}|\[\s*\]|~|null)?)(?=\s*(#|$))")]
    private static partial Regex GetEmptyEntryRegex();

    private string AppendToEmptyFile(string[] path, Value value) =>
        _lines.InsertAfter(_lines.Count, _formatter.FormatEntry(path[0], Nest(path[1..], value), "")).ToString();

    private string? Set(YamlNode node, string[] path, Value value)
    {
        if (path.Length == 0)
        {
            return ReplaceScalar(node, value);
        }

        if (node is YamlSequence)
        {
            if (path[0] == AppendSegment)
            {
                return AppendItem(node, Nest(path[1..], value));
            }

            return FindChild(node, path[0]) is { } item ? Set(item, path[1..], value) : null;
        }

        // The keys of ARM templates are not case-sensitive.
        var entry = node
            .Entries.OrderBy(e => e.Key != path[0])
            .FirstOrDefault(e => e.Key.Equals(path[0], StringComparison.OrdinalIgnoreCase));
        if (entry.Value is not { } child)
        {
            return node is YamlMapping ? AddEntry(node, path[0], Nest(path[1..], value)) : null;
        }

        var isEmpty = child.IsNull || child is not YamlScalar and { Entries.Count: 0, Items.Count: 0 };
        return isEmpty && !IsFlow(node) ? FillEntry(entry, Nest(path[1..], value)) : Set(child, path[1..], value);
    }

    private bool IsFlow(YamlNode node) => _lines[node.Line].ElementAtOrDefault(node.Column - 1) is '{' or '[';

    private string? ReplaceScalar(YamlNode node, Value value) =>
        node is YamlScalar { Value: not "" } scalar && value.Text is { } text
            ? TextEdit.ReplaceLiteral(node.At, scalar.Value, text).First()[0].Apply(_lines.ToString())
            : null;

    /// <summary>Gives a value to a key that has none, as in <c>affinity: {}</c>.</summary>
    private string? FillEntry(YamlEntry entry, Value value)
    {
        var (line, column) = (entry.KeyPosition.Line, entry.KeyPosition.Column);
        if (GetEmptyEntryRegex().Match(_lines[line], column - 1).Groups["value"] is not { Success: true } empty)
        {
            return null;
        }

        string[] formatted = [.. _formatter.FormatEntry(entry.Key, value, new(' ', column - 1))];
        var inlineValue = formatted[0].Split(':', 2)[1];
        return _lines.Replace(line, empty.Index, empty.Length, inlineValue).InsertAfter(line, formatted[1..]).ToString();
    }

    private string AddEntry(YamlNode mapping, string key, Value value)
    {
        if (IsFlow(mapping))
        {
            return InsertIntoFlow(mapping, _formatter.FormatFlowEntry(key, value), isEmpty: mapping.Entries.Count == 0);
        }

        var last = mapping.Entries.Max(entry => entry.KeyPosition)!;
        var indent = new string(' ', last.Column - 1);
        var added = _formatter.FormatEntry(key, value, indent);
        if (
            mapping.Entries.FirstOrDefault(e => e.Key == _nextKey).KeyPosition is { } next
            && _lines.GetIndent(next.Line) == indent
        )
        {
            return _lines.InsertBefore(next.Line, added).ToString();
        }

        var end = _lines.FindBlockEnd(last.Line, line => IsInsideBlock(line, indent));
        return _lines.InsertAfter(end, added).ToString();
    }

    private string AppendItem(YamlNode list, Value item)
    {
        if (IsFlow(list))
        {
            return InsertIntoFlow(list, _formatter.FormatFlow(item), isEmpty: list.Items.Count == 0);
        }

        var indent = _lines.GetIndent(list.Line);
        var end = _lines.FindBlockEnd(list.Line, line => IsInsideBlock(line, indent));
        return _lines.InsertAfter(end, _formatter.FormatItem(item, indent)).ToString();
    }

    /// <summary>Returns true for a line that is indented further, or that starts a list item at the same indentation.</summary>
    private bool IsInsideBlock(int line, string indent) =>
        _lines.GetIndent(line).Length > indent.Length || _lines[line].StartsWith(indent + "- ", StringComparison.Ordinal);

    /// <summary>Inserts a member directly after the opening bracket, so that no existing line needs a comma.</summary>
    private string InsertIntoFlow(YamlNode node, string member, bool isEmpty)
    {
        var separator = isEmpty ? "" : ",";
        if (_lines[node.Line].TrimEnd().Length == node.Column)
        {
            return _lines.InsertAfter(node.Line, [_lines.GetIndent(node.Line + 1) + member + separator]).ToString();
        }

        return _lines.Replace(node.Line, node.Column, 0, $" {member}{separator}").ToString();
    }
}
