using System.Text.Json;
using Spof.Libraries;
using Spof.Text;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>Converts connections to databases, caches and brokers to dependencies.</summary>
internal static class ConnectionMap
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
            ? Phase.Startup
            : PhaseMap.ToPhase(connection.Phase, kind);
        ImmutableArray<Unknown> unknowns = DoubtOf(connection) is { } reason
            ? [new Unknown(Unknown.Strength, reason, EvidenceMap.ToEvidence(connection.Location)?.At)]
            : [];
        var dependency = new CodeDependency
        {
            Id = $"code:{assembly}/{connection.Name}",
            Technology = JsonNamingPolicy.CamelCase.ConvertName(connection.Server.Name),
            CustomServer = ToCustomServer(connection.Server),
            Name = connection.Name,
            Address = AddressMap.ToCodeAddress(connection.Address, connection.Server.Text),
            Resilience = ResilienceMap.ToResilience(connection),
            Strength = StrengthOf(connection),
            Phase = phase,
            IsOfOwnEndpoints = connection.IsOfOwnEndpoints,
            Sections = connection.Sections.Count == 0 ? null : [.. connection.Sections],
            IsDirect = connection
                .Options.Concat(EndpointParser.Parse(connection.Address.Text ?? "", connection.Server.Text).Options)
                .Contains(ConnectionOptions.Direct),
            Evidence = EvidenceMap.ToEvidence(connection.IsMatchedByName, [connection.Location, connection.Registration]),
            Unknowns = unknowns,
        };
        if (!connection.FailsStart || dependency.Strength == Strength.Hard)
        {
            yield return dependency;
            yield break;
        }

        yield return dependency with
        {
            Id = dependency.Id + "@start",
            Strength = Strength.Hard,
            Phase = Phase.Startup,
            Unknowns = [],
        };
        if (dependency.Phase != Phase.Startup)
        {
            yield return dependency with
            {
                Phase = dependency.Phase & ~Phase.Startup,
            };
        }
    }

    private static CustomServer? ToCustomServer(Server server)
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
        return Server.Named(server.Name) is null ? new(server.Name, kind) : null;
    }

    private static Strength StrengthOf(ConnectionFact connection) =>
        connection switch
        {
            { Use: not ClientUse.Used } or { Library.Doubt: not null } => Strength.Unknown,
            { FailsCaller: true } or { Library.IsCachedAfterFirstUse: true } => Strength.Hard,
            { FailsCaller: false } => Strength.Soft,
            _ => Strength.Unknown,
        };

    /// <summary>Returns the reason why it is unknown whether the connection is required; null if there is none.</summary>
    private static string? DoubtOf(ConnectionFact connection) =>
        connection switch
        {
            { Use: ClientUse.Used } => connection.Library?.Doubt,
            { UnusedType: { } type } => $"the analyzed code never uses '{type}'",
            _ => $"'{connection.Name}' is configured, but the analyzed code never uses it",
        };
}
