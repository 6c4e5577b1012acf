using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>Holds the hashes of the words in one file, and the positions of possible service registrations.</summary>
/// <remarks>
/// Comments and strings are scanned like code, so the words and the positions may include false positives. The filter is
/// cached per syntax tree, so an edit in the IDE causes only one file to be scanned again.
/// </remarks>
internal sealed class FileWordFilter
{
    private const uint FnvOffsetBasis = 2166136261;
    private const uint FnvPrime = 16777619;
    private const int BloomFilterBlocks = 64;
    private const int BitsPerBlock = 64;

    private static readonly ConditionalWeakTable<SyntaxTree, FileWordFilter> Cache = new();
    private static readonly ConditionalWeakTable<Compilation, ProjectIndex> IndexesByCompilation = new();

    private readonly SyntaxTree _tree;
    private readonly uint[] _sortedHashes;
    private readonly List<int> _registrationPositions;

    /// <summary>Rules out most absent words without a binary search.</summary>
    private readonly ulong[] _bloomFilter = new ulong[BloomFilterBlocks];

    private FileWordFilter(SyntaxTree tree, string text)
    {
        _tree = tree;
        var hashes = new HashSet<uint>();
        var registrations = new List<int>();
        for (var i = 0; i < text.Length; i++)
        {
            if (!IsWordStart(text[i]))
            {
                continue;
            }

            var start = i;
            var hash = FnvOffsetBasis;
            for (; i < text.Length && IsWordPart(text[i]); i++)
            {
                hash = (hash ^ text[i]) * FnvPrime;
            }

            hashes.Add(hash);
            if (ServiceRegistrations.IsRegistrationName(text, start, i - start))
            {
                registrations.Add(start);
            }
        }

        _sortedHashes = [.. hashes];
        Array.Sort(_sortedHashes);
        foreach (var hash in _sortedHashes)
        {
            _bloomFilter[GetBlock(hash)] |= GetBit(hash);
        }

        _registrationPositions = registrations;
    }

    /// <summary>The hashes of the words, in ascending order.</summary>
    public IReadOnlyList<uint> Hashes => _sortedHashes;

    public static FileWordFilter Get(SyntaxTree tree, CancellationToken cancellationToken)
    {
        if (!Cache.TryGetValue(tree, out var filter))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var created = new FileWordFilter(tree, tree.GetText(cancellationToken).ToString());
            filter = Cache.GetValue(tree, _ => created);
        }

        return filter;
    }

    /// <summary>Returns the positions of the words that may be the name of a service registration method.</summary>
    public IReadOnlyList<int> GetRegistrationPositions()
    {
        CodeAccessLog.Current?.AddSearch(_tree, CodeSearchKind.Registration);
        return _registrationPositions;
    }

    /// <summary>Returns false if the file definitely does not contain the word. False positives are possible.</summary>
    public bool MayMention(string name) => Contains(HashSearchedWord(name));

    /// <summary>Returns the files of a compilation that may contain a word, in the order of the compilation.</summary>
    public static IReadOnlyList<SyntaxTree> FindFiles(
        Compilation compilation,
        string name,
        CancellationToken cancellationToken
    ) =>
        IndexesByCompilation
            .GetValue(compilation, c => new([.. c.SyntaxTrees.Select(tree => Get(tree, cancellationToken))]))
            .FindFiles(HashSearchedWord(name));

    private bool Contains(uint hash) =>
        (_bloomFilter[GetBlock(hash)] & GetBit(hash)) != 0 && Array.BinarySearch(_sortedHashes, hash) >= 0;

    private static uint GetBlock(uint hash) => hash / BitsPerBlock % BloomFilterBlocks;

    private static ulong GetBit(uint hash) => 1UL << (int)(hash % BitsPerBlock);

    private static uint HashSearchedWord(string word)
    {
        var hash = FnvOffsetBasis;
        foreach (var c in word)
        {
            hash = (hash ^ c) * FnvPrime;
        }

        CodeAccessLog.Current?.AddWord(hash);
        return hash;
    }

    private static bool IsWordStart(char c) =>
        c is (>= 'a' and <= 'z') or (>= 'A' and <= 'Z') or '_' || (c > 127 && char.IsLetter(c));

    private static bool IsWordPart(char c) => c is >= '0' and <= '9' || IsWordStart(c);

    private sealed class ProjectIndex(FileWordFilter[] filters)
    {
        private readonly ConcurrentDictionary<uint, SyntaxTree[]> _filesByWord = new();

        /// <summary>Each block of all Bloom filters in one array, so that a search reads adjacent memory.</summary>
        private readonly ulong[]?[] _blocks = new ulong[BloomFilterBlocks][];

        public SyntaxTree[] FindFiles(uint hash) => _filesByWord.GetOrAdd(hash, Search);

        private SyntaxTree[] Search(uint hash)
        {
            var blocks = _blocks[GetBlock(hash)] ??= Array.ConvertAll(filters, filter => filter._bloomFilter[GetBlock(hash)]);
            var files = new List<SyntaxTree>();
            for (var index = 0; index < blocks.Length; index++)
            {
                if ((blocks[index] & GetBit(hash)) != 0 && filters[index].Contains(hash))
                {
                    files.Add(filters[index]._tree);
                }
            }

            return [.. files];
        }
    }
}
