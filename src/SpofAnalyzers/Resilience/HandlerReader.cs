namespace SpofAnalyzers.Resilience;

/// <summary>
/// Determines whether an HTTP message handler retries, runs a pipeline or returns a fallback. Handlers in source are analyzed,
/// framework handlers add no resilience, and any other handler is unknown.
/// </summary>
internal static class HandlerReader
{
    private const string DelegatingHandler = "System.Net.Http.DelegatingHandler";
    private const string ResilienceHandler = "Microsoft.Extensions.Http.Resilience.ResilienceHandler";
    private const string PolicyHandler = "Microsoft.Extensions.Http.PolicyHttpMessageHandler";

    /// <summary>Reads a handler type that the container or a factory creates.</summary>
    public static ResilienceFact Read(ITypeSymbol handler, Location use, FactContext context, CancellationToken cancellationToken)
    {
        if (context.IsType(handler, ResilienceHandler) || context.IsType(handler, PolicyHandler))
        {
            return ResilienceCombination.CreateUnknown(use);
        }

        var methods = GetSendOverridesInSource(handler, context).ToList();
        if (methods.Count > 0)
        {
            return methods.Aggregate(ResilienceFact.None, (combined, send) =>
                combined.CombineNested(ReadSendMethod(send, context, cancellationToken))
            );
        }

        var isFrameworkOrSourceType =
            handler.IsInNamespace("System") || handler.IsInNamespace("Microsoft") || IsInSource(handler);
        var isAbstractHandlerType = context.IsType(handler, DelegatingHandler) || handler.Name == "HttpMessageHandler";
        if (!isFrameworkOrSourceType || isAbstractHandlerType || ResilienceNames.SuggestsResilience(handler.Name))
        {
            return ResilienceCombination.CreateUnknown(use);
        }

        return ResilienceFact.None;
    }

    /// <summary>Reads the expression that creates a handler, inner handlers included.</summary>
    public static ResilienceFact Read(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        ReadAlternatives([value], value, context, new FlowWalk(), cancellationToken);

    /// <summary>Reads the handlers that a delegate returns.</summary>
    public static ResilienceFact ReadReturned(IOperation function, FactContext context, CancellationToken cancellationToken)
    {
        if (SourceOperations.Get(context).GetDelegateBody(function, cancellationToken) is not { } body)
        {
            return ResilienceCombination.CreateUnknown(function.Syntax.GetLocation());
        }

        return ReadAlternatives(SourceOperations.GetReturnedValues(body), function, context, new FlowWalk(), cancellationToken);
    }

    private static ResilienceFact ReadAlternatives(
        IEnumerable<IOperation> values,
        IOperation use,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var origins = ValueFlow.SearchOrigins(values, _ => false, context, cancellationToken);
        return origins.ReadOrigins(ReadOrigin, use, walk);

        ResilienceFact ReadOrigin(IOperation origin)
        {
            if (origin is IObjectCreationOperation { Type: { } createdType } creation)
            {
                return ReadHandlerCreation(creation, createdType, context, walk, cancellationToken);
            }

            if (origin is IInvocationOperation { TargetMethod.Name: "GetRequiredService" or "GetService", Type: { } serviceType })
            {
                return Read(serviceType, origin.Syntax.GetLocation(), context, cancellationToken);
            }

            return ResilienceCombination.CreateUnknown(origin.Syntax.GetLocation());
        }
    }

    private static ResilienceFact ReadHandlerCreation(
        IObjectCreationOperation creation,
        ITypeSymbol type,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var location = creation.Syntax.GetLocation();
        ResilienceFact outerResilience;
        if ((context.IsType(type, ResilienceHandler) || context.IsType(type, PolicyHandler)) && creation.Arguments.Length > 0)
        {
            outerResilience = PolicyReader
                .ReadReturned(creation.Arguments[0].Value, context, cancellationToken)
                .WithLocation(location);
        }
        else if (context.IsType(type, "Refit.HttpRetryHandler"))
        {
            // Measured with Refit 16.4.0: it sends four requests for a GET and one for a POST.
            var retry = ResilienceCombination.RetryWithUnknownCount;
            if (creation.Arguments.IsEmpty)
            {
                retry = retry with { Retries = 3, SkipsUnsafeMethods = true };
            }

            outerResilience = retry.WithLocation(location);
        }
        else
        {
            outerResilience = Read(type, location, context, cancellationToken);
        }

        var assignedHandlers = creation.FindPropertyAssignments("InnerHandler").Select(assignment => assignment.Value);
        var passedHandlers = creation
            .Arguments.Select(argument => argument.Value)
            .Where(value => context.IsOrInherits(value.UnwrapConversionsAndAwaits().Type, "System.Net.Http.HttpMessageHandler"));
        return assignedHandlers
            .Concat(passedHandlers)
            .Aggregate(outerResilience, (combined, handler) =>
                combined.CombineNested(ReadAlternatives([handler], handler, context, walk, cancellationToken))
            );
    }

    private static IEnumerable<IMethodSymbol> GetSendOverridesInSource(ITypeSymbol handler, FactContext context)
    {
        for (var type = handler; type is not null && !context.IsType(type, DelegatingHandler); type = type.BaseType)
        {
            foreach (var method in type.GetMembers("SendAsync").Concat(type.GetMembers("Send")).OfType<IMethodSymbol>())
            {
                if (method.IsOverride && !method.DeclaringSyntaxReferences.IsEmpty)
                {
                    yield return method;
                }
            }
        }
    }

    private static bool IsInSource(ITypeSymbol type) => !type.DeclaringSyntaxReferences.IsEmpty;

    private static ResilienceFact ReadSendMethod(IMethodSymbol send, FactContext context, CancellationToken cancellationToken)
    {
        if (SourceOperations.Get(context).GetMethodBody(send, cancellationToken) is not { } body)
        {
            return ResilienceCombination.CreateUnknown(send.Locations[0]);
        }

        var ownCode = Callees
            .Get(context)
            .Search(
                [body],
                code => Callees.GetCalls(code).Where(call => call.TargetMethod.DeclaredAccessibility == Accessibility.Private),
                cancellationToken
            );
        var combined = ResilienceFact.None;
        foreach (var call in ownCode.GetNodes().SelectMany(Callees.GetCalls).Distinct())
        {
            if (
                call.TargetMethod.Name != send.Name
                || call.Instance?.Syntax is not Microsoft.CodeAnalysis.CSharp.Syntax.BaseExpressionSyntax
            )
            {
                continue;
            }

            var protection = CallProtection.Analyze(call, context, cancellationToken);
            var location = call.Syntax.GetLocation();
            if (protection.Pipeline is { } pipeline)
            {
                combined = combined.CombineNested(pipeline);
            }

            if (protection.IsRetried || call.IsInLoop())
            {
                combined = combined.CombineNested(
                    (ResilienceCombination.OtherStrategy with { HasRetry = true }).WithLocation(location)
                );
            }

            if (protection is { Outcome: CallOutcome.Substitutes, IsRetried: false })
            {
                combined = combined.CombineNested(
                    (ResilienceCombination.OtherStrategy with { HasFallback = true }).WithLocation(location)
                );
            }
        }

        return combined;
    }
}
