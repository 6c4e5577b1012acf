using System.Text.Json;
using Spof.Libraries;
using Spof.Text;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>Turns connections to databases, caches and brokers into dependencies.</summary>
internal static class ConnectionMap
{
    /// <summary>
    /// None for a connection that only exists in development; two for one that the start opens unguarded and that is used later with a
    /// substitute: without it the host does not start, but goes on once it has.
    /// </summary>
    public static IEnumerable<CodeDependency> ToDependencies(ConnectionFact connection, string assembly, ProjectKind kind)
    {
        if (connection.IsDevelopmentOnly)
        {
            yield break;
        }

        var dependency = new CodeDependency
        {
            Id = $"code:{assembly}/{connection.Name}",
            Technology = JsonNamingPolicy.CamelCase.ConvertName(connection.Server.Name),
            CustomServer = ToCustomServer(connection.Server),
            Name = connection.Name,
            Address = AddressMap.ToCodeAddress(connection.Address, connection.Server.Text),
            Resilience = ResilienceMap.ToResilience(connection),
            Strength = StrengthOf(connection),
            Phase = connection.Library is { IsCachedAfterFirstUse: true }
                ? Phase.Startup
                : PhaseMap.ToPhase(connection.Phase, kind),
            IsOfOwnEndpoints = connection.IsOfOwnEndpoints,
            Sections = connection.Sections.Count == 0 ? null : [.. connection.Sections],
            IsDirect = connection
                .Options.Concat(EndpointParser.Parse(connection.Address.Text ?? "", connection.Server.Text).Options)
                .Contains(ConnectionOptions.Direct),
            Evidence = EvidenceMap.ToEvidence(connection.IsMatchedByName, [connection.Location, connection.Registration]),
            Unknowns = DoubtOf(connection) is { } doubt
                ? [new Unknown(Unknown.Strength, doubt, EvidenceMap.ToEvidence(connection.Location)?.At)]
                : [],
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

    /// <summary>Why it is open whether anything needs the connection; null where something does, as far as the code shows.</summary>
    private static string? DoubtOf(ConnectionFact connection) =>
        connection.Use == ClientUse.Used ? connection.Library?.Doubt
        : connection.UnusedType is { } type ? $"the analyzed code never uses '{type}'"
        : $"'{connection.Name}' is configured, but the analyzed code never uses it";
}
