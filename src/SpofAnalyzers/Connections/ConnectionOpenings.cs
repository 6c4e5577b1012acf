using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Connections;

/// <summary>An ADO.NET or Dapper call that may open a connection.</summary>
/// <param name="Call">The call.</param>
/// <param name="Receiver">The connection or data source.</param>
/// <param name="IsDataSource">True if the receiver is a data source.</param>
internal sealed record ConnectionOpening(InvocationExpressionSyntax Call, ExpressionSyntax Receiver, bool IsDataSource)
{
    /// <summary>True if the call returns a command that opens its own connection.</summary>
    public bool CreatesCommand => SyntaxNameIndex.GetSimpleName(Call) is "CreateCommand" or "CreateBatch";
}

/// <summary>Finds the code that opens database connections, and the code that retries this until the server is available.</summary>
internal static class ConnectionOpenings
{
    private const string ConnectionType = "System.Data.IDbConnection";

    private static readonly string[] OpenNames = ["Open", "OpenAsync"];
    private static readonly string[] DataSourceNames = ["OpenConnection", "OpenConnectionAsync", "CreateCommand", "CreateBatch"];

    /// <summary>The starts of the names of Dapper's and Dapper.Contrib's methods, which open a closed connection.</summary>
    private static readonly string[] CommandPrefixes = ["Query", "Execute", "Insert", "Update", "Delete"];

    /// <summary>Returns true if the options of a provider call have an interceptor that retries opening the connection.</summary>
    public static bool HasRetryingInterceptor(IOperation provider, FactContext context, CancellationToken cancellationToken)
    {
        var scope = provider.Type?.Name == "IServiceCollection" ? provider.Syntax : provider.GetEnclosingFunction().Syntax;
        var model = context.GetSemanticModel(scope.SyntaxTree);
        var interceptors =
            from call in SyntaxNameIndex.Get(scope.SyntaxTree, cancellationToken).GetCalls("AddInterceptors")
            where scope.Contains(call) && (scope == provider.Syntax || ConfiguresSameOptions(call, provider.Syntax))
            from argument in call.ArgumentList.Arguments
            from method in model
                .GetTypeInfo(argument.Expression, cancellationToken)
                .Type?.GetMembers("ConnectionOpeningAsync")
                .OfType<IMethodSymbol>()
                ?? []
            select method;
        return interceptors.Any(method => RetriesOpen(method, context, cancellationToken))
            && FindVersionDetections(provider)
                .All(detection => FollowsWait(detection.Syntax, detection.Arguments[0].Value.Syntax, context, cancellationToken));
    }

    /// <summary>Returns the calls of <c>ServerVersion.AutoDetect</c> that connect each time the options of a context are built.</summary>
    public static IEnumerable<IInvocationOperation> FindVersionDetections(IOperation? provider) =>
        provider
            ?.GetEnclosingFunction()
            .GetOperationsInSameFunction()
            .OfType<IInvocationOperation>()
            .Where(call =>
                call.TargetMethod is { Name: "AutoDetect", ContainingType.Name: "ServerVersion", Parameters.IsEmpty: false }
            )
        ?? [];

    /// <summary>Returns true if the program opens connections to a server, and always waits for the server first.</summary>
    public static bool AreAllRetried(Server server, FactContext context, CancellationToken cancellationToken)
    {
        var hasRetryLoop = OpenNames
            .SelectMany(name => CallSearch.FindCallsInProgram(name, context, cancellationToken))
            .Any(call => IsRetriedOpen(call, context, cancellationToken));
        return hasRetryLoop
            && FindAll(server, context, cancellationToken)
                .Any(opening => FollowsWait(opening.Call, opening.Receiver, context, cancellationToken))
            && !FindUnretried(server, context, cancellationToken).Any();
    }

    /// <summary>Returns the openings that fail their caller at the first attempt, except in health checks and at startup.</summary>
    public static IEnumerable<ConnectionOpening> FindUnretried(
        Server server,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        from opening in FindAll(server, context, cancellationToken)
        where !FollowsWait(opening.Call, opening.Receiver, context, cancellationToken)
        let call = SourceOperations.Get(context).GetOperation(opening.Call, cancellationToken)
        where call is not null && !IsRetriedOpen(call, context, cancellationToken)
        where CallProtection.GetOutcomeOfServerCall(call, context, cancellationToken) != CallOutcome.Substitutes
        where
            CodeTriggers
                .FindAll(call, context, cancellationToken)
                .Any(trigger => trigger is not (CodeTrigger.Initialization or CodeTrigger.Monitoring))
        select opening;

    private static IEnumerable<ConnectionOpening> FindAll(Server server, FactContext context, CancellationToken cancellationToken)
    {
        foreach (
            var tree in context.Sources.AllCompilations.SelectMany(project => project.SyntaxTrees).Where(context.IsNonGenerated)
        )
        {
            var openings = SyntaxNameIndex
                .Get(tree, cancellationToken)
                .AllCalls.Select(call => Read(call, server, context, cancellationToken))
                .OfType<ConnectionOpening>()
                .ToList();
            foreach (
                var opening in openings.Where(opening =>
                    !openings.Exists(earlier =>
                        $"{earlier.Receiver}" == $"{opening.Receiver}" && Precedes(earlier.Call, opening.Call)
                    )
                )
            )
            {
                yield return opening;
            }
        }
    }

    private static ConnectionOpening? Read(
        InvocationExpressionSyntax call,
        Server server,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        if (call.Expression is not MemberAccessExpressionSyntax { Expression: var receiver, Name.Identifier.ValueText: var name })
        {
            return null;
        }

        var isDataSource = DataSourceNames.Contains(name);
        var isCommand = CommandPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal));
        if (!isDataSource && !isCommand && !OpenNames.Contains(name))
        {
            return null;
        }

