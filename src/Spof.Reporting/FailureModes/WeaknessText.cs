using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Describes a finding about a client or about state in the cells of the failure mode table.</summary>
internal static class WeaknessText
{
    public static (string Cause, string Fix) Describe(Finding finding) =>
        finding.RuleId switch
        {
            RuleIds.HardCodedEndpoint => ("hard-coded host", "configure the address"),
            RuleIds.FixedIpAddress => ("fixed IP address", "use a DNS name"),
            RuleIds.DatabaseWithoutRetry or RuleIds.UnprotectedClient => ("no retries", "add retries"),
            RuleIds.DatabaseWithoutFailover or RuleIds.SingleMongoServer or RuleIds.SingleEndpoint => (
                "one address",
                GetAction(finding)
            ),
            RuleIds.ConflictingFailoverSettings => ("conflicting settings", GetAction(finding)),
            RuleIds.RedisBlocksStartup => ("aborts on connect", "abortConnect=false"),
            RuleIds.DisabledConnectionRecovery or RuleIds.SlowRecovery => ("slow recovery", "make it reconnect"),
            RuleIds.UnhandledCacheFailure => ("no fallback", "treat errors as a miss"),
            RuleIds.CallWithoutTimeout or RuleIds.MissingTimeout => ("no timeout", "set a timeout"),
            RuleIds.SingleCloudZone => ("one zone", "use a second zone"),
            RuleIds.UnreplicatedStore => ("no replication", GetAction(finding)),
            RuleIds.LocalDatabaseFile => ("database file", "use a database server"),
            RuleIds.LocalFileStorage => ("local files", "use shared storage"),
            RuleIds.LocalDataProtectionKeys => ("local keys", "share the keys"),
            RuleIds.InMemorySession => ("local sessions", "use a shared cache"),
            RuleIds.MissingBackplane => ("no backplane", "add a backplane"),
            _ => ("state in memory", "use a shared store"),
        };

    private static string GetAction(Finding finding) => Phrases.Uncapitalize(finding.Remedy.GetShortAction().TrimEnd('.'));
}
