using NuGet.Versioning;
using Spof.Code.Projects;
using SpofAnalyzers.CodeFixes;

namespace Spof.Fixing.Code;

/// <summary>A code fix of the analyzer package, which also decides whether each edit is safe.</summary>
/// <param name="Provider">The code fix.</param>
/// <param name="Package">The package that the fixed code needs; null for none.</param>
internal sealed record CodeFixEntry(SpofCodeFix Provider, string? Package = null)
{
    /// <summary>The lowest version of a package that is known to have the API of the edit, or null. A scan may bind to a newer one than the project uses.</summary>
    public (string Id, NuGetVersion Version)? MinVersion { get; init; }

    /// <summary>Returns true if a reference is older than <see cref="MinVersion"/>.</summary>
    public bool IsTooOld(PackageReference package) =>
        MinVersion is var (id, version)
        && package.Id.Equals(id, StringComparison.OrdinalIgnoreCase)
        && NuGetVersion.TryParse(package.Version, out var used)
        && used < version;
}

/// <summary>Lists the code fixes of the analyzer package. It omits the fallback, which the user must complete in an editor.</summary>
internal static class CodeFixCatalog
{
    public static ImmutableArray<CodeFixEntry> Entries { get; } =
    [
        new(new HardCodedEndpointCodeFix()),
        new(new DatabaseWithoutRetryCodeFix()),
        new(new TransactionOutsideRetryCodeFix()),
        new(new RedisBlocksStartupCodeFix()) { MinVersion = ("StackExchange.Redis", new(2, 5, 61)) },
        new(new UnprotectedClientCodeFix()),
        new(new StaleDnsCodeFix()),
        new(new CriticalStateCodeFix()),
        new(new LocalDataProtectionKeysCodeFix(), "Microsoft.AspNetCore.DataProtection.StackExchangeRedis"),
    ];

    public static CodeFixEntry? Find(string? ruleId) =>
        Entries.FirstOrDefault(entry => entry.Provider.FixableDiagnosticIds.Contains(ruleId!));
}
