using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Entries;

/// <summary>Tells whether code goes on with an answer when a call in it fails. An error page, a log line in place of the work, and another try are none.</summary>
internal sealed class FailureHandlers(ProgramCode code, Frame frame)
{
    /// <summary>Exceptions that are thrown for other reasons than that a dependency is away.</summary>
    private static readonly HashSet<string> OwnAffairs = new(StringComparer.Ordinal)
    {
        "OperationCanceledException", "TaskCanceledException", "ArgumentException", "ArgumentNullException", "JsonException", "FormatException", "KeyNotFoundException",
        "InvalidOperationException", "NotSupportedException", "ValidationException", "DbUpdateConcurrencyException", "FileNotFoundException", "SecurityTokenException",
    };

    /// <summary>Calls that end the work with an error, beside those that answer with one.</summary>
    private static readonly HashSet<string> Ends = new(StringComparer.Ordinal) { "Throw", "ThrowError", "AddError", "AddModelError", "SendErrorsAsync", "Exit", "FailFast",
        "StopApplication" };

    /// <summary>Types whose work is what they do with what they fetched: when that fails and is only written down, the work is not done.</summary>
    private static readonly string[] Workers = ["BackgroundService", "IHostedService", "IJob", "IConsumer", "IInvocable"];

    /// <summary>Soft where a handler around the node goes on with an answer, with the line that does; else hard.</summary>
    public (Need Need, string? Reason) Around(SyntaxNode node)
    {
        for (SyntaxNode below = node, at = node.Parent!; below != frame.Code && at is not null; below = at, at = at.Parent!)
        {
            if (at is TryStatementSyntax attempt && attempt.Block == below && !code.Passed.Contains((attempt.SyntaxTree, attempt.SpanStart))
                && attempt.Catches.FirstOrDefault(Takes) is { } handler)
            {
                return After(attempt, handler);
            }

            if (at is AnonymousFunctionExpressionSyntax { Parent.Parent.Parent: InvocationExpressionSyntax cached } && IsFailSafe(cached))
            {
                return (Need.Unknown, "the cache answers with the old value, where it has had one");
            }
        }

        return node is InvocationExpressionSyntax call && AsksItsAnswer(call)
            ? (Need.Unknown, "its failure stands in the answer, which the code looks at; what comes of that is not followed")
            : (Need.Hard, null);
    }

