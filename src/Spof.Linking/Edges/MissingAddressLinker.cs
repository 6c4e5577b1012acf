using Spof.Libraries;
using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Links the clients whose address is outside the scanned files, for example in a secret or a configuration service. The code
/// still shows the product that a client calls, and its configuration key often names the service.
/// </summary>
/// <remarks>
/// A client is linked to the only component that fits. If none can be its server, the server becomes a component whose redundancy
/// is unknown. If several fit, the client may need each of them, and what holds for all of them is certain.
/// </remarks>
internal sealed class MissingAddressLinker(TargetGraph graph, AddressLinker linker)
{
    private readonly UndeclaredServers _undeclared = new(graph, graph.GetUnlinkedClients().Select(c => c.Client));
    private readonly ILookup<string, CodeDependency> _clientsByCaller = graph
        .GetUnlinkedClients()
        .ToLookup(c => c.Key.From, c => c.Client);
    private readonly Dictionary<string, HashSet<string>> _undecidedIdsByCaller = [];

    /// <summary>Links the clients. Call this after all addresses are linked, because those can add stores.</summary>
    public void LinkClients()
    {
        var edges = new List<Dependency>();
        var clientsByEndpoint = graph.GetUnlinkedClients().GroupBy(c => c.Key, c => c.Client).ToArray();
        foreach (var clients in clientsByEndpoint.Where(g => g.All(client => graph.HasAddressElsewhere(g.Key.From, client))))
        {
            var endpoint = graph.GetUnlinkedEndpoint(clients.Key);
            var links = clients.Select(client => FindLink(endpoint, client)).ToList();
            links.ForEach(link => AddEdgesToCandidates(endpoint, link));
            if (links.TrueForAll(link => link.Server is not null))
            {
                graph.MarkResolved(clients.Key, links.Count);
                var added = links.ConvertAll(link => CreateEdge(endpoint.From, link.Client, link.Server!));
                added.ForEach(graph.AddDependency);
                edges.AddRange(added);
            }
        }

        RemoveVariableEdges(edges);
    }

    private Link FindLink(UnlinkedEndpoint endpoint, CodeDependency client) =>
        Server.FindByName(client.Technology) switch
        {
            null => new(client, Server: null),
            { IsGeneralPurpose: true } => new(client, FindService(endpoint, client)),
            { Kind: ServerKind.Service } protocol => new(
                client,
                MayBeDeclared(protocol) ? null : _undeclared.GetOrAdd(endpoint, [client])
            ),
            _ => FindStore(endpoint, client),
        };

    private Link FindStore(UnlinkedEndpoint endpoint, CodeDependency client)
    {
        if (FindServerOfOtherProvider(endpoint.From, client) is { } configured)
        {
            return new(client, configured);
        }

        var providers = GetProviders(endpoint.From, client);
        var protocols = providers.ConvertAll(provider => Server.FindByName(provider.Technology)!);
        var stores = protocols
            .Distinct()
            .SelectMany(FindPossibleStores)
            .DistinctBy(store => store.Id)
            .Where(store => !BelongsToOtherProduct(store))
            .ToList();
        if (stores.Count == 0)
        {
            return new(client, _undeclared.GetOrAdd(endpoint, providers));
        }

        var calledIds = graph.GetDependencies(endpoint.From).SelectMany(d => d.Targets);
        var called = stores.IntersectBy(linker.GetClustersOrSelves(calledIds), store => store.Id).ToList();
        var sameProduct = stores.FindAll(store => protocols.Exists(protocol => IsSameProduct(store, protocol)));
        var likeliest = called.Count > 0 ? called : sameProduct;
        if (likeliest is [var only])
        {
            return new(client, only);
        }

        return endpoint.IsSoft
            ? new(client, Server: null)
            : new(client, CandidateStores.GetOrAdd(graph, sameProduct)) { Candidates = sameProduct };
    }

    private HashSet<string> GetUndecidedIds(string callerId) =>
        _undecidedIdsByCaller.GetOrAdd(callerId, id =>
            ProviderChoices.GetUndecidedIds(graph.GetProgram(graph.FindComponent(id)!))
        );

