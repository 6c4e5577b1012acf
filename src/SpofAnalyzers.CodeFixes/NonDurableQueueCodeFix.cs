using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>
/// Fixes SPOF2015 by declaring a durable quorum queue, which is replicated to a majority of the broker's nodes.
/// </summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(NonDurableQueueCodeFix))]
public sealed class NonDurableQueueCodeFix() : SpofCodeFix(RuleIds.NonDurableQueue)
{
    private const string Title = "Declare a quorum queue (delete or rename an existing queue first)";

    // Use the literal instead of Headers.XQueueType, which version 6 lacks. Confluent.Kafka also has a type named Headers.
    private const string QuorumQueueArgumentsCode =
        "new global::System.Collections.Generic.Dictionary<string, object?> { [\"x-queue-type\"] = \"quorum\" }";

    protected override Task RegisterFixesForDiagnosticAsync(
        CodeFixContext context,
        Diagnostic diagnostic,
        SyntaxNode root,
        SyntaxNode node
    )
    {
        if (
            node.FirstAncestorOrSelf<InvocationExpressionSyntax>() is { ArgumentList: var argumentList }
            && MakeDurable(argumentList) is { } durableArguments
            && AddQueueType(durableArguments) is { } quorumArguments
        )
        {
            RegisterNodeReplacement(context, diagnostic, Title, root, argumentList, () => quorumArguments);
        }

        return Task.CompletedTask;
    }

    /// <summary>Sets <c>durable</c> to true, as a quorum queue requires. Returns null if the argument is not a literal.</summary>
    private static ArgumentListSyntax? MakeDurable(ArgumentListSyntax list)
    {
        var argument = list.Arguments.FirstOrDefault(a => a.NameColon?.Name.Identifier.ValueText == "durable")
            ?? list.Arguments.Skip(1).Take(1).FirstOrDefault(a => a.NameColon is null);
        return argument?.Expression is LiteralExpressionSyntax literal
            ? list.ReplaceNode(literal, SyntaxFactory.LiteralExpression(SyntaxKind.TrueLiteralExpression).WithTriviaFrom(literal))
            : null;
    }

    /// <summary>
    /// Adds the queue type argument. Returns null if the call already has queue arguments, which the user must extend.
    /// </summary>
    private static ArgumentListSyntax? AddQueueType(ArgumentListSyntax list)
    {
        var nullArgument = list.Arguments.FirstOrDefault(a =>
            a.Expression.IsKind(SyntaxKind.NullLiteralExpression)
            && a.NameColon is null or { Name.Identifier.ValueText: "arguments" }
        );
        if (nullArgument is not null)
        {
            return list.ReplaceNode(nullArgument.Expression, CodeSnippets.ParseExpression(QuorumQueueArgumentsCode));
        }

        // 'arguments' follows the first four parameters: queue, durable, exclusive and autoDelete.
        var canAppendArgument =
            list.Arguments.Count >= 4
            && list.Arguments.Skip(4).All(a => a.NameColon is { Name.Identifier.ValueText: not "arguments" });
        if (!canAppendArgument)
        {
            return null;
        }

        var name = SyntaxFactory.NameColon("arguments").WithTrailingTrivia(SyntaxFactory.Space);
        var value = CodeSnippets.ParseExpression(QuorumQueueArgumentsCode);
        return list.AddArguments(SyntaxFactory.Argument(name, refKindKeyword: default, value));
    }
}
