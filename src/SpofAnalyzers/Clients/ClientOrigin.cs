namespace SpofAnalyzers.Clients;

/// <summary>Represents the origin of an <c>HttpClient</c> value.</summary>
internal abstract record ClientOrigin
{
    /// <summary>A <c>new HttpClient()</c> expression, or a request for the factory's unnamed client.</summary>
    public sealed record Creation(SyntaxTree Tree, int Position) : ClientOrigin;

    /// <summary>A call such as <c>factory.CreateClient("name")</c>.</summary>
    public sealed record Named(string Name) : ClientOrigin;

    /// <summary>
    /// A client that <paramref name="Type"/> receives as a constructor or method parameter, like a typed client.
    /// </summary>
    public sealed record Injected(INamedTypeSymbol Type) : ClientOrigin;

    /// <summary>Returns the origins of a value, such as both arms of a conditional; none if it cannot be traced.</summary>
    public static IEnumerable<ClientOrigin> FindAll(IOperation? value, FactContext context, CancellationToken cancellationToken)
    {
        if (value is null)
        {
            return [];
        }

        var origins = ValueFlow.SearchOrigins(
            [value],
            source => Classify(source, context, cancellationToken) is not null,
            context,
            cancellationToken
        );
        return origins.GetNodes().Select(source => Classify(source, context, cancellationToken)).OfType<ClientOrigin>();
    }

    private static ClientOrigin? Classify(IOperation value, FactContext context, CancellationToken cancellationToken) =>
        value switch
        {
            IObjectCreationOperation
            or IInvalidOperation { Syntax: BaseObjectCreationExpressionSyntax }
                when context.IsType(value.Type, HttpClientMethods.HttpClientTypeName) => new Creation(
                value.Syntax.SyntaxTree,
                value.Syntax.SpanStart
            ),
            IInvocationOperation create when HttpClientFactoryCalls.IsCreateClient(create, context) => GetFactoryCallOrigin(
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

    private static ClientOrigin GetFactoryCallOrigin(
        IInvocationOperation create,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var argument = create.Arguments.FindArgument("name");
        var name = argument is null ? null : ClientNames.GetNameOrSourceText(argument, context, cancellationToken);
        if (name is { Length: > 0 })
        {
            return new Named(name);
        }

        return new Creation(create.Syntax.SyntaxTree, create.Syntax.SpanStart);
    }
}

/// <summary>Recognizes calls to <c>IHttpClientFactory</c>.</summary>
internal static class HttpClientFactoryCalls
{
    private const string FactoryTypeName = "System.Net.Http.IHttpClientFactory";
    private const string FactoryExtensionsTypeName = "System.Net.Http.HttpClientFactoryExtensions";

    public static bool IsCreateClient(IInvocationOperation call, FactContext context) =>
        call.TargetMethod.Name == "CreateClient"
        && (
            context.IsOrInherits(call.TargetMethod.ContainingType, FactoryTypeName)
            || context.IsType(call.TargetMethod.ContainingType, FactoryExtensionsTypeName)
        );
}

/// <summary>Resolves the name arguments of named HTTP clients.</summary>
internal static class ClientNames
{
    /// <summary>
    /// Returns the constant value of a client name, else the type whose name it is, else its source text, so that identical
    /// expressions match.
    /// </summary>
    public static string GetNameOrSourceText(IOperation name, FactContext context, CancellationToken cancellationToken) =>
        GetConstantName(name, context, cancellationToken)
        ?? FindTypeName(name)
        ?? name.UnwrapConversionsAndAwaits().Syntax.ToString();

    private static string? FindTypeName(IOperation name) =>
        name.UnwrapConversionsAndAwaits() switch
        {
            ICoalesceOperation coalesce => FindTypeName(coalesce.Value),
            IPropertyReferenceOperation { Property.Name: "Name", Instance: ITypeOfOperation type } => type.TypeOperand.Name,
            IPropertyReferenceOperation { Property.Name: "FullName", Instance: ITypeOfOperation type } =>
                type.TypeOperand.ToDisplayString(),
            _ => null,
        };

    /// <summary>Traces a client name through locals, fields and parameters to a constant; null if it is computed.</summary>
    public static string? GetConstantName(IOperation name, FactContext context, CancellationToken cancellationToken) =>
        name is IFieldReferenceOperation { Field: { Name: "Empty" or "DefaultName", ContainingType.Name: "String" or "Options" } }
            ? ""
            : ValueFlow.GetConstantText(name.UnwrapConversionsAndAwaits(), context, cancellationToken);
}
