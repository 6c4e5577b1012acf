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
    Budget? budget
)
{
    private readonly Dictionary<string, Anchored> _anchors = new(StringComparer.Ordinal);

    /// <summary>A pool of reusable lists for child rows. It holds at most one list per nesting level.</summary>
    private readonly Stack<List<YamlRow>> _lists = new();
    private readonly List<YamlRow> _rows = [];
    private readonly List<string> _texts = [];
    private readonly Dictionary<string, int> _numbers = new(StringComparer.Ordinal);
    private int _nodes;
    private long _characters;
    private int _deepest;

    /// <summary>The start position of the last node that was read.</summary>
    public Mark ReadUpTo { get; private set; } = Mark.Empty;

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
            var top = Node(parser, 1);
            var root = new YamlDocument(path, [.. _rows], _texts).NodeOf(top);
            if (!root.IsNull)
            {
                documents.Add(root);
            }
        }
    }

    // On entry, the parser is positioned on the node's first event. On return, it is positioned on the node's last event.
    private YamlRow Node(Parser parser, int depth)
    {
        var start = parser.Current!;
        Enter(start, depth);
        if (start is not NodeEvent { Anchor.IsEmpty: false } named)
        {
            return Content(parser, depth);
        }

        var (nodesBefore, charactersBefore, deepestBefore) = (_nodes, _characters, _deepest);
        _deepest = depth;
        var node = Content(parser, depth);
        _anchors[named.Anchor.Value] = new Anchored(
            node,
            1 + _nodes - nodesBefore,
            _characters - charactersBefore,
            1 + _deepest - depth
        );
        _deepest = Math.Max(_deepest, deepestBefore);
        return node;
    }

    private YamlRow Content(Parser parser, int depth) =>
        parser.Current switch
        {
            AnchorAlias alias => Alias(alias, depth),
            Scalar scalar => RowAt(
                scalar,
                scalar.Style switch
                {
                    ScalarStyle.Plain => YamlForm.Plain,
                    ScalarStyle.Literal or ScalarStyle.Folded => YamlForm.Block,
                    _ => YamlForm.Quoted,
                },
                NumberOf(scalar.Value),
                0
            ),
            SequenceStart => Sequence(parser, depth),
            MappingStart => Mapping(parser, depth),
            var other => throw new YamlException(other!.Start, other.End, "Unexpected event."),
        };

    private void Enter(ParsingEvent start, int depth)
    {
        if (depth > YamlReader.DepthLimit)
        {
            throw new YamlLimitException(start.Start, $"YAML: nested deeper than {YamlReader.DepthLimit} levels.");
        }

        _deepest = Math.Max(_deepest, depth);
        ReadUpTo = start.Start;
        Spend(1, start);
    }

    private YamlRow Alias(AnchorAlias alias, int depth)
    {
        if (!_anchors.TryGetValue(alias.Value.Value, out var target))
        {
            throw new AnchorNotFoundException(alias.Start, alias.End, "Anchor not found.");
        }

        if (depth + target.Height - 1 > YamlReader.DepthLimit)
        {
            throw new YamlLimitException(alias.Start, $"YAML: aliases nest deeper than {YamlReader.DepthLimit} levels.");
        }

        _deepest = Math.Max(_deepest, depth + target.Height - 1);
        Spend(target.Weight, alias);
        _characters += target.Characters;
        try
        {
            // An alias shares the rows of its anchor, but consumers of the document process it as a full copy.
            budget?.Spend((target.Weight * Budget.StepsOfValue) + (target.Characters / Budget.CharactersAStep));
        }
        catch (EvaluationException failure)
        {
            throw new YamlLimitException(alias.Start, $"YAML: after expanding aliases, {failure.Message}.");
        }

        return target.Node with
        {
            Line = LineOf(alias),
            Column = (int)alias.Start.Column,
        };
    }

    private YamlRow Sequence(Parser parser, int depth)
    {
        var start = (SequenceStart)parser.Current!;
        var items = _lists.TryPop(out var used) ? used : [];
        while (Next(parser) is not SequenceEnd)
        {
            items.Add(Node(parser, depth + 1));
        }

        return WithChildren(start, YamlForm.Sequence, items);
    }

    private YamlRow Mapping(Parser parser, int depth)
    {
        var start = (MappingStart)parser.Current!;
        var entries = _lists.TryPop(out var used) ? used : [];
        List<YamlRow>? merged = null;
        Dictionary<int, int>? places = null;
        var form = YamlForm.Mapping;
        while (Next(parser) is var written and not MappingEnd)
        {
            var key = Node(parser, depth + 1);
            Next(parser);
            var value = Node(parser, depth + 1);
            if (written is Scalar { Style: ScalarStyle.Plain, Value: "<<" })
            {
                Merge(value, merged ??= []);
            }
            else if (key.Form is not (YamlForm.Plain or YamlForm.Quoted or YamlForm.Block))
            {
                form = YamlForm.MappingWithOtherKeys;
                errors.Add(new YamlError(PositionOf(key), "YAML: a mapping key that is not plain text is not read."));
            }
            else if (Add(value with { Key = key.Content, KeyLine = key.Line, KeyColumn = key.Column }, replaces: true))
            {
                // Parsers that accept duplicate keys use the last value.
                errors.Add(new YamlError(PositionOf(key), "YAML: a mapping has a duplicate key; the last value is used."));
            }
        }

        // Explicit keys override merged keys, and earlier merge sources override later ones (YAML merge key specification).
        for (var i = 0; i < merged?.Count; i++)
        {
            Add(merged[i], replaces: false);
        }

        return WithChildren(start, form, entries);

        // Returns true if the key already existed.
        bool Add(in YamlRow entry, bool replaces)
        {
            var place = PlaceOf(entry.Key);
            if (place < 0)
            {
                places?.Add(entry.Key, entries.Count);
                entries.Add(entry);
            }
            else if (replaces)
            {
                entries[place] = entry;
            }

            return place >= 0;
        }

        // Most mappings are small, so an index is built only for large ones.
        int PlaceOf(int key)
        {
            if (entries.Count < 8)
            {
                var at = entries.Count - 1;
                while (at >= 0 && entries[at].Key != key)
                {
                    at--;
                }

                return at;
            }

            places ??= entries.Index().ToDictionary(e => e.Item.Key, e => e.Index);
            return places.GetValueOrDefault(key, -1);
        }
    }

    /// <summary>Adds the entries of the mapping, or sequence of mappings, that a merge key refers to.</summary>
    private void Merge(YamlRow value, List<YamlRow> merged)
    {
        switch (value.Form)
        {
            case YamlForm.Mapping or YamlForm.MappingWithOtherKeys:
                merged.AddRange(_rows.Slice(value.Content, value.Count));
                break;
            case YamlForm.Sequence:
                _rows.Slice(value.Content, value.Count).ForEach(item => Merge(item, merged));
                break;
            default:
                errors.Add(new YamlError(PositionOf(value), "YAML: a merge key is ignored, because its value is not a mapping."));
                break;
        }
    }

    private YamlRow WithChildren(NodeEvent start, YamlForm form, List<YamlRow> children)
    {
        var row = RowAt(start, form, _rows.Count, children.Count);
        _rows.AddRange(children);
        children.Clear();
        _lists.Push(children);
        return row;
    }

    private ParsingEvent Next(Parser parser)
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
            throw new YamlException(ReadUpTo, ReadUpTo, "The scanner failed.", fault);
        }
    }

    private void Spend(int nodes, ParsingEvent at)
    {
        _nodes += nodes;
        if (_nodes > YamlReader.NodeLimit)
        {
            throw new YamlLimitException(at.Start, $"YAML: more than {YamlReader.NodeLimit} nodes after expanding aliases.");
        }
    }

    /// <summary>Returns the index of a string in the string table. Keys and most values repeat in every document.</summary>
    private int NumberOf(string text)
    {
        _characters += text.Length;
        if (!_numbers.TryGetValue(text, out var number))
        {
            _numbers.Add(text, number = _texts.Count);
            _texts.Add(text);
        }

        return number;
    }

    private YamlRow RowAt(NodeEvent start, YamlForm form, int content, int count) =>
        new(
            form,
            LineOf(start),
            (int)start.Start.Column,
            start.Tag.IsEmpty || start.Tag.IsNonSpecific ? YamlRow.NoTag : NumberOf(start.Tag.Value),
            content,
            count
        );

    private int LineOf(ParsingEvent at) => (int)at.Start.Line + linesBefore;

    private SourcePosition PositionOf(in YamlRow row) => new(path, row.Line, row.Column);

    /// <summary>Represents an anchored node that aliases can refer to.</summary>
    /// <param name="Node">The row of the node.</param>
    /// <param name="Weight">The number of nodes in the subtree, after expanding aliases.</param>
    /// <param name="Characters">The total string length in the subtree, after expanding aliases.</param>
    /// <param name="Height">The height of the subtree, after expanding aliases; 1 for a scalar.</param>
    private readonly record struct Anchored(YamlRow Node, int Weight, long Characters, int Height);
}
