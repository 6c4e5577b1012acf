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

    /// <summary>Returns the settings of the analyzed programs' own files that name a remote host which no client reads.</summary>
    public static IEnumerable<Setting> FindInFiles(SystemModel system)
    {
        var usedKeys = system
            .Projects.SelectMany(project => project.Dependencies)
            .Select(client => client.Address.Key)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        var knownIds = system
            .AnalyzedTargets.SelectMany(target => target.Components)
            .Select(component => component.Id)
            .ToHashSet();
        var programs = system.Projects.IntersectBy(
            system.AnalyzedTargets.SelectMany(t => t.Components).SelectMany(c => c.Projects),
            project => project.Id
        );
        return from file in programs.SelectMany(program => program.Configuration)
            where file.Environment is null or "Production"
            from setting in file.Settings
            where
                !usedKeys.Contains(setting.Key)
                && !ConfigurationKey.IsNonEndpointKey(setting.Key)
                && !ConfigurationKey.IsTelemetryKey(setting.Key)
            where setting.Endpoints.Any(address => IsRemoteUrl(address) && !knownIds.Contains(NodeId.FormatHost(address.Host)))
            select setting;

        static bool IsRemoteUrl(EndpointAddress address) =>
            address.Scheme is not null && address.Host.Contains('.') && !System.Net.IPAddress.TryParse(address.Host, out _);
    }

    /// <summary>Returns true for an unresolved address without a known client.</summary>
    /// <param name="address">The address. A host name counts as a call if the code of its workload was not read.</param>
    /// <param name="caller">The workload that has the setting; null if it is unknown.</param>
    public static bool IsUnused(UnlinkedEndpoint address, Component? caller) =>
        address is { Technology: null, Kind: null }
        && (HasKnownCode(caller) || address.Reason != UnlinkedEndpoint.UnknownHostReason);

    private static bool HasKnownCode(Component? caller) => caller is { Projects.IsEmpty: false } or { PartOf: not null };
}
