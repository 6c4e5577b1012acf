namespace Spof.Shared;

/// <summary>The IDs of the rules. Each has a page in <c>docs/rules</c>.</summary>
internal static class RuleIds
{
    public const string HardCodedEndpoint = "SPOF1001";
    public const string FixedIpAddress = "SPOF1002";
    public const string GrpcWithoutFailover = "SPOF1007";

    public const string DatabaseWithoutFailover = "SPOF2001";
    public const string ConflictingFailoverSettings = "SPOF2002";
    public const string DatabaseWithoutRetry = "SPOF2003";
    public const string TransactionOutsideRetry = "SPOF2004";
    public const string LocalDatabaseFile = "SPOF2005";
    public const string InMemoryDatabase = "SPOF2006";
    public const string SingleMongoServer = "SPOF2007";
    public const string RedisBlocksStartup = "SPOF2008";
    public const string SingleEndpoint = "SPOF2009";
    public const string PinnedCosmosRegion = "SPOF2010";
    public const string UnreplicatedTopic = "SPOF2012";
    public const string DisabledConnectionRecovery = "SPOF2014";
    public const string NonDurableQueue = "SPOF2015";
    public const string InMemoryTransport = "SPOF2017";
    public const string UnhandledCacheFailure = "SPOF2018";

    public const string UnprotectedClient = "SPOF3001";
    public const string MissingFallback = "SPOF3002";
    public const string IneffectiveResilience = "SPOF3003";
    public const string StackedResilienceHandlers = "SPOF3004";
    public const string RetryToFailedInstance = "SPOF3005";
    public const string StaleDns = "SPOF3006";
    public const string CallWithoutTimeout = "SPOF3007";
    public const string UnlimitedRetries = "SPOF3010";
    public const string DisabledSdkRetries = "SPOF3011";
    public const string CachedFailure = "SPOF3016";
    public const string ConsumerConnectsOnce = "SPOF3018";
    public const string SharedCircuitBreaker = "SPOF3019";

    public const string CriticalState = "SPOF4001";
    public const string InMemoryQueue = "SPOF4002";
    public const string InMemorySession = "SPOF4003";
    public const string LocalDataProtectionKeys = "SPOF4004";
    public const string MissingBackplane = "SPOF4005";
    public const string InMemoryJobStore = "SPOF4006";
    public const string DevelopmentCluster = "SPOF4007";
    public const string InMemorySaga = "SPOF4008";
    public const string JobWithoutLeader = "SPOF4009";
    public const string LocalFileStorage = "SPOF4011";
    public const string InMemoryLibraryState = "SPOF4012";
    public const string UnlockedMigration = "SPOF4013";

    public const string MissingHealthEndpoint = "SPOF5001";
    public const string DevelopmentOnlyHealthEndpoint = "SPOF5002";
    public const string RemoteLivenessCheck = "SPOF5003";
    public const string WorkerStopsHost = "SPOF5009";
    public const string BackgroundWorkEnds = "SPOF5010";
    public const string LostWork = "SPOF5011";

    public const string SingleCloudInstance = "SPOF6001";
    public const string SingleCloudZone = "SPOF6002";
    public const string StandbyWithoutFailover = "SPOF6003";
    public const string SingleNetworkPath = "SPOF6004";
    public const string SingleCloudRegion = "SPOF6005";
    public const string UndetectedFailure = "SPOF6006";
    public const string NonProductionTier = "SPOF6008";
    public const string NoAutoscaling = "SPOF6009";
    public const string LostInPublishing = "SPOF6011";
    public const string LostStartOrder = "SPOF6012";

    public const string SinglePointOfFailure = "SPOF7001";
    public const string SingleHost = "SPOF7003";
    public const string SingleZone = "SPOF7004";
    public const string SingleRegion = "SPOF7005";
    public const string ManualFailover = "SPOF7006";
    public const string AllAtOnceRollout = "SPOF7007";
    public const string BlockedDrain = "SPOF7008";
    public const string DependentProbe = "SPOF7009";
    public const string Overload = "SPOF7010";
    public const string CascadingOverload = "SPOF7011";
    public const string PartialProxyFailover = "SPOF7012";
    public const string UnreplicatedStore = "SPOF7013";
    public const string HarmfulScaling = "SPOF7014";
    public const string UnschedulableInstances = "SPOF7015";
    public const string FailingProbe = "SPOF7016";
    public const string WrongPort = "SPOF7017";
    public const string MissingSessionAffinity = "SPOF7018";
    public const string RetryAmplification = "SPOF7020";
    public const string TimeoutConflict = "SPOF7021";
    public const string MissingTimeout = "SPOF7022";
    public const string LateFallback = "SPOF7023";
    public const string SlowRecovery = "SPOF7024";
    public const string MissedSlo = "SPOF7030";
    public const string StartupCycle = "SPOF7050";

    /// <summary>No rule has this ID. In stored files, it stands for the findings of <see cref="CriticalState"/> in one component.</summary>
    public const string StateBlocksScaleOut = "SPOF7060";
    public const string ChangeCausesOutage = "SPOF7070";
    public const string ChangeAddsUnknown = "SPOF7071";
    public const string ChangeRemovesRedundancy = "SPOF7072";

    /// <summary>Returns true for a rule that compares two versions of a system.</summary>
    public static bool IsChangeRule(string ruleId) =>
        ruleId is ChangeCausesOutage or ChangeAddsUnknown or ChangeRemovesRedundancy;
}
