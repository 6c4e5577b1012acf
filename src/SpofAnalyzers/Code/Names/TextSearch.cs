namespace SpofAnalyzers.Code;

/// <summary>Finds a text anywhere in a file, including strings and comments. The search ignores case.</summary>
internal static class TextSearch
{
    public static IEnumerable<int> FindPositions(string value, SyntaxTree tree, CancellationToken cancellationToken)
    {
        CodeAccessLog.Current?.AddSearch(tree, CodeSearchKind.Text, value);
        var text = tree.GetText(cancellationToken).ToString();
        var position = text.IndexOf(value, StringComparison.OrdinalIgnoreCase);
        while (position >= 0 && position < text.Length)
        {
            yield return position;
            position = text.IndexOf(value, position + 1, StringComparison.OrdinalIgnoreCase);
        }
    }

    /// <summary>Returns the tokens in which an occurrence starts. Comments are skipped.</summary>
    public static IEnumerable<SyntaxToken> FindTokens(string value, SyntaxTree tree, CancellationToken cancellationToken) =>
        from position in FindPositions(value, tree, cancellationToken)
        let token = tree.GetRoot(cancellationToken).FindToken(position)
        where token.Span.Contains(position)
        select token;
}
