namespace SpofAnalyzers.Connections;

/// <summary>
/// Determines whether any RabbitMQ connection in the compilation is opened with a list of brokers. The search covers the whole
/// compilation because a factory is often created in one place and used in another, and a list overrides the factory's host.
/// </summary>
internal sealed class BrokerLists
{
    private static readonly string[] Connects = ["CreateConnection", "CreateConnectionAsync"];

    private static readonly string[] Lists = ["hostnames", "endpoints", "endpointResolver"];

    private BrokerLists(FactContext context, CancellationToken cancellationToken) =>
        AreUsed =
            NamesInCode.NamesInCompilation(context).Mentions("EndpointResolverFactory", cancellationToken)
            || context.Compilation.SyntaxTrees.Any(tree =>
                Connects
                    .SelectMany(TreeNames.NamesInFile(tree, cancellationToken).Calls)
                    .Any(call =>
                        call.ArgumentList.Arguments.Count > 0
                        && context.Model(tree).GetOperation(call, cancellationToken) is IInvocationOperation connect
                        && Array.Exists(Lists, l => connect.Arguments.Argument(l) is not null)
                    )
            );

    /// <summary>True if any connection receives a list of brokers or an endpoint resolver.</summary>
    public bool AreUsed { get; }

    public static BrokerLists ListsInCompilation(FactContext context, CancellationToken cancellationToken) =>
        context.GetOrCreate(c => new BrokerLists(c, cancellationToken));
}
