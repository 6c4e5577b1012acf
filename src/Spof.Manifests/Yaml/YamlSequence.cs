namespace Spof.Manifests.Yaml;

/// <summary>Represents a YAML sequence.</summary>
public sealed class YamlSequence : YamlNode
{
    private readonly IReadOnlyList<YamlNode> _items;

    internal YamlSequence(YamlPosition at, string? tag, IReadOnlyList<YamlNode> items)
        : base(at, tag) => _items = items;

    public override IReadOnlyList<YamlNode> Items => _items;
}
