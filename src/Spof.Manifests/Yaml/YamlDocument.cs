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
    private ConcurrentDictionary<int, Dictionary<string, int>>? _indexes;

    public YamlNode NodeOf(in YamlRow row)
    {
        var (at, tag) = (new YamlPlace(path, row.Line, row.Column), row.Tag == YamlRow.NoTag ? null : texts[row.Tag]);
        return row.Form switch
        {
            YamlForm.Mapping or YamlForm.MappingWithOtherKeys => new Mapping(this, at, tag, row.Content, row.Count)
            {
                HasOtherKeys = row.Form == YamlForm.MappingWithOtherKeys,
            },
            YamlForm.Sequence => new YamlSequence(at, tag, new Rows<YamlNode>(row.Content, row.Count, NodeAt)),
            _ => new YamlScalar(at, tag, texts[row.Content], row.Form == YamlForm.Plain, row.Form == YamlForm.Block),
        };
    }

    private YamlNode NodeAt(int row) => NodeOf(rows[row]);

    private YamlEntry EntryAt(int row) =>
        new(KeyAt(row), new YamlPlace(path, rows[row].KeyLine, rows[row].KeyColumn), NodeAt(row));

    private string KeyAt(int row) => texts[rows[row].Key];

    private YamlNode? ValueOf(string key, int first, int count)
    {
        if (count > LinearSearchLimit)
        {
            return IndexOf(first, count).TryGetValue(key, out var found) ? NodeAt(found) : null;
        }

        for (var row = first; row < first + count; row++)
        {
            if (KeyAt(row) == key)
            {
                return NodeAt(row);
            }
        }

        return null;
    }

    private Dictionary<string, int> IndexOf(int first, int count) =>
        (_indexes ??= []).GetOrAdd(first, _ => Enumerable.Range(first, count).ToDictionary(KeyAt, StringComparer.Ordinal));

    private sealed class Mapping(YamlDocument document, YamlPlace at, string? tag, int first, int count) : YamlMapping(at, tag)
    {
        public override IReadOnlyList<YamlEntry> Entries => new Rows<YamlEntry>(first, count, document.EntryAt);

        public override YamlNode? this[string key] => document.ValueOf(key, first, count);
    }

    private sealed class Rows<T>(int first, int count, Func<int, T> read) : IReadOnlyList<T>
    {
        public int Count => count;

        public T this[int index] =>
            (uint)index < (uint)count ? read(first + index) : throw new ArgumentOutOfRangeException(nameof(index));

        public IEnumerator<T> GetEnumerator()
        {
            for (var i = 0; i < count; i++)
            {
                yield return read(first + i);
            }
        }

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}

/// <summary>Specifies the syntactic form of a YAML node.</summary>
internal enum YamlForm
{
    Plain,
    Quoted,
    Block,
    Sequence,
    Mapping,
    MappingWithOtherKeys,
}

/// <summary>
/// Stores a node of a <see cref="YamlDocument"/> and, for a mapping entry, its key. Strings are indexes into the string table.
/// </summary>
/// <param name="Form">The kind of node.</param>
/// <param name="Line">The one-based line number.</param>
/// <param name="Column">The one-based column number.</param>
/// <param name="Tag">The string index of the tag, or <see cref="NoTag"/>.</param>
/// <param name="Content">The string index of a scalar's text, or the row index of a collection's first child.</param>
/// <param name="Count">The number of children.</param>
internal readonly record struct YamlRow(YamlForm Form, int Line, int Column, int Tag, int Content, int Count)
{
    public const int NoTag = -1;

    public int Key { get; init; }

    public int KeyLine { get; init; }

    public int KeyColumn { get; init; }
}
