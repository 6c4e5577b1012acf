namespace SpofAnalyzers.CodeFixes;

/// <summary>Indents lines of code without changing the content of string literals.</summary>
internal static class SyntaxIndenter
{
    /// <summary>Indents a statement by one level.</summary>
    public static StatementSyntax Indent(StatementSyntax statement) =>
        statement.ReplaceTokens(statement.DescendantTokens(), (token, _) =>
            token.WithLeadingTrivia(Indent(token.LeadingTrivia, IsFirstOnLine(token)))
        );

    /// <summary>Returns one level of indentation in the style of the given whitespace: a tab or four spaces.</summary>
    public static string GetIndentUnit(SyntaxTrivia whitespace) =>
        whitespace.ToString().StartsWith("\t", StringComparison.Ordinal) ? "\t" : "    ";

    private static bool IsFirstOnLine(SyntaxToken token) =>
        token.GetPreviousToken().TrailingTrivia.Any(SyntaxKind.EndOfLineTrivia);

    private static IEnumerable<SyntaxTrivia> Indent(SyntaxTriviaList trivia, bool startsLine)
    {
        foreach (var item in trivia)
        {
            if (startsLine && !item.IsKind(SyntaxKind.EndOfLineTrivia) && !item.IsDirective)
            {
                yield return SyntaxFactory.Whitespace(GetIndentUnit(item));
            }

            yield return item;
            startsLine = item.IsKind(SyntaxKind.EndOfLineTrivia);
        }
    }
}
