namespace Spof.Reporting;

/// <summary>Finds the parts of a deployment target that a row refers to, without a search for each row.</summary>
internal sealed class TargetLookup(DeploymentTarget target)
{
    public DeploymentTarget Target => target;

    private ILookup<string?, Component> ComponentsById =>
        field ??= target.Components.ToLookup(string? (component) => component.Id);

    private ILookup<string?, UnlinkedEndpoint> AddressesByServerName =>
        field ??= target.Unlinked.ToLookup(string? (address) => address.GetServerName());

    private HashSet<string?> CrashCauseIds =>
        field ??= [.. target.Dependencies.Where(call => call.EndsProcess).SelectMany(call => call.Targets)];

    /// <summary>Returns the component with an ID; null if there is none.</summary>
    public Component? FindComponent(string? id) => ComponentsById[id].FirstOrDefault();

    /// <summary>Returns the first unresolved address that stands for the server of a row; null if there is none.</summary>
    public UnlinkedEndpoint? FindAddress(FailureModeRow row) => AddressesByServerName[row.Name].FirstOrDefault();

    /// <summary>Returns true if a failed call to the server of a row ends the process of a caller.</summary>
    public bool CausesCrash(FailureModeRow row) => CrashCauseIds.Contains(row.NodeId);
}
