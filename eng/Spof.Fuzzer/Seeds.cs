using System.Collections.Immutable;

namespace Spof.Fuzzer;

/// <summary>Loads the trees that mutations start from.</summary>
internal static class Seeds
{
    private const int LargestCorpusTree = 64 * 1024;

    /// <summary>A tree without files. Paths sort the same on every machine.</summary>
    public static FileTree EmptyTree { get; } = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Reads <c>Seeds/name.txt</c>. The line <c>=====</c> starts a tree, and the line <c>=== path</c> starts a file.</summary>
    public static IEnumerable<FileTree> ReadEmbedded(string name)
    {
        using var reader = new StreamReader(typeof(Seeds).Assembly.GetManifestResourceStream(name)!);
        return (
            from tree in ("\n" + reader.ReadToEnd().ReplaceLineEndings("\n")).Split("\n=====").Skip(1)
            select EmptyTree.AddRange(
                from file in tree.Split("\n=== ").Skip(1)
                let parts = (file + "\n").Split('\n', 2)
                select KeyValuePair.Create(parts[0], parts[1])
            )
        ).ToList();
    }

    /// <summary>Reads each subfolder of a corpus as one tree. Trees of more than 64 KB are skipped, because they are slow to scan.</summary>
    public static List<FileTree> ReadCorpus(string corpus) =>
        [
            .. from folder in Directory.GetDirectories(corpus).Order(StringComparer.Ordinal)
            let files = new DirectoryInfo(folder).GetFiles("*", SearchOption.AllDirectories)
            where files.Sum(file => file.Length) <= LargestCorpusTree
            select EmptyTree.AddRange(
                files.Select(file =>
                    KeyValuePair.Create(
                        Path.GetRelativePath(folder, file.FullName).Replace('\\', '/'),
                        File.ReadAllText(file.FullName)
                    )
                )
            ),
        ];
}
