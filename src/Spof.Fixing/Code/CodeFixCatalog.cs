using SpofAnalyzers.CodeFixes;

namespace Spof.Fixing.Code;

/// <summary>A code fix of the analyzer package, which also decides whether each edit is safe.</summary>
/// <param name="Provider">The code fix.</param>
/// <param name="Package">The package that the fixed code needs; null for none.</param>
internal sealed record CodeFixEntry(SpofCodeFix Provider, string? Package = null);

/// <summary>Lists the code fixes of the analyzer package. It omits the fallback, which the user must complete in an editor.</summary>
internal static class CodeFixCatalog
{
    public static ImmutableArray<CodeFixEntry> Entries { get; } =
    [
        new(new HardCodedEndpointCodeFix()),
        new(new DatabaseWithoutRetryCodeFix()),
        new(new TransactionOutsideRetryCodeFix()),
        new(new RedisBlocksStartupCodeFix()),
        new(new UnprotectedClientCodeFix()),
        new(new StaleDnsCodeFix()),
        new(new CriticalStateCodeFix()),
        new(new LocalDataProtectionKeysCodeFix(), "Microsoft.AspNetCore.DataProtection.StackExchangeRedis"),
    ];

    public static CodeFixEntry? Find(string? ruleId) =>
        Entries.FirstOrDefault(entry => entry.Provider.FixableDiagnosticIds.Contains(ruleId!));
}
