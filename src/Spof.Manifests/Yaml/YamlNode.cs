namespace Spof.Manifests.Yaml;

/// <summary>
/// Represents a node of a YAML document. An alias is a separate node with its own position and the content of the anchored
/// node, so the tree has no cycles. Requesting the same node twice may return different objects.
/// </summary>
public abstract class YamlNode
{
    private readonly YamlPosition _position;

    private protected YamlNode(YamlPosition at, string? tag)
    {
        _position = at;
        Tag = tag;
    }

    /// <summary>The position of the node. For an alias, this is the position of the alias, not of the anchor.</summary>
    public virtual SourcePosition At => _position.Position;

    /// <summary>The one-based line number.</summary>
    public int Line => _position.Line;

    /// <summary>The one-based column number.</summary>
    public int Column => _position.Column;

    /// <summary>The tag as written, such as <c>!Ref</c>; null if the node has no tag.</summary>
    public string? Tag { get; }

    /// <summary>Gets the value of a key, including merged keys; null if it is absent or this node is not a mapping.</summary>
    public virtual YamlNode? this[string key] => null;

    /// <summary>The items of a sequence; empty for any other node.</summary>
    public virtual IReadOnlyList<YamlNode> Items => [];

    /// <summary>The entries of a mapping in file order, including merged entries; empty for any other node.</summary>
    public virtual IReadOnlyList<YamlEntry> Entries => [];

    /// <summary>The text of a non-null scalar; null for any other node.</summary>
    public virtual string? Text => null;

    /// <summary>True for a null scalar: <c>~</c>, <c>null</c> or an empty value.</summary>
    public virtual bool IsNull => false;

    /// <summary>The value of a plain integer (YAML 1.2 core schema) or of a quoted decimal integer; otherwise null.</summary>
    public virtual int? IntegerValue => null;

    /// <summary>The value of a plain Boolean (YAML 1.2 core schema); otherwise null, also for <c>yes</c> and <c>on</c>.</summary>
    public virtual bool? BooleanValue => null;

    /// <summary>Returns the node at a path of mapping keys, or null if a key is absent.</summary>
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

/// <summary>Represents a key and its value in a YAML mapping.</summary>
public readonly record struct YamlEntry
{
    private readonly YamlPosition _keyPosition;

    /// <summary>Initializes a mapping entry.</summary>
    /// <param name="key">The text of the key.</param>
    /// <param name="keyAt">The position of the key.</param>
    /// <param name="value">The value node.</param>
    public YamlEntry(string key, SourcePosition keyAt, YamlNode value)
        : this(key, (YamlPosition)keyAt, value) { }

    internal YamlEntry(string key, YamlPosition keyAt, YamlNode value) => (Key, _keyPosition, Value) = (key, keyAt, value);

    /// <summary>The text of the key.</summary>
    public string Key { get; init; }

    /// <summary>The position of the key; null for the default value of this struct.</summary>
    public SourcePosition KeyPosition => _keyPosition.Path is null ? null! : _keyPosition.Position;

    /// <summary>The value node.</summary>
    public YamlNode Value { get; init; }

    public void Deconstruct(out string key, out SourcePosition keyAt, out YamlNode value) =>
        (key, keyAt, value) = (Key, KeyPosition, Value);
}

/// <summary>Stores a position without allocating. A large tree has millions of nodes, and few positions are ever read.</summary>
internal readonly record struct YamlPosition(string Path, int Line, int Column)
{
    public SourcePosition Position => new(Path, Line, Column);

    public static implicit operator YamlPosition(SourcePosition at) => new(at.Path, at.Line, at.Column);
}
