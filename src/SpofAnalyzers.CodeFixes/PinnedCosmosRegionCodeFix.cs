using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF2010 by removing the setting that limits the client to one endpoint.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(PinnedCosmosRegionCodeFix))]
public sealed class PinnedCosmosRegionCodeFix()
    : SettingRemovalCodeFix(RuleIds.PinnedCosmosRegion, "Allow failover to the account's other regions (the default)");
