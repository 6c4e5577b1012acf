using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>Holds a Bloom filter of the words in one file, and the positions of possible service registrations.</summary>
/// <remarks>
/// Comments and strings are scanned like code, so the words and the positions may include false positives. The filter is
/// cached per syntax tree, so an edit in the IDE causes only one file to be scanned again.
/// </remarks>
internal sealed class FileWordFilter
{
    /// <summary>The size of the Bloom filter in 64-bit words. Bit <c>n</c> is in word <c>n >> 6</c>.</summary>
    private const int FilterLength = 32;
    private const uint FnvOffsetBasis = 2166136261;
    private const uint FnvPrime = 16777619;

    private static readonly ConditionalWeakTable<SyntaxTree, FileWordFilter> Cache = new();

    private readonly ulong[] _filter = new ulong[FilterLength];

    private FileWordFilter(string text)
    {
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

            var (first, second) = GetBitIndexes(hash);
            _filter[first >> 6] |= 1UL << (first & 63);
            _filter[second >> 6] |= 1UL << (second & 63);
            if (ServiceRegistrations.IsRegistrationName(text, start, i - start))
            {
                registrations.Add(start);
            }
        }

        RegistrationPositions = registrations;
    }

    /// <summary>The positions of the words that may be the name of a service registration method.</summary>
    public IReadOnlyList<int> RegistrationPositions { get; }

    public static FileWordFilter Get(SyntaxTree tree, CancellationToken cancellationToken)
    {
        if (!Cache.TryGetValue(tree, out var filter))
        {
            var created = new FileWordFilter(tree.GetText(cancellationToken).ToString());
            filter = Cache.GetValue(tree, _ => created);
        }

        return filter;
    }

    /// <summary>Returns false if the file definitely does not contain the word. False positives are possible.</summary>
    public bool MayMention(string name)
    {
        var hash = FnvOffsetBasis;
        foreach (var c in name)
        {
            hash = (hash ^ c) * FnvPrime;
        }

        var (first, second) = GetBitIndexes(hash);
        return (_filter[first >> 6] & (1UL << (first & 63))) != 0 && (_filter[second >> 6] & (1UL << (second & 63))) != 0;
    }

    /// <summary>Returns false if the file names neither the type nor one of its interfaces and base classes.</summary>
    public bool MayMentionTypeOrBase(INamedTypeSymbol type)
    {
        for (var current = type; current is { SpecialType: SpecialType.None }; current = current.BaseType)
        {
            if (MayMention(current.Name))
            {
                return true;
            }
        }

        return type.AllInterfaces.Any(i => MayMention(i.Name));
    }

    private static (int First, int Second) GetBitIndexes(uint hash) =>
        ((int)(hash % (FilterLength * 64)), (int)((hash >> 11) % (FilterLength * 64)));

    private static bool IsWordStart(char c) =>
        c is (>= 'a' and <= 'z') or (>= 'A' and <= 'Z') or '_' || (c > 127 && char.IsLetter(c));

    private static bool IsWordPart(char c) => c is >= '0' and <= '9' || IsWordStart(c);
}
