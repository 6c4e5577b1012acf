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
            || context.Trees.Any(tree => ConnectsWithHostList(tree, context, cancellationToken));

    /// <summary>True if any connection receives a list of brokers or an endpoint resolver.</summary>
    public bool IsAnyUsed { get; }

    public static RabbitMqHostLists GetOrCreate(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new RabbitMqHostLists(c, cancellationToken));

    private static bool ConnectsWithHostList(SyntaxTree tree, FactContext context, CancellationToken cancellationToken)
    {
        var names = SyntaxNameIndex.Get(tree, cancellationToken);
        return ConnectMethodNames
            .SelectMany(names.GetCalls)
            .Where(call => call.ArgumentList.Arguments.Count > 0)
            .Select(call => context.GetSemanticModel(tree).GetOperation(call, cancellationToken))
            .OfType<IInvocationOperation>()
            .Any(HasHostListArgument);
    }

    private static bool HasHostListArgument(IInvocationOperation call) =>
        Array.Exists(HostListParameterNames, name => call.Arguments.FindArgument(name) is not null);
}
