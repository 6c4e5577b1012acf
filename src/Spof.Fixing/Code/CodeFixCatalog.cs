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
    public static ImmutableArray<CodeFixEntry> Entries { get; } =
    [
        new(new HardCodedEndpointCodeFix()),
        new(new RedisBlocksStartupCodeFix()),
        new(new MissingFallbackCodeFix()) { RemainingWork = "Write the response of the fallback." },
        new(new StaleDnsCodeFix()),
        new(new CriticalStateCodeFix())
        {
            RemainingWork = "Register a distributed cache that keeps the entries, and check concurrent updates.",
        },
        new(new LocalDataProtectionKeysCodeFix())
        {
            Package = "Microsoft.AspNetCore.DataProtection.StackExchangeRedis",
            Caution = "Users are signed out once. Redis then holds the keys unencrypted, and must persist them.",
        },
    ];

    public static IEnumerable<CodeFixEntry> Find(string ruleId) =>
        Entries.Where(entry => entry.Provider.FixableDiagnosticIds.Contains(ruleId));
}
