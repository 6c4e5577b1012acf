namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds and edits string literals that contain connection strings.</summary>
internal static class ConnectionStringLiterals
{
    /// <summary>
    /// Returns the string literal at the diagnostic's first additional location. Returns null if the string is in another file,
    /// is concatenated, or is a raw string literal, whose formatting a fix would not preserve.
    /// </summary>
    public static LiteralExpressionSyntax? FindLiteral(Diagnostic diagnostic, SyntaxNode root)
    {
        if (diagnostic.AdditionalLocations.FirstOrDefault() is not { IsInSource: true } location)
        {
            return null;
        }

        if (location.SourceTree != diagnostic.Location.SourceTree || !root.FullSpan.Contains(location.SourceSpan))
        {
            return null;
        }

        var node = root.FindNode(location.SourceSpan, getInnermostNodeForTie: true);
        return node is LiteralExpressionSyntax literal && literal.Token.IsKind(SyntaxKind.StringLiteralToken) ? literal : null;
    }

    /// <summary>Returns the literal with a new value, keeping its verbatim or regular form.</summary>
    public static LiteralExpressionSyntax WithStringValue(this LiteralExpressionSyntax literal, string text)
    {
        var token = literal.Token.Text.StartsWith("@", StringComparison.Ordinal)
            ? SyntaxFactory.Literal("@\"" + text.Replace("\"", "\"\"") + "\"", text)
            : SyntaxFactory.Literal(text);
        return literal.WithToken(token.WithTriviaFrom(literal.Token));
    }

    /// <summary>Splits the text at the separators that are outside quotes.</summary>
    public static IReadOnlyList<string> SplitOutsideQuotes(string text, char separator)
    {
        var pieces = new List<string>();
        var start = 0;
        var quote = '\0'; // The quote character that is currently open, or '\0' outside quotes.
        for (var i = 0; i < text.Length; i++)
        {
            if (quote == '\0' && text[i] == separator)
            {
                pieces.Add(text.Substring(start, i - start));
                start = i + 1;
            }
            else if (text[i] is '"' or '\'' && (quote == '\0' || quote == text[i]))
            {
                quote = quote == '\0' ? text[i] : '\0';
            }
        }

        pieces.Add(text.Substring(start));
        return pieces;
    }

    /// <summary>Returns the connection string without the entries that set an option.</summary>
    /// <param name="text">The connection string.</param>
    /// <param name="separator">The character between entries.</param>
    /// <param name="option">The name of the option. Case and spaces are ignored.</param>
    public static string RemoveOption(string text, char separator, string option) =>
        string.Join(separator.ToString(), SplitOutsideQuotes(text, separator).Where(p => !IsEntryForOption(p, option)));

    /// <summary>Returns true if the entry sets the option.</summary>
    public static bool IsEntryForOption(string entry, string option)
    {
        var equals = entry.IndexOf('=');
        return equals > 0
            && string.Equals(RemoveSpaces(entry.Substring(0, equals)), RemoveSpaces(option), StringComparison.OrdinalIgnoreCase);
    }

    private static string RemoveSpaces(string name) => name.Replace(" ", "");
}
