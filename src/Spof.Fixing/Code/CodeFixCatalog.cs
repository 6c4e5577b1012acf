using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CodeFixes;
using SpofAnalyzers.CodeFixes;

namespace Spof.Fixing.Code;

/// <summary>Describes how the tool uses a code fix of the analyzer package.</summary>
/// <param name="Provider">The code fix. The tool applies the first action that it registers.</param>
internal sealed record CodeFixEntry(CodeFixProvider Provider)
{
    /// <summary>Gets the package that the fixed code needs; null for none.</summary>
    public string? Package { get; init; }

    /// <inheritdoc cref="ProposedEdit.Caution"/>
    public string? Caution { get; init; }

    /// <inheritdoc cref="ProposedEdit.UnsafeReason"/>
    public string? UnsafeReason { get; init; }

    /// <inheritdoc cref="ProposedEdit.RemainingWork"/>
    public string? RemainingWork { get; init; }
}

/// <summary>Lists all code fixes of the analyzer package, with the conditions under which the tool may write them.</summary>
internal static class CodeFixCatalog
{
    private const string ResiliencePackage = "Microsoft.Extensions.Http.Resilience";
    private const string ResilienceRisk =
        "The handler cancels a call after 10 s, and the code does not show how long its calls take.";

    public static ImmutableArray<CodeFixEntry> Entries { get; } =
    [
        new(new HardCodedEndpointCodeFix()),
        new(new ConflictingFailoverSettingsCodeFix()),
        new(new DatabaseWithoutRetryCodeFix())
        {
            Caution = "A transaction that starts outside the execution strategy then throws.",
        },
        new(new TransactionOutsideRetryCodeFix()),
        new(new SingleMongoServerCodeFix()),
        new(new RedisBlocksStartupCodeFix()),
        new(new PinnedCosmosRegionCodeFix()),
        new(new UnreplicatedTopicCodeFix()) { UnsafeReason = "The request fails in an environment with fewer than three nodes." },
        new(new DisabledConnectionRecoveryCodeFix()),
        new(new NonDurableQueueCodeFix())
        {
            UnsafeReason = "The broker rejects the declaration until the existing queue is deleted.",
        },
        new(new UnhandledCacheFailureCodeFix())
        {
            Caution = "While the cache is down, the source of its data carries the full load.",
        },
        new(new UnprotectedClientCodeFix()) { Package = ResiliencePackage, UnsafeReason = ResilienceRisk },
        new(new MissingFallbackCodeFix()) { RemainingWork = "Write the response of the fallback." },
        new(new IneffectiveResilienceCodeFix()) { Package = ResiliencePackage, UnsafeReason = ResilienceRisk },
        new(new StackedResilienceHandlersCodeFix()),
        new(new RetryToFailedInstanceCodeFix()),
        new(new StaleDnsCodeFix()),
        new(new UnlimitedRetriesCodeFix()) { Caution = "The caller now gets an exception when the retries are used up." },
        new(new CriticalStateCodeFix())
        {
            RemainingWork = "Register a distributed cache that keeps the entries, and check concurrent updates.",
        },
        new(new InMemorySessionCodeFix())
        {
            Package = "Microsoft.Extensions.Caching.StackExchangeRedis",
            Caution = "Sessions then require Redis.",
        },
        new(new LocalDataProtectionKeysCodeFix())
        {
            Package = "Microsoft.AspNetCore.DataProtection.StackExchangeRedis",
            Caution = "Users are signed out once. Redis then holds the keys unencrypted, and must persist them.",
        },
        new(new MissingBackplaneCodeFix())
        {
            Package = "Microsoft.AspNetCore.SignalR.StackExchangeRedis",
            Caution = "The hubs then require Redis.",
        },
        new(new MissingHealthEndpointCodeFix()),
        new(new DevelopmentOnlyHealthEndpointCodeFix())
        {
            UnsafeReason = "The health check endpoints become reachable in production.",
        },
        new(new RemoteLivenessCheckCodeFix()),
    ];

    public static IEnumerable<CodeFixEntry> Find(string ruleId) =>
        Entries.Where(entry => entry.Provider.FixableDiagnosticIds.Contains(ruleId));
}
