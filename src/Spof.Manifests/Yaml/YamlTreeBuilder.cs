using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Spof.Manifests.Yaml;

/// <summary>Builds nodes from parser events, one document after the other.</summary>
internal sealed class YamlTreeBuilder(string path, int linesBefore, List<YamlNode> documents, List<YamlError> errors)
{
    private const int LongestShared = 32;

    private readonly Dictionary<string, Anchored> _anchors = new(StringComparer.Ordinal);

    /// <summary>Lists that mappings were read into, to be used again: there is one for each level at most.</summary>
    private readonly Stack<List<YamlEntry>> _lists = new();

    private readonly HashSet<string> _texts = new(StringComparer.Ordinal);
    private int _nodes;
    private int _deepest;

    /// <summary>Start of the last node that was read.</summary>
    public Mark ReadUpTo { get; private set; } = Mark.Empty;

    /// <exception cref="YamlException">The text is broken or passes a limit; documents read so far are kept.</exception>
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
            Advance(parser);
            var root = Node(parser, 1);
            if (!root.IsNull)
            {
                documents.Add(root);
            }
        }
    }

    // On entry the parser stands on the node's first event, on return on its last one.
    private YamlNode Node(Parser parser, int depth)
    {
        var start = parser.Current!;
        Enter(start, depth);
        if (start is not NodeEvent { Anchor.IsEmpty: false } named)
        {
            return Content(parser, depth);
        }

        var (nodesBefore, deepestBefore) = (_nodes, _deepest);
        _deepest = depth;
        var node = Content(parser, depth);
        _anchors[named.Anchor.Value] = new Anchored(node, 1 + _nodes - nodesBefore, 1 + _deepest - depth);
        _deepest = Math.Max(_deepest, deepestBefore);
        return node;
    }

    private YamlNode Content(Parser parser, int depth) => parser.Current switch
    {
        AnchorAlias alias => Alias(alias, depth),
        Scalar scalar => new YamlScalar(
            At(scalar), TagOf(scalar), Shared(scalar.Value), scalar.Style is ScalarStyle.Plain, scalar.Style is ScalarStyle.Literal or ScalarStyle.Folded),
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

    private YamlNode Alias(AnchorAlias alias, int depth)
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
        return target.Node.AliasAt(At(alias));
    }

    private YamlSequence Sequence(Parser parser, int depth)
    {
        var start = (SequenceStart)parser.Current!;
        var items = new List<YamlNode>();
        while (Next(parser) is not SequenceEnd)
        {
            items.Add(Node(parser, depth + 1));
        }

        return new YamlSequence(At(start), TagOf(start), [.. items]);
    }

    private YamlMapping Mapping(Parser parser, int depth)
    {
        var start = (MappingStart)parser.Current!;
        var entries = _lists.TryPop(out var used) ? used : [];
        List<YamlNode>? merged = null;
        Dictionary<string, int>? places = null;
        var hasOtherKeys = false;
        while (Next(parser) is var key and not MappingEnd)
        {
            if (key is Scalar { Anchor.IsEmpty: true, Value: not "<<" } text)
            {
                Enter(text, depth + 1);
                Add(Entry(text, parser, depth + 1));
                continue;
            }

            var isMerge = key is Scalar { Style: ScalarStyle.Plain, Value: "<<" };
            var keyNode = Node(parser, depth + 1);
            Next(parser);
            var value = Node(parser, depth + 1);
            if (isMerge)
            {
                Merge(value, merged ??= []);
            }
            else if (keyNode is YamlScalar { Value: var name })
            {
                Add(new YamlEntry(name, keyNode.At, value));
            }
            else
            {
                AddOther(keyNode.At);
            }
        }

        YamlEntry[] own = [.. entries];
        entries.Clear();
        _lists.Push(entries);
        return new YamlMapping(At(start), TagOf(start), own, merged ?? []) { HasOtherKeys = hasOtherKeys };

        void AddOther(SourcePosition at)
        {
            hasOtherKeys = true;
            errors.Add(new YamlError(at, "YAML: a mapping key that is not plain text is not read."));
        }

        // Readers that accept a repeated key take the last one.
        void Add(YamlEntry entry)
        {
            var place = PlaceOf(entry.Key);
            if (place < 0)
            {
                places?.Add(entry.Key, entries.Count);
                entries.Add(entry);
                return;
            }

            errors.Add(new YamlError(entry.KeyAt, "YAML: a key is given twice in one mapping; the last one is used."));
            entries[place] = entry;
        }

        // Most mappings are short; only a long one is worth an index.
        int PlaceOf(string name)
        {
            if (entries.Count < 8)
            {
                var at = entries.Count - 1;
                while (at >= 0 && !string.Equals(entries[at].Key, name, StringComparison.Ordinal))
                {
                    at--;
                }

                return at;
            }

            if (places is null)
            {
                places = new Dictionary<string, int>(StringComparer.Ordinal);
                for (var i = 0; i < entries.Count; i++)
                {
                    places.Add(entries[i].Key, i);
                }
            }

            return places.GetValueOrDefault(name, -1);
        }
    }

    private YamlEntry Entry(Scalar key, Parser parser, int depth)
    {
        if (Next(parser) is not Scalar { Style: ScalarStyle.Plain, Anchor.IsEmpty: true, Tag.IsEmpty: true } plain || plain.Start.Line != key.Start.Line)
        {
            return new YamlEntry(Shared(key.Value), At(key), Node(parser, depth));
        }

        Enter(plain, depth);
        return new YamlEntry(Shared(key.Value), At(key), Shared(plain.Value), (int)plain.Start.Column);
    }

    private void Merge(YamlNode value, List<YamlNode> merged)
    {
        switch (value)
        {
            case YamlMapping:
                merged.Add(value);
                break;
            case YamlSequence sequence:
                foreach (var item in sequence.Items)
                {
                    Merge(item, merged);
                }

                break;
            default:
                errors.Add(new YamlError(value.At, "YAML: a merge key whose value is no mapping is not applied."));
                break;
        }
    }

    private ParsingEvent Next(Parser parser)
    {
        Advance(parser);
        return parser.Current ?? throw new YamlException("Unexpected end of the file.");
    }

    // On some broken input the scanner fails in its own workings instead of with a syntax error; to the reader it is the same.
    private bool Advance(Parser parser)
    {
        try
        {
            return parser.MoveNext();
        }
        catch (Exception fault) when (fault is InvalidOperationException or ArgumentException or FormatException or OverflowException)
        {
            throw new YamlException(ReadUpTo, ReadUpTo, "The scanner failed.", fault);
        }
    }

    private void Spend(int nodes, ParsingEvent at)
    {
        _nodes += nodes;
        if (_nodes > YamlReader.NodeLimit)
        {
            throw new YamlLimitException(at.Start, $"YAML: more than {YamlReader.NodeLimit} nodes, aliases followed.");
        }
    }

    /// <summary>The same text again is the same object: keys and most values of manifests repeat in every document.</summary>
    private string Shared(string text)
    {
        if (text.Length > LongestShared)
        {
            return text;
        }

        if (_texts.TryGetValue(text, out var known))
        {
            return known;
        }

        _texts.Add(text);
        return text;
    }

    private YamlPlace At(ParsingEvent at) => new(path, (int)at.Start.Line + linesBefore, (int)at.Start.Column);

    private static string? TagOf(NodeEvent node) => node.Tag.IsEmpty || node.Tag.IsNonSpecific ? null : node.Tag.Value;

    /// <summary>A node that aliases may refer to.</summary>
    /// <param name="Node">The node.</param>
    /// <param name="Weight">Number of nodes in the subtree, aliases followed.</param>
    /// <param name="Height">Longest way down the subtree, aliases followed; 1 for a scalar.</param>
    private readonly record struct Anchored(YamlNode Node, int Weight, int Height);
}