    /// <summary>
    /// Removes the edges that only a variable suggests, where a client now shows which routes require the server.
    /// </summary>
    private void RemoveVariableEdges(List<Dependency> clientEdges)
    {
        var calls = clientEdges
            .Where(d =>
                d.Strength == DependencyStrength.Hard
                && d.Phase != UsagePhases.Startup
                && d.Evidence.GetBasis() != PremiseBasis.Unknown
            )
            .Select(d => (d.From, d.Targets[0]))
            .ToHashSet();
        if (calls.Count > 0)
        {
            graph.ReplaceDependencies(d =>
                d
                    is {
                        CodeDependencyIds: [],
                        Weakness: null,
                        Phase: UsagePhases.Request,
                        Evidence: [{ Layer: EvidenceLayer.Config }, ..],
                        Targets: [var only]
                    }
                && calls.Contains((d.From, only))
                    ? null
                    : d
            );
        }
    }

    /// <summary>Returns a client, followed by the clients that a setting may select instead.</summary>
    private List<CodeDependency> GetProviders(string callerId, CodeDependency client)
    {
        var undecidedIds = GetUndecidedIds(callerId);
        var others = _clientsByCaller[callerId]
            .Where(other =>
                undecidedIds.Contains(other.Id)
                && other.Id != client.Id
                && Server.FindByName(other.Technology)?.Kind == Server.FindByName(client.Technology)!.Kind
            );
        return undecidedIds.Contains(client.Id) ? [client, .. others] : [client];
    }

    /// <summary>Returns the server of the only alternative of a client that is already linked; null if there is none.</summary>
    private Component? FindServerOfOtherProvider(string callerId, CodeDependency client)
    {
        var undecidedIds = GetUndecidedIds(callerId);
        if (!undecidedIds.Contains(client.Id))
        {
            return null;
        }

        var servers = graph
            .GetDependencies(callerId)
            .Where(d => d.CodeDependencyIds.Any(undecidedIds.Contains))
            .SelectMany(d => d.Targets)
            .Distinct()
            .Select(id => graph.FindComponent(id)!)
            .Where(server => ProviderChoices.GetStoreKind(server) == ComponentClassifier.GetExpectedKind(client.Technology));
        return servers.ToList() is [var only] && !IsSameProduct(only, Server.FindByName(client.Technology)!) ? only : null;
    }

    private void AddEdgesToCandidates(UnlinkedEndpoint endpoint, Link link)
    {
        var reason = $"the address of {endpoint.Describe()} is not in the scanned files";
        foreach (var store in link.Candidates)
        {
            var edge = CreateEdge(endpoint.From, link.Client, store);
            var unknown = new UnknownFact(UnknownFact.StrengthSubject, reason, edge.Evidence[0].At);
            graph.AddDependency(edge with { Strength = DependencyStrength.Unknown, Unknowns = [unknown] });
        }
    }

    /// <summary>
    /// Returns true for a store that is named after another product that uses it, as <c>keycloak-db</c> is after Keycloak.
    /// </summary>
    private bool BelongsToOtherProduct(Component store) =>
        graph.Components.Any(owner =>
            owner.Projects.IsEmpty
            && !owner.Kind.IsStore()
            && (
                owner.Technology is { } product && store.Name.Contains(product, StringComparison.OrdinalIgnoreCase)
                || EnvironmentNames.ContainsWholeWords(store.Name, owner.Name)
            )
            && linker.GetClustersOrSelves(graph.GetDependencies(owner.Id).SelectMany(d => d.Targets)).Contains(store.Id)
        );

    private Component? FindService(UnlinkedEndpoint endpoint, CodeDependency client)
    {
        if (client.Address.Key is not { } key)
        {
            return null;
        }

        var hasOtherService = graph.Components.Any(c => c.Id != endpoint.From && MayServeRequests(c));
        return hasOtherService ? FindServiceNamedByKey(endpoint.From, key) : _undeclared.GetOrAdd(endpoint, [client]);
    }

    /// <summary>Returns true if a component may be the server of a protocol such as SMTP, which no C# program serves.</summary>
    private bool MayBeDeclared(Server protocol) =>
        protocol.Product is null
        || graph.Components.Any(c => !c.IsUndeclared && c.Technology == protocol.Product)
        || graph.Components.Any(c => c.Projects.IsEmpty && MayServeRequests(c));

