using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Interpreter;
using SpofAnalyzers.Resilience;

namespace Spof.Code.Mapping;

/// <summary>Converts HTTP and gRPC clients to dependencies.</summary>
internal static class ClientMapper
{
    /// <summary>
    /// Returns one dependency for the client's base address and one for each other absolute address in its calls. The result is
    /// empty for a client that is used only in development.
    /// </summary>
    public static IEnumerable<MappedDependency> ToDependencies(ClientFact client, string assembly, ProjectKind kind)
    {
        if (client.IsDevelopmentOnly)
        {
            yield break;
        }

        var id = NodeId.FormatCode(assembly, client.Name);
        if (client.HedgingRoutes is { UnknownReason: null } routes)
        {
            foreach (var routed in MapHedgingHosts(client, routes, id, kind))
            {
                yield return routed;
            }

            yield break;
        }

        var baseAddress = AddressMapper.ToCodeAddress(client.Address);
        var callsByOtherAddress = client
            .Calls.Where(c => c.Address is not null)
            .Select(c => (Call: c, Address: AddressMapper.ToCodeAddress(c.Address!)))
            .Where(c => !IsSameAddress(c.Address, baseAddress))
            .ToLookup(c => GetAddressKey(c.Address));
        var otherCalls = callsByOtherAddress.SelectMany(g => g.Select(c => c.Call)).ToHashSet();
        var baseAddressCalls = client.Calls.Where(c => !otherCalls.Contains(c)).ToArray();
        if (baseAddressCalls.Length > 0 || otherCalls.Count == 0 || baseAddress.Key is not null || !baseAddress.Endpoints.IsEmpty)
        {
            var unknownReason =
                baseAddressCalls.Length == 0 && otherCalls.Count > 0
                    ? $"every analyzed call of '{client.Name}' uses an absolute URL with another host"
                    : null;
            yield return CreateDependency(
                client,
                id,
                baseAddress,
                baseAddressCalls,
                kind,
                GetHostLocations(baseAddressCalls, callsSpecifyHost: !client.HasBaseAddress),
                unknownReason
            );
        }

        foreach (var group in callsByOtherAddress)
        {
            yield return CreateDependency(
                client,
                id + "@" + group.Key,
                group.First().Address,
                [.. group.Select(c => c.Call)],
                kind,
                GetHostLocations([.. group.Select(c => c.Call)], callsSpecifyHost: true)
            );
        }
    }

    /// <summary>Returns one dependency for each hedging host. Each host is the fallback for the previous one.</summary>
    private static IEnumerable<MappedDependency> MapHedgingHosts(
        ClientFact client,
        HedgingRoutes routes,
        string id,
        ProjectKind kind
    )
    {
        var hosts = routes
            .Hosts.Select(h => (Address: AddressMapper.ToCodeAddress(h), h.Location))
            .DistinctBy(h => GetAddressKey(h.Address))
            .ToArray();
        var previousId = default(string);
        foreach (var (i, (address, location)) in hosts.Index())
        {
            var hostId = i == 0 ? id : id + "@" + GetAddressKey(address);
            var mapped = CreateDependency(client, hostId, address, client.Calls, kind, [location]);
            var isHardWithFallback = mapped.Dependency.Strength == DependencyStrength.Hard && i < hosts.Length - 1;
            var strength = isHardWithFallback ? DependencyStrength.Soft : mapped.Dependency.Strength;
            var dependency = mapped.Dependency with
            {
                Strength = strength,
                AlternativeTo = previousId is null ? [] : [previousId],
            };
            yield return mapped with
            {
                Dependency = dependency,
            };
            previousId = hostId;
        }
    }

