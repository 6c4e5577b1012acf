namespace SpofAnalyzers.Clients;

/// <summary>Where an <c>HttpClient</c> value comes from.</summary>
internal abstract record ClientOrigin
{
    /// <summary>Created here: <c>new HttpClient()</c>, or the unnamed client of the factory.</summary>
    public sealed record Creation(SyntaxTree Tree, int Position) : ClientOrigin;

    /// <summary><c>factory.CreateClient("name")</c>.</summary>
    public sealed record Named(string Name) : ClientOrigin;

    /// <summary>Handed to a constructor or method of the type: the client of a typed registration.</summary>
    public sealed record Injected(INamedTypeSymbol Type) : ClientOrigin;

    /// <summary>Returns the origins of a value, such as both arms of a conditional; none if it cannot be followed.</summary>
    public static IEnumerable<ClientOrigin> FindAll(
        IOperation? value,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        value is null
            ? []
            : ValueFlow
                .SearchOrigins(
                    [value],
                    source => Classify(source, context, cancellationToken) is not null,
                    context,
                    cancellationToken
                )
                .GetNodes()
                .Select(source => Classify(source, context, cancellationToken))
                .OfType<ClientOrigin>();

    private static ClientOrigin? Classify(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        value switch
        {
            IObjectCreationOperation
            or IInvalidOperation { Syntax: BaseObjectCreationExpressionSyntax }
                when context.Is(value.Type, HttpMethods.HttpClient) => new Creation(
                value.Syntax.SyntaxTree,
                value.Syntax.SpanStart
            ),
            IInvocationOperation create when FactoryCalls.IsCreateClient(create, context) => OfFactory(
                create,
                context,
                cancellationToken
            ),
            IParameterReferenceOperation
            {
                Parameter.ContainingSymbol: IMethodSymbol { MethodKind: not MethodKind.LambdaMethod } method
            } => new Injected(method.ContainingType.OriginalDefinition),
            _ => null,
        };

    private static ClientOrigin OfFactory(
        IInvocationOperation create,
        FactContext context,
        CancellationToken cancellationToken
    ) =>
        create.Arguments.Argument("name") is { } name
        && ClientNames.NameOfClient(name, context, cancellationToken) is { Length: > 0 } known
            ? new Named(known)
            : new Creation(create.Syntax.SyntaxTree, create.Syntax.SpanStart);
}

/// <summary>Calls of the client factory.</summary>
internal static class FactoryCalls
{
    private const string Factory = "System.Net.Http.IHttpClientFactory";
    private const string FactoryExtensions = "System.Net.Http.HttpClientFactoryExtensions";

    public static bool IsCreateClient(IInvocationOperation call, FactContext context) =>
        call.TargetMethod.Name == "CreateClient"
        && (
            context.IsOrInherits(call.TargetMethod.ContainingType, Factory)
            || context.Is(call.TargetMethod.ContainingType, FactoryExtensions)
        );
}

/// <summary>Names of clients.</summary>
internal static class ClientNames
{
    /// <summary>The constant name, through locals, fields and parameters; else the expression as it is written, so that equal expressions meet.</summary>
    public static string NameOfClient(IOperation name, FactContext context, CancellationToken cancellationToken) =>
        Constant(name, context, cancellationToken) ?? name.Core().Syntax.ToString();

    /// <summary>Null when the name is computed.</summary>
    public static string? Constant(IOperation name, FactContext context, CancellationToken cancellationToken) =>
        ValueFlow.GetText(name.Core(), context, cancellationToken);
}
