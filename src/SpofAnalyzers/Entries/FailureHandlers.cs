using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Entries;

/// <summary>Tells whether code goes on with an answer when a call in it fails. An error page, a log line in place of the work, and another try are none.</summary>
/// <param name="code">The program.</param>
/// <param name="frame">The code that the calls stand in.</param>
/// <param name="server">The kind of server that is away; null for any.</param>
internal sealed class FailureHandlers(ProgramCode code, Frame frame, string? server = null)
{
    /// <summary>Exceptions that are thrown for other reasons than that a dependency is away.</summary>
    private static readonly HashSet<string> OwnAffairs = new(StringComparer.Ordinal)
    {
        "OperationCanceledException",
        "TaskCanceledException",
        "ArgumentException",
        "ArgumentNullException",
        "JsonException",
        "FormatException",
        "KeyNotFoundException",
        "InvalidOperationException",
        "NotSupportedException",
        "ValidationException",
        "DbUpdateConcurrencyException",
        "FileNotFoundException",
        "SecurityTokenException",
        "UnauthorizedAccessException",
        "NotImplementedException",
        "ArgumentOutOfRangeException",
        "OverflowException",
    };

    /// <summary>Calls that end the work with an error, beside those that answer with one.</summary>
    private static readonly HashSet<string> Ends = new(StringComparer.Ordinal)
    {
        "Throw",
        "ThrowError",
        "AddError",
        "AddModelError",
        "SendErrorsAsync",
        "Exit",
        "FailFast",
        "StopApplication",
        "Unauthorized",
        "Forbid",
    };

    private static readonly string[] Fallbacks = ["FallbackAsync", "AddFallback"];

    /// <summary>Types whose work is what they do with what they fetched: when that fails and is only written down, the work is not done.</summary>
    private static readonly string[] Workers = ["BackgroundService", "IHostedService", "IJob", "IConsumer", "IInvocable"];

    /// <summary>True once a handler was met that takes the failures of some kinds of server alone.</summary>
    public bool AreForSomeServers { get; private set; }

    public static bool IsWorker(Frame frame, ProgramCode code) =>
        (frame.This ?? frame.Owner) is { } owner && Array.Exists(code.Hierarchy.Supertypes(owner), t => Workers.Contains(t.Name));

    /// <summary>Soft where a handler around the node goes on with an answer, with the line that does; else hard.</summary>
    public (Need Need, string? Reason) Around(SyntaxNode node)
    {
        var found = Nearest(node, isHanded: false);
        return found.Need == Need.Hard && IsInHandler(node)
            ? (Need.Unknown, "it is called only after another call has failed")
            : found;
    }

    private bool IsInHandler(SyntaxNode node)
    {
        for (var at = node; at != frame.Code && at is not null; at = at.Parent)
        {
            if (at is CatchClauseSyntax handler && Takes(handler))
            {
                return true;
            }
        }

        return false;
    }

    private (Need Need, string? Reason) Nearest(SyntaxNode node, bool isHanded)
    {
        for (SyntaxNode below = node, at = node.Parent!; below != frame.Code && at is not null; below = at, at = at.Parent!)
        {
            switch (at)
            {
                case TryStatementSyntax attempt
                    when attempt.Block == below
                        && !code.Passed.Contains((attempt.SyntaxTree, attempt.SpanStart))
                        && !FailsLater(node)
                        && attempt.Catches.FirstOrDefault(Takes) is { } handler:
                    return After(attempt, handler);
                case AssignmentExpressionSyntax
                {
                    Left: IdentifierNameSyntax { Identifier.ValueText: "_" },
                    Right: InvocationExpressionSyntax started
                } when RunsUnwaited(node, started) && !IsWorker(frame, code):
                    return (Need.Unknown, "the call is not awaited, and the work may or may not complete without it");
                case AnonymousFunctionExpressionSyntax
                {
                    Parent: ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax taker } function
                } when !isHanded && InTaker(function, taker) is { Need: not Need.Hard } taken:
                    return taken;
            }
        }