    /// <summary>Creates the dependency that represents a client's calls to one address.</summary>
    /// <param name="client">The client.</param>
    /// <param name="id">The id of the dependency.</param>
    /// <param name="address">The address of the dependency.</param>
    /// <param name="calls">The calls to that address.</param>
    /// <param name="kind">The kind of the project.</param>
    /// <param name="hostLocations">The locations that specify the host, if the client does not.</param>
    /// <param name="unknownReason">The reason for an unknown strength; null to derive it from the calls.</param>
    private static MappedDependency CreateDependency(
        ClientFact client,
        string id,
        CodeAddress address,
        IReadOnlyList<ClientCallSite> calls,
        ProjectKind kind,
        IEnumerable<Location> hostLocations,
        string? unknownReason = null
    )
    {
        var strength = GetStrength(client, calls);
        var decisiveCalls = strength == DependencyStrength.Hard ? MappedDependency.GetDecisiveCalls(calls) : calls;
        var technology = client.IsGrpc ? TechnologyIds.Grpc : TechnologyIds.Http;
        var access =
            decisiveCalls.Count > 0 && decisiveCalls.All(c => !c.IsUnsafeHttpMethod) ? AccessModes.Read : AccessModes.Both;
        var usePhase = decisiveCalls.Count == 0 ? UsePhase.Request : decisiveCalls.Aggregate((UsePhase)0, (p, c) => p | c.Phase);
        return new MappedDependency(
            new CodeDependency
            {
                Id = id,
                Technology = technology,
                Name = client.Name,
                Address = address,
                Resilience = ResilienceMapper.ToResilience(client, calls),
                Strength = strength,
                Access = access,
                Callers =
                    calls.Count > 0 && calls.All(c => c.UnusedContainingTypeName is not null)
                        ? ClientCallers.None
                        : ClientCallers.Any,
                Phase = PhaseMapper.ToPhase(usePhase, kind),
                Evidence = EvidenceMapper.ToEvidence(
                    client.IsMatchedByName,
                    [.. hostLocations, client.Location, client.ExternalRegistration, .. calls.Select(c => c.Location)]
                ),
                Unknowns =
                    strength == DependencyStrength.Unknown
                    && (unknownReason ?? GetUnknownStrengthReason(client, calls)) is { } reason
                        ? [new UnknownFact(UnknownFact.StrengthSubject, reason, EvidenceMapper.ToEvidence(client.Location)?.At)]
                        : [],
            },
            calls
        );
    }

    /// <summary>
    /// Returns hard if the failure of any call reaches its caller, and soft if every call has a fallback value. The strength is
    /// unknown for an unused client, and for a fallback strategy, which can either return a value or call another host.
    /// </summary>
    private static DependencyStrength GetStrength(ClientFact client, IReadOnlyList<ClientCallSite> calls)
    {
        if (calls.Count == 0)
        {
            return DependencyStrength.Unknown;
        }

        if (calls.All(c => c.Outcome == CallOutcome.Substitutes))
        {
            return DependencyStrength.Soft;
        }

        var isUnknown =
            client.Use != ClientUse.Used
            || client.Resilience.HasFallback == true
            || client.HedgingRoutes is { UnknownReason: not null }
            || !calls.Any(c => c.IsFailurePropagated);
        return isUnknown ? DependencyStrength.Unknown : DependencyStrength.Hard;
    }

    /// <summary>
    /// Returns the reason for an unknown strength; null if there are no visible calls, as for a generated client.
    /// </summary>
    private static string? GetUnknownStrengthReason(ClientFact client, IReadOnlyList<ClientCallSite> calls)
    {
        if (client.Use != ClientUse.Used)
        {
            return $"'{client.Name}' is registered, but the analyzed code never uses it";
        }

        if (calls.Count == 0)
        {
            return null;
        }

        var failsCaller = calls.Any(c => c.IsFailurePropagated);
        var callInUnusedType = calls.FirstOrDefault(c =>
            c.UnusedContainingTypeName is not null && c.Outcome != CallOutcome.Substitutes
        );
        if (callInUnusedType is { UnusedContainingTypeName: { } type } && !failsCaller)
        {
            return $"the analyzed code never uses '{type}'";
        }

        if (client.IsMatchedByName && calls.All(c => c.Outcome == CallOutcome.Unknown))
        {
            return $"the calls of '{client.Name}' are matched by name only, so it is unknown whether the caller fails";
        }

        if (!failsCaller)
        {
            return $"a handler catches failures of '{client.Name}', and the code after it does not show whether the caller fails";
        }

        return client.HedgingRoutes is { UnknownReason: { } reason }
            ? $"a hedging handler sends the calls of '{client.Name}' to other hosts, and {reason}"
            : $"'{client.Name}' has a fallback, but the code does not show whether the fallback works without it";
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
