namespace SpofAnalyzers.Code;

/// <summary>Searches the whole compilation for calls and names, for rules that need context about a candidate finding.</summary>
/// <remarks>Files are filtered by cached summaries, and only calls with the requested name are bound.</remarks>
internal static class CallSearch
{
    /// <summary>Returns the calls of methods with the specified name, ordered by file and position.</summary>
    public static IEnumerable<IInvocationOperation> CallsByName(
        string name,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        foreach (var tree in context.Compilation.SyntaxTrees)
        {
            if (!TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention(name))
            {
                continue;
            }

            foreach (var call in TreeNames.NamesInFile(tree, cancellationToken).Calls(name))
            {
                if (context.Model(tree).GetOperation(call, cancellationToken) is IInvocationOperation operation)
                {
                    yield return operation;
                }
            }
        }
    }

    /// <summary>Returns true if any call has a method name that matches a predicate. The check is syntactic.</summary>
    public static bool AnyName(Func<string, bool> fits, FactContext context, CancellationToken cancellationToken) =>
        context.Compilation.SyntaxTrees.Any(tree => TreeNames.NamesInFile(tree, cancellationToken).CallNames.Any(fits));

    /// <summary>Returns true if any file uses one of the names as an identifier. The check is syntactic.</summary>
    public static bool Mentions(FactContext context, CancellationToken cancellationToken, params string[] names) =>
        names.Any(name =>
            context.Compilation.SyntaxTrees.Any(tree => NameMentions.MentionsOfName(name, tree, cancellationToken).Any())
        );

    /// <summary>Returns true if any file contains a word, even in a string. Punctuation such as a dot separates words.</summary>
    public static bool Says(string word, FactContext context, CancellationToken cancellationToken) =>
        context.Compilation.SyntaxTrees.Any(tree =>
            TreeSummary.SummaryOfFile(tree, cancellationToken).MayMention(word)
            && tree.GetText(cancellationToken).ToString().IndexOf(word, StringComparison.Ordinal) >= 0
        );
}
