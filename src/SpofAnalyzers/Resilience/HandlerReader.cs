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
        if (context.Is(handler, ResilienceHandler) || context.Is(handler, PolicyHandler))
        {
            return ResilienceCombination.Unreadable(use);
        }

        var methods = OwnSendMethods(handler, context).ToList();
        if (methods.Count > 0)
        {
            return methods.Aggregate(ResilienceFact.Nothing, (sum, send) => sum.And(ReadSend(send, context, cancellationToken)));
        }

        var isPlain = handler.IsInNamespace("System") || handler.IsInNamespace("Microsoft") || IsInSource(handler);
        var isUnnamed = context.Is(handler, DelegatingHandler) || handler.Name == "HttpMessageHandler";
        return isPlain && !isUnnamed && !ResilienceNames.Speaks(handler.Name)
            ? ResilienceFact.Nothing
            : ResilienceCombination.Unreadable(use);
    }

    /// <summary>Reads the expression that creates a handler, inner handlers included.</summary>
    public static ResilienceFact Read(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        ReadOneOf([value], value, context, new FlowWalk(), cancellationToken);

    /// <summary>Reads the handlers that a delegate returns.</summary>
    public static ResilienceFact ReadReturned(IOperation function, FactContext context, CancellationToken cancellationToken) =>
        SourceBodies.BodiesInCompilation(context).OfDelegate(function, cancellationToken) is { } body
            ? ReadOneOf(SourceBodies.Returned(body), function, context, new FlowWalk(), cancellationToken)
            : ResilienceCombination.Unreadable(function.Syntax.GetLocation());

    private static ResilienceFact ReadOneOf(
        IEnumerable<IOperation> values,
        IOperation use,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    ) =>
        ValueFlow
            .SearchOrigins(values, _ => false, context, cancellationToken)
            .ReadOneOf(
                origin =>
                    origin switch
                    {
                        IObjectCreationOperation { Type: { } type } creation => Created(
                            creation,
                            type,
                            context,
                            walk,
                            cancellationToken
                        ),
                        IInvocationOperation { TargetMethod.Name: "GetRequiredService" or "GetService", Type: { } type } => Read(
                            type,
                            origin.Syntax.GetLocation(),
                            context,
                            cancellationToken
                        ),
                        _ => ResilienceCombination.Unreadable(origin.Syntax.GetLocation()),
                    },
                use,
                walk
            );

    private static ResilienceFact Created(
        IObjectCreationOperation creation,
        ITypeSymbol type,
        FactContext context,
        FlowWalk walk,
        CancellationToken cancellationToken
    )
    {
        var here = creation.Syntax.GetLocation();
        ResilienceFact own;
        if ((context.Is(type, ResilienceHandler) || context.Is(type, PolicyHandler)) && creation.Arguments.Length > 0)
        {
            own = PolicyReader.ReadReturned(creation.Arguments[0].Value, context, cancellationToken).At(here);
        }
        else if (context.Is(type, "Refit.HttpRetryHandler"))
        {
            // Measured with Refit 16.4.0: it sends four requests for a GET and one for a POST.
            own = (
                creation.Arguments.IsEmpty
                    ? ResilienceCombination.Retried with
                    {
                        Retries = 3,
                        SparesUnsafe = true,
                    }
                    : ResilienceCombination.Retried
            ).At(here);
        }
        else
        {
            own = Read(type, here, context, cancellationToken);
        }

        var inner = creation
            .AssignmentsTo("InnerHandler")
            .Select(a => a.Value)
            .Concat(
                creation
                    .Arguments.Select(a => a.Value)
                    .Where(v => context.IsOrInherits(v.Core().Type, "System.Net.Http.HttpMessageHandler"))
            );
        return inner.Aggregate(own, (sum, handler) => sum.And(ReadOneOf([handler], handler, context, walk, cancellationToken)));
    }

    private static IEnumerable<IMethodSymbol> OwnSendMethods(ITypeSymbol handler, FactContext context)
    {
        for (var type = handler; type is not null && !context.Is(type, DelegatingHandler); type = type.BaseType)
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

    private static ResilienceFact ReadSend(IMethodSymbol send, FactContext context, CancellationToken cancellationToken)
    {
        if (SourceBodies.BodiesInCompilation(context).BodyOfMethod(send, cancellationToken) is not { } body)
        {
            return ResilienceCombination.Unreadable(send.Locations[0]);
        }

        var sum = ResilienceFact.Nothing;
        foreach (var call in body.Descendants().OfType<IInvocationOperation>())
        {
            if (
                call.TargetMethod.Name != send.Name
                || call.Instance?.Syntax is not Microsoft.CodeAnalysis.CSharp.Syntax.BaseExpressionSyntax
            )
            {
                continue;
            }

            var protection = CallProtection.ProtectionOfCall(call, context, cancellationToken);
            var here = call.Syntax.GetLocation();
            if (protection.Pipeline is { } pipeline)
            {
                sum = sum.And(pipeline);
            }

            if (protection.IsRetried || call.IsInLoop())
            {
                sum = sum.And((ResilienceCombination.Present with { HasRetry = true }).At(here));
            }

            if (protection.Outcome == CallOutcome.Substitutes)
            {
                sum = sum.And((ResilienceCombination.Present with { HasFallback = true }).At(here));
            }
        }

        return sum;
    }
}