        var model = context.GetSemanticModel(call.SyntaxTree);
        var type = model.GetTypeInfo(receiver, cancellationToken).Type;
        if (!context.IsOrInherits(type, isDataSource ? "System.Data.Common.DbDataSource" : ConnectionType))
        {
            return null;
        }

        var isOtherServer = context
            .Options.Models.GetConstructorModels(type!.Name.Replace("DataSource", "Connection"))
            .Any(api => api.Server != server);
        var isOpen =
            isCommand
            && (
                call.ArgumentList.Arguments.Any(argument =>
                    context.IsOrInherits(model.GetTypeInfo(argument.Expression).Type, "System.Data.IDbTransaction")
                ) || IsOpenedByFactory(model.GetOperation(receiver, cancellationToken), context, cancellationToken)
            );
        return isOtherServer || isOpen ? null : new(call, receiver, isDataSource);
    }

    private static bool IsOpenedByFactory(IOperation? connection, FactContext context, CancellationToken cancellationToken) =>
        connection is ILocalReferenceOperation local
        && LocalWrites.GetSingleValue(local) is { } value
        && SearchCalls(value, context, cancellationToken)
            .Any(call =>
                call.TargetMethod.DeclaringSyntaxReferences.IsEmpty
                && OpenNames.Contains(call.TargetMethod.Name.Replace("Connection", ""))
            );

    /// <summary>Returns true if an earlier statement passes the same expression to a method that retries opening a connection.</summary>
    private static bool FollowsWait(
        SyntaxNode use,
        SyntaxNode target,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        SyntaxNameIndex
            .Get(use.SyntaxTree, cancellationToken)
            .AllCalls.Where(call =>
                Precedes(call, use) && call.DescendantNodes().Any(node => node.IsEquivalentTo(target, topLevel: false))
            )
            .Any(call =>
                context.GetSemanticModel(use.SyntaxTree).GetSymbolInfo(call, cancellationToken).Symbol is IMethodSymbol method
                && RetriesOpen(method, context, cancellationToken)
            );

    /// <summary>Returns true if the first node is in an earlier statement of a block that contains the second.</summary>
    private static bool Precedes(SyntaxNode first, SyntaxNode second) =>
        first.Span.End <= second.SpanStart && IsInBlockAround(first, second);

    private static bool IsInBlockAround(SyntaxNode node, SyntaxNode other)
    {
        var statement = node.FirstAncestorOrSelf<SyntaxNode>(n => n is StatementSyntax or LambdaExpressionSyntax);
        return statement?.Parent is BlockSyntax or SwitchSectionSyntax && statement.Parent.Contains(other);
    }

    private static bool ConfiguresSameOptions(InvocationExpressionSyntax call, SyntaxNode provider) =>
        call.Contains(provider)
        || provider.Contains(call)
        || (
            call.GetFirstToken().Text == provider.GetFirstToken().Text
            && call.Parent is ExpressionStatementSyntax
            && IsInBlockAround(call, provider)
        );

    /// <summary>Returns true if a method, or one that it calls, retries opening a connection.</summary>
    public static bool RetriesOpen(IMethodSymbol method, FactContext context, CancellationToken cancellationToken) =>
        Callees.Get(context).FindBody(method, cancellationToken) is { } body
        && SearchCalls(body, context, cancellationToken).Any(call => IsRetriedOpen(call, context, cancellationToken));

    private static IEnumerable<IInvocationOperation> SearchCalls(
        IOperation code,
        FactContext context,
        CancellationToken cancellationToken
    ) => Callees.Get(context).Search([code], Callees.GetCalls, cancellationToken).GetNodes().SelectMany(Callees.GetCalls);

    private static bool IsRetriedOpen(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        operation is IInvocationOperation call
        && OpenNames.Contains(call.TargetMethod.Name)
        && context.IsOrInherits(call.Instance?.Type, ConnectionType)
        && (IsInRetryLoop(call) || CallProtection.Analyze(call, context, cancellationToken).HasRetryOrPipeline);

    /// <summary>Returns true if a <c>catch</c> can continue a loop that waits. The error numbers that it accepts are not evaluated.</summary>
    private static bool IsInRetryLoop(IOperation call) =>
        LocalExceptionFlow
            .GetTryStatements(call)
            .Any(attempt =>
                attempt.GetAncestors().OfType<ILoopOperation>().Any(loop => loop.HasDelay())
                && attempt.Catches.Any(clause =>
                    call.SemanticModel!.AnalyzeControlFlow(clause.Handler.Syntax).EndPointIsReachable
                )
            );
}
