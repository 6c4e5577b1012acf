namespace Spof.Model;

/// <summary>
/// A common cause that takes down several instances at once. Each cause is analyzed separately because it needs a different
/// fix.
/// </summary>
public enum CommonFailureCause
{
    Host,
    Zone,
    Region,
    Provider,

    /// <summary>A third-party service is unavailable.</summary>
    ThirdParty,

    /// <summary>A bad image, configuration or secret affects every instance that uses it. More replicas do not help.</summary>
    BadDeployment,

    /// <summary>The data of a store is deleted or corrupted. Replicas copy the damage, so only a backup helps.</summary>
    DataLoss,
}

/// <summary>The blast radius of a failure domain, a third party or a shared resource.</summary>
public sealed record CommonCauseFailure
{
    /// <summary>The cause that the affected instances share.</summary>
    public required CommonFailureCause Cause { get; init; }

    /// <summary>The id of the failure domain, component, image, configuration object or file.</summary>
    public required string NodeId { get; init; }

    /// <summary>The display name of the failure domain, third party or shared resource.</summary>
    public required string Name { get; init; }

    /// <summary>The ids of the components that the failure takes down directly, sorted.</summary>
    public ImmutableArray<string> TakesDown { get; init; } = [];

    /// <summary>The ids of the entry points whose reads or writes fail, in the order of the target.</summary>
    public ImmutableArray<string> Stops { get; init; } = [];

    /// <summary>The ids of the entry points that may be down, depending on an unknown value.</summary>
    public ImmutableArray<string> MayStop { get; init; } = [];

    /// <summary>The ids of the entry points that are degraded.</summary>
    public ImmutableArray<string> Degrades { get; init; } = [];

    /// <summary>True if only writes fail.</summary>
    public bool OnlyWrites { get; init; }
}
