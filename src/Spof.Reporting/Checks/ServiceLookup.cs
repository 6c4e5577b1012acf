namespace Spof.Reporting;

/// <summary>
/// Maps the component that represents a group of routes to the service that those routes belong to. Route groups are
/// internal to the analysis: reports and <c>spof.yml</c> name only the service.
/// </summary>
internal sealed class ServiceLookup(DeploymentTarget target)
{
    private readonly Dictionary<string, Component> _components = target.Components.ToDictionary(
        c => c.Id,
        StringComparer.Ordinal
    );

    /// <summary>Returns the ID of the service of a group of routes, and any other ID unchanged.</summary>
    public string GetServiceId(string id) => _components.GetValueOrDefault(id)?.PartOf ?? id;

    /// <summary>
    /// Returns the name of the component that <see cref="GetServiceId"/> gives, or that ID if the target has no such component.
    /// </summary>
    public string GetServiceName(string id) => _components.GetValueOrDefault(GetServiceId(id))?.Name ?? GetServiceId(id);
}
