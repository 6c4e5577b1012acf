namespace Spof.Model;

/// <summary>Specifies the kind of resource that the instances of a workload share.</summary>
public enum SharedResourceKind
{
    Image,
    Configuration,
    Secret,
}

/// <summary>A resource that all instances of a workload share. A bad change to it affects all its users at once.</summary>
/// <param name="Kind">The kind of resource.</param>
/// <param name="Id">The logical id: <c>image:&lt;reference&gt;</c>, <c>file:&lt;path&gt;</c> or a Kubernetes object id.</param>
/// <param name="Name">The display name.</param>
/// <param name="At">The location where the workload uses the resource.</param>
public sealed record SharedWorkloadResource(SharedResourceKind Kind, string Id, string Name, Evidence At);
