namespace Spof.Model;

/// <summary>Specifies what a failed <see cref="ConceptCheck"/> shows.</summary>
public enum CheckKind
{
    /// <summary>The resource runs one instance.</summary>
    SingleCloudInstance,

    /// <summary>The resource is in one zone.</summary>
    SingleCloudZone,

    /// <summary>A standby does not replace the primary automatically.</summary>
    StandbyWithoutFailover,

    /// <summary>Traffic has only one network path.</summary>
    SingleNetworkPath,

    /// <summary>The resource is in one region.</summary>
    SingleCloudRegion,

    /// <summary>Unhealthy instances keep receiving traffic.</summary>
    UndetectedFailure,

    /// <summary>The pricing tier is not meant for production.</summary>
    NonProductionTier,

    /// <summary>The capacity does not follow the load.</summary>
    NoAutoscaling,

    /// <summary>An Aspire publisher drops a resource, its replicas or its data.</summary>
    LostInPublishing,

    /// <summary>An Aspire publisher drops a start order or a health check.</summary>
    LostStartOrder,

    /// <summary>An address has a port that its server does not offer.</summary>
    WrongPort,

    /// <summary>Several instances of a hub run without session affinity.</summary>
    MissingSessionAffinity,
}
