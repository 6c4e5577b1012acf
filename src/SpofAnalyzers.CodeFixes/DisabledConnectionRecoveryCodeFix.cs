using Spof.Shared;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF2014 by removing the setting that disables automatic connection recovery.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(DisabledConnectionRecoveryCodeFix))]
public sealed class DisabledConnectionRecoveryCodeFix()
    : SettingRemovalCodeFix(RuleIds.DisabledConnectionRecovery, "Enable automatic connection recovery (the default)");
