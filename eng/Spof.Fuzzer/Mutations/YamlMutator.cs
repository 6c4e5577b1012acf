using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Spof.Fuzzer.Mutations;

/// <summary>Changes one node of a YAML file. The result is well-formed YAML.</summary>
internal static class YamlMutator
{
    /// <summary>Returns null if the text is not YAML with at least one nested node.</summary>
    /// <inheritdoc cref="TextMutator.Mutate"/>
    public static string? Mutate(string text, string donor, Random random)
    {
        if (Parse(text) is not { } stream || ListSlots(stream) is not [_, ..] slots)
        {
            return null;
        }

        var donated = Parse(donor);
        var spare = donated is not null && ListSlots(donated) is [_, ..] found ? found : ListSlots(Parse(text)!);
        var slot = random.Pick(slots);
        var related = spare.FindAll(other => other.Name == slot.Name);
        var other = random.Pick(related.Count > 0 && random.RollChance(80) ? related : spare).Value;
        switch (random.Next(10), slot.Value)
        {
            case (0, _):
                slot.Remove();
                break;
            case (1, _):
                slot.Set(Parse(random.Pick(OddValues.Json))!.Documents[0].RootNode);
                break;
            case (2, _) when donated?.Documents.Count > 0 && random.RollChance(40):
                stream.Add(random.Pick([.. donated.Documents]));
                break;
            case (3 or 4, YamlScalarNode):
                slot.Set(new YamlScalarNode(random.Pick(OddValues.Numbers)));
                break;
            case (5 or 6 or 7, YamlScalarNode scalar):
                slot.Set(MutateScalar(scalar, donor, random));
                break;
            case (> 3, YamlSequenceNode { Children: [_, ..] } list):
                list.Add(random.Pick([.. list.Children, .. (other as YamlSequenceNode)?.Children ?? []]));
                break;
            case (> 3, YamlMappingNode map) when other is YamlMappingNode { Children.Count: > 0 } source:
                var (key, value) = random.Pick([.. source.Children]);
                map.Children[key] = value;
                break;
            default:
                slot.Set(other);
                break;
        }

        using var writer = new StringWriter { NewLine = "\n" };
        stream.Save(writer, assignAnchors: false);
        return writer.ToString();
    }

    private static YamlScalarNode MutateScalar(YamlScalarNode scalar, string donor, Random random)
    {
        var text = scalar.Value ?? "";
        var isDocument = text.Contains('\n', StringComparison.Ordinal);
        return new(isDocument ? TextMutator.Mutate(text, donor, random) : OddValues.Distort(text, random)) { Tag = scalar.Tag };
    }

    private static YamlStream? Parse(string text)
    {
        // The object model of the library does not write aliases back unchanged. Files with aliases get text mutations.
        if (text.Contains(" &", StringComparison.Ordinal))
        {
            return null;
        }

        try
        {
            var stream = new YamlStream();
            stream.Load(new StringReader(text));
            return stream;
        }
        catch (Exception exception) when (exception is YamlException or ArgumentException or InvalidOperationException)
        {
            return null;
        }
    }

    private static List<Slot> ListSlots(YamlStream stream) =>
        [.. stream.Documents.SelectMany(document => ListSlots(document.RootNode, ""))];

    private static IEnumerable<Slot> ListSlots(YamlNode parent, string name)
    {
        var own = parent switch
        {
            YamlMappingNode map => map.Children.Select(entry => new Slot(
                (entry.Key as YamlScalarNode)?.Value ?? "",
                entry.Value,
                value => map.Children[entry.Key] = value,
                () => map.Children.Remove(entry.Key)
            )),
            YamlSequenceNode list => list.Children.Select(
                (item, i) => new Slot(name + "[]", item, value => list.Children[i] = value, () => list.Children.RemoveAt(i))
            ),
            _ => [],
        };
        return own.SelectMany(slot => ListSlots(slot.Value, slot.Name).Prepend(slot));
    }

    /// <summary>
    /// Represents a position that holds a node. Positions with the same name usually hold nodes with the same meaning.
    /// </summary>
    private sealed record Slot(string Name, YamlNode Value, Action<YamlNode> Set, Action Remove);
}
