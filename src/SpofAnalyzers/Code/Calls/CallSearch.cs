namespace SpofAnalyzers.Code;

/// <summary>Searches the whole compilation for calls and names, for rules that need context about a candidate finding.</summary>
/// <remarks>A cached word filter skips most files, and only calls with the requested name are bound.</remarks>
internal static class CallSearch
{
    /// <summary>Returns the calls of methods with the specified name, ordered by file and position.</summary>
    public static IEnumerable<IInvocationOperation> FindCallsByName(
        string name,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var tree in FindAnalyzedFiles(name, context, cancellationToken))
        {
            foreach (var call in SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(name))
            {
                if (context.GetSemanticModel(tree).GetOperation(call, cancellationToken) is IInvocationOperation operation)
                {
                    yield return operation;
                }
            }
        }
    }

    /// <summary>Returns the calls of a name in all related compilations, including calls that do not bind.</summary>
    public static IEnumerable<IOperation> FindCallsInProgram(
        string name,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        context
            .Sources.AllCompilations.SelectMany(compilation => FileWordFilter.FindFiles(compilation, name, cancellationToken))
            .SelectMany(tree => SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(name))
            .Select(call => SourceOperations.Get(context).GetOperation(call, cancellationToken))
            .OfType<IOperation>();

    /// <summary>Returns the uses of a name in all related projects, without binding them.</summary>
    public static IEnumerable<SyntaxNode> FindMentions(string name, FactContext context, CancellationToken cancellationToken) =>
        context
            .Sources.AllCompilations.SelectMany(compilation => FileWordFilter.FindFiles(compilation, name, cancellationToken))
            .SelectMany(file => IdentifierSearch.FindIdentifiers(name, file, cancellationToken));

    /// <summary>Returns true if any file uses one of the names as an identifier. The check is syntactic.</summary>
    public static bool ContainsAnyIdentifier(FactContext context, CancellationToken cancellationToken, params string[] names) =>
        names.Any(name =>
            FindAnalyzedFiles(name, context, cancellationToken)
                .Any(tree => IdentifierSearch.FindIdentifiers(name, tree, cancellationToken).Any())
        );

    /// <summary>Returns true if any file contains a word, even in a string. Punctuation such as a dot separates words.</summary>
    public static bool ContainsWord(string word, FactContext context, CancellationToken cancellationToken) =>
        FindAnalyzedFiles(word, context, cancellationToken)
            .Any(tree => TextSearch.FindPositions(word, tree, cancellationToken).Any());

    /// <summary>Returns the <see cref="FactContext.Trees"/> that may contain a word, in their order.</summary>
    public static IEnumerable<SyntaxTree> FindAnalyzedFiles(
        string word,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        context
            .Sources.AnalyzedCompilations.SelectMany(project => FileWordFilter.FindFiles(project, word, cancellationToken))
            .Distinct();
}
