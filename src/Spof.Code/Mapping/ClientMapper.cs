using Spof.Code.EntryPoints;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Resilience;

namespace Spof.Code.Mapping;

/// <summary>Converts HTTP and gRPC clients to dependencies.</summary>
internal static class ClientMapper
{
    /// <summary>
    /// Returns one dependency for the client's base address and one for each other absolute address in its calls. Without a base
    /// address, a call whose URL is unknown can go to any host, so such calls are another dependency. The result is empty for a
    /// client that is used only in development.
    /// </summary>
    public static IEnumerable<MappedDependency> ToDependencies(ClientFact client, string assembly)
    {
        if (client.IsDevelopmentOnly)
        {
            yield break;
        }

        var id = NodeId.FormatCode(assembly, client.Name);
        if (client.HedgingRoutes is { UnknownReason: null } routes)
        {
            foreach (var routed in MapHedgingHosts(client, routes, id))
            {
                yield return routed;
            }

            yield break;
        }

        var baseAddress = AddressMapper.ToCodeAddress(client.Address);
        var callsByOtherAddress = client
            .Calls.Select(c => (Call: c, Address: AddressMapper.ToCodeAddress(c.GetEffectiveAddress(client))))
            .Where(c => !IsSameAddress(c.Address, baseAddress))
            .ToLookup(c => GetAddressKey(c.Address));
        var otherCalls = callsByOtherAddress.SelectMany(g => g.Select(c => c.Call)).ToHashSet();
        var baseAddressCalls = client.Calls.Where(c => !otherCalls.Contains(c)).ToArray();
        if (baseAddressCalls.Length > 0 || otherCalls.Count == 0 || baseAddress.Key is not null || !baseAddress.Endpoints.IsEmpty)
        {
            yield return CreateDependency(
                client,
                id,
                baseAddress,
                baseAddressCalls,
                GetHostLocations(baseAddressCalls, callsSpecifyHost: !client.HasBaseAddress)
            );
        }

        foreach (var group in callsByOtherAddress)
        {
            yield return CreateDependency(
                client,
                id + "@" + group.Key,
                group.First().Address,
                [.. group.Select(c => c.Call)],
                GetHostLocations([.. group.Select(c => c.Call)], callsSpecifyHost: true)
            );
        }
    }

    /// <summary>Returns one dependency for each hedging host. Each host is the fallback for the previous one.</summary>
    private static IEnumerable<MappedDependency> MapHedgingHosts(ClientFact client, HedgingRoutes routes, string id)
    {
        var hosts = routes
            .Hosts.Select(h => (Address: AddressMapper.ToCodeAddress(h), h.Location))
            .DistinctBy(h => GetAddressKey(h.Address))
            .ToArray();
        var previousId = default(string);
        foreach (var (i, (address, location)) in hosts.Index())
        {
            var hostId = i == 0 ? id : id + "@" + GetAddressKey(address);
            var isLast = i == hosts.Length - 1;
            var mapped = CreateDependency(client, hostId, address, client.Calls, [location]) with
            {
                Hedging =
                    hosts.Length > 1
                        ? (CallDependencyStrength.Soft, "a hedging handler also sends the call to another host")
                        : null,
            };
            yield return previousId is null
                ? mapped
                : mapped with
                {
                    Dependency = FallbackDependencyLinker.MarkAsFallback(mapped, [previousId], isLast),
                };
            previousId = hostId;
        }
    }

    /// <summary>Creates the dependency that represents a client's calls to one address.</summary>
    /// <param name="client">The client.</param>
    /// <param name="id">The id of the dependency.</param>
    /// <param name="address">The address of the dependency.</param>
    /// <param name="calls">The calls to that address.</param>
    /// <param name="hostLocations">The locations that specify the host, if the client does not.</param>
    private static MappedDependency CreateDependency(
        ClientFact client,
        string id,
        CodeAddress address,
        IReadOnlyList<ClientCallSite> calls,
        IEnumerable<Location> hostLocations
    )
    {
        var dependency = new CodeDependency
        {
            Id = id,
            Technology = client.IsGrpc ? TechnologyIds.Grpc : TechnologyIds.Http,
            Name = client.Name,
            ClientIds = MappedDependency.GetClientIds(client.Id, client.ExternalRegistration ?? client.Location),
            Address = address,
            Resilience = ResilienceMapper.ToResilience(client, calls),
            Callers = calls switch
            {
                [] => client.IsGrpc ? ClientCallers.Known : ClientCallers.Any,
                _ => calls.All(call => call.UnusedContainingTypeName is not null) ? ClientCallers.None : ClientCallers.Known,
            },
            Evidence = EvidenceMapper.ToEvidence(
                client.IsMatchedByName,
                [.. hostLocations, client.Location, client.ExternalRegistration, .. calls.Select(c => c.Location)]
            ),
        };
        var mapped = new MappedDependency(dependency.WithUnknownStrength(CodeDependency.UnreachedReason), calls, uniqueId =>
            DeclaredDependencies.FromClient(uniqueId, client, calls)
        )
        {
            Hedging = client.HedgingRoutes?.UnknownReason is { } reason
                ? (CallDependencyStrength.Unknown, $"a hedging handler sends the call to other hosts, and {reason}")
                : null,
        };
        var onlyReads = calls.Count > 0 && !mapped.DecisiveCalls.Any(call => call.IsUnsafeHttpMethod);
        return onlyReads ? mapped with { Dependency = mapped.Dependency with { Access = AccessModes.Read } } : mapped;
    }

    /// <summary>Returns the locations of the calls that specify the host; empty if the client itself specifies it.</summary>
    private static IEnumerable<Location> GetHostLocations(IReadOnlyList<ClientCallSite> calls, bool callsSpecifyHost) =>
        callsSpecifyHost ? calls.Where(c => c.Address is not null).SelectMany(GetAddressAndCallLocations) : [];

    /// <summary>Returns the location of a call, preceded by that of its address if the address is on another line.</summary>
    private static IEnumerable<Location> GetAddressAndCallLocations(ClientCallSite call)
    {
        var (addressSpan, callSpan) = (call.Address!.Location.GetLineSpan(), call.Location.GetLineSpan());
        return addressSpan.Path == callSpan.Path && addressSpan.StartLinePosition.Line == callSpan.StartLinePosition.Line
            ? [call.Location]
            : [call.Address.Location, call.Location];
    }

    private static bool IsSameAddress(CodeAddress a, CodeAddress b) =>
        a.Origin == b.Origin && a.Key == b.Key && GetHosts(a).SequenceEqual(GetHosts(b));

    private static string GetAddressKey(CodeAddress address) =>
        address.Key ?? (address.Endpoints.IsEmpty ? "unknown" : string.Join(',', GetHosts(address)));

    /// <summary>Returns the distinct endpoints without their paths, because all paths on one host are one dependency.</summary>
    private static IEnumerable<string> GetHosts(CodeAddress address) =>
        address.Endpoints.Select(e => (e with { Path = null, Database = null }).ToString()).Distinct();
}
