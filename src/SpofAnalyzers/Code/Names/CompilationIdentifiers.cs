using System.Collections.Concurrent;

namespace SpofAnalyzers.Code;

/// <summary>Determines, with caching, whether any file of the compilation uses an identifier.</summary>
/// <remarks>Unrelated symbols with the same name match too, so use the result only to suppress findings.</remarks>
internal sealed class CompilationIdentifiers
{
    private readonly FactContext _context;
    private readonly ConcurrentDictionary<string, bool> _cache = new(StringComparer.Ordinal);

    private CompilationIdentifiers(FactContext context) => _context = context;

    public static CompilationIdentifiers Get(FactContext context) => context.GetOrCreate(c => new CompilationIdentifiers(c));

    public bool Contains(string name, CancellationToken cancellationToken) =>
        _cache.GetOrAdd(name, _ => _context.Trees.Any(t => IdentifierSearch.FindCandidates(name, t, cancellationToken).Any()));

    public bool ContainsAny(IEnumerable<string> names, CancellationToken cancellationToken) =>
        names.Any(n => Contains(n, cancellationToken));
}
