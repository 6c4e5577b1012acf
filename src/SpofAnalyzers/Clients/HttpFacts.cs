using SpofAnalyzers.Resilience;

namespace SpofAnalyzers.Clients;

/// <summary>Finds and caches the HTTP and gRPC clients of a compilation.</summary>
internal static class HttpFacts
{
    /// <summary>Finds the clients in the specified files, including those of vendor SDKs.</summary>
    /// <param name="context">The analysis context.</param>
    /// <param name="trees">The files to search. The caller excludes generated files.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    /// <returns>The clients, which are also cached for rules that run later.</returns>
    public static FactExtractionResult<ClientFact> Extract(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        var collector = new ClientCollector(context, trees, cancellationToken);
        var clients = collector.CollectClients(isForScan: true);
        var cache = context.GetOrCreate(_ => new ClientSetCache());
        lock (cache)
        {
            cache.Clients = CreateClientSet(clients, context, trees);
        }

        return clients;
    }

    /// <summary>Returns true for a registration, a construction or a request. It reads no other code.</summary>
    public static bool MayCreateClient(IOperation operation, FactContext context) =>
        operation is IInvocationOperation call
            ? ClientCollector.IsRegistrationOrCreationMethod(call.TargetMethod.Name)
                || HttpClientMethods.IsRequestCall(call, context)
            : operation is IObjectCreationOperation && context.IsType(operation.Type, HttpClientMethods.HttpClientTypeName);

    /// <summary>Returns the clients that a registration or construction creates.</summary>
    /// <remarks>
    /// The first call searches all non-generated files, because any of them may call the client or configure client defaults.
    /// </remarks>
    public static IEnumerable<ClientFact> GetClientsCreatedBy(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var location = operation switch
        {
            IInvocationOperation call
                when ClientCollector.IsRegistrationOrCreationMethod(call.TargetMethod.Name)
                    || MayHaveUnregisteredClient(call, context, cancellationToken) => call.GetNameLocation(),
            IObjectCreationOperation creation when context.IsType(creation.Type, HttpClientMethods.HttpClientTypeName) =>
                creation.Syntax.GetLocation(),
            _ => null,
        };
        return location is null ? [] : GetAllClients(context, cancellationToken).GetClientsCreatedAt(location);
    }

    /// <summary>Returns the clients that a file registers or constructs. Other files are searched only if it may have any.</summary>
    public static IEnumerable<ClientFact> GetClientsCreatedIn(
        SyntaxTree tree,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var mentions = HttpMentions.Get(tree, HttpClientAliases.Get(context, cancellationToken), cancellationToken);
        return mentions is { Registrations: [], Constructions: [] } && !mentions.Calls.Any(MayIntroduceClient)
            ? []
            : GetAllClients(context, cancellationToken).All.Where(client => client.Location.SourceTree == tree);

        bool MayIntroduceClient(int position)
        {
            var name = (SimpleNameSyntax)tree.GetRoot(cancellationToken).FindToken(position).Parent!;
            var operation = SourceOperations.Get(context).GetOperation(SyntaxNameIndex.GetInvocation(name)!, cancellationToken);
            return operation is not IInvocationOperation call || MayHaveUnregisteredClient(call, context, cancellationToken);
        }
    }

    /// <summary>Returns the clients in all non-generated files. The result is cached per context.</summary>
    public static ClientSet GetAllClients(FactContext context, CancellationToken cancellationToken)
    {
        var cache = context.GetOrCreate(_ => new ClientSetCache());
        lock (cache)
        {
            if (cache.Clients is null)
            {
                SyntaxTree[] trees = [.. context.Trees.Where(context.IsNonGenerated)];
                var clients = new ClientCollector(context, trees, cancellationToken).CollectClients(isForScan: false);
                cache.Clients = CreateClientSet(clients, context, trees);
            }

            return cache.Clients;
        }
    }

    /// <summary>A client without a registration or construction is located at its first request.</summary>
    private static bool MayHaveUnregisteredClient(
        IInvocationOperation call,
        FactContext context,
        CancellationToken cancellationToken
    ) => HttpClientMethods.IsRequestCall(call, context) && !new TypedClientCalls(context, cancellationToken).Includes(call);

    private static ClientSet CreateClientSet(
        FactExtractionResult<ClientFact> clients,
        FactContext context,
        IReadOnlyList<SyntaxTree> trees
    ) =>
        new([.. clients.Facts.Where(c => c.IsAnalyzedByRules)], token =>
            new ClientCollector(context, trees, token).ReadDefaults()
        );

    /// <summary>
    /// Holds the cached clients. It is set under its lock, so a canceled search leaves it empty for the next one.
    /// </summary>
    private sealed class ClientSetCache
    {
        public ClientSet? Clients { get; set; }
    }
}
