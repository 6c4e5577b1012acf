using SpofAnalyzers.CodeFixes;

namespace Spof.Fixing.Code;

/// <summary>A code fix of the analyzer package, which also decides whether each edit is safe.</summary>
/// <param name="Provider">The code fix.</param>
internal sealed record CodeFixEntry(SpofCodeFix Provider)
{
    /// <summary>The lowest package versions that work with the edit. A scan may bind to a newer one than the project uses.</summary>
    public (string Id, string Version)[] MinVersions { get; init; } = [];

    /// <summary>
    /// True if its edits change only one client, so that they can be made together with those for other clients. An edit that
    /// registers a service must see those of the earlier edits.
    /// </summary>
    public bool IsBulk { get; init; }

    /// <summary>Returns the advice to update a package that is too old, also an indirect one; null if there is none.</summary>
    public string? FindRequiredUpdate(PackageGraph packages) =>
        (
            from minimum in MinVersions
            where packages.Find(minimum.Id).Any(use => use.Range.IsBelow(minimum.Version))
            select $"Update {minimum.Id} to {minimum.Version} or later first."
        ).FirstOrDefault();
}

/// <summary>Lists the code fixes of the analyzer package. It omits the fallback, which the user must complete in an editor.</summary>
internal static class CodeFixCatalog
{
    public static ImmutableArray<CodeFixEntry> Entries { get; } =
    [
        new(new HardCodedEndpointCodeFix()) { IsBulk = true },
        new(new DatabaseWithoutRetryCodeFix()) { IsBulk = true },
        new(new TransactionOutsideRetryCodeFix()) { IsBulk = true },
        new(new RedisBlocksStartupCodeFix()) { IsBulk = true, MinVersions = [("StackExchange.Redis", "2.5.61")] },
        new(new UnprotectedClientCodeFix()) { IsBulk = true, MinVersions = [(Package.HttpResilience.Id, "9.2.0")] },
        new(new StaleDnsCodeFix()) { IsBulk = true },
        new(new CriticalStateCodeFix()),
        new(new InMemorySessionCodeFix()),
        new(new LocalDataProtectionKeysCodeFix()),
        new(new MissingBackplaneCodeFix()),
        new(new UnlockedMigrationCodeFix()) { MinVersions = [("Npgsql.EntityFrameworkCore.PostgreSQL", "8.0.0")] },
        new(new RemoteLivenessCheckCodeFix()),
        new(new BackgroundWorkCodeFix()),
    ];

    public static CodeFixEntry? Find(string? ruleId) =>
        Entries.FirstOrDefault(entry => entry.Provider.FixableDiagnosticIds.Contains(ruleId!));
}
