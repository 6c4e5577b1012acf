using System.Collections;
using System.Collections.Concurrent;

namespace Spof.Manifests.Yaml;

/// <summary>
/// Stores a parsed YAML document as one array of rows without object references. Nodes are created from rows on demand and
/// are short-lived. Keeping millions of node objects for a large cluster would cost more in garbage collection than parsing.
/// </summary>
/// <param name="path">The path of the file.</param>
/// <param name="rows">The rows. The children of each mapping and sequence are adjacent.</param>
/// <param name="texts">The string table of keys, values and tags, shared by the documents of a file.</param>
internal sealed class YamlDocument(string path, YamlRow[] rows, List<string> texts)
{
    private const int LinearSearchLimit = 16;

    /// <summary>The key-to-row index of each large mapping, by the mapping's first row.</summary>
    private ConcurrentDictionary<int, Dictionary<string, int>>? _keyIndexes;

    public YamlNode CreateNode(in YamlRow row)
    {
        var at = new YamlPosition(path, row.Line, row.Column);
        var tag = row.TagIndex == YamlRow.NoTag ? null : texts[row.TagIndex];
        return row.Form switch
        {
            YamlNodeForm.Mapping or YamlNodeForm.MappingWithComplexKeys => new RowBackedMapping(
                this,
                at,
                tag,
                row.ContentIndex,
                row.ChildCount
            )
            {
                HasComplexKeys = row.Form == YamlNodeForm.MappingWithComplexKeys,
            },
            YamlNodeForm.Sequence => new YamlSequence(
                at,
                tag,
                new RowRangeList<YamlNode>(row.ContentIndex, row.ChildCount, GetNodeAt)
            ),
            _ => new YamlScalar(
                at,
                tag,
                texts[row.ContentIndex],
                row.Form == YamlNodeForm.PlainScalar,
                row.Form == YamlNodeForm.BlockScalar
            ),
        };
    }

    private YamlNode GetNodeAt(int row) => CreateNode(rows[row]);

    private YamlEntry GetEntryAt(int row) =>
        new(GetKeyAt(row), new YamlPosition(path, rows[row].KeyLine, rows[row].KeyColumn), GetNodeAt(row));

    private string GetKeyAt(int row) => texts[rows[row].KeyIndex];

    private YamlNode? FindMappingValue(string key, int firstRow, int count)
    {
        if (count > LinearSearchLimit)
        {
            return GetOrCreateKeyIndex(firstRow, count).TryGetValue(key, out var found) ? GetNodeAt(found) : null;
        }

        for (var row = firstRow; row < firstRow + count; row++)
        {
            if (GetKeyAt(row) == key)
            {
                return GetNodeAt(row);
            }
        }

        return null;
    }

    private Dictionary<string, int> GetOrCreateKeyIndex(int first, int count) =>
        (_keyIndexes ??= []).GetOrAdd(first, _ => Enumerable.Range(first, count).ToDictionary(GetKeyAt, StringComparer.Ordinal));

    private sealed class RowBackedMapping(YamlDocument document, YamlPosition at, string? tag, int first, int count)
        : YamlMapping(at, tag)
    {
        public override IReadOnlyList<YamlEntry> Entries => new RowRangeList<YamlEntry>(first, count, document.GetEntryAt);

        public override YamlNode? this[string key] => document.FindMappingValue(key, first, count);
    }

    private sealed class RowRangeList<T>(int first, int count, Func<int, T> readRow) : IReadOnlyList<T>
    {
        public int Count => count;

        public T this[int index] =>
            (uint)index < (uint)count ? readRow(first + index) : throw new ArgumentOutOfRangeException(nameof(index));

        public IEnumerator<T> GetEnumerator()
        {
            for (var i = 0; i < count; i++)
            {
                yield return readRow(first + i);
            }
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}

/// <summary>Specifies the syntactic form of a YAML node.</summary>
internal enum YamlNodeForm
{
    PlainScalar,
    QuotedScalar,
    BlockScalar,
    Sequence,
    Mapping,
    MappingWithComplexKeys,
}

/// <summary>
/// Stores a node of a <see cref="YamlDocument"/> and, for a mapping entry, its key. Strings are indexes into the string table.
/// </summary>
/// <param name="Form">The kind of node.</param>
/// <param name="Line">The one-based line number.</param>
/// <param name="Column">The one-based column number.</param>
/// <param name="TagIndex">The string index of the tag, or <see cref="NoTag"/>.</param>
/// <param name="ContentIndex">The string index of a scalar's text, or the row index of a collection's first child.</param>
/// <param name="ChildCount">The number of children.</param>
internal readonly record struct YamlRow(YamlNodeForm Form, int Line, int Column, int TagIndex, int ContentIndex, int ChildCount)
{
    public const int NoTag = -1;

    public int KeyIndex { get; init; }

    public int KeyLine { get; init; }

    public int KeyColumn { get; init; }
}
