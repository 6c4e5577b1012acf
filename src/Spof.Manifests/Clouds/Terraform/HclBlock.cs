using Spof.Manifests.Expressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Clouds.Terraform;

/// <summary>A block of HCL; a file is one without a type.</summary>
internal sealed record HclBlock(string Type, IReadOnlyList<string> Labels, SourcePosition? At)
{
    /// <summary>The keys of the JSON syntax that stand for blocks, by the block around them, with the number of their labels.</summary>
    private static readonly Dictionary<(string Around, string Key), int> JsonBlocks = new()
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

    public Dictionary<string, Property> Attributes { get; } = [];

    public List<HclBlock> Blocks { get; } = [];

    /// <summary>Its last label.</summary>
    public string Name => Labels.Count > 0 ? Labels[^1] : "";

    /// <summary>The type of the blocks that it stands for, which a dynamic one has as its label.</summary>
    public string MadeType => Type == "dynamic" ? Name : Type;

    public IEnumerable<HclBlock> All(string type) => Blocks.Where(block => block.Type == type);

    /// <summary>The text of an attribute that is a constant; else null.</summary>
    public string? Constant(string name) => (Attributes.GetValueOrDefault(name)?.Value as Literal)?.Value.Text;

    /// <summary>What an override file does: attributes replace each other one by one, blocks all of a type at once.</summary>
    public void Override(HclBlock other)
    {
        other.Attributes.ToList().ForEach(attribute => Attributes[attribute.Key] = attribute.Value);
        Blocks.RemoveAll(own => other.Blocks.Exists(block => block.MadeType == own.MadeType));
        Blocks.AddRange(other.Blocks);
    }

    /// <summary>Takes over a body in the JSON syntax.</summary>
    public HclBlock WithJson(YamlNode body)
    {
        foreach (var (key, at, node) in body.Entries.Where(e => e.Key != "//"))
        {
            if (JsonBlocks.TryGetValue((Type, key), out var labels))
            {
                Blocks.AddRange(FromJson(new(key, [], at), labels, node));
            }
            else
            {
                var value =
                    (Type, key) is ("variable", "type") or ("resource", "provider") or ("dynamic", "iterator")
                        ? new HclParser(node.Text ?? "", at).ReadWhole()
                    : Type == "variable" ? new Literal(YamlConversion.Plain.ToValue(node))
                    : FromJson(node);
                Attributes[key] = new(null, value, at);
            }
        }

        return this;
    }

    private static IEnumerable<HclBlock> FromJson(HclBlock head, int labels, YamlNode node) =>
        node is YamlSequence ? node.Items.SelectMany(item => FromJson(head, labels, item))
        : head.Labels.Count == labels ? [new HclBlock(head.Type, head.Labels, head.At).WithJson(node)]
        : node.Entries.SelectMany(e => FromJson(new(head.Type, [.. head.Labels, e.Key], e.KeyAt), labels, e.Value));

    private static Expression FromJson(YamlNode node) =>
        node switch
        {
            YamlMapping => new ObjectExpression([
                .. node.Entries.Select(e => new Property(
                    new HclParser(e.Key, e.KeyAt).ReadTemplateFile(),
                    FromJson(e.Value),
                    e.KeyAt
                )),
            ]),
            YamlSequence => new ListExpression([.. node.Items.Select(FromJson)]),
            YamlScalar { IsPlain: false } text => new HclParser(text.Value, text.At).ReadTemplateFile(),
            _ => new Literal(YamlConversion.Plain.ToValue(node)),
        };
}
