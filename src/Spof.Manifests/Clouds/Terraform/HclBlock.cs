using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>Represents an HCL block. A file is a block with an empty type.</summary>
internal sealed record HclBlock(string Type, IReadOnlyList<string> Labels, SourcePosition? At)
{
    /// <summary>The keys that denote blocks in the JSON syntax, by parent block type, with their number of labels.</summary>
    private static readonly Dictionary<(string ParentType, string Key), int> JsonBlockLabelCounts = new()
    {
        [("", "resource")] = 2,
        [("", "data")] = 2,
        [("", "module")] = 1,
        [("", "variable")] = 1,
        [("", "output")] = 1,
        [("", "provider")] = 1,
        [("", "locals")] = 0,
        [("", "terraform")] = 0,
        [("terraform", "backend")] = 1,
        [("resource", "dynamic")] = 1,
        [("dynamic", "content")] = 0,
        [("content", "dynamic")] = 1,
    };

    public Dictionary<string, ObjectPropertySyntax> Attributes { get; } = [];

    public List<HclBlock> Blocks { get; } = [];

    /// <summary>Gets the last label, or an empty string if there are no labels.</summary>
    public string Name => Labels.Count > 0 ? Labels[^1] : "";

    /// <summary>Gets the block type, or for a <c>dynamic</c> block the type of the blocks that it generates.</summary>
    public string EffectiveType => Type == "dynamic" ? Name : Type;

    public IEnumerable<HclBlock> GetBlocks(string type) => Blocks.Where(block => block.Type == type);

    /// <summary>Returns the text of an attribute, or null if the attribute is missing or not a literal.</summary>
    public string? GetConstantText(string name) => (Attributes.GetValueOrDefault(name)?.Value as LiteralExpression)?.Value.Text;

    /// <summary>Merges a block from an override file. Attributes are replaced by name, and nested blocks by type.</summary>
    public void ApplyOverride(HclBlock other)
    {
        other.Attributes.ToList().ForEach(attribute => Attributes[attribute.Key] = attribute.Value);
        Blocks.RemoveAll(existing => other.Blocks.Exists(block => block.EffectiveType == existing.EffectiveType));
        Blocks.AddRange(other.Blocks);
    }

    /// <summary>Adds the attributes and blocks of a body in the JSON syntax, and returns this block.</summary>
    public HclBlock AddJsonBody(YamlNode body)
    {
        foreach (var (key, at, node) in body.Entries.Where(e => e.Key != "//"))
        {
            if (JsonBlockLabelCounts.TryGetValue((Type, key), out var labelCount))
            {
                Blocks.AddRange(ReadJsonBlocks(new(key, [], at), labelCount, node));
            }
            else
            {
                Attributes[key] = new(null, ReadJsonAttribute(key, node, at), at);
            }
        }

        return this;
    }

    private Expression ReadJsonAttribute(string key, YamlNode node, SourcePosition at) =>
        (Type, key) switch
        {
            ("variable", "type") or ("resource", "provider") or ("dynamic", "iterator") => new HclParser(
                node.Text ?? "",
                at
            ).ReadCompleteExpression(),
            ("variable", _) => new LiteralExpression(YamlValueConverter.Default.ToValue(node)),
            _ => ReadJsonExpression(node),
        };

    /// <summary>Reads blocks from nested JSON objects, in which each level of keys supplies one label.</summary>
    private static IEnumerable<HclBlock> ReadJsonBlocks(HclBlock header, int labelCount, YamlNode node)
    {
        if (node is YamlSequence)
        {
            return node.Items.SelectMany(item => ReadJsonBlocks(header, labelCount, item));
        }

        if (header.Labels.Count == labelCount)
        {
            return [new HclBlock(header.Type, header.Labels, header.At).AddJsonBody(node)];
        }

        return node.Entries.SelectMany(e =>
            ReadJsonBlocks(new(header.Type, [.. header.Labels, e.Key], e.KeyPosition), labelCount, e.Value)
        );
    }

    private static Expression ReadJsonExpression(YamlNode node) =>
        node switch
        {
            YamlMapping => new ObjectExpression([
                .. node.Entries.Select(e => new ObjectPropertySyntax(
                    new HclParser(e.Key, e.KeyPosition).ReadTemplateFile(),
                    ReadJsonExpression(e.Value),
                    e.KeyPosition
                )),
            ]),
            YamlSequence => new ListExpression([.. node.Items.Select(ReadJsonExpression)]),
            YamlScalar { IsPlain: false } text => new HclParser(text.Value, text.At).ReadTemplateFile(),
            _ => new LiteralExpression(YamlValueConverter.Default.ToValue(node)),
        };
}
