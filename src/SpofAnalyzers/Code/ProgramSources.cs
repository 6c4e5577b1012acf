using System.Collections.Concurrent;
using System.Runtime.CompilerServices;

namespace SpofAnalyzers.Code;

/// <summary>
/// Provides the compilations that run together with the analyzed one: the projects that it references and, if known, the projects
/// that reference it.
/// </summary>
/// <remarks>Semantic models of other projects are created on demand and shared.</remarks>
internal sealed class ProgramSources
{
    private static readonly ConditionalWeakTable<Compilation, ConcurrentDictionary<SyntaxTree, SemanticModel>> Models = new();

    private static readonly ConditionalWeakTable<Compilation, HashSet<Compilation>> ReferencesOf = new();

    private readonly Compilation _own;
    private readonly Lazy<Compilation[]> _others;
    private readonly Lazy<Compilation[]> _users;

    /// <param name="own">The analyzed compilation.</param>
    /// <param name="users">
    /// All source compilations that may run in one process with a library; empty for an executable, or if they are unknown.
    /// </param>
    public ProgramSources(Compilation own, IReadOnlyCollection<Compilation> users)
    {
        _own = own;
        _others = new(() => [.. users.Concat(ReferencedBy(own)).Where(c => c != own).Distinct()]);
        _users = new(() => [.. users.Where(c => c != own && ReferencedBy(c).Contains(own))]);
    }

    /// <summary>All related compilations except the analyzed one.</summary>
    public IReadOnlyList<Compilation> Others => _others.Value;

    /// <summary>The compilations that the analyzed one references.</summary>
    public IReadOnlyCollection<Compilation> Referenced => ReferencedBy(_own);

    /// <summary>The known compilations that reference the analyzed one.</summary>
    public IReadOnlyList<Compilation> Users => _users.Value;

    /// <summary>Whether these compilations contain all callers of the members that the analyzed one declares.</summary>
    public bool IsClosed =>
        Users.Count > 0 || _own.Options.OutputKind is OutputKind.ConsoleApplication or OutputKind.WindowsApplication;

    /// <summary>Returns the compilation that contains a file, or null if there is none.</summary>
    public Compilation? OwnerOf(SyntaxTree tree)
    {
        if (_own.ContainsSyntaxTree(tree))
        {
            return _own;
        }

        foreach (var other in Others)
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
    public IEnumerable<Compilation> ThatMayName(ISymbol symbol)
    {
        if (symbol.DeclaringSyntaxReferences.IsEmpty || OwnerOf(symbol.DeclaringSyntaxReferences[0].SyntaxTree) is not { } owner)
        {
            yield return _own;
            yield break;
        }

        if (owner == _own || ReferencedBy(_own).Contains(owner))
        {
            yield return _own;
        }

        foreach (var other in Others)
        {
            if (other == owner || ReferencedBy(other).Contains(owner))
            {
                yield return other;
            }
        }
    }

    /// <summary>Returns the semantic model of a file. Models of other projects are cached and shared between analyses.</summary>
    public SemanticModel Model(SyntaxTree tree)
    {
        if (OwnerOf(tree) is not { } owner || owner == _own)
        {
            return _own.GetSemanticModel(tree);
        }

        var models = Models.GetOrCreateValue(owner);
        return models.TryGetValue(tree, out var known) ? known : models.GetOrAdd(tree, owner.GetSemanticModel(tree));
    }

    private static HashSet<Compilation> ReferencedBy(Compilation compilation) =>
        ReferencesOf.GetValue(compilation, c => [.. c.References.OfType<CompilationReference>().Select(r => r.Compilation)]);
}
