namespace SpofAnalyzers.Rules;

/// <summary>Lists all rules. A new rule must be added here and to the analyzer release tracking file.</summary>
internal static class RuleCatalog
{
    public static IReadOnlyList<CodeRule> All { get; } =
    [
        // SPOF1xxx endpoints
        new HardCodedEndpointRule(),
        new FixedIpAddressRule(),
        new FixedIpAddressInSettingsRule(),
        new GrpcWithoutFailoverRule(),
        // SPOF2xxx data stores and brokers
        new DatabaseWithoutFailoverRule(),
        new ConflictingFailoverSettingsRule(),
        new DatabaseWithoutRetryRule(),
        new ConnectionWithoutRetryRule(),
        new EntityFramework6WithoutRetryRule(),
        new TransactionOutsideRetryRule(),
        new RetriedWritesRule(),
        new LocalDatabaseFileRule(),
        new InMemoryDatabaseRule(),
        new SingleMongoServerRule(),
        new RedisBlocksStartupRule(),
        new SingleRedisEndpointRule(),
        new SingleBrokerRule(),
        new SingleClusterNodeRule(),
        new SingleServerListRule(),
        new SingleServerListInSettingsRule(),
        new PinnedCosmosRegionRule(),
        new UnreplicatedTopicRule(),
        new DisabledConnectionRecoveryRule(),
        new NonDurableQueueRule(),
        VolatileStoreRule.Transport,
        new UnhandledCacheFailureRule(),
        // SPOF3xxx remote calls
        new UnprotectedClientRule(),
        new MissingFallbackRule(),
        new IneffectiveResilienceRule(),
        new OverruledTimeoutRule(),
        new StackedResilienceHandlersRule(),
        new RetryToFailedInstanceRule(),
        new StaleDnsRule(),
        new CallWithoutTimeoutRule(),
        new UnlimitedRetriesRule(),
        new DisabledSdkRetriesRule(),
        new CachedFailureRule(),
        new ConsumerConnectsOnceRule(),
        new SharedCircuitBreakerRule(),
        // SPOF4xxx in-process state
        new CriticalStateRule(),
        new InMemoryQueueRule(),
        new FireAndForgetTaskRule(),
        new InMemorySessionRule(),
        new LocalDataProtectionKeysRule(),
        new GeneratedSigningKeyRule(),
        new MissingBackplaneRule(),
        VolatileStoreRule.Jobs,
        VolatileStoreRule.Cluster,
        VolatileStoreRule.Sagas,
        new JobWithoutLeaderRule(),
        new LocalFileStorageRule(),
        VolatileStoreRule.LibraryState,
        new UnlockedMigrationRule(),
        // SPOF5xxx automation and health
        new MissingHealthEndpointRule(),
        new DevelopmentOnlyHealthEndpointRule(),
        new RemoteLivenessCheckRule(),
        new WorkerStopsHostRule(),
        new BackgroundWorkEndsRule(),
        new LostWorkRule(),
    ];

    public static RuleTraits GetTraits(string ruleId) => All.First(rule => rule.Descriptor.Id == ruleId).Traits;
}