    private bool MayServeRequests(Component component) =>
        component is { Kind: ComponentKind.Workload or ComponentKind.IdentityProvider, IsExternal: false }
        && !ComponentClassifier.IsOperationsTool(component)
        && (
            graph.GetProgram(component) is not { } program
            || program.Kind == ProjectKind.Web
            || program.Entries.Any(e => e.Kind == EntryKind.Route)
        );

    private static bool IsSameProduct(Component store, Server client) =>
        ProductImages.GetProtocolProduct(store.Technology) == client.Product;

    /// <summary>Returns the declared stores that may accept a client. A cluster counts as one store.</summary>
    private List<Component> FindPossibleStores(Server client)
    {
        var ids = graph
            .Components.Where(c => c.HostedBy is null && c.Kind.IsStore() && !c.IsUndeclared && MayAccept(c))
            .Select(c => c.Id);
        return [.. linker.GetClustersOrSelves(ids).Select(id => graph.FindComponent(id)!)];

        bool MayAccept(Component store)
        {
            var server = ProductImages.GetProtocolProduct(store.Technology) is { } product ? Server.FindByProduct(product) : null;
            return server?.AcceptsClientsOf(client) ?? store.Kind == ComponentClassifier.GetExpectedKind(client.Name);
        }
    }

    /// <summary>
    /// Returns the only other program that a key is named after, as <c>OrdersApi:BaseUrl</c> is after <c>Shop.Orders.Api</c>.
    /// </summary>
    private Component? FindServiceNamedByKey(string callerId, string key)
    {
        var keyWords = NameNormalizer.GetDistinctiveWords(key);
        if (keyWords.Length == 0)
        {
            return null;
        }

        var named = graph.Components.Where(c =>
            c is { Kind: ComponentKind.Workload, Projects.IsEmpty: false }
            && graph.GetProgram(c) is { Kind: ProjectKind.Web } program
            && (IsNamedByKey(c.Name) || IsNamedByKey(program.AssemblyName))
        );
        return named.Take(2).ToArray() is [var only] && only.Id != callerId ? only : null;

        bool IsNamedByKey(string name) => NameNormalizer.GetDistinctiveWords(name).AsSpan().EndsWith(keyWords);
    }

    /// <summary>Creates the dependency of a client that has no address on the server that was chosen for it.</summary>
    public static Dependency CreateClientEdge(string callerId, CodeDependency client, string serverId)
    {
        var strength = client.AlternativeTo.IsEmpty ? CodeEdges.GetStrength(client) : DependencyStrength.Soft;
        return new()
        {
            From = callerId,
            Targets = [serverId],
            CodeDependencyIds = [client.Id],
            Strength = strength,
            Access = client.Access,
            Phase = client.Phase,
            IsForOwnEndpointsOnly = client.IsOfOwnEndpoints,
            Client = ClientSettings.Resolve(client, setting: null),
            Evidence = CodeEdges.GetCodeEvidence(client),
            Unknowns = strength == DependencyStrength.Unknown ? client.Unknowns : [],
        };
    }

    private static Dependency CreateEdge(string callerId, CodeDependency client, Component server)
    {
        var edge = CreateClientEdge(callerId, client, server.Id) with
        {
            ServerBasis = server.IsUndeclared ? PremiseBasis.Unknown : PremiseBasis.Guessed,
        };
        if (server is { IsUndeclared: true, CandidateIds: null })
        {
            return edge;
        }

        var assumption = $"'{server.Name}' is assumed to be the server of '{client.Address.Key ?? client.Name}'";
        return edge with
        {
            Evidence = edge.Evidence.Add(server.Evidence[^1] with { Text = assumption, Basis = PremiseBasis.Guessed }),
        };
    }

    /// <summary>Represents a client and its server, which is null if it is unknown.</summary>
    private sealed record Link(CodeDependency Client, Component? Server)
    {
        /// <summary>The declared stores that may be the server, if no single one is known to be.</summary>
        public List<Component> Candidates { get; init; } = [];
    }
}