        return node is InvocationExpressionSyntax call && AsksItsAnswer(call)
            ? (Need.Unknown, "the call returns its failure as a result, and the code that checks the result is not analyzed")
            : (Need.Hard, null);
    }

    private static bool IsAsync(InvocationExpressionSyntax call) =>
        TreeNames.NameOf(call)?.EndsWith("Async", StringComparison.Ordinal) == true;

    /// <summary>True for a task that is started, and for the functions that it is given; its other arguments come before.</summary>
    private static bool RunsUnwaited(SyntaxNode node, InvocationExpressionSyntax started) =>
        (IsAsync(started) || started.Expression.ToString() == "Task.Run")
        && (node == started || started.Contains(node.FirstAncestorOrSelf<AnonymousFunctionExpressionSyntax>()));

    /// <summary>True for a task that is returned without being awaited. It fails after control has left the handlers.</summary>
    private bool FailsLater(SyntaxNode node) =>
        node is InvocationExpressionSyntax call
        && IsReturned(call)
        && (
            IsAsync(call)
            || (
                frame.Code is MethodDeclarationSyntax method
                && !method.Modifiers.Any(SyntaxKind.AsyncKeyword)
                && TreeNames.NameOf(method.ReturnType) is "Task" or "ValueTask"
            )
        );

    /// <summary>Returns true if the value is returned: directly, converted, or through a local that is used for nothing else.</summary>
    private static bool IsReturned(SyntaxNode value) =>
        value.Parent switch
        {
            ReturnStatementSyntax => true,
            ParenthesizedExpressionSyntax or CastExpressionSyntax or ConditionalExpressionSyntax => IsReturned(value.Parent),
            PostfixUnaryExpressionSyntax { RawKind: (int)SyntaxKind.SuppressNullableWarningExpression } => IsReturned(
                value.Parent
            ),
            MemberAccessExpressionSyntax { Name.Identifier.ValueText: "AsTask", Parent: InvocationExpressionSyntax task } =>
                IsReturned(task),
            EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax { Parent.Parent.Parent: BlockSyntax block } local } =>
                block
                    .DescendantNodes()
                    .OfType<IdentifierNameSyntax>()
                    .Where(use => use.Identifier.ValueText == local.Identifier.ValueText && use.SpanStart >= local.Span.End)
                    .ToList()
                    is [var only]
                    && IsReturned(only),
            _ => false,
        };

    /// <summary>What follows from the failure of a function where it is called: in a cache, a policy of Polly, or a method of ours.</summary>
    private (Need Need, string? Reason) InTaker(ArgumentSyntax function, InvocationExpressionSyntax taker)
    {
        if (code.Calls.Find(taker, frame).Bodies is not [{ Body: { Code: MethodDeclarationSyntax method } body }])
        {
            return IsFailSafe(taker) ? (Need.Unknown, "the cache returns a stale value if it has one")
                : TreeNames.NameOf(taker) == "ExecuteAsync"
                && Fallbacks.Any(name => TreeNames.NamesInFile(taker.SyntaxTree, code.CancellationToken).Calls(name).Count > 0)
                    ? (Need.Unknown, "a Polly fallback may handle the failure")
                : (Need.Hard, null);
        }

        var at =
            taker.ArgumentList.Arguments.IndexOf(function)
            + (ProgramTypes.IsExtension(method) && !ProgramTypes.NamesByItsType(taker.Expression, method) ? 1 : 0);
        var parameter = function.NameColon?.Name.Identifier.ValueText
            ?? method.ParameterList.Parameters.ElementAtOrDefault(at)?.Identifier.ValueText
            ?? "";
        var inside = new FailureHandlers(code, body, server);
        var found = method
            .DescendantNodes()
            .OfType<IdentifierNameSyntax>()
            .Where(use => use.Identifier.ValueText == parameter)
            .Select(use =>
                use.Parent is InvocationExpressionSyntax call
                    ? inside.Nearest(call, isHanded: true)
                    : (Need: Need.Hard, Reason: null)
            )
            .OrderByDescending(use => use.Need)
            .DefaultIfEmpty((Need.Hard, null))
            .First();
        AreForSomeServers |= inside.AreForSomeServers;
        return found;
    }

    /// <summary>True where a call throws nothing, and the code asks its answer whether it went well, without ending in an error.</summary>
    private bool AsksItsAnswer(InvocationExpressionSyntax call) =>
        (call.Parent as AwaitExpressionSyntax ?? (ExpressionSyntax)call).Parent
            is EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax { Parent.Parent.Parent: BlockSyntax block } answer }
        && code.Calls.Find(call, frame).Receiver is { } client
        && code.Models.ReturnsFailure(client.Name, TreeNames.NameOf(call) ?? "")
        && block.DescendantNodes().Where(n => n.SpanStart > call.Span.End).ToList() is var after
        && !after.Exists(IsError)
        && after.Exists(n =>
            n
                is MemberAccessExpressionSyntax
                {
                    Expression: IdentifierNameSyntax held,
                    Name.Identifier.ValueText: "IsValid" or "IsValidResponse" or "IsSuccessful" or "IsSuccessStatusCode"
                }
            && held.Identifier.ValueText == answer.Identifier.ValueText
        );

    private static bool IsError(SyntaxNode node) =>
        node switch
        {
            InvocationExpressionSyntax call => TreeNames.NameOf(call) is { } name
                && (FailureHandling.ErrorResults.Contains(name) || Ends.Contains(name)),
            IdentifierNameSyntax { Identifier.ValueText: var name } => name
                is "Unhealthy"
                    or "FailureStatus"
                    or "ServiceUnavailable"
                    or "InternalServerError"
                    or "BadGateway"
                || name.StartsWith("Status5", StringComparison.Ordinal),
            LiteralExpressionSyntax
            {
                Token.Value: "Error" or "/Error" or "/Home/Error",
                Parent.Parent.Parent: InvocationExpressionSyntax { Parent: ReturnStatementSyntax }
            } => true,
            LiteralExpressionSyntax
            {
                Token.Value: false,
                Parent: AssignmentExpressionSyntax or AnonymousObjectMemberDeclaratorSyntax
            } denial => denial.GetFirstToken().GetPreviousToken().GetPreviousToken().ValueText.ToLowerInvariant()
                is "success"
                    or "issuccess"
                    or "succeeded"
                    or "issuccessful",
            _ => node
                is ThrowStatementSyntax
                    or ThrowExpressionSyntax
                    or LiteralExpressionSyntax { Token.Value: >= 500 and < 600 },
        };

    /// <summary>Run with FusionCache 2.9.0: only with fail-safe does an entry that has expired stand in for a factory that throws. HybridCache 11.0.1 has none.</summary>
    private bool IsFailSafe(InvocationExpressionSyntax call) =>
        TreeNames.NameOf(call) is "GetOrSet" or "GetOrSetAsync"
        && code.Declared.CallsNamed("SetFailSafe")
            .SelectMany(c => c.ArgumentList.Arguments.Take(1))
            .Select(a => a.Expression)
            .Concat(
                code.Declared.Trees.SelectMany(t =>
                        TreeNames.NamesInFile(t, code.CancellationToken).Assignments("IsFailSafeEnabled")
                    )
                    .Select(a => a.Right)
            )
            .Any(value => !value.IsKind(SyntaxKind.FalseLiteralExpression));

    private bool Takes(CatchClauseSyntax handler) =>
        (handler.Declaration is null || MayBe(handler.Declaration.Type) != false)
        && (
            handler.Filter is not { FilterExpression: var filter }
            || (!ReadsDetails(filter, handler.Declaration?.Identifier.ValueText) && Condition.Holds(filter, IsOfType) != false)
        );

    private bool? IsOfType(ExpressionSyntax test) =>
        test is BinaryExpressionSyntax { RawKind: (int)SyntaxKind.IsExpression, Right: TypeSyntax type } ? MayBe(type) : null;

    /// <summary>False for an exception that is not the failure of the server; else null.</summary>
    private bool? MayBe(TypeSyntax exception)
    {
        if (TreeNames.NameOf(exception) is not { } name || OwnAffairs.Contains(name) || code.Declared.Named(name).Count > 0)
        {
            return false;
        }

        AreForSomeServers |= ClientTypes.IsOfSomeServers(name);
        return server is not null && ClientTypes.IsOfOtherServer(name, server) ? false : null;
    }

    /// <summary>True for a filter that asks what went wrong, such as <c>when (e.StatusCode == NotFound)</c>: a server that is away says no such thing.</summary>
    private static bool ReadsDetails(ExpressionSyntax filter, string? exception) =>
        filter
            .DescendantNodesAndSelf()
            .Any(n =>
                n is PropertyPatternClauseSyntax
                || (
                    n is MemberAccessExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: var name } }
                    && name == exception
                )
            );

    /// <summary>What follows once the handler has taken the error.</summary>
    private (Need Need, string? Reason) After(TryStatementSyntax attempt, CatchClauseSyntax handler)
    {
        var inside = handler.Block.DescendantNodes(n => n is not AnonymousFunctionExpressionSyntax).ToArray();
        if (inside.Any(IsError) || EndsInError(attempt, handler))
        {
            return (Need.Hard, null);
        }

        var exception = handler.Declaration?.Identifier.ValueText;
        var answers = inside.OfType<ReturnStatementSyntax>().Select(r => r.Expression).OfType<ExpressionSyntax>().ToArray();
        var goesOn =
            answers.Length > 0
                ? !answers.All(a => IsApology(a, attempt.Block))
                : inside.OfType<AssignmentExpressionSyntax>().Any() || !(IsWorker(frame, code) || TriesAgain(attempt, handler));
        return !goesOn || (!string.IsNullOrEmpty(exception) && inside.Any(n => HandsOn(n, exception!))) ? (Need.Hard, null)
            : (answers.Length > 0 && Array.TrueForAll(answers, a => a.IsKind(SyntaxKind.FalseLiteralExpression)))
            || inside.OfType<InvocationExpressionSyntax>().Any(c => TellsOn(c, exception))
                ? (Need.Unknown, "a handler passes the failure to other code, whose effect is unknown")
            : (Need.Soft, "its failure is handled, and the work continues without it");
    }

    /// <summary>True where only a failure comes behind the statement, and the answer there is an error.</summary>
    private static bool EndsInError(TryStatementSyntax attempt, CatchClauseSyntax handler) =>
        attempt is { Block.Statements: [.., ReturnStatementSyntax], Parent: BlockSyntax { Statements: [.., var last] } }
        && last != attempt
        && !Reachability.EndsWell(handler.Block)
        && last is ReturnStatementSyntax or ThrowStatementSyntax
        && last.DescendantNodesAndSelf().Any(IsError);

    /// <summary>True for a call that hands the error to code of ours: that makes an answer of it, or another error.</summary>
    private bool TellsOn(InvocationExpressionSyntax call, string? exception) =>
        !string.IsNullOrEmpty(exception)
        && call.ArgumentList.Arguments.Any(a =>
            a.Expression is IdentifierNameSyntax { Identifier.ValueText: var name } && name == exception
        )
        && code.Calls.Find(call, frame).Bodies.Length > 0;

    /// <summary>True for an answer that holds the error: who gets it fails in its place.</summary>
    private static bool HandsOn(SyntaxNode node, string exception) =>
        (
            node switch
            {
                ReturnStatementSyntax done => done.Expression,
                AssignmentExpressionSyntax set => set.Right,
                _ => null,
            }
        )
            ?.DescendantNodesAndSelf()
            .Any(n => n is IdentifierNameSyntax { Identifier.ValueText: var name } && name == exception) == true;

    /// <summary>A page or a text that holds nothing of what the work would have answered with: another one, made of constants alone.</summary>
    private static bool IsApology(ExpressionSyntax answer, BlockSyntax work) =>
        answer is InvocationExpressionSyntax apology
        && IsConstant(apology)
        && TreeNames.NameOf(apology) is { } name
        && work.DescendantNodes()
            .OfType<ReturnStatementSyntax>()
            .Any(r => r.Expression is InvocationExpressionSyntax done && TreeNames.NameOf(done) == name && !IsConstant(done));

    private static bool IsConstant(InvocationExpressionSyntax call) =>
        call.ArgumentList.Arguments.All(a => a.Expression is LiteralExpressionSyntax);

    /// <summary>A loop that is only left when the call succeeds.</summary>
    private static bool TriesAgain(TryStatementSyntax attempt, CatchClauseSyntax handler) =>
        attempt.Parent?.Parent is WhileStatementSyntax or ForStatementSyntax or DoStatementSyntax
        && attempt.Block.Statements.LastOrDefault() is ReturnStatementSyntax or BreakStatementSyntax
        && !handler.Block.DescendantNodes().Any(n => n is ReturnStatementSyntax or BreakStatementSyntax);
}
