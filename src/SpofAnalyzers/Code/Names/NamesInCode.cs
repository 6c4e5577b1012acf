using System.Collections.Concurrent;

namespace SpofAnalyzers.Code;

/// <summary>Determines, with caching, whether any file of the compilation uses an identifier.</summary>
/// <remarks>Unrelated symbols with the same name match too, so use the result only to suppress findings.</remarks>
internal sealed class NamesInCode
{
    private readonly FactContext _context;
    private readonly ConcurrentDictionary<string, bool> _known = new(StringComparer.Ordinal);

    private NamesInCode(FactContext context) => _context = context;

    public static NamesInCode NamesInCompilation(FactContext context) => context.GetOrCreate(c => new NamesInCode(c));

    public bool Mentions(string name, CancellationToken cancellationToken) =>
        _known.GetOrAdd(name, _ =>
            _context.Compilation.SyntaxTrees.Any(t => NameMentions.MentionsOfName(name, t, cancellationToken).Any())
        );

    public bool MentionsAny(IEnumerable<string> names, CancellationToken cancellationToken) =>
        names.Any(n => Mentions(n, cancellationToken));
}
