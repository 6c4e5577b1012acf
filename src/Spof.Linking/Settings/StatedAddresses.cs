namespace Spof.Linking;

/// <summary>Links the unresolved addresses that the <c>addresses</c> section of <c>spof.yml</c> names.</summary>
/// <remarks>Unlike a <c>links</c> entry, this keeps what the code shows about the routes that call the server.</remarks>
internal sealed class StatedAddresses(TargetGraph graph, SettingMatcher matches)
{
    /// <summary>Returns the full name of the only unresolved address that a report may print as a text; otherwise null.</summary>
    public static string? FindName(TargetGraph graph, string text)
    {
        NamedNode[] addresses =
        [
            .. graph.UnlinkedEndpoints.Select(e => new NamedNode(e.GetSettingName(), e.GetServerName(), [])),
        ];
        return NodeNameResolver.FindMatchingIds(addresses, text) is [var name] ? name : null;
    }

    /// <summary>Links the addresses of a setting. A new external server gets the specified name, or else that of the address.</summary>
    public void Apply(ServerSetting setting, string? serverName = null)
    {
        var name = FindName(graph, setting.Name);
        foreach (var endpoint in graph.UnlinkedEndpoints.Where(e => e.GetSettingName() == name).ToList())
        {
            matches.MarkMatched(setting.At, setting.Name);
            var key = UnlinkedEndpointKey.FromEndpoint(endpoint);
            var clients = graph.GetUnlinkedClients().Where(c => c.Key == key).Select(c => c.Client).ToList();
            var evidence = new Evidence(EvidenceLayer.Config, setting.At, $"addresses: {setting.Name}");
            if (setting.Server != ServerSetting.None)
            {
                if (FindServerId(setting with { Name = serverName ?? setting.Name }, endpoint, evidence) is not { } serverId)
                {
                    continue;
                }

                var edges = clients.Select(client => MissingAddressLinker.CreateClientEdge(endpoint.From, client, serverId));
                foreach (var edge in edges.DefaultIfEmpty(CreateVariableEdge(endpoint, serverId)))
                {
                    graph.AddDependency(edge with { Evidence = edge.Evidence.Add(evidence) });
                }
            }
            else
            {
                graph.CorrectedClients.Add(endpoint.From, clients.Select(client => client.Id));
            }

            matches.MarkMatched(setting.At, setting.Server);
            graph.MarkResolved(key, Math.Max(1, clients.Count));
        }
    }

    /// <summary>
    /// Creates the dependency for a variable that no client is known to read. If the program's code was read, it may be unused.
    /// </summary>
    private Dependency CreateVariableEdge(UnlinkedEndpoint endpoint, string serverId)
    {
        var strength = graph.FindComponent(endpoint.From) is { Projects.IsEmpty: false }
            ? DependencyStrength.Unknown
            : DependencyStrength.Hard;
        return new()
        {
            From = endpoint.From,
            Targets = [serverId],
            Strength = endpoint.IsSoft ? DependencyStrength.Soft : strength,
            Evidence = endpoint.Evidence,
        };
    }

    private string? FindServerId(ServerSetting setting, UnlinkedEndpoint endpoint, Evidence evidence)
    {
        if (setting.Server != ServerSetting.External)
        {
            NamedNode[] nodes = [.. graph.Components.Select(NamedNode.FromComponent)];
            return matches.ResolveNodeIds(graph.Declaration.Id, nodes, setting.At, setting.Server).FirstOrDefault();
        }

        var id = NodeId.FormatUndeclared(ServerSetting.External, setting.Name);
        if (graph.FindComponent(id) is null)
        {
            var server = ComponentFactory.CreateExternalHost(
                new(setting.Name),
                endpoint.Kind ?? ComponentKind.Workload,
                ComponentClassifier.ClassifyByProtocol(endpoint.Technology),
                "it runs outside the scanned files",
                evidence
            );
            graph.AddComponent(server with { Id = id });
        }

        return id;
    }
}
