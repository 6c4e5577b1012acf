namespace SpofAnalyzers.Code;

/// <summary>Finds the uses of an identifier in a file. The search is syntactic, so unrelated symbols match too.</summary>
internal static class IdentifierSearch
{
    public static IEnumerable<SimpleNameSyntax> FindIdentifiers(string name, SyntaxTree tree, CancellationToken cancellationToken)
    {
        if (!FileWordFilter.Get(tree, cancellationToken).MayMention(name))
        {
            yield break;
        }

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
                token.SpanStart == position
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
