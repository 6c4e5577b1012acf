namespace SpofAnalyzers.Resilience;

/// <summary>Recognizes the message handlers that their bus calls again after a failure.</summary>
internal static class MessageRetries
{
    private static readonly string[] WolverineRetryMethodNames = ["RetryWithCooldown", "ScheduleRetry"];

    /// <remarks>NServiceBus retries by default. MassTransit and Wolverine count only if retries are configured.</remarks>
    public static bool IsInRetriedHandler(IOperation call, FactContext context, CancellationToken cancellationToken) =>
        call.GetEnclosingMember() switch
        {
            IMethodSymbol { Name: "Handle", Parameters: [_, { Type.Name: "IMessageHandlerContext" }] } => true,
            IMethodSymbol { Name: "Consume", Parameters: [{ Type.Name: "ConsumeContext" }] } handler => context
                .Options.Models.EntryPoints.SelectMany(model => model.RepeatedWith)
                .SelectMany(name => CallSearch.FindCallsInProgram(name, context, cancellationToken))
                .Any(setup => AppliesTo(setup.Syntax, handler.ContainingType)),
            IMethodSymbol { Name: "Handle" or "HandleAsync" or "Consume" or "ConsumeAsync" } handler
                when LibraryUsage.IsFoundByConvention(handler.ContainingType, context) => WolverineRetryMethodNames.Any(name =>
                CallSearch.FindCallsInProgram(name, context, cancellationToken).Any()
            ),
            _ => false,
        };

    /// <summary>Returns false if the retry is in the definition, registration or endpoint of other consumers.</summary>
    public static bool AppliesTo(SyntaxNode setup, ITypeSymbol consumer)
    {
        var scope = setup
            .Ancestors()
            .FirstOrDefault(node =>
                node
                    is ClassDeclarationSyntax
                    {
                        BaseList.Types: [{ Type: GenericNameSyntax { Identifier.ValueText: "ConsumerDefinition" } }, ..]
                    }
                || (
                    node is InvocationExpressionSyntax outer
                    && SyntaxNameIndex.GetSimpleName(outer) is "AddConsumer" or "ConfigureConsumer" or "ReceiveEndpoint"
                )
            );
        return scope is null || CodeAccessLog.MarkAsRead(scope).DescendantTokens().Any(token => token.ValueText == consumer.Name);
    }
}