    /// <summary>True where a call throws nothing, and the code asks its answer whether it went well, without ending in an error.</summary>
    private bool AsksItsAnswer(InvocationExpressionSyntax call) =>
        (call.Parent as AwaitExpressionSyntax ?? (ExpressionSyntax)call).Parent is EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax { Parent.Parent.Parent: BlockSyntax block } answer }
        && code.Calls.Find(call, frame).Receiver is { } client && ClientTypes.ReturnsFailure(client.Name, TreeNames.NameOf(call) ?? "")
        && block.DescendantNodes().Where(n => n.SpanStart > call.Span.End).ToList() is var after && !after.Exists(IsError)
        && after.Exists(n => n is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax held, Name.Identifier.ValueText: "IsValid" or "IsValidResponse" or "IsSuccessful" or "IsSuccessStatusCode" }
            && held.Identifier.ValueText == answer.Identifier.ValueText);

    private static bool IsError(SyntaxNode node) => node switch
    {
        InvocationExpressionSyntax call => TreeNames.NameOf(call) is { } name && (FailureHandling.ErrorResults.Contains(name) || Ends.Contains(name)),
        IdentifierNameSyntax { Identifier.ValueText: var name } => name is "Unhealthy" or "FailureStatus" || name.StartsWith("Status5", StringComparison.Ordinal),
        _ => node is ThrowStatementSyntax or ThrowExpressionSyntax or LiteralExpressionSyntax { Token.Value: >= 500 and < 600 },
    };

    /// <summary>Run with FusionCache 2.9.0: only with fail-safe does an entry that has expired stand in for a factory that throws. HybridCache 11.0.1 has none.</summary>
    private bool IsFailSafe(InvocationExpressionSyntax call) => TreeNames.NameOf(call) is "GetOrSet" or "GetOrSetAsync"
        && code.Declared.CallsNamed("SetFailSafe").SelectMany(c => c.ArgumentList.Arguments.Take(1)).Select(a => a.Expression)
            .Concat(code.Declared.Trees.SelectMany(t => TreeNames.NamesInFile(t, code.CancellationToken).Assignments("IsFailSafeEnabled")).Select(a => a.Right))
            .Any(value => !value.IsKind(SyntaxKind.FalseLiteralExpression));

    private bool Takes(CatchClauseSyntax handler) =>
        (handler.Declaration is null || (TreeNames.NameOf(handler.Declaration.Type) is { } type && !OwnAffairs.Contains(type) && code.Declared.Named(type).Count == 0))
        && (handler.Filter is not { FilterExpression: var filter } || !ReadsDetails(filter, handler.Declaration?.Identifier.ValueText));

    /// <summary>True for a filter that asks what went wrong, such as <c>when (e.StatusCode == NotFound)</c>: a server that is away says no such thing.</summary>
    private static bool ReadsDetails(ExpressionSyntax filter, string? exception) => filter.DescendantNodesAndSelf().Any(n =>
        n is PropertyPatternClauseSyntax || (n is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: var name } } && name == exception));

    /// <summary>What follows once the handler has taken the error.</summary>
    private (Need Need, string? Reason) After(TryStatementSyntax attempt, CatchClauseSyntax handler)
    {
        var inside = handler.Block.DescendantNodes(n => n is not AnonymousFunctionExpressionSyntax).ToArray();
        if (inside.Any(IsError))
        {
            return (Need.Hard, null);
        }

        var exception = handler.Declaration?.Identifier.ValueText;
        var answers = inside.OfType<ReturnStatementSyntax>().Select(r => r.Expression).OfType<ExpressionSyntax>().ToArray();
        var goesOn = answers.Length > 0 ? !answers.All(a => IsApology(a, attempt.Block))
            : inside.OfType<AssignmentExpressionSyntax>().Any() || !(IsWorker() || TriesAgain(attempt, handler));
        return !goesOn || (!string.IsNullOrEmpty(exception) && inside.Any(n => HandsOn(n, exception!))) ? (Need.Hard, null)
            : (answers.Length > 0 && Array.TrueForAll(answers, a => a.IsKind(SyntaxKind.FalseLiteralExpression))) || inside.OfType<InvocationExpressionSyntax>().Any(c => TellsOn(c, exception))
                ? (Need.Unknown, "its failure is told on, and nothing that was read shows what comes of that")
            : (Need.Soft, "its failure is handled, and the work goes on without it");
    }

    /// <summary>True for a call that hands the error to code of ours: that makes an answer of it, or another error.</summary>
    private bool TellsOn(InvocationExpressionSyntax call, string? exception) =>
        !string.IsNullOrEmpty(exception) && call.ArgumentList.Arguments.Any(a => a.Expression is IdentifierNameSyntax { Identifier.ValueText: var name } && name == exception)
        && code.Calls.Find(call, frame).Bodies.Length > 0;

    /// <summary>True for an answer that holds the error: who gets it fails in its place.</summary>
    private static bool HandsOn(SyntaxNode node, string exception) =>
        (node switch { ReturnStatementSyntax done => done.Expression, AssignmentExpressionSyntax set => set.Right, _ => null })
            ?.DescendantNodesAndSelf().Any(n => n is IdentifierNameSyntax { Identifier.ValueText: var name } && name == exception) == true;

    /// <summary>A page or a text that holds nothing of what the work would have answered with: another one, made of constants alone.</summary>
    private static bool IsApology(ExpressionSyntax answer, BlockSyntax work) =>
        answer is InvocationExpressionSyntax apology && IsConstant(apology) && TreeNames.NameOf(apology) is { } name
        && work.DescendantNodes().OfType<ReturnStatementSyntax>().Any(r => r.Expression is InvocationExpressionSyntax done && TreeNames.NameOf(done) == name && !IsConstant(done));

    private static bool IsConstant(InvocationExpressionSyntax call) => call.ArgumentList.Arguments.All(a => a.Expression is LiteralExpressionSyntax);

    private bool IsWorker() => frame.Owner is { } owner && code.Hierarchy.Supertypes(owner).Any(t => Workers.Contains(t.Name));

    /// <summary>A loop that is only left when the call succeeds.</summary>
    private static bool TriesAgain(TryStatementSyntax attempt, CatchClauseSyntax handler) =>
        attempt.Parent?.Parent is WhileStatementSyntax or ForStatementSyntax or DoStatementSyntax
        && attempt.Block.Statements.LastOrDefault() is ReturnStatementSyntax or BreakStatementSyntax
        && !handler.Block.DescendantNodes().Any(n => n is ReturnStatementSyntax or BreakStatementSyntax);
}
