namespace Spof.Model;

/// <summary>Finds the addresses in settings that no call is known to use. Reports do not show them as components.</summary>
public static class UnusedSettings
{
    /// <summary>Returns the external hosts of a deployment that only such settings name.</summary>
    /// <remarks>The address of a store counts as a call if the code of its workload was not read.</remarks>
    public static List<Component> FindHosts(DeploymentTarget target)
    {
        var components = target.Components.DistinctBy(c => c.Id).ToDictionary(c => c.Id);
        var calls = target
            .Dependencies.SelectMany(d => d.Targets, (call, id) => (Call: call, Id: id))
            .ToLookup(x => x.Id, x => x.Call);
        return
        [
            .. from host in target.Components
            where new NodeId(host.Id).IsHost && calls.Contains(host.Id)
            where calls[host.Id].All(call => IsUnused(call, host))
            select host,
        ];

        bool IsUnused(Dependency call, Component host) =>
            call is { Strength: DependencyStrength.Unknown, CodeDependencyIds.IsEmpty: true }
            && (HasKnownCode(components.GetValueOrDefault(call.From)) || !(host.BackingStore ?? host.Kind).IsStore());
    }

    /// <summary>Returns true for an unresolved address without a known client.</summary>
    /// <param name="address">The address. A host name counts as a call if the code of its workload was not read.</param>
    /// <param name="caller">The workload that has the setting; null if it is unknown.</param>
    public static bool IsUnused(UnlinkedEndpoint address, Component? caller) =>
        address is { Technology: null, Kind: null }
        && (HasKnownCode(caller) || address.Reason != UnlinkedEndpoint.UnknownHostReason);

    private static bool HasKnownCode(Component? caller) => caller is { Projects.IsEmpty: false } or { PartOf: not null };
}
