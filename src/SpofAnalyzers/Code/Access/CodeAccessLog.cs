using System.Collections.Concurrent;
using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.Code;

/// <summary>
/// Records which code an analysis reads and searches for, so that it can be skipped after an edit of other code. This
/// type is thread-safe.
/// </summary>
/// <remarks>
/// A rule may read all code outside method bodies, and the whole method around a node that it has. It must reach any other body
/// through <see cref="ReadSyntax"/> or through a search that <see cref="CodeSearchKind"/> lists.
/// </remarks>
internal sealed class CodeAccessLog
{
    private static readonly AsyncLocal<CodeAccessLog?> ActiveLog = new();

    [ThreadStatic]
    private static bool _isFindingCandidates;

    private readonly ConcurrentDictionary<uint, bool> _words = new();
    private readonly ConcurrentDictionary<string, FileAccesses> _files = new(StringComparer.Ordinal);

    /// <summary>The log of the running analysis; null if its findings are not reused.</summary>
    public static CodeAccessLog? Current => ActiveLog.Value;

    /// <summary>The <see cref="FileWordFilter"/> hashes of the words that any file was tested for.</summary>
    public IEnumerable<uint> Words => _words.Keys;

    /// <summary>Returns the declaration of a symbol, and records that the method bodies in or around it are read.</summary>
    public static SyntaxNode ReadSyntax(SyntaxReference reference, CancellationToken cancellationToken = default)
    {
#pragma warning disable RS0030 // The access is recorded.
        var declaration = reference.GetSyntax(cancellationToken);
#pragma warning restore RS0030

        // The syntax of top-level statements is their whole file.
        if (declaration is not CompilationUnitSyntax)
        {
            MarkAsRead(declaration);
        }

        return declaration;
    }

    /// <summary>Records that the method bodies in or around a node are read, and returns the node.</summary>
    public static T MarkAsRead<T>(T node)
        where T : SyntaxNode
    {
        Current?.AddSpan(node.SyntaxTree, node.Span);
        return node;
    }

    /// <summary>Runs a search for a common name, without recording that the methods around its matches are read.</summary>
    /// <remarks>
    /// The caller may bind a match and examine its ancestors. It must call <see cref="MarkAsRead"/> for each match that it passes on, or
    /// whose neighboring statements matter.
    /// </remarks>
    public static IEnumerable<T> RunCandidateSearch<T>(Func<IEnumerable<T>> search)
    {
        if (Current is null)
        {
            return search();
        }

        _isFindingCandidates = true;
        try
        {
            return [.. search()];
        }
        finally
        {
            _isFindingCandidates = false;
        }
    }

    /// <summary>Runs an analysis, and records its accesses on all threads that it starts.</summary>
    public T Record<T>(Func<T> analyze)
    {
        ActiveLog.Value = this;
        try
        {
            return analyze();
        }
        finally
        {
            ActiveLog.Value = null;
        }
    }

    public void AddWord(uint hash) => _words.GetOrAdd(hash, true);

    public void AddSpan(SyntaxTree tree, TextSpan span) => GetFile(tree).Spans.GetOrAdd(span, true);

    public void AddSearch(SyntaxTree tree, CodeSearchKind kind, string text = "") =>
        GetFile(tree).Searches.GetOrAdd(new CodeSearch(kind, text, _isFindingCandidates), true);

    public IEnumerable<TextSpan> GetSpans(SyntaxTree tree) => GetFile(tree).Spans.Keys;

    public IEnumerable<CodeSearch> GetSearches(SyntaxTree tree) => GetFile(tree).Searches.Keys;

    private FileAccesses GetFile(SyntaxTree tree) => _files.GetOrAdd(tree.FilePath, _ => new());

    private sealed class FileAccesses
    {
        public ConcurrentDictionary<TextSpan, bool> Spans { get; } = new();

        public ConcurrentDictionary<CodeSearch, bool> Searches { get; } = new();
    }
}
