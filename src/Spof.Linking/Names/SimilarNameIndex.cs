using System.Numerics;
using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Suggests components whose names resemble an unresolved host. Filters by length and by the set of letters first, so that the
/// edit distance is computed for only a few names.
/// </summary>
internal sealed class SimilarNameIndex
{
    private const int MaxSuggestions = 3;

    private readonly Dictionary<int, List<(string Id, string Name, ulong Letters)>> _byLength = [];

    public void AddName(string id, string name)
    {
        var normal = NameNormalizer.Normalize(name);
        _byLength.GetOrAddNew(normal.Length).Add((id, normal, GetLetterMask(normal)));
    }

    /// <summary>Returns the ids of the components with the most similar names, best match first.</summary>
    public ImmutableArray<string> FindSimilar(string name)
    {
        var wanted = NameNormalizer.Normalize(name);
        var letters = GetLetterMask(wanted);
        var limit = Math.Max(1, wanted.Length / 3);
        return
        [
            .. Enumerable
                .Range(wanted.Length - limit, (2 * limit) + 1)
                .SelectMany(length => _byLength.GetValueOrDefault(length) ?? [])
                .Where(c =>
                    BitOperations.PopCount(c.Letters & ~letters) <= limit && BitOperations.PopCount(letters & ~c.Letters) <= limit
                )
                .Select(c => (c.Id, Distance: EditDistance.Compute(wanted, c.Name)))
                .Where(c => c.Distance <= limit)
                .OrderBy(c => c.Distance)
                .ThenBy(c => c.Id, StringComparer.Ordinal)
                .Take(MaxSuggestions)
                .Select(c => c.Id),
        ];
    }

    /// <summary>Returns a bit mask of the letters in a name. Collisions only make names look more similar.</summary>
    private static ulong GetLetterMask(string name) => name.Aggregate(0UL, (letters, letter) => letters | (1UL << (letter & 63)));
}
