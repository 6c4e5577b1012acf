namespace SpofAnalyzers.CodeFixes;

/// <summary>SPOF2014: removes what switches the recovery off.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof2014CodeFix))]
public sealed class Spof2014CodeFix() : SettingRemovalCodeFix("SPOF2014", "Enable automatic connection recovery (the default)");
