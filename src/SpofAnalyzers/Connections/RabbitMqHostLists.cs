namespace SpofAnalyzers.Connections;

/// <summary>
/// Determines whether any RabbitMQ connection in the compilation is opened with a list of brokers. The search covers the whole
/// compilation because a factory is often created in one place and used in another, and a list overrides the factory's host.
/// </summary>
internal sealed class RabbitMqHostLists
{
    private static readonly string[] ConnectMethodNames = ["CreateConnection", "CreateConnectionAsync"];

    private static readonly string[] HostListParameterNames = ["hostnames", "endpoints", "endpointResolver"];

    private RabbitMqHostLists(FactContext context, CancellationToken cancellationToken) =>
        IsAnyUsed =
            CompilationIdentifiers.Get(context).Contains("EndpointResolverFactory", cancellationToken)
            || context.Compilation.SyntaxTrees.Any(tree =>
                ConnectMethodNames
                    .SelectMany(SyntaxNameIndex.Get(tree, cancellationToken).GetCalls)
                    .Any(call =>
                        call.ArgumentList.Arguments.Count > 0
                        && context.GetSemanticModel(tree).GetOperation(call, cancellationToken) is IInvocationOperation connect
                        && Array.Exists(HostListParameterNames, l => connect.Arguments.FindArgument(l) is not null)
                    )
            );

    /// <summary>True if any connection receives a list of brokers or an endpoint resolver.</summary>
    public bool IsAnyUsed { get; }

    public static RabbitMqHostLists GetOrCreate(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new RabbitMqHostLists(c, cancellationToken));
}
