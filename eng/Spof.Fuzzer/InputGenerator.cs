using Spof.Fuzzer.Mutations;

namespace Spof.Fuzzer;

/// <summary>Creates the inputs of one reader. An input depends only on the seed trees and the random numbers.</summary>
internal sealed class InputGenerator(FuzzedReader reader, IReadOnlyList<FileTree> trees)
{
    private readonly ILookup<string, string> _donors = trees
        .SelectMany(tree => tree)
        .Where(file => reader.Pattern.IsMatch(file.Key))
        .ToLookup(file => Path.GetExtension(file.Key), file => file.Value);

    /// <summary>Applies one to four mutations to a random seed tree, and returns the files by their paths.</summary>
    public Dictionary<string, byte[]> Generate(Random random)
    {
        var tree = random.Pick(trees);

        // A longer file has more places to change.
        string[] paths =
        [
            .. tree.Where(file => reader.Pattern.IsMatch(file.Key))
                .SelectMany(file => Enumerable.Repeat(file.Key, 1 + (file.Value.Length / 200))),
        ];
        for (var left = reader.IsStrict ? 1 : random.Pick([1, 1, 1, 2, 2, 3, 4]); left > 0; left--)
        {
            var path = random.Pick(paths);
            tree = tree.SetItem(path, Mutate(path, tree[path], random));
        }

        return reader.Pack(tree.Count > 1 && random.RollChance(2) ? tree.Remove(random.Pick(paths)) : tree, random);
    }

    private string Mutate(string path, string text, Random random)
    {
        var extension = Path.GetExtension(path);
        var donor = random.RollChance(25) ? text : random.Pick([.. _donors[extension]]);
        var isTemplate = text.Contains("{{", StringComparison.Ordinal);
        var structured = (extension, random.RollChance(85)) switch
        {
            (".json", true) => JsonMutator.Mutate(text, donor, random),
            (".yaml" or ".yml", true) when !isTemplate => YamlMutator.Mutate(text, donor, random),
            _ => null,
        };
        return structured ?? TextMutator.Mutate(text, donor, random);
    }
}
