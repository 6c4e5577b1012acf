using System.Text.Json;
using Spof.Libraries;
using Spof.Shared;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>Converts connections to databases, caches and brokers to dependencies.</summary>
internal static class ConnectionMapper
{
    /// <summary>Returns the dependency of a connection, with the strength that its library has if no call of it is known.</summary>
    public static CodeDependency ToDependency(ConnectionFact connection, string assembly)
    {
        var dependency = new CodeDependency
        {
            Id = NodeId.FormatCode(assembly, connection.Name),
            Technology = JsonNamingPolicy.CamelCase.ConvertName(connection.Server.Name),
            CustomServer = ToCustomServer(connection.Server),
            Name = connection.Name,
            ClientIds = MappedDependency.GetClientIds(
                connection.Id,
                connection.ExternalRegistrationLocation ?? connection.Location
            ),
            Address = AddressMapper.ToCodeAddress(connection.Address, connection.Server.ConnectionStringFormat),
            Resilience = ResilienceMapper.ToResilience(connection),
            Sections = connection.ConfigurationSections.Count == 0 ? null : [.. connection.ConfigurationSections],
            IsDirect = HasDirectConnectionOption(connection),
            Callers = connection.IsShortLived ? ClientCallers.Known : ClientCallers.Any,
            Evidence = EvidenceMapper.ToEvidence(
                connection.IsMatchedByName,
                [connection.Location, connection.ExternalRegistrationLocation]
            ),
        };
        return connection.Library switch
        {
            { UnknownStrengthReason: { } reason } => dependency.WithUnknownStrength(reason),
            { IsCachedAfterFirstUse: true } => dependency with
            {
                Strength = DependencyStrength.Hard,
                Phase = UsagePhases.Startup,
            },
            { DegradesOnOutage: true } => dependency with { Strength = DependencyStrength.Soft },
            _ => dependency.WithUnknownStrength(CodeDependency.UnreachedReason),
        };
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

    private static bool HasDirectConnectionOption(ConnectionFact connection)
    {
        var parsedAddress = EndpointParser.Parse(connection.Address.Text ?? "", connection.Server.ConnectionStringFormat);
        return connection.Options.Concat(parsedAddress.Options).Contains(FailoverOptionParser.DirectConnection);
    }
}
