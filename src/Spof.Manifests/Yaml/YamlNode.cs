namespace Spof.Manifests.Yaml;

/// <summary>
/// A node of a YAML document. An alias gives a node of its own: it stands where the alias stands and shares the content of the
/// anchored node, so the tree has no cycles and every node knows its place. To ask for the same node twice may give two objects.
/// </summary>
public abstract class YamlNode
{
    private readonly YamlPlace _place;

    private protected YamlNode(YamlPlace at, string? tag)
    {
        _place = at;
        Tag = tag;
    }

    /// <summary>Where the node stands; for an alias, where the alias stands.</summary>
    public virtual SourcePosition At => _place.Position;

    /// <summary>Line, counted from 1.</summary>
    public int Line => _place.Line;

    /// <summary>Column, counted from 1.</summary>
    public int Column => _place.Column;

    /// <summary>Tag as written, such as <c>!Ref</c>, or null.</summary>
    public string? Tag { get; }

    /// <summary>Value of a key (merge keys applied); null when the key is absent or this is no mapping.</summary>
    public virtual YamlNode? this[string key] => null;

    /// <summary>Items of a sequence; empty for every other node.</summary>
    public virtual IReadOnlyList<YamlNode> Items => [];

    /// <summary>Entries of a mapping, merge keys applied, in the order of the file; empty for every other node.</summary>
    public virtual IReadOnlyList<YamlEntry> Entries => [];

    /// <summary>Text of a scalar that is not null; null for every other node.</summary>
    public virtual string? Text => null;

    /// <summary>True for a null scalar (<c>~</c>, <c>null</c>, nothing).</summary>
    public virtual bool IsNull => false;

    /// <summary>The integer that a plain scalar (YAML 1.2 core schema) or a quoted decimal number spells; else null.</summary>
    public virtual int? Integer => null;

    /// <summary>The boolean that a plain scalar spells in the YAML 1.2 core schema; <c>yes</c> and <c>on</c> are text.</summary>
    public virtual bool? Boolean => null;

    /// <summary>Follows keys downwards; null as soon as one is absent.</summary>
    public YamlNode? Find(params ReadOnlySpan<string> path)
    {
        var node = this;
        foreach (var key in path)
        {
            node = node[key];
            if (node is null)
            {
                return null;
            }
        }

        return node;
    }
}

/// <summary>One entry of a mapping.</summary>
public readonly record struct YamlEntry
{
    private readonly YamlPlace _keyAt;

    /// <param name="key">Text of the key.</param>
    /// <param name="keyAt">Where the key stands.</param>
    /// <param name="value">The value.</param>
    public YamlEntry(string key, SourcePosition keyAt, YamlNode value)
        : this(key, (YamlPlace)keyAt, value) { }

    internal YamlEntry(string key, YamlPlace keyAt, YamlNode value) => (Key, _keyAt, Value) = (key, keyAt, value);

    /// <summary>Text of the key.</summary>
    public string Key { get; init; }

    /// <summary>Where the key stands; null for the entry that no mapping holds.</summary>
    public SourcePosition KeyAt => _keyAt.Path is null ? null! : _keyAt.Position;

    /// <summary>The value.</summary>
    public YamlNode Value { get; init; }

    public void Deconstruct(out string key, out SourcePosition keyAt, out YamlNode value) =>
        (key, keyAt, value) = (Key, KeyAt, Value);
}

/// <summary>A position without an object of its own: a large tree has millions of nodes, and few are ever asked for theirs.</summary>
internal readonly record struct YamlPlace(string Path, int Line, int Column)
{
    public SourcePosition Position => new(Path, Line, Column);

    public static implicit operator YamlPlace(SourcePosition at) => new(at.Path, at.Line, at.Column);
}
