using System.Text.RegularExpressions;
using Spof.Libraries;
using Spof.Shared;

namespace Spof.Linking;

/// <summary>Finds addresses whose port the server does not offer.</summary>
internal sealed partial class PortCheck(TargetGraph graph, HostResolver hosts)
{
    private readonly Dictionary<(string CallerId, string Concept), ConceptCheck> _failedChecks = [];

    private readonly ILookup<string, int?> _publishedPortsByWorkloadId = graph
        .Declaration.Exposures.Where(exposure =>
            exposure.Kind == ExposureKind.PublishedPort && graph.Declaration.Kind.IsSingleHost
        )
        .ToLookup(exposure => exposure.TargetId, exposure => exposure.Port, StringComparer.Ordinal);

    [GeneratedRegex("(?:host(?:_?name)?|server)$", RegexOptions.IgnoreCase)]
    private static partial Regex HostKeyEnding { get; }

    /// <summary>Returns the setting <c>Db:Port</c> for <c>Db:Host</c>; null if there is none.</summary>
    public static Setting? FindPortSetting(Setting host, EffectiveConfiguration configuration) =>
        HostKeyEnding.IsMatch(host.Key)
        && configuration.Find(HostKeyEnding.Replace(host.Key, "Port")) is { } port
        && !configuration.IsDevelopmentDefault(port)
            ? port
            : null;

    /// <summary>Checks an address that resolves to a declared component.</summary>
    public void CheckAddress(EndpointAddress endpoint, AddressCaller caller, Evidence at)
    {
        if (endpoint.Port is null && caller.PortSetting is { NonSecretValue: { } value, Evidence: [.., var line] })
        {
            (endpoint, at) = (
                endpoint with
                {
                    Port = HostPortParser.ParsePort(value),
                },
                line with
                {
                    Layer = EvidenceLayer.Config,
                }
            );
        }

        if ((endpoint.Port ?? GetDefaultPort(endpoint, caller)) is not { } port)
        {
            return;
        }

        var server = hosts.FindServiceWithoutPort(endpoint with { Port = port }, caller.Scope)
            ?? FindServiceThatPublishes(endpoint.Host, port)
            ?? FindStockStore(endpoint.Host, port);
        if (server is null || server.At.IsGuess)
        {
            return;
        }

        var concept = $"port {server.Name}:{port}";
        var problem = $"calls '{server.Name}' on port {port}, which it does not offer";
        var offered = string.Join(" or ", server.Ports.Select(mapping => mapping.Port).Distinct().Take(3));
        _failedChecks.TryAdd(
            (caller.ComponentId, concept),
            new(concept, CheckKind.WrongPort, problem, at) { Fix = $"Use port {offered}." }
        );
    }

    /// <summary>Adds the failed checks to the callers. Must run after all addresses are linked.</summary>
    public void AddFailedChecks()
    {
        var unknownEnvironmentIds = graph
            .Declaration.Workloads.Where(workload => workload.Unknowns.Any(u => u.What == UnknownFact.EnvironmentSubject))
            .Select(workload => graph.FindComponent(workload.Id)?.Id)
            .ToHashSet();
        foreach (var ((callerId, _), check) in _failedChecks)
        {
            if (graph.FindComponent(callerId) is { } caller)
            {
                var reason = unknownEnvironmentIds.Contains(caller.Id)
                    ? "a variable that is not in the scanned files may replace the address"
                    : null;
                graph.ReplaceComponent(caller with { Checks = caller.Checks.Add(check with { UnknownReason = reason }) });
            }
        }
    }

    /// <summary>Returns the port that the scheme implies. Service discovery and Dapr choose the port themselves.</summary>
    private int? GetDefaultPort(EndpointAddress endpoint, AddressCaller caller)
    {
        if (caller.Client?.Address.Origin == AddressOrigin.ServiceDiscovery || graph.DaprApps.Count > 0)
        {
            return null;
        }

        return endpoint.Scheme switch
        {
            "http" => 80,
            "https" => 443,
            _ => null,
        };
    }

    /// <summary>Returns the Compose service of a stock database or cache that nothing moves from its default port to this one.</summary>
    private HostNameDeclaration? FindStockStore(string host, int port)
    {
        var stores =
            from name in graph.Declaration.Kind.IsSingleHost ? graph.Declaration.Names : []
            where name.Name == host && name.Ports.All(mapping => mapping.Port != port)
            from workload in graph.Declaration.Workloads
            where name.WorkloadIds is [var id] && workload.Id == id && StockImages.HasDefaultPort(workload)
            let server = Server.FindByProduct(graph.FindComponent(workload.Id)?.Technology ?? "")
            where server is { Kind: not ServerKind.Broker, DefaultPort: not null } && server.DefaultPort != port
            select name with
            {
                Ports = [new(server.DefaultPort!.Value, server.DefaultPort.Value)],
            };
        return stores.FirstOrDefault();
    }

    /// <summary>Returns the Compose service that has a port only on the host, where other containers do not look for it.</summary>
    private HostNameDeclaration? FindServiceThatPublishes(string host, int port)
    {
        if (_publishedPortsByWorkloadId.Count == 0)
        {
            return null;
        }

        return graph.Declaration.Names.FirstOrDefault(name =>
            name.Name == host
            && name is { WorkloadIds: [var id], Ports.IsEmpty: false }
            && _publishedPortsByWorkloadId[id].Contains(port)
            && name.Ports.All(mapping => mapping.Port != port)
        );
    }
}
