using Spof.Libraries;

namespace Spof.Linking;

/// <summary>
/// Links the clients whose address is outside the scanned files, for example in a secret or a configuration service. The code
/// still shows the product that a client calls, and its configuration key often names the service.
/// </summary>
/// <remarks>
/// A client is linked to the only component that fits. If none can be its server, the server becomes a component whose
/// redundancy is unknown. Otherwise the client stays unresolved, and may need each store that fits.
/// </remarks>
internal sealed class MissingAddressLinker(TargetGraph graph, AddressLinker linker)
{
    /// <summary>Links the clients. Call this after all addresses are linked, because those can add stores.</summary>
    public void LinkClients()
    {
        var clientsByEndpoint = graph.GetUnlinkedClients().GroupBy(c => c.Key, c => c.Client).ToArray();
        foreach (var clients in clientsByEndpoint.Where(g => g.All(client => graph.HasAddressElsewhere(g.Key.From, client))))
        {
            var endpoint = graph.GetUnlinkedEndpoint(clients.Key);
            var links = clients.Select(client => (Client: client, Server: FindServer(endpoint, client))).ToList();
            if (links.Exists(link => link.Server is null))
            {
                links.ForEach(link => AddEdgesToPossibleStores(endpoint, link.Client));
                continue;
            }

            graph.MarkResolved(clients.Key, links.Count);
            foreach (var (client, server) in links)
            {
                graph.AddDependency(CreateEdge(endpoint.From, client, server!));
            }
        }
    }

    private Component? FindServer(UnlinkedEndpoint endpoint, CodeDependency client)
    {
        if (Server.FindByName(client.Technology) is not { } protocol)
        {
            return null;
        }

        if (protocol.IsGeneralPurpose)
        {
            return FindService(endpoint, client);
        }

        if (protocol.Kind == ServerKind.Service)
        {
            return MayBeDeclared(protocol) ? null : GetOrAddUndeclaredServer(endpoint, client);
        }

        var candidates = FindPossibleStores(protocol).FindAll(store => !BelongsToOtherProduct(store));
        if (candidates.Count == 0)
        {
            return GetOrAddUndeclaredServer(endpoint, client);
        }

        var calledIds = graph.GetDependencies(endpoint.From).SelectMany(d => d.Targets);
        var called = candidates.IntersectBy(linker.GetClustersOrSelves(calledIds), store => store.Id).ToList();
        var sameProduct = candidates.FindAll(store => IsSameProduct(store, protocol));
        var likeliest = called.Count > 0 ? called : sameProduct;
        return likeliest is [var only] ? only : null;
    }

    /// <summary>
    /// Returns true for a store that is named after a known product that uses it, as <c>keycloak-db</c> is after Keycloak.
    /// </summary>
    private bool BelongsToOtherProduct(Component store) =>
        graph.Components.Any(owner =>
            owner is { Projects.IsEmpty: true, Technology: not null }
            && !owner.Kind.IsStore()
            && store.Name.Contains(owner.Technology, StringComparison.OrdinalIgnoreCase)
            && linker.GetClustersOrSelves(graph.GetDependencies(owner.Id).SelectMany(d => d.Targets)).Contains(store.Id)
        );

    private Component? FindService(UnlinkedEndpoint endpoint, CodeDependency client)
    {
        if (client.Address.Key is not { } key)
        {
            return null;
        }

        var hasOtherService = graph.Components.Any(c => c.Id != endpoint.From && MayServeRequests(c));
        return hasOtherService ? FindServiceNamedByKey(endpoint.From, key) : GetOrAddUndeclaredServer(endpoint, client);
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

    private void AddEdgesToPossibleStores(UnlinkedEndpoint endpoint, CodeDependency client)
    {
        if (endpoint.IsSoft || Server.FindByName(client.Technology) is not { Kind: not ServerKind.Service } protocol)
        {
            return;
        }

        var reason = $"the address of {endpoint.Describe()} is not in the scanned files";
        foreach (var store in FindPossibleStores(protocol).Where(store => IsSameProduct(store, protocol)))
        {
            var edge = CreateEdge(endpoint.From, client, store);
            var unknown = new UnknownFact(UnknownFact.StrengthSubject, reason, edge.Evidence[0].At);
            graph.AddDependency(edge with { Strength = DependencyStrength.Unknown, Unknowns = [unknown] });
        }
    }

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

    private Component GetOrAddUndeclaredServer(UnlinkedEndpoint endpoint, CodeDependency client)
    {
        var id = NodeId.FormatUndeclared(client.Technology, client.Address.Key ?? client.Name);
        if (graph.FindComponent(id) is { } existing)
        {
            return existing;
        }

        var kind = ComponentClassifier.GetExpectedKind(client.Technology)!.Value;
        var product = ComponentClassifier.ClassifyByClientLibrary(client.Technology)?.Technology;
        var label = Server.FindByName(client.Technology) == Server.OpenId ? "identity provider" : client.Name;
        var name = (endpoint with { Text = label, Key = client.Address.Key }).Describe();
        var evidence = CodeEdges.GetCodeEvidence(client).FirstOrDefault() ?? graph.FindComponent(endpoint.From)!.Evidence[^1];
        var reason = $"its address is not in the scanned files: {endpoint.Reason}";
        var server = ComponentFactory.CreateExternalHost(new(name), kind, product, reason, evidence) with { Id = id };
        graph.AddComponent(server);
        return server;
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

    private static Dependency CreateEdge(string callerId, CodeDependency client, Component server)
    {
        var strength = client.AlternativeTo.IsEmpty ? CodeEdges.GetStrength(client) : DependencyStrength.Soft;
        var evidence = CodeEdges.GetCodeEvidence(client);
        if (!server.IsUndeclared)
        {
            var assumption = $"'{server.Name}' is assumed to be the server of '{client.Address.Key ?? client.Name}'";
            evidence = evidence.Add(server.Evidence[^1] with { Text = assumption, How = EvidenceCertainty.Inferred });
        }

        return new()
        {
            From = callerId,
            Targets = [server.Id],
            CodeDependencyIds = [client.Id],
            Strength = strength,
            Access = client.Access,
            Phase = client.Phase,
            IsForOwnEndpointsOnly = client.IsOfOwnEndpoints,
            Client = ClientSettings.Resolve(client, setting: null),
            Evidence = evidence,
            Unknowns = strength == DependencyStrength.Unknown ? client.Unknowns : [],
        };
    }
}
