using Microsoft.CodeAnalysis.Text;

namespace SpofAnalyzers.CodeFixes;

/// <summary>The text of a catch clause.</summary>
/// <param name="Head">The keyword, the declaration and the filter.</param>
/// <param name="Statements">The statements of its block, each of one line.</param>
internal sealed record CatchText(string Head, IReadOnlyList<string> Statements);

/// <summary>Adds <c>try</c> statements and handlers in the layout of a file.</summary>
internal static class TryStatementEdits
{
    public static Replacement AddHandler(CatchClauseSyntax last, CatchText handler) =>
        TextEdits.Append(last, Format(handler, TextEdits.GetIndentation(last)));

    /// <summary>Puts consecutive statements of a body into a <c>try</c> block.</summary>
    /// <param name="body">A block, a single statement, the expression of a lambda, or an expression body.</param>
    /// <param name="statements">The statements of the block to protect, or else the body itself.</param>
    /// <param name="handler">The handler.</param>
    public static Replacement Wrap(SyntaxNode body, IReadOnlyList<SyntaxNode> statements, CatchText handler)
    {
        var (first, last) = (statements[0], statements[statements.Count - 1]);
        if (body is BlockSyntax && StartsLine(first))
        {
            var start = first
                .GetLeadingTrivia()
                .Where(IsComment)
                .Select(comment => comment.SpanStart)
                .Append(first.SpanStart)
                .First();
            var end = last.GetTrailingTrivia().Where(IsComment).Select(comment => comment.Span.End).Prepend(last.Span.End).Last();
            var span = TextSpan.FromBounds(start, end);
            var indentation = TextEdits.GetIndentation(first);
            return TextEdits.Replace(body.SyntaxTree, span, FormatTry(IndentLines(body, span), handler, indentation));
        }

        return ReplaceWithBlock(body, statements, handler);
    }

    /// <summary>Writes a body that has no lines of its own anew, with one statement on each line.</summary>
    private static Replacement ReplaceWithBlock(SyntaxNode body, IReadOnlyList<SyntaxNode> statements, CatchText handler)
    {
        var outer = TextEdits.GetIndentation(body.Parent!);
        var inner = TextEdits.Indent(outer);
        IEnumerable<SyntaxNode> all = body is BlockSyntax block ? block.Statements : statements;
        var protectedText = string.Join($"\n{TextEdits.Indent(inner)}", statements.Select(FormatStatement));
        var lines = all.Except(statements.Skip(1))
            .Select(statement =>
                statement == statements[0] ? FormatTry(protectedText, handler, inner) : FormatStatement(statement)
            );
        var end = body is ArrowExpressionClauseSyntax ? body.Parent!.Span.End : body.Span.End;
        return TextEdits.Replace(
            body.SyntaxTree,
            TextSpan.FromBounds(body.GetFirstToken().GetPreviousToken().Span.End, end),
            $"\n{outer}{{\n{inner}{string.Join($"\n{inner}", lines)}\n{outer}}}"
        );
    }

    private static string FormatStatement(SyntaxNode code) =>
        code switch
        {
            StatementSyntax => code.ToFullString().Trim(),
            ArrowExpressionClauseSyntax arrow => $"{arrow.Expression};",
            _ => $"{code};",
        };

    private static string FormatTry(string statements, CatchText handler, string indentation) =>
        $"try\n{indentation}{{\n{TextEdits.Indent(indentation)}{statements}\n{indentation}}}{Format(handler, indentation)}";

    private static string Format(CatchText handler, string indentation)
    {
        var statements = string.Concat(handler.Statements.Select(statement => $"\n{TextEdits.Indent(indentation)}{statement}"));
        return $"\n{indentation}{handler.Head}\n{indentation}{{{statements}\n{indentation}}}";
    }

    /// <summary>Indents all lines of a span but the first. Empty lines and the lines of a string stay as they are.</summary>
    private static string IndentLines(SyntaxNode body, TextSpan span)
    {
        var text = body.SyntaxTree.GetText();
        var strings = body.DescendantNodes(span)
            .Where(node => node is LiteralExpressionSyntax or InterpolatedStringExpressionSyntax)
            .ToList();
        var step = TextEdits.Indent(TextEdits.GetIndentation(body)).Substring(TextEdits.GetIndentation(body).Length);
        var insertions = text
            .Lines.Where(line => line.Start > span.Start && line.Start < span.End && !line.Span.IsEmpty)
            .Where(line => !strings.Exists(literal => literal.Span.Contains(line.Start)))
            .Select(line => new TextChange(new(line.Start - span.Start, 0), step));
        return SourceText.From(text.ToString(span)).WithChanges(insertions).ToString();
    }

    private static bool StartsLine(SyntaxNode node) =>
        node.GetFirstToken().GetPreviousToken().TrailingTrivia.Any(SyntaxKind.EndOfLineTrivia);

    private static bool IsComment(SyntaxTrivia trivia) =>
        trivia.Kind() is SyntaxKind.SingleLineCommentTrivia or SyntaxKind.MultiLineCommentTrivia;
}
