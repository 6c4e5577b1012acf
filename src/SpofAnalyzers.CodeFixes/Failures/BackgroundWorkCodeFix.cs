using Microsoft.CodeAnalysis.Operations;
using Spof.Shared;
using SpofAnalyzers.Code;
using SpofAnalyzers.Failures;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF5009 and SPOF5010 with a handler that logs the failure inside the loop or callback.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(BackgroundWorkCodeFix))]
public sealed class BackgroundWorkCodeFix() : SpofCodeFix(RuleIds.WorkerStopsHost, RuleIds.BackgroundWorkEnds)
{
    private protected override ValueTask<CodeEdit?[]> CreateEditsAsync(FixContext context)
    {
        var failure = FailureAnalysis
            .Get(context.Application)
            .AnalyzeFile(context.Model.SyntaxTree, context.CancellationToken)
            .FirstOrDefault(found => found.Location.SourceSpan == context.Diagnostic.Location.SourceSpan);
        var edit = failure switch
        {
            { IsInLoop: true } when context.GetOperation(context.Node) is ILoopOperation loop => FixLoop(loop, failure, context),
            { End.Kind: FailureEndKind.Crashes } => FixCallback(failure, context),
            _ => null,
        };
        return new([edit]);
    }

    private static CodeEdit? FixLoop(ILoopOperation loop, TracedFailure failure, FixContext context)
    {
        if (!loop.Body.Syntax.Contains(failure.Call.Syntax))
        {
            return CodeEdit.Refuse("The stream that the loop reads fails. Open it again in an outer loop, after a delay.");
        }

        if (LoggerSource.Find(loop.Syntax, context) is not { } logger)
        {
            return CodeEdit.Refuse(LoggerSource.MissingReason);
        }

        var changes = new LoopHandlerWriter(loop, logger, context).CreateChanges(failure.Call);
        var takesItems =
            loop is IForEachLoopOperation
            || Callees.GetCalls(loop).Any(call => MethodNameVerbs.IsReceiveMethod(call.TargetMethod.Name));
        return changes.Count == 0
            ? CodeEdit.Refuse("A handler in the loop ends it on purpose. Let that handler wait and continue.")
            : new("Catch and log the failure inside the loop", [.. changes, .. logger.Changes])
            {
                UnsafeReason = takesItems ? "An item whose work fails is skipped, and nothing repeats it." : logger.UnsafeReason,
            };
    }

    private static CodeEdit? FixCallback(TracedFailure failure, FixContext context)
    {
        var call = failure.End.Failure.Path.Last(site => site is not (IAnonymousFunctionOperation or IMethodReferenceOperation));
        SyntaxNode? body = call.GetEnclosingFunction().Syntax switch
        {
            AnonymousFunctionExpressionSyntax lambda => lambda.Body,
            MethodDeclarationSyntax method => (SyntaxNode?)method.Body ?? method.ExpressionBody,
            LocalFunctionStatementSyntax local => (SyntaxNode?)local.Body ?? local.ExpressionBody,
            _ => null,
        };
        if (body is null || LoggerSource.Find(call.Syntax, context) is not { } logger)
        {
            return CodeEdit.Refuse(LoggerSource.MissingReason);
        }

        var statements = body is BlockSyntax block ? block.Statements.ToList<SyntaxNode>() : [body];
        var handler = logger.CreateHandler(call.Syntax, token: null, context);
        return new(
            "Catch and log the failure in the callback",
            [TryStatementEdits.Wrap(body, statements, handler), .. logger.Changes]
        )
        {
            UnsafeReason = logger.UnsafeReason,
        };
    }
}
