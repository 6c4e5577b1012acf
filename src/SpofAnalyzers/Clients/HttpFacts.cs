namespace SpofAnalyzers.Clients;

/// <summary>Finds and caches the HTTP and gRPC clients of a compilation.</summary>
internal static class HttpFacts
{
    /// <param name="context">The analysis context.</param>
    /// <param name="trees">The files to search. The caller excludes generated files.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    /// <returns>The clients and the requested client names. The clients are also cached for rules that run later.</returns>
    public static (Extracted<ClientFact> Clients, ClientNamesAsked NamesAsked) Extract(
        FactContext context,
        IReadOnlyList<SyntaxTree> trees,
        CancellationToken cancellationToken
    )
    {
        var index = new ClientIndex(context, trees, cancellationToken);
        var clients = index.Build(withLibraries: true);
        var slot = context.GetOrCreate(_ => new Slot());
        lock (slot)
        {
            slot.Clients = SetOf(clients, context, trees);
        }

        return (clients, index.NamesAsked);
    }

    /// <summary>Returns the clients that a registration or construction creates.</summary>
    /// <remarks>
    /// All non-generated files are searched once per context, because any of them may have a call or a default.
    /// </remarks>
    public static IEnumerable<ClientFact> IntroducedBy(
        IOperation operation,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var location = operation switch
        {
            IInvocationOperation call when ClientIndex.Introduces(call.TargetMethod.Name) => call.NameLocation(),
            IObjectCreationOperation creation when context.Is(creation.Type, HttpMethods.HttpClient) =>
                creation.Syntax.GetLocation(),
            _ => null,
        };
        return location is null ? [] : OfCompilation(context, cancellationToken).IntroducedAt(location);
    }

    /// <summary>Returns the clients in all non-generated files. The result is cached per context.</summary>
    public static ClientSet OfCompilation(FactContext context, CancellationToken cancellationToken)
    {
        var slot = context.GetOrCreate(_ => new Slot());
        lock (slot)
        {
            if (slot.Clients is null)
            {
                SyntaxTree[] trees = [.. context.Compilation.SyntaxTrees.Where(context.IsWritten)];
                slot.Clients = SetOf(
                    new ClientIndex(context, trees, cancellationToken).Build(withLibraries: false),
                    context,
                    trees
                );
            }

            return slot.Clients;
        }
    }

    private static ClientSet SetOf(Extracted<ClientFact> clients, FactContext context, IReadOnlyList<SyntaxTree> trees) =>
        new([.. clients.Facts.Where(c => c.IsJudged)], token => new ClientIndex(context, trees, token).ReadDefaults());

    /// <summary>
    /// Holds the cached clients. It is set under its lock, so a canceled search leaves it empty for the next one.
    /// </summary>
    private sealed class Slot
    {
        public ClientSet? Clients { get; set; }
    }
}
