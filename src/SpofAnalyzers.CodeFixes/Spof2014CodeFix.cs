namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF2014 by removing the setting that disables automatic connection recovery.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof2014CodeFix))]
public sealed class Spof2014CodeFix() : SettingRemovalCodeFix("SPOF2014", "Enable automatic connection recovery (the default)");
