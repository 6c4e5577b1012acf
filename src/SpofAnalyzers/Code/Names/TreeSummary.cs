using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>Holds a Bloom filter of the words in one file, and the positions of possible service registrations.</summary>
/// <remarks>
/// Comments and strings are scanned like code, so both may have false positives. The summary is cached per syntax tree, so an
/// edit in the IDE causes only one file to be scanned again.
/// </remarks>
internal sealed class TreeSummary
{
    private const int FilterWords = 32;
    private const uint HashStart = 2166136261;
    private const uint HashFactor = 16777619;

    private static readonly ConditionalWeakTable<SyntaxTree, TreeSummary> Summaries = new();

    private readonly ulong[] _filter = new ulong[FilterWords];

    private TreeSummary(string text)
    {
        var registrations = new List<int>();
        for (var i = 0; i < text.Length; i++)
        {
            if (!IsWordStart(text[i]))
            {
                continue;
            }

            var start = i;
            var hash = HashStart;
            for (; i < text.Length && IsWordPart(text[i]); i++)
            {
                hash = (hash ^ text[i]) * HashFactor;
            }

            var (first, second) = Bits(hash);
            _filter[first >> 6] |= 1UL << (first & 63);
            _filter[second >> 6] |= 1UL << (second & 63);
            if (ServiceRegistrations.MayBeName(text, start, i - start))
            {
                registrations.Add(start);
            }
        }

        Registrations = registrations;
    }

    /// <summary>The positions of the words that may be the name of a service registration method.</summary>
    public IReadOnlyList<int> Registrations { get; }

    public static TreeSummary SummaryOfFile(SyntaxTree tree, CancellationToken cancellationToken)
    {
        if (!Summaries.TryGetValue(tree, out var summary))
        {
            var made = new TreeSummary(tree.GetText(cancellationToken).ToString());
            summary = Summaries.GetValue(tree, _ => made);
        }

        return summary;
    }

    /// <summary>Returns false if the file definitely does not contain the word. False positives are possible.</summary>
    public bool MayMention(string name)
    {
        var hash = HashStart;
        foreach (var c in name)
        {
            hash = (hash ^ c) * HashFactor;
        }

        var (first, second) = Bits(hash);
        return (_filter[first >> 6] & (1UL << (first & 63))) != 0 && (_filter[second >> 6] & (1UL << (second & 63))) != 0;
    }

    /// <summary>Returns false if the file names neither the type nor one of its interfaces and base classes.</summary>
    public bool MayMentionTypeOrBase(INamedTypeSymbol type)
    {
        for (var at = type; at is { SpecialType: SpecialType.None }; at = at.BaseType)
        {
            if (MayMention(at.Name))
            {
                return true;
            }
        }

        return type.AllInterfaces.Any(i => MayMention(i.Name));
    }

    private static (int First, int Second) Bits(uint hash) =>
        ((int)(hash % (FilterWords * 64)), (int)((hash >> 11) % (FilterWords * 64)));

    private static bool IsWordStart(char c) =>
        c is (>= 'a' and <= 'z') or (>= 'A' and <= 'Z') or '_' || (c > 127 && char.IsLetter(c));

    private static bool IsWordPart(char c) => c is >= '0' and <= '9' || IsWordStart(c);
}
