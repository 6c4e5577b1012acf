namespace SpofAnalyzers.CodeFixes;

/// <summary>Indents lines of code without changing the content of string literals.</summary>
internal static class Indentation
{
    /// <summary>Indents a statement by one level.</summary>
    public static StatementSyntax Deeper(StatementSyntax statement) =>
        statement.ReplaceTokens(statement.DescendantTokens(), (token, _) =>
            token.WithLeadingTrivia(Deeper(token.LeadingTrivia, StartsLine(token)))
        );

    /// <summary>Returns one level of indentation in the style of the given whitespace: a tab or four spaces.</summary>
    public static string Step(SyntaxTrivia blanks) =>
        blanks.ToString().StartsWith("\t", StringComparison.Ordinal) ? "\t" : "    ";

    private static bool StartsLine(SyntaxToken token) => token.GetPreviousToken().TrailingTrivia.Any(SyntaxKind.EndOfLineTrivia);

    private static IEnumerable<SyntaxTrivia> Deeper(SyntaxTriviaList trivia, bool startsLine)
    {
        foreach (var one in trivia)
        {
            if (startsLine && !one.IsKind(SyntaxKind.EndOfLineTrivia) && !one.IsDirective)
            {
                yield return SyntaxFactory.Whitespace(Step(one));
            }

            yield return one;
            startsLine = one.IsKind(SyntaxKind.EndOfLineTrivia);
        }
    }
}
