namespace SpofAnalyzers.CodeFixes;

/// <summary>Fixes SPOF2010 by removing the setting that limits the client to one endpoint.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof2010CodeFix))]
public sealed class Spof2010CodeFix()
    : SettingRemovalCodeFix("SPOF2010", "Allow failover to the account's other regions (the default)");
