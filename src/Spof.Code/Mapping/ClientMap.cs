using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Connections;
using SpofAnalyzers.Flow;
using SpofAnalyzers.Resilience;

namespace Spof.Code.Mapping;

/// <summary>Converts HTTP and gRPC clients to dependencies.</summary>
internal static class ClientMap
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

        var id = $"code:{assembly}/{client.Name}";
        if (client.Routes is { UnknownReason: null } routes)
        {
            foreach (var routed in Routed(client, routes, id, kind))
            {
                yield return routed;
            }

            yield break;
        }

        var own = AddressMap.ToCodeAddress(client.Address);
        var elsewhere = client
            .Calls.Where(c => c.Address is not null)
            .Select(c => (Call: c, Address: AddressMap.ToCodeAddress(c.Address!)))
            .Where(c => !IsSame(c.Address, own))
            .ToLookup(c => Discriminator(c.Address));
        var others = elsewhere.SelectMany(g => g.Select(c => c.Call)).ToHashSet();
        var calls = client.Calls.Where(c => !others.Contains(c)).ToArray();
        if (calls.Length > 0 || others.Count == 0 || own.Key is not null || !own.Endpoints.IsEmpty)
        {
            var doubt =
                calls.Length == 0 && others.Count > 0
                    ? $"every analyzed call of '{client.Name}' uses an absolute URL with another host"
                    : null;
            yield return Dependency(client, id, own, calls, kind, Naming(calls, !client.IsAddressed), doubt);
        }

        foreach (var group in elsewhere)
        {
            yield return Dependency(
                client,
                id + "@" + group.Key,
                group.First().Address,
                [.. group.Select(c => c.Call)],
                kind,
                Naming([.. group.Select(c => c.Call)], true)
            );
        }
    }

    /// <summary>Returns one dependency for each hedging host. Each host is the fallback for the previous one.</summary>
    private static IEnumerable<MappedDependency> Routed(ClientFact client, HedgingRoutes routes, string id, ProjectKind kind)
    {
        var hosts = routes
            .Hosts.Select(h => (Address: AddressMap.ToCodeAddress(h), h.Location))
            .DistinctBy(h => Discriminator(h.Address))
            .ToArray();
        var before = default(string);
        foreach (var (i, (address, location)) in hosts.Index())
        {
            var own = i == 0 ? id : id + "@" + Discriminator(address);
            var mapped = Dependency(client, own, address, client.Calls, kind, [location]);
            var isHardWithFallback = mapped.Dependency.Strength == Strength.Hard && i < hosts.Length - 1;
            var strength = isHardWithFallback ? Strength.Soft : mapped.Dependency.Strength;
            yield return mapped with
            {
                Dependency = mapped.Dependency with { Strength = strength, AlternativeTo = before is null ? [] : [before] },
            };
            before = own;
        }
    }

    /// <param name="client">The client.</param>
    /// <param name="id">The id of the dependency.</param>
    /// <param name="address">The address of the dependency.</param>
    /// <param name="calls">The calls to that address.</param>
    /// <param name="kind">The kind of the project.</param>
    /// <param name="naming">The locations that specify the host, if the client does not.</param>
    /// <param name="doubt">The reason for an unknown strength; null to derive it from the calls.</param>
    private static MappedDependency Dependency(
        ClientFact client,
        string id,
        CodeAddress address,
        IReadOnlyList<CallSite> calls,
        ProjectKind kind,
        IEnumerable<Location> naming,
        string? doubt = null
    )
    {
        var strength = GetStrength(client, calls);
        var counted = strength == Strength.Hard ? MappedDependency.Deciding(calls) : calls;
        var technology = client.IsGrpc ? Technology.Grpc : Technology.Http;
        var access = counted.Count > 0 && counted.All(c => !c.IsUnsafe) ? Access.Read : Access.Both;
        var usePhase = counted.Count == 0 ? UsePhase.Request : counted.Aggregate((UsePhase)0, (p, c) => p | c.Phase);
        return new MappedDependency(
            new CodeDependency
            {
                Id = id,
                Technology = technology,
                Name = client.Name,
                Address = address,
                Resilience = ResilienceMap.ToResilience(client, calls),
                Strength = strength,
                Access = access,
                Phase = PhaseMap.ToPhase(usePhase, kind),
                Evidence = EvidenceMap.ToEvidence(
                    client.IsMatchedByName,
                    [.. naming, client.Location, client.Registration, .. calls.Select(c => c.Location)]
                ),
                Unknowns =
                    strength == Strength.Unknown && (doubt ?? GetUnknownStrengthReason(client, calls)) is { } reason
                        ? [new Unknown(Unknown.Strength, reason, EvidenceMap.ToEvidence(client.Location)?.At)]
                        : [],
            },
            calls
        );
    }

    /// <summary>
    /// Returns hard if the failure of any call reaches its caller, and soft if every call has a fallback value. The strength is
    /// unknown for an unused client, and for a fallback strategy, which can either return a value or call another host.
    /// </summary>
    private static Strength GetStrength(ClientFact client, IReadOnlyList<CallSite> calls)
    {
        if (calls.Count == 0)
        {
            return Strength.Unknown;
        }

        if (calls.All(c => c.Outcome == CallOutcome.Substitutes))
        {
            return Strength.Soft;
        }

        var isUnknown =
            client.Use != ClientUse.Used
            || client.Resilience.HasFallback == true
            || client.Routes is { UnknownReason: not null }
            || !calls.Any(c => c.Fails);
        return isUnknown ? Strength.Unknown : Strength.Hard;
    }

    /// <summary>
    /// Returns the reason for an unknown strength; null if there are no visible calls, as for a generated client.
    /// </summary>
    private static string? GetUnknownStrengthReason(ClientFact client, IReadOnlyList<CallSite> calls)
    {
        if (client.Use != ClientUse.Used)
        {
            return $"'{client.Name}' is registered, but the analyzed code never uses it";
        }

        if (calls.Count == 0)
        {
            return null;
        }

        var failsCaller = calls.Any(c => c.Fails);
        var callInUnusedType = calls.FirstOrDefault(c => c.UnusedType is not null && c.Outcome != CallOutcome.Substitutes);
        if (callInUnusedType is { UnusedType: { } type } && !failsCaller)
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

        return client.Routes is { UnknownReason: { } reason }
            ? $"a hedging handler sends the calls of '{client.Name}' to other hosts, and {reason}"
            : $"'{client.Name}' has a fallback, but the code does not show whether the fallback works without it";
    }

    /// <summary>Returns the locations of the calls that specify the host; empty if the client itself specifies it.</summary>
    private static IEnumerable<Location> Naming(IReadOnlyList<CallSite> calls, bool isNamedByCalls) =>
        isNamedByCalls ? calls.Where(c => c.Address is not null).SelectMany(Named) : [];

    /// <summary>Returns the location of a call, preceded by that of its address if the address is on another line.</summary>
    private static IEnumerable<Location> Named(CallSite call)
    {
        var (name, at) = (call.Address!.Location.GetLineSpan(), call.Location.GetLineSpan());
        return name.Path == at.Path && name.StartLinePosition.Line == at.StartLinePosition.Line
            ? [call.Location]
            : [call.Address.Location, call.Location];
    }

    private static bool IsSame(CodeAddress a, CodeAddress b) =>
        a.Origin == b.Origin && a.Key == b.Key && Hosts(a).SequenceEqual(Hosts(b));

    private static string Discriminator(CodeAddress address) =>
        address.Key ?? (address.Endpoints.IsEmpty ? "unknown" : string.Join(',', Hosts(address)));

    /// <summary>Returns the distinct endpoints without their paths, because all paths on one host are one dependency.</summary>
    private static IEnumerable<string> Hosts(CodeAddress address) =>
        address.Endpoints.Select(e => (e with { Path = null, Database = null }).ToString()).Distinct();
}
