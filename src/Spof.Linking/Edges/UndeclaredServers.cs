using Spof.Libraries;

namespace Spof.Linking;

/// <summary>
/// Creates the components for servers whose address is outside the scanned files. A server is identified by its product and by
/// the key that supplies its address, not by the classes that call it.
/// </summary>
/// <param name="graph">The graph to add them to.</param>
/// <param name="clients">All clients without an address.</param>
internal sealed class UndeclaredServers(TargetGraph graph, IEnumerable<CodeDependency> clients)
{
    private const string DefaultName = "default";

    private readonly ILookup<string, string> _keysByTechnology = clients
        .Where(client => client.Address.Key is not null)
        .ToLookup(client => client.Technology, client => client.Address.Key!);

    /// <summary>Returns the server of one client, or of providers that are alternatives of each other.</summary>
    public Component GetOrAdd(UnlinkedEndpoint endpoint, List<CodeDependency> providers)
    {
        var client = providers[0];
        var technologies = providers.Select(provider => provider.Technology).Distinct().Order(StringComparer.Ordinal).ToList();
        var keys = providers.Select(FindKey).Distinct().Order(StringComparer.Ordinal).ToList();

        // Any key of one product names the server. The keys of different products name only one of the alternatives.
        var key = keys.Count == 1 || technologies.Count == 1 ? keys[0] : null;
        var id = NodeId.FormatUndeclared(string.Join('+', technologies), key ?? DefaultName);
        if (graph.FindComponent(id) is { } existing)
        {
            return existing;
        }

        var name = (endpoint with { Key = key, IsNamedAfterClient = true }).Describe();
        var product = ComponentClassifier.ClassifyByClientLibrary(client.Technology)?.Technology
            ?? ComponentClassifier.ClassifyByProtocol(client.Technology);
        if (technologies.Count > 1)
        {
            product = Phrases.FormatChoice([.. technologies.Select(technology => Server.FindByName(technology)!.Product!)]);
            name = key is null ? product : $"{product} ({key})";
        }

        var kind = ComponentClassifier.GetExpectedKind(client.Technology)!.Value;
        var evidence = CodeEdges.GetCodeEvidence(client).FirstOrDefault() ?? graph.FindComponent(endpoint.From)!.Evidence[^1];
        var reason = $"its address is not in the scanned files: {endpoint.Reason}";
        var server = ComponentFactory.CreateExternalHost(new(name), kind, product, reason, evidence) with
        {
            Id = id,
            Aliases =
                key is not null && Server.FindByName(client.Technology) == Server.OpenId
                    ? [NodeId.FormatUndeclared(TechnologyIds.Http, key)]
                    : [],
        };
        graph.AddComponent(server);
        return server;
    }

    /// <summary>
    /// Returns the key of a client. If it could not be traced, the client is assumed to use the usual key of its product.
    /// </summary>
    private string? FindKey(CodeDependency client) =>
        client.Address.Key ?? _keysByTechnology[client.Technology].GroupBy(key => key).MaxBy(uses => uses.Count())?.Key;
}
