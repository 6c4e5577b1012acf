using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>
/// Provides the compilations that run together with the analyzed one: the projects that it references and, if known, the projects
/// that reference it.
/// </summary>
internal sealed class RelatedCompilations
{
    private static readonly ConditionalWeakTable<Compilation, HashSet<Compilation>> ProjectReferenceCache = new();

    private readonly Compilation _compilation;
    private readonly Lazy<Compilation[]> _others;
    private readonly Lazy<Compilation[]> _referencing;

    /// <summary>Creates the set of compilations that are related to one compilation.</summary>
    /// <param name="compilation">The analyzed compilation.</param>
    /// <param name="sameProcessCompilations">
    /// All source compilations that may run in one process with a library; empty for an executable, or if they are unknown.
    /// </param>
    public RelatedCompilations(Compilation compilation, IReadOnlyCollection<Compilation> sameProcessCompilations)
    {
        _compilation = compilation;
        _others = new(() =>
            [.. sameProcessCompilations.Concat(GetReferencedCompilations(compilation)).Where(c => c != compilation).Distinct()]
        );
        _referencing = new(() =>
            [.. sameProcessCompilations.Where(c => c != compilation && GetReferencedCompilations(c).Contains(compilation))]
        );
    }

    /// <summary>All related compilations except the analyzed one.</summary>
    public IReadOnlyList<Compilation> OtherCompilations => _others.Value;

    /// <summary>The analyzed compilation, followed by all related ones.</summary>
    public IEnumerable<Compilation> AllCompilations => OtherCompilations.Prepend(_compilation);

    /// <summary>The compilations that the analyzed one references.</summary>
    public IReadOnlyCollection<Compilation> ReferencedCompilations => GetReferencedCompilations(_compilation);

    /// <summary>The compilations that reference the analyzed one; empty if the creator of this object supplied none.</summary>
    public IReadOnlyList<Compilation> ReferencingCompilations => _referencing.Value;

    /// <summary>Whether these compilations contain all callers of the members that the analyzed one declares.</summary>
    public bool HasAllCallers =>
        ReferencingCompilations.Count > 0
        || _compilation.Options.OutputKind is OutputKind.ConsoleApplication or OutputKind.WindowsApplication;

    /// <summary>Returns the compilation that contains a file, or null if there is none.</summary>
    public Compilation? FindContainingCompilation(SyntaxTree tree)
    {
        if (_compilation.ContainsSyntaxTree(tree))
        {
            return _compilation;
        }

        foreach (var other in OtherCompilations)
        {
            if (other.ContainsSyntaxTree(tree))
            {
                return other;
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the compilation that declares a symbol and those that reference it, with the analyzed one first.
    /// </summary>
    public IEnumerable<Compilation> GetCompilationsThatCanReference(ISymbol symbol)
    {
        if (
            symbol.DeclaringSyntaxReferences.IsEmpty
            || FindContainingCompilation(symbol.DeclaringSyntaxReferences[0].SyntaxTree) is not { } owner
        )
        {
            yield return _compilation;
            yield break;
        }

        if (owner == _compilation || GetReferencedCompilations(_compilation).Contains(owner))
        {
            yield return _compilation;
        }

        foreach (var other in OtherCompilations)
        {
            if (other == owner || GetReferencedCompilations(other).Contains(owner))
            {
                yield return other;
            }
        }
    }

    /// <summary>Returns the shared semantic model of a file.</summary>
    public SemanticModel GetSemanticModel(SyntaxTree tree) =>
        SemanticModels.Get(FindContainingCompilation(tree) ?? _compilation, tree);

    private static HashSet<Compilation> GetReferencedCompilations(Compilation compilation) =>
        ProjectReferenceCache.GetValue(compilation, c =>
            [.. c.References.OfType<CompilationReference>().Select(r => r.Compilation)]
        );
}
