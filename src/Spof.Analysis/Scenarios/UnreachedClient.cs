using Spof.Analysis.Graphs;

namespace Spof.Analysis.Scenarios;

/// <summary>Represents a server whose failure may affect a service, although none of its routes or jobs calls it.</summary>
/// <param name="ServerId">The ID of the server.</param>
/// <param name="ServiceId">The ID of the service.</param>
/// <param name="Reason">Why the effect is unknown, as a clause.</param>
public sealed record UnreachedClient(string ServerId, string ServiceId, string Reason)
{
    /// <summary>Returns those of a deployment, in the order of its dependencies.</summary>
    internal static IEnumerable<UnreachedClient> FindAll(TargetIndex index) =>
        from dependency in index.Target.Dependencies
        from server in dependency.Targets.Distinct()
        group dependency by (Service: index.Services.GetOwnerId(dependency.From), Server: server) into clients
        let reason = Describe(clients, clients.Key.Service, index.Services.GetName(clients.Key.Server))
        where reason is not null
        select new UnreachedClient(clients.Key.Server, clients.Key.Service, reason);

    private static string? Describe(IEnumerable<Dependency> clients, string serviceId, string server)
    {
        if (clients.All(client => client is { Callers: ClientCallers.Unresolved, Strength: DependencyStrength.Soft }))
        {
            return $"it has a client of {server}, whose callers were not found";
        }

        return clients.All(IsOfHostedService) ? $"a hosted service requires {server}, and its failure may stop the host" : null;

        bool IsOfHostedService(Dependency client) =>
            client is { Phase: UsagePhases.Background, Strength: DependencyStrength.Hard, CodeDependencyIds.IsEmpty: false }
            && client.From == serviceId;
    }
}
