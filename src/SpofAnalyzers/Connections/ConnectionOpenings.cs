using SpofAnalyzers.Resilience;
using SpofAnalyzers.State;

namespace SpofAnalyzers.Connections;

/// <summary>An ADO.NET or Dapper call that may open a connection.</summary>
/// <param name="Call">The call.</param>
/// <param name="Receiver">The connection or data source.</param>
/// <param name="IsDataSource">True if the receiver is a data source.</param>
internal sealed record ConnectionOpening(InvocationExpressionSyntax Call, ExpressionSyntax Receiver, bool IsDataSource);

/// <summary>Finds the code that opens database connections, and the code that retries this until the server is available.</summary>
internal static class ConnectionOpenings
{
    /// <summary>The interface of all ADO.NET connections.</summary>
    public const string ConnectionType = "System.Data.IDbConnection";

    private static readonly string[] OpenNames = ["Open", "OpenAsync"];
    private static readonly string[] DataSourceNames = ["OpenConnection", "OpenConnectionAsync", "CreateCommand", "CreateBatch"];

    /// <summary>The names of Dapper's and Dapper.Contrib's methods, which open a closed connection.</summary>
    private static readonly string[] CommandPatterns = ["Query*", "Execute*", "Insert*", "Update*", "Delete*"];

    /// <summary>Returns true if the options of a provider call have an interceptor that retries opening the connection.</summary>
    public static bool HasRetryingInterceptor(IOperation provider, FactContext context, CancellationToken cancellationToken)
    {
        var scope = provider.Type?.Name == "IServiceCollection" ? provider.Syntax : provider.GetEnclosingFunction().Syntax;
        var model = context.GetSemanticModel(scope.SyntaxTree);
        var interceptors =
            from call in SyntaxNameIndex.Get(scope.SyntaxTree, cancellationToken).GetCalls("AddInterceptors")
            where scope.Contains(call) && (scope == provider.Syntax || ConfiguresSameOptions(call, provider.Syntax))
            from argument in call.ArgumentList.Arguments
            select model.GetTypeInfo(argument.Expression, cancellationToken).Type;
        return interceptors.Any(type => IsRetryingInterceptor(type, context, cancellationToken))
            && !FindVersionDetections(provider).Any();
    }

    /// <summary>Returns true for an interceptor class that retries opening the connection.</summary>
    public static bool IsRetryingInterceptor(ITypeSymbol? type, FactContext context, CancellationToken cancellationToken) =>
        type?.GetMembers("ConnectionOpeningAsync")
            .OfType<IMethodSymbol>()
            .Any(method => RetriesOpen(method, context, cancellationToken)) == true;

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

    /// <summary>Returns the calls that open a connection in a retry loop or a pipeline.</summary>
    public static IEnumerable<IOperation> FindRetried(FactContext context, CancellationToken cancellationToken) =>
        OpenNames
            .SelectMany(name => CallSearch.FindCallsInProgram(name, context, cancellationToken))
            .Where(call => IsRetriedOpen(call, context, cancellationToken));

    /// <summary>Returns true if the program opens connections to a server, and always retries that.</summary>
    public static bool AreAllRetried(Server server, FactContext context, CancellationToken cancellationToken)
    {
        var loops = FindRetried(context, cancellationToken).Where(call => call.GetEnclosingMember() is IMethodSymbol).ToList();
        var uses =
            from loop in loops
            from caller in Callers.Get(context).FindKnownCalls((IMethodSymbol)loop.GetEnclosingMember()!, cancellationToken)
            where caller.GetEnclosingMember()?.Name is not ("ConnectionOpening" or "ConnectionOpeningAsync")
            where RunsWhileServing(caller, context, cancellationToken)
            select caller;
        var wrapped = FindAll(server, context, cancellationToken)
            .Where(opening => IsRetryingConnection(opening.Receiver, context, cancellationToken));
        return loops.Count > 0 && (uses.Any() || wrapped.Any()) && !FindUnretried(server, context, cancellationToken).Any();
    }

