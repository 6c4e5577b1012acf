namespace SpofAnalyzers.CodeFixes;

/// <summary>SPOF2010: removes what keeps the client at one endpoint.</summary>
[ExportCodeFixProvider(LanguageNames.CSharp, Name = nameof(Spof2010CodeFix))]
public sealed class Spof2010CodeFix()
    : SettingRemovalCodeFix("SPOF2010", "Allow failover to the account's other regions (the default)");
