namespace SpofAnalyzers.Failures;

/// <summary>
/// Finds the handlers that hide the failure of the only effect of a route, or of a consumer whose return acknowledges its message.
/// </summary>
internal sealed class SwallowedWork(FactContext context, CancellationToken cancellationToken)
{
    /// <summary>Returns false if syntax alone shows that a handler does more than log, or that its function has other effects.</summary>
    public static bool MayHideOnlyEffect(CatchClauseSyntax handler) =>
        handler.Block.Statements.All(statement => statement is ExpressionStatementSyntax or ReturnStatementSyntax)
        && !HasOtherEffect(handler.Parent!);

    public IEnumerable<TracedFailure> Find(ICatchClauseOperation handler)
    {
        var callers = FlowSearch.CreateAcrossMethods([handler.Parent!], FindUnawareCallers);
        foreach (var site in callers.GetNodes())
        {
            var function = site.GetEnclosingFunction();
            var isRoute = IsRoute(function) && AnswersOnlySuccess(function, site);
            if ((isRoute || IsConsumer(FunctionKinds.GetSymbol(function))) && FindOnlyEffect(function, handler) is { } write)
            {
                var location = handler.Syntax.GetFirstToken().GetLocation();
                var owner = isRoute ? EntryPointNames.Format(site) : site.GetContainingTypeName();
                yield return new(LastingOutcome.WorkIsLost, location, owner, write.Call, write.End)
                {
                    Acknowledgment = isRoute ? Acknowledgment.Response : Acknowledgment.AfterFailure,
                };
            }
        }
    }

    /// <summary>Returns true if the function around a statement or call awaits something else without using a result.</summary>
    private static bool HasOtherEffect(SyntaxNode own)
    {
        var function = own.Ancestors().FirstOrDefault(IsFunction);
        return function is null
            || function
                .DescendantNodes(node => node == function || (node != own && !IsFunction(node)))
                .Any(node => node is ExpressionStatementSyntax { Expression: AwaitExpressionSyntax } && !node.Contains(own));

        static bool IsFunction(SyntaxNode node) =>
            node is MethodDeclarationSyntax or LocalFunctionStatementSyntax or AnonymousFunctionExpressionSyntax;
    }

    private IEnumerable<IOperation> FindUnawareCallers(IOperation site) =>
        site.GetEnclosingFunction() is IAnonymousFunctionOperation
            ? []
            : CodeTriggers
                .FindCallers(site, context, cancellationToken)
                .Where(call => WriteSearch.IsResultUnused(call) && !HasOtherEffect(call.Syntax));

    private RemoteWrite? FindOnlyEffect(IOperation function, ICatchClauseOperation handler)
    {
        var search = new WriteSearch(context, _ => false, cancellationToken);
        var writes = search.Find(function);
        return
            search.IsComplete
            && writes is [var first, ..]
            && first.End.Handlers.Contains(handler)
            && writes.TrueForAll(write => write.Fate == WriteFate.Swallowed)
            ? first
            : null;
    }

    /// <summary>Returns true for the handler of a route that is not a GET.</summary>
    private bool IsRoute(IOperation function)
    {
        if (function is IAnonymousFunctionOperation)
        {
            return IsMappedForWrite(function);
        }

        return FunctionKinds.GetSymbol(function) is IMethodSymbol method
            && (
                method
                    .GetAttributes()
                    .Any(attribute =>
                        attribute.AttributeClass?.Name is "HttpPostAttribute" or "HttpPutAttribute" or "HttpPatchAttribute"
                    )
                || MemberUses
                    .Get(context)
                    .Find(method, cancellationToken)
                    .OfType<IMethodReferenceOperation>()
                    .Any(IsMappedForWrite)
            );

        static bool IsMappedForWrite(IOperation callback) =>
            callback.GetAncestors().OfType<IInvocationOperation>().FirstOrDefault()?.TargetMethod.Name
                is "MapPost"
                    or "MapPut"
                    or "MapPatch";
    }

    /// <summary>Returns true if each later response is a success that holds no result of the route.</summary>
    private static bool AnswersOnlySuccess(IOperation function, IOperation site)
    {
        var failedAt = (site as ITryOperation)?.Body.Syntax ?? site.Syntax;
        return function
            .GetOperationsInSameFunction()
            .OfType<IReturnOperation>()
            .Where(exit => exit.Syntax.SpanStart >= failedAt.Span.End)
            .All(exit => exit.ReturnedValue is null || IsEmptySuccess(exit.ReturnedValue.UnwrapConversions()));

        static bool IsEmptySuccess(IOperation response) =>
            response is IInvocationOperation { TargetMethod.Name: "Ok" or "Accepted" or "NoContent" or "Created" }
            && !response.Descendants().Any(part => part is ILocalReferenceOperation or IInvocationOperation);
    }

    /// <summary>Returns true for a method that a library calls for each message, and whose return acknowledges it.</summary>
    private bool IsConsumer(ISymbol? function)
    {
        if (function is not IMethodSymbol method)
        {
            return false;
        }

        var models = context.Options.Models;
        var attributes = method.GetAttributes().Concat(method.Parameters.SelectMany(parameter => parameter.GetAttributes()));
        var names = attributes.Select(attribute =>
            RouteNames.RemoveSuffix(attribute.AttributeClass?.Name ?? "", nameof(Attribute))
        );
        return models.EntryPoints.Any(entry => entry.Kind == EntryPointKind.Consumer && IsInvokedAs(entry, method))
            || models.Libraries.Any(library =>
                library.FunctionBindings is { IsRepeated: true } bindings
                && names.Intersect(bindings.Attributes).Any(name => name.EndsWith("Trigger", StringComparison.Ordinal))
            );
    }

    private static bool IsInvokedAs(EntryPointModel entry, IMethodSymbol method) =>
        entry.BaseType is { } contract
            ? entry.Methods.Contains(method.Name) && method.ContainingType.AllInterfaces.Any(type => type.HasFullName(contract))
            : method.GetAttributes().Any(attribute => attribute.AttributeClass?.HasFullName(entry.Attribute!) == true);
}
