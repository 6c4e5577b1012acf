using System.Text.Json;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>Converts connections to databases, caches and brokers to dependencies.</summary>
internal static class ConnectionMapper
{
    /// <summary>
    /// Returns the dependencies of a connection; none if it is used only in development. A connection that is required at startup
    /// but optional afterward yields a hard startup dependency, followed by a separate one for later use.
    /// </summary>
    public static IEnumerable<CodeDependency> ToDependencies(ConnectionFact connection, string assembly, ProjectKind kind)
    {
        if (connection.IsDevelopmentOnly)
        {
            yield break;
        }

        var phase = connection.Library is { IsCachedAfterFirstUse: true }
            ? UsagePhases.Startup
            : PhaseMapper.ToPhase(connection.Phase, kind);
        ImmutableArray<UnknownFact> unknowns = GetUnknownStrengthReason(connection) is { } reason
            ? [new UnknownFact(UnknownFact.StrengthSubject, reason, EvidenceMapper.ToEvidence(connection.Location)?.At)]
            : [];
        var dependency = new CodeDependency
        {
            Id = NodeId.FormatCode(assembly, connection.Name),
            Technology = JsonNamingPolicy.CamelCase.ConvertName(connection.Server.Name),
            CustomServer = ToCustomServer(connection.Server),
            Name = connection.Name,
            Address = AddressMapper.ToCodeAddress(connection.Address, connection.Server.ConnectionStringFormat),
            Resilience = ResilienceMapper.ToResilience(connection),
            Strength = GetStrength(connection),
            Phase = phase,
            IsOfOwnEndpoints = connection.IsUsedOnlyByGatewayEndpoints,
            Sections = connection.ConfigurationSections.Count == 0 ? null : [.. connection.ConfigurationSections],
            IsDirect = HasDirectConnectionOption(connection),
            Evidence = EvidenceMapper.ToEvidence(
                connection.IsMatchedByName,
                [connection.Location, connection.ExternalRegistrationLocation]
            ),
            Unknowns = unknowns,
        };
        if (!connection.IsStartupFailedByOutage || dependency.Strength == DependencyStrength.Hard)
        {
            yield return dependency;
            yield break;
        }

        yield return dependency with
        {
            Id = dependency.Id + CodeDependency.StartupIdSuffix,
            Strength = DependencyStrength.Hard,
            Phase = UsagePhases.Startup,
            Unknowns = [],
        };
        if (dependency.Phase != UsagePhases.Startup)
        {
            yield return dependency with
            {
                Phase = dependency.Phase & ~UsagePhases.Startup,
            };
        }
    }

    private static bool HasDirectConnectionOption(ConnectionFact connection)
    {
        var parsedAddress = EndpointParser.Parse(connection.Address.Text ?? "", connection.Server.ConnectionStringFormat);
        return connection.Options.Concat(parsedAddress.Options).Contains(FailoverOptionParser.DirectConnection);
    }

    /// <summary>Describes a server type that is not built in. Returns null for a built-in server type.</summary>
    public static CustomServer? ToCustomServer(Server server)
    {
        var kind = server.Kind switch
        {
            ServerKind.Database => ComponentKind.Database,
            ServerKind.Cache => ComponentKind.Cache,
            ServerKind.Broker => ComponentKind.Broker,
            ServerKind.SearchEngine => ComponentKind.SearchEngine,
            ServerKind.ObjectStore => ComponentKind.ObjectStore,
            _ => ComponentKind.Workload,
        };
        return Server.FindByName(server.Name) is null ? new(server.Name, kind) : null;
    }

    private static DependencyStrength GetStrength(ConnectionFact connection) =>
        connection switch
        {
            { Use: not ClientUse.Used } or { Library.UnknownStrengthReason: not null } => DependencyStrength.Unknown,
            { IsCallerFailedByOutage: true } or { Library.IsCachedAfterFirstUse: true } => DependencyStrength.Hard,
            { IsCallerFailedByOutage: false } => DependencyStrength.Soft,
            _ => DependencyStrength.Unknown,
        };

    /// <summary>Returns the reason why it is unknown whether the connection is required; null if there is none.</summary>
    private static string? GetUnknownStrengthReason(ConnectionFact connection) =>
        connection switch
        {
            { Use: ClientUse.Used } => connection.Library?.UnknownStrengthReason,
            { UnusedType: { } type } => $"the analyzed code never uses '{type}'",
            _ => $"'{connection.Name}' is configured, but the analyzed code never uses it",
        };
}
