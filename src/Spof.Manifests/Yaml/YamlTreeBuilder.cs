using Spof.Manifests.Values;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Spof.Manifests.Yaml;

/// <summary>Builds the rows of each <see cref="YamlDocument"/> in a stream from parser events.</summary>
internal sealed class YamlTreeBuilder(
    string path,
    int linesBefore,
    List<YamlNode> documents,
    List<YamlError> errors,
    EvaluationBudget? budget
)
{
    private readonly Dictionary<string, AnchoredNode> _anchors = new(StringComparer.Ordinal);

    /// <summary>A pool of reusable lists for child rows. It holds at most one list per nesting level.</summary>
    private readonly Stack<List<YamlRow>> _childListPool = new();
    private readonly List<YamlRow> _rows = [];
    private readonly List<string> _stringTable = [];
    private readonly Dictionary<string, int> _stringIndexes = new(StringComparer.Ordinal);
    private int _nodeCount;
    private long _characterCount;
    private int _maxDepthReached;

    /// <summary>The start position of the last node that was read.</summary>
    public Mark LastNodeStart { get; private set; } = Mark.Empty;

    /// <summary>Reads all documents from the text.</summary>
    /// <exception cref="YamlException">The text is invalid or exceeds a limit. The documents read so far are kept.</exception>
    public void ReadStream(TextReader text)
    {
        var parser = new Parser(text);
        while (Advance(parser))
        {
            if (parser.Current is not DocumentStart)
            {
                continue;
            }

            _anchors.Clear();
            _rows.Clear();
            Advance(parser);
            var rootRow = ReadNode(parser, 1);
            var root = new YamlDocument(path, [.. _rows], _stringTable).CreateNode(rootRow);
            if (!root.IsNull)
            {
                documents.Add(root);
            }
        }
    }

    // On entry, the parser is positioned on the node's first event. On return, it is positioned on the node's last event.
    private YamlRow ReadNode(Parser parser, int depth)
    {
        var start = parser.Current!;
        BeginNode(start, depth);
        if (start is not NodeEvent { Anchor.IsEmpty: false } named)
        {
            return ReadNodeContent(parser, depth);
        }

        var (nodesBefore, charactersBefore, deepestBefore) = (_nodeCount, _characterCount, _maxDepthReached);
        _maxDepthReached = depth;
        var node = ReadNodeContent(parser, depth);
        _anchors[named.Anchor.Value] = new AnchoredNode(
            node,
            1 + _nodeCount - nodesBefore,
            _characterCount - charactersBefore,
            1 + _maxDepthReached - depth
        );
        _maxDepthReached = Math.Max(_maxDepthReached, deepestBefore);
        return node;
    }

    private YamlRow ReadNodeContent(Parser parser, int depth) =>
        parser.Current switch
        {
            AnchorAlias alias => ResolveAlias(alias, depth),
            Scalar scalar => CreateRow(
                scalar,
                scalar.Style switch
                {
                    ScalarStyle.Plain => YamlNodeForm.PlainScalar,
                    ScalarStyle.Literal or ScalarStyle.Folded => YamlNodeForm.BlockScalar,
                    _ => YamlNodeForm.QuotedScalar,
                },
                InternString(scalar.Value),
                0
            ),
            SequenceStart => ReadSequence(parser, depth),
            MappingStart => ReadMapping(parser, depth),
            var other => throw new YamlException(other!.Start, other.End, "Unexpected event."),
        };

    private void BeginNode(ParsingEvent start, int depth)
    {
        if (depth > YamlReader.DepthLimit)
        {
            throw new YamlLimitException(start.Start, $"YAML: nested deeper than {YamlReader.DepthLimit} levels.");
        }

        _maxDepthReached = Math.Max(_maxDepthReached, depth);
        LastNodeStart = start.Start;
        AddToNodeCount(1, start);
    }

    private YamlRow ResolveAlias(AnchorAlias alias, int depth)
    {
        if (!_anchors.TryGetValue(alias.Value.Value, out var target))
        {
            throw new AnchorNotFoundException(alias.Start, alias.End, "Anchor not found.");
        }

        if (depth + target.Height - 1 > YamlReader.DepthLimit)
        {
            throw new YamlLimitException(alias.Start, $"YAML: aliases nest deeper than {YamlReader.DepthLimit} levels.");
        }

        _maxDepthReached = Math.Max(_maxDepthReached, depth + target.Height - 1);
        AddToNodeCount(target.NodeCount, alias);
        _characterCount += target.CharacterCount;
        try
        {
            // An alias shares the rows of its anchor, but consumers of the document process it as a full copy.
            budget?.Spend(
                (target.NodeCount * EvaluationBudget.StepsPerValue) + (target.CharacterCount / EvaluationBudget.CharactersPerStep)
            );
        }
        catch (EvaluationException failure)
        {
            throw new YamlLimitException(alias.Start, $"YAML: after expanding aliases, {failure.Message}.");
        }

        return target.Node with
        {
            Line = GetLine(alias),
            Column = (int)alias.Start.Column,
        };
    }

    private YamlRow ReadSequence(Parser parser, int depth)
    {
        var start = (SequenceStart)parser.Current!;
        var items = _childListPool.TryPop(out var pooled) ? pooled : [];
        while (ReadNextEvent(parser) is not SequenceEnd)
        {
            items.Add(ReadNode(parser, depth + 1));
        }

        return CreateCollectionRow(start, YamlNodeForm.Sequence, items);
    }

    private YamlRow ReadMapping(Parser parser, int depth)
    {
        var start = (MappingStart)parser.Current!;
        var entries = _childListPool.TryPop(out var pooled) ? pooled : [];
        List<YamlRow>? merged = null;
        Dictionary<int, int>? entryIndexes = null;
        var form = YamlNodeForm.Mapping;
        while (ReadNextEvent(parser) is var keyEvent and not MappingEnd)
        {
            var key = ReadNode(parser, depth + 1);
            ReadNextEvent(parser);
            var value = ReadNode(parser, depth + 1);
            if (keyEvent is Scalar { Style: ScalarStyle.Plain, Value: ['\u00A0' or '\u200B', ..] })
            {
                // Text from a web page has such spaces. They become part of the key, which no reader would then find.
                errors.Add(
                    new YamlError(
                        GetPosition(key),
                        "YAML: this line is indented with a no-break or zero-width space; use spaces."
                    )
                );
            }

            if (keyEvent is Scalar { Style: ScalarStyle.Plain, Value: "<<" })
            {
                AddMergedEntries(value, merged ??= []);
            }
            else if (key.Form is not (YamlNodeForm.PlainScalar or YamlNodeForm.QuotedScalar or YamlNodeForm.BlockScalar))
            {
                form = YamlNodeForm.MappingWithComplexKeys;
                errors.Add(new YamlError(GetPosition(key), "YAML: a mapping key that is not plain text is not read."));
            }
            else
            {
                var keyedValue = value with { KeyIndex = key.ContentIndex, KeyLine = key.Line, KeyColumn = key.Column };
                var isDuplicate = AddEntryAndDetectDuplicate(keyedValue, overwrite: true);
                if (isDuplicate)
                {
                    // Parsers that accept duplicate keys use the last value.
                    errors.Add(new YamlError(GetPosition(key), YamlError.DuplicateKeyMessage));
                }
            }
        }

        // Explicit keys override merged keys, and earlier merge sources override later ones (YAML merge key specification).
        for (var i = 0; i < merged?.Count; i++)
        {
            AddEntryAndDetectDuplicate(merged[i], overwrite: false);
        }

        return CreateCollectionRow(start, form, entries);

        // Returns true if the key already existed.
        bool AddEntryAndDetectDuplicate(in YamlRow entry, bool overwrite)
        {
            var existingIndex = FindEntryIndex(entry.KeyIndex);
            if (existingIndex < 0)
            {
                entryIndexes?.Add(entry.KeyIndex, entries.Count);
                entries.Add(entry);
            }
            else if (overwrite)
            {
                entries[existingIndex] = entry;
            }

            return existingIndex >= 0;
        }

        // Most mappings are small, so an index is built only for large ones.
        int FindEntryIndex(int key)
        {
            if (entries.Count < 8)
            {
                var index = entries.Count - 1;
                while (index >= 0 && entries[index].KeyIndex != key)
                {
                    index--;
                }

                return index;
            }

            entryIndexes ??= entries.Index().ToDictionary(e => e.Item.KeyIndex, e => e.Index);
            return entryIndexes.GetValueOrDefault(key, -1);
        }
    }

    /// <summary>Adds the entries of the mapping, or sequence of mappings, that a merge key refers to.</summary>
    private void AddMergedEntries(YamlRow value, List<YamlRow> merged)
    {
        switch (value.Form)
        {
            case YamlNodeForm.Mapping or YamlNodeForm.MappingWithComplexKeys:
                merged.AddRange(_rows.Slice(value.ContentIndex, value.ChildCount));
                break;
            case YamlNodeForm.Sequence:
                _rows.Slice(value.ContentIndex, value.ChildCount).ForEach(item => AddMergedEntries(item, merged));
                break;
            default:
                errors.Add(
                    new YamlError(GetPosition(value), "YAML: a merge key is ignored, because its value is not a mapping.")
                );
                break;
        }
    }

    private YamlRow CreateCollectionRow(NodeEvent start, YamlNodeForm form, List<YamlRow> children)
    {
        var row = CreateRow(start, form, _rows.Count, children.Count);
        _rows.AddRange(children);
        children.Clear();
        _childListPool.Push(children);
        return row;
    }

    private ParsingEvent ReadNextEvent(Parser parser)
    {
        Advance(parser);
        return parser.Current ?? throw new YamlException("Unexpected end of the file.");
    }

    // On some invalid input, the scanner throws an internal exception instead of a syntax error. Both are handled alike.
    private bool Advance(Parser parser)
    {
        try
        {
            return parser.MoveNext();
        }
        catch (Exception fault)
            when (fault is InvalidOperationException or ArgumentException or FormatException or OverflowException)
        {
            throw new YamlException(LastNodeStart, LastNodeStart, "The scanner failed.", fault);
        }
    }

    private void AddToNodeCount(int nodes, ParsingEvent parsingEvent)
    {
        _nodeCount += nodes;
        if (_nodeCount > YamlReader.NodeLimit)
        {
            throw new YamlLimitException(
                parsingEvent.Start,
                $"YAML: more than {YamlReader.NodeLimit} nodes after expanding aliases."
            );
        }
    }

    /// <summary>Returns the index of a string in the string table. Keys and most values repeat in every document.</summary>
    private int InternString(string text)
    {
        _characterCount += text.Length;
        if (!_stringIndexes.TryGetValue(text, out var index))
        {
            index = _stringTable.Count;
            _stringIndexes.Add(text, index);
            _stringTable.Add(text);
        }

        return index;
    }

    private YamlRow CreateRow(NodeEvent start, YamlNodeForm form, int contentIndex, int childCount) =>
        new(
            form,
            GetLine(start),
            (int)start.Start.Column,
            start.Tag.IsEmpty || start.Tag.IsNonSpecific ? YamlRow.NoTag : InternString(start.Tag.Value),
            contentIndex,
            childCount
        );

    private int GetLine(ParsingEvent parsingEvent) => (int)parsingEvent.Start.Line + linesBefore;

    private SourcePosition GetPosition(in YamlRow row) => new(path, row.Line, row.Column);

    /// <summary>Represents an anchored node that aliases can refer to.</summary>
    /// <param name="Node">The row of the node.</param>
    /// <param name="NodeCount">The number of nodes in the subtree, after expanding aliases.</param>
    /// <param name="CharacterCount">The total string length in the subtree, after expanding aliases.</param>
    /// <param name="Height">The height of the subtree, after expanding aliases; 1 for a scalar.</param>
    private readonly record struct AnchoredNode(YamlRow Node, int NodeCount, long CharacterCount, int Height);
}
