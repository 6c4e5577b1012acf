using Microsoft.CodeAnalysis.CodeActions;
using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2004 by running the transaction and the rest of its block inside the execution strategy. The fix is offered only if
/// the statements behave the same in a lambda, and a retry starts from the same variable values.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(TransactionOutsideRetryCodeFix))]
public sealed class TransactionOutsideRetryCodeFix() : SpofCodeFix(RuleIds.TransactionOutsideRetry)
{
    private const string Title = "Run the transaction inside the execution strategy";

    private const string SideEffectWarning =
        "The block can run more than once. Make sure that its side effects, such as sending email, are safe to repeat.";

    private const string EntityFrameworkNamespace = "Microsoft.EntityFrameworkCore";

    protected override async Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        var call = BuilderChainSyntax.GetInvocationForName(node);
        if (
            call is not { Expression: MemberAccessExpressionSyntax { Expression: var database } }
            || !IsMemberAccessChain(database)
        )
        {
            return;
        }

        var first = call.FirstAncestorOrSelf<StatementSyntax>(s => s is LocalDeclarationStatementSyntax or UsingStatementSyntax);
        if (first is not { Parent: BlockSyntax block })
        {
            return;
        }

        var model = await context.Document.GetSemanticModelAsync(context.CancellationToken).ConfigureAwait(false);
        if (model is null || RetryableStatementRange.TryCreate(first, block, model) is not { } retryableRange)
        {
            return;
        }

        var wrappedBlock = WrapInExecutionStrategy(block, retryableRange, database, StatementExpander.GetEndOfLine(root));
        var changed = root.ReplaceNode(block, wrappedBlock);
        var rootWithUsing = UsingDirectiveEditor.AddUsingIfMissing(
            changed,
            model,
            call.SpanStart,
            EntityFrameworkNamespace,
            "ExecutionStrategyExtensions"
        );
        RegisterFix(context, diagnostic, Title, () => rootWithUsing);
    }

    private static bool IsMemberAccessChain(ExpressionSyntax expression) =>
        expression
            .DescendantNodesAndSelf()
            .All(node => node is SimpleNameSyntax or MemberAccessExpressionSyntax or ThisExpressionSyntax);

    private static BlockSyntax WrapInExecutionStrategy(
        BlockSyntax block,
        RetryableStatementRange range,
        ExpressionSyntax database,
        SyntaxTrivia endOfLine
    )
    {
        var moved = block.Statements.Skip(range.StartIndex).Take(range.Count).ToList();
        var leadingTrivia = moved[0].GetLeadingTrivia();
        var indent = leadingTrivia.LastOrDefault() is { RawKind: (int)SyntaxKind.WhitespaceTrivia } blanks
            ? blanks
            : SyntaxFactory.Whitespace("");
        var statements = moved.Select(SyntaxIndenter.Indent).ToList();
        statements[0] = statements[0].WithLeadingTrivia(indent, SyntaxFactory.Whitespace(SyntaxIndenter.GetIndentUnit(indent)));
        var body = SyntaxFactory.Block(
            SyntaxFactory.Token(SyntaxFactory.TriviaList(indent), SyntaxKind.OpenBraceToken, SyntaxFactory.TriviaList(endOfLine)),
            SyntaxFactory.List(statements),
            SyntaxFactory.Token(SyntaxFactory.TriviaList(indent), SyntaxKind.CloseBraceToken, default)
        );
        var lambda = CreateLambda(body, range.IsAsync, endOfLine);
        var statement = CreateExecuteStatement(database, lambda, range);
        var formattedStatement = statement
            .WithLeadingTrivia(leadingTrivia)
            .WithTrailingTrivia(endOfLine)
            .WithAdditionalAnnotations(WarningAnnotation.Create(SideEffectWarning));
        return block.WithStatements(
            SyntaxFactory.List([
                .. block.Statements.Take(range.StartIndex),
                formattedStatement,
                .. block.Statements.Skip(range.StartIndex + range.Count),
            ])
        );
    }

    private static LambdaExpressionSyntax CreateLambda(BlockSyntax body, bool isAsync, SyntaxTrivia endOfLine)
    {
        var asyncKeyword = isAsync ? CreateKeyword(SyntaxKind.AsyncKeyword) : default;
        var arrow = SyntaxFactory
            .Token(SyntaxKind.EqualsGreaterThanToken)
            .WithLeadingTrivia(SyntaxFactory.Space)
            .WithTrailingTrivia(endOfLine);
        return SyntaxFactory.ParenthesizedLambdaExpression(body).WithAsyncKeyword(asyncKeyword).WithArrowToken(arrow);
    }

    /// <summary>Creates a statement such as <c>await db.Database.CreateExecutionStrategy().ExecuteAsync(lambda);</c>.</summary>
    private static StatementSyntax CreateExecuteStatement(
        ExpressionSyntax database,
        LambdaExpressionSyntax lambda,
        RetryableStatementRange range
    )
    {
        var methodName = range.IsAsync ? "ExecuteAsync" : "Execute";
        var method = SyntaxFactory.ParseExpression(database.WithoutTrivia() + ".CreateExecutionStrategy()." + methodName);
        var arguments = SyntaxFactory.ArgumentList(SyntaxFactory.SingletonSeparatedList(SyntaxFactory.Argument(lambda)));
        ExpressionSyntax result = SyntaxFactory.InvocationExpression(method, arguments);
        if (range.IsAsync)
        {
            result = SyntaxFactory.AwaitExpression(CreateKeyword(SyntaxKind.AwaitKeyword), result);
        }

        if (!range.ReturnsValue)
        {
            return SyntaxFactory.ExpressionStatement(result);
        }

        return SyntaxFactory.ReturnStatement(
            CreateKeyword(SyntaxKind.ReturnKeyword),
            result,
            SyntaxFactory.Token(SyntaxKind.SemicolonToken)
        );
    }

    private static SyntaxToken CreateKeyword(SyntaxKind kind) =>
        SyntaxFactory.Token(kind).WithTrailingTrivia(SyntaxFactory.Space);
}
