namespace Spof.Shared;

/// <summary>The keys of the properties that pass from a rule to later stages. <c>FindingProperties</c> describes and reads them.</summary>
internal static class FindingKeys
{
    public const string ClientName = "clientName";

    /// <summary>Set for an ADO.NET connection, but not for an EF Core context.</summary>
    public const string IsAdoNet = "isAdoNet";
    public const string ClientClass = "clientClass";
    public const string Host = "host";
    public const string ConfigurationKey = "configKey";
    public const string ServiceDescription = "service";
    public const string VendorCategory = "category";
    public const string DependencyKind = "dependencyKind";
    public const string ProjectId = "project";
    public const string Destination = "destination";
    public const string QueueType = "queueType";
    public const string HasDefaultQueueType = "hasDefaultQueueType";
    public const string WorksOnEachInstance = "worksOnEachInstance";
    public const string RunsJobs = "runsJobs";
    public const string LostContent = "content";
    public const string CallsThirdParty = "isThirdParty";
    public const string IsHardCoded = "isHardCoded";
    public const string IsOutsideServer = "isOutsideServer";
    public const string IsRegisteredByLibrary = "isRegisteredByLibrary";
    public const string HoldsConnections = "isLive";
    public const string IsAlternative = "isAlternative";
    public const string IsInUnusedClass = "isInUnusedClass";
    public const string HasNoKnownKeyUse = "hasNoKnownKeyUse";
    public const string IsInstanceId = "isInstanceId";
    public const string IsMinorWithReplicas = "isMinorWithReplicas";
    public const string UsesDefaultKeys = "defaultKeys";
    public const string EndsProcess = "endsProcess";
    public const string NeedsTimeout = "needsTimeout";
    public const string MissedException = "missedException";
    public const string OnlyReads = "readsOnly";
    public const string Tier = "tier";
    public const string Instances = "instances";
    public const string ComponentKind = "componentKind";
}
