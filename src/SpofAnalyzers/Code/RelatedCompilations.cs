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
    private readonly Lazy<Compilation[]> _referenced;
    private readonly Lazy<Compilation[]> _referencing;

    /// <summary>Creates the set of compilations that are related to one compilation.</summary>
    /// <param name="compilation">The analyzed compilation.</param>
    /// <param name="sameProcessCompilations">
    /// All source compilations that may run in one process with a library; empty for an executable, or if they are unknown.
    /// </param>
    /// <param name="libraries">The referenced compilations whose code is analyzed as if it were in <paramref name="compilation"/>.</param>
    public RelatedCompilations(
        Compilation compilation,
        IReadOnlyCollection<Compilation> sameProcessCompilations,
        IReadOnlyList<Compilation> libraries
    )
    {
        _compilation = compilation;
        AnalyzedCompilations = [.. libraries, compilation];
        AnalyzedTrees = [.. AnalyzedCompilations.SelectMany(c => c.SyntaxTrees).Distinct()];
        _referenced = new(() => [.. GetReferencedCompilations(compilation).Except(libraries)]);
        _others = new(() => [.. sameProcessCompilations.Concat(ReferencedCompilations).Except(AnalyzedCompilations)]);
        _referencing = new(() =>
            [.. sameProcessCompilations.Where(c => c != compilation && GetReferencedCompilations(c).Contains(compilation))]
        );
    }

    /// <summary>The compilations that the rules treat as one program: any libraries, and then the project that references them.</summary>
    public IReadOnlyList<Compilation> AnalyzedCompilations { get; }

    /// <summary>The files of <see cref="AnalyzedCompilations"/>, including generated ones.</summary>
    public IReadOnlyList<SyntaxTree> AnalyzedTrees { get; }

    /// <summary>All related compilations except the analyzed ones.</summary>
    public IReadOnlyList<Compilation> OtherCompilations => _others.Value;

    /// <summary>The analyzed compilations, followed by all related ones.</summary>
    public IEnumerable<Compilation> AllCompilations => AnalyzedCompilations.Concat(OtherCompilations);

    /// <summary>The referenced compilations that are not analyzed themselves.</summary>
    public IReadOnlyCollection<Compilation> ReferencedCompilations => _referenced.Value;

    /// <summary>The compilations that reference the analyzed one; empty if the creator of this object supplied none.</summary>
    public IReadOnlyList<Compilation> ReferencingCompilations => _referencing.Value;

    /// <summary>Whether these compilations contain all callers of the members that the analyzed one declares.</summary>
    public bool HasAllCallers =>
        ReferencingCompilations.Count > 0
        || _compilation.Options.OutputKind is OutputKind.ConsoleApplication or OutputKind.WindowsApplication;

    /// <summary>Returns true if one of the analyzed compilations contains the file.</summary>
    public bool IsAnalyzed(SyntaxTree tree) => AnalyzedCompilations.Any(c => c.ContainsSyntaxTree(tree));

    /// <summary>Returns true if one of the analyzed compilations produces the assembly.</summary>
    public bool IsAnalyzed(IAssemblySymbol? assembly) =>
        AnalyzedCompilations.Any(c => assembly is { Locations: [{ IsInSource: true }, ..] } && c.AssemblyName == assembly.Name);

    /// <summary>Returns the compilation that contains a file, or null if there is none.</summary>
    public Compilation? FindContainingCompilation(SyntaxTree tree)
    {
        if (_compilation.ContainsSyntaxTree(tree))
        {
            return _compilation;
        }

        foreach (var other in AllCompilations)
        {
            if (other.ContainsSyntaxTree(tree))
            {
                return other;
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the compilation that declares a symbol and those that reference it, with the analyzed ones first.
    /// </summary>
    public IEnumerable<Compilation> GetCompilationsThatCanReference(ISymbol symbol)
    {
        if (
            symbol.DeclaringSyntaxReferences.IsEmpty
            || FindContainingCompilation(symbol.DeclaringSyntaxReferences[0].SyntaxTree) is not { } owner
        )
        {
            return AnalyzedCompilations;
        }

        return AllCompilations.Where(c => c == owner || GetReferencedCompilations(c).Contains(owner));
    }

    /// <summary>Returns the shared semantic model of a file.</summary>
    public SemanticModel GetSemanticModel(SyntaxTree tree) =>
        SemanticModels.Get(FindContainingCompilation(tree) ?? _compilation, tree);

    private static HashSet<Compilation> GetReferencedCompilations(Compilation compilation) =>
        ProjectReferenceCache.GetValue(compilation, c =>
            [.. c.References.OfType<CompilationReference>().Select(r => r.Compilation)]
        );
}
