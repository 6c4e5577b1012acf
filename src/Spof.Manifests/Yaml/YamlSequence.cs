namespace Spof.Manifests.Yaml;

/// <summary>A sequence of nodes.</summary>
public sealed class YamlSequence : YamlNode
{
    private readonly YamlNode[] _items;

    internal YamlSequence(YamlPlace at, string? tag, YamlNode[] items)
        : base(at, tag) => _items = items;

    public override IReadOnlyList<YamlNode> Items => _items;

    internal override YamlNode AliasAt(YamlPlace at) => new YamlSequence(at, Tag, _items);
}
