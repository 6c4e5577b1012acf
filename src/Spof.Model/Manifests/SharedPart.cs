namespace Spof.Model;

public enum SharedPartKind
{
    Image,
    Configuration,
    Secret,
}

/// <summary>A resource that all instances of a workload share. A bad change to it affects all its users at once.</summary>
/// <param name="Kind">What it is.</param>
/// <param name="Id">Logical id: <c>image:&lt;reference&gt;</c>, that of the Kubernetes object, <c>file:&lt;path&gt;</c>.</param>
/// <param name="Name">Its name as a person writes it.</param>
/// <param name="At">Where this workload uses it.</param>
public sealed record SharedPart(SharedPartKind Kind, string Id, string Name, Evidence At);
