namespace SpofAnalyzers.Rules;

/// <summary>Describes the consequence of a failed Redis connection, based on where the multiplexer is created.</summary>
internal static class Spof2008Start
{
    private const string NoStart = "the service does not start";

    private const string Kept = "the failure is cached until the process restarts";

    private const string FirstUse = "everything that uses the multiplexer fails";

    /// <summary>
    /// Returns the message text, or null if the multiplexer is not process-wide or its creation time is unknown.
    /// </summary>
    public static string? Consequence(IInvocationOperation connect, FactContext context, CancellationToken cancellationToken) =>
        Callers
            .Get(context)
            .SearchOnlyCallers(connect, cancellationToken)
            .GetNodes()
            .Select(site => GetConsequenceAt(site, context, cancellationToken))
            .FirstOrDefault(text => text is not null);

    private static string? GetConsequenceAt(IOperation operation, FactContext context, CancellationToken cancellationToken)
    {
        if (operation.Ancestors().OfType<IAnonymousFunctionOperation>().FirstOrDefault() is { } lambda)
        {
            return OfLambda(lambda) ?? (IsStarted(operation, context, cancellationToken) ? NoStart : null);
        }

        if (
            operation.EnclosingSymbol()
            is IFieldSymbol { IsStatic: true }
                or IPropertySymbol { IsStatic: true }
                or IMethodSymbol { MethodKind: MethodKind.StaticConstructor }
        )
        {
            return Kept; // A type whose initializer has thrown throws again on every use.
        }

        return IsStarted(operation, context, cancellationToken) ? NoStart : null;
    }

    private static bool IsStarted(IOperation operation, FactContext context, CancellationToken cancellationToken) =>
        CodePhase.GetPhase(operation, context, cancellationToken) == UsePhase.Startup;

    private static string? OfLambda(IAnonymousFunctionOperation lambda)
    {
        var argument = lambda.User() is IDelegateCreationOperation made ? made.User() : lambda.User();
        return argument?.Parent switch
        {
            var receiver when ServiceRegistrations.IsSingleton(receiver) => FirstUse,

            // Only these Lazy<T> constructors are treated as caching the exception of the factory.
            IObjectCreationOperation
            {
                Type.Name: "Lazy",
                Arguments: { Length: 1 } or [_, { Value.ConstantValue: { HasValue: true, Value: true } }]
            } => Kept,
            _ => null,
        };
    }
}
