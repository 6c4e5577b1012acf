namespace SpofAnalyzers.Code;

/// <summary>Finds the uses of an identifier in a file. The search is syntactic, so unrelated symbols match too.</summary>
internal static class IdentifierSearch
{
    /// <inheritdoc cref="CodeAccessLog.RunCandidateSearch"/>
    public static IEnumerable<SimpleNameSyntax> FindCandidates(
        string name,
        SyntaxTree tree,
        CancellationToken cancellationToken
    ) => CodeAccessLog.RunCandidateSearch(() => FindIdentifiers(name, tree, cancellationToken));

    /// <summary>Returns the uses of the name of a member in the declarations of its type.</summary>
    public static IEnumerable<SimpleNameSyntax> FindInContainingType(ISymbol member, CancellationToken cancellationToken) =>
        from declaration in member.ContainingType.DeclaringSyntaxReferences
        from name in FindIdentifiers(member.Name, declaration.SyntaxTree, cancellationToken)
        where declaration.Span.Contains(name.Span)
        select name;

    public static IEnumerable<SimpleNameSyntax> FindIdentifiers(string name, SyntaxTree tree, CancellationToken cancellationToken)
    {
        if (!FileWordFilter.Get(tree, cancellationToken).MayMention(name))
        {
            yield break;
        }

        CodeAccessLog.Current?.AddSearch(tree, CodeSearchKind.Identifier, name);
        var text = tree.GetText(cancellationToken).ToString();
        for (
            var position = text.IndexOf(name, StringComparison.Ordinal);
            position >= 0;
            position = text.IndexOf(name, position + name.Length, StringComparison.Ordinal)
        )
        {
            cancellationToken.ThrowIfCancellationRequested();
            var token = tree.GetRoot(cancellationToken).FindToken(position);
            if (
                token.Span.End == position + name.Length
                && token.IsKind(SyntaxKind.IdentifierToken)
                && token.ValueText == name
                && token.Parent is SimpleNameSyntax mention
            )
            {
                yield return mention;
            }
        }
    }
}