    /// <summary>Returns the openings that fail their caller at the first attempt, except in health checks and at startup.</summary>
    public static IEnumerable<ConnectionOpening> FindUnretried(
        Server server,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        from opening in FindAll(server, context, cancellationToken)
        where !IsRetryingConnection(opening.Receiver, context, cancellationToken)
        let call = SourceOperations.Get(context).GetOperation(opening.Call, cancellationToken)
        where call is not null && !IsRetriedOpen(call, context, cancellationToken)
        where !HasFallback(call, context, cancellationToken)
        where RunsWhileServing(call, context, cancellationToken)
        select opening;

    /// <summary>Returns the call that opens the connection of a long-lived object, if only its constructor does; otherwise null.</summary>
    public static InvocationExpressionSyntax? FindOnlyOpening(
        Server server,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var openingsByHolder = FindAll(server, context, cancellationToken)
            .Where(opening => !opening.IsDataSource)
            .ToLookup(GetHolder, SymbolEqualityComparer.Default);

        // A helper method may open any connection that it receives.
        if (openingsByHolder.Any(openings => openings.Key is IParameterSymbol))
        {
            return null;
        }

        var openedOnce =
            from openings in openingsByHolder
            where openings.Key is IFieldSymbol or IPropertySymbol && openings.All(IsOpenInConstructor)
            where
                openings.Key!.IsStatic || ObjectLifetimes.Get(context).IsLongLived(openings.Key.ContainingType, cancellationToken)
            select openings.First().Call;
        return openedOnce.FirstOrDefault();

        ISymbol? GetHolder(ConnectionOpening opening) =>
            context.GetSemanticModel(opening.Receiver.SyntaxTree).GetSymbolInfo(opening.Receiver, cancellationToken).Symbol;

        static bool IsOpenInConstructor(ConnectionOpening opening) =>
            IsOpenCall(opening.Call)
            && opening.Call.Ancestors().First(node => node is MemberDeclarationSyntax or AnonymousFunctionExpressionSyntax)
                is ConstructorDeclarationSyntax;
    }

    /// <summary>Returns true if every chain of callers continues after a database call has failed.</summary>
    public static bool HasFallback(IOperation call, FactContext context, CancellationToken cancellationToken)
    {
        var exceptions = CallFailureMode.GetForServerCall(call, context).Exceptions;
        return CallerChain
            .FindAll(call, context, cancellationToken)
            .All(chain => chain.Calls.Concat(FindDelegateCalls(chain.Calls.Last())).Any(Continues));

        IEnumerable<IOperation> FindDelegateCalls(IOperation site) =>
            (site.GetEnclosingFunction() as IAnonymousFunctionOperation)?.GetReceivingCall() is IInvocationOperation wrapper
            && Callees.Get(context).FindBody(wrapper.TargetMethod, cancellationToken) is { } body
            && Callees.GetCalls(body).Where(inner => inner.TargetMethod.MethodKind == MethodKind.DelegateInvoke).ToList()
                is [var only]
                ? [only]
                : [];

        bool Continues(IOperation site) =>
            LocalExceptionFlow.GetTryStatements(site).Any()
                ? LocalExceptionFlow.Get(context).AnalyzeException(site, exceptions, cancellationToken).Outcome
                    == CallOutcome.Substitutes
                : site.GetAncestors()
                    .OfType<IAwaitOperation>()
                    .FirstOrDefault()
                    .Descendants()
                    .Any(option => option is IFieldReferenceOperation { Field.Name: "SuppressThrowing" });
    }

    /// <summary>Returns false for code that runs only at startup or in health checks.</summary>
    public static bool RunsWhileServing(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        CodeTriggers
            .FindAll(call, context, cancellationToken)
            .Any(trigger => trigger is not (CodeTrigger.Initialization or CodeTrigger.Monitoring));

    private static IEnumerable<ConnectionOpening> FindAll(Server server, FactContext context, CancellationToken cancellationToken)
    {
        foreach (
            var tree in context.Sources.AllCompilations.SelectMany(project => project.SyntaxTrees).Where(context.IsNonGenerated)
        )
        {
            var calls = SyntaxNameIndex
                .Get(tree, cancellationToken)
                .FindMatchingCalls([.. OpenNames, .. DataSourceNames, .. CommandPatterns])
                .ToList();
            foreach (
                var opening in calls.Select(call => Read(call, server, context, cancellationToken)).OfType<ConnectionOpening>()
            )
            {
                if (opening.IsDataSource || IsOpenCall(opening.Call) || !calls.Exists(earlier => OpensBefore(earlier, opening)))
                {
                    yield return opening;
                }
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
        var receiver = call.Expression switch
        {
            MemberAccessExpressionSyntax access => access.Expression,
            MemberBindingExpressionSyntax => call.Ancestors()
                .OfType<ConditionalAccessExpressionSyntax>()
                .First(access => access.WhenNotNull.Contains(call))
                .Expression,
            _ => null,
        };
        if (receiver is null || SyntaxNameIndex.GetSimpleName(call) is not { } name)
        {
            return null;
        }

        var isDataSource = DataSourceNames.Contains(name);
        var isCommand = CodePattern.MatchesAny(CommandPatterns, name);

        var model = context.GetSemanticModel(call.SyntaxTree);
        var type = model.GetTypeInfo(receiver, cancellationToken).Type;
        if (
            receiver is BaseExpressionSyntax
            || !context.IsOrInherits(type, isDataSource ? "System.Data.Common.DbDataSource" : ConnectionType)
        )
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
                    && model.GetSymbolInfo(argument.Expression, cancellationToken).Symbol
                        is ILocalSymbol
                            or IParameterSymbol { IsOptional: false, NullableAnnotation: not NullableAnnotation.Annotated }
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

    /// <summary>Returns true for a new connection of a class that retries its opening.</summary>
    private static bool IsRetryingConnection(
        ExpressionSyntax connection,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        SourceOperations.Get(context).GetOperation(connection, cancellationToken) is { } value
        && Callees
            .Get(context)
            .Search([value], Callees.GetCalls, cancellationToken)
            .GetNodes()
            .SelectMany(body => body.DescendantsAndSelf().OfType<IObjectCreationOperation>())
            .Where(creation => context.IsOrInherits(creation.Type, ConnectionType))
            .SelectMany(creation => creation.Type!.GetMembers("Open").OfType<IMethodSymbol>())
            .Any(open => RetriesOpen(open, context, cancellationToken));

    private static bool IsOpenCall(InvocationExpressionSyntax call) => OpenNames.Contains(SyntaxNameIndex.GetSimpleName(call));

    /// <summary>Returns true if a call in an earlier statement opens the connection of a command.</summary>
    private static bool OpensBefore(InvocationExpressionSyntax call, ConnectionOpening command) =>
        IsOpenCall(call)
        && call.Span.End <= command.Call.SpanStart
        && IsInBlockAround(call, command.Call)
        && call.DescendantNodes().Any(node => node.IsEquivalentTo(command.Receiver, topLevel: false));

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
    private static bool RetriesOpen(IMethodSymbol method, FactContext context, CancellationToken cancellationToken) =>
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
        && context.IsOrInherits(call.TargetMethod.ContainingType, ConnectionType)
        && (
            IsInRetryLoop(call, context, cancellationToken)
            || CallProtection.Analyze(call, context, cancellationToken).HasRetryOrPipeline
        );

    /// <summary>Returns true if a <c>catch</c> can continue a loop that waits. The error numbers that it accepts are not evaluated.</summary>
    private static bool IsInRetryLoop(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        LocalExceptionFlow
            .GetTryStatements(call)
            .Any(attempt =>
                attempt
                    .GetAncestors()
                    .OfType<ILoopOperation>()
                    .Any(loop =>
                        Callees
                            .Get(context)
                            .Search([loop], Callees.GetCalls, cancellationToken)
                            .GetNodes()
                            .Any(code => code.HasDelay())
                    )
                && attempt.Catches.Any(clause =>
                    call.SemanticModel!.AnalyzeControlFlow(clause.Handler.Syntax).EndPointIsReachable
                )
            );
}
