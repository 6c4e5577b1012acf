using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.Diagnostics;
using SpofAnalyzers.Rules;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>Verifies that the packed presets agree with the descriptor of every rule.</summary>
[EndToEnd]
public sealed class PresetTests(PackedPackage package) : PackageTestBase(package)
{
    private static readonly string[] Flagships = ["SPOF1001", "SPOF2001", "SPOF2003", "SPOF3001", "SPOF4001"];

    private static readonly string[] Recommended =
    [
        "SPOF1007",
        "SPOF2009",
        "SPOF3002",
        "SPOF3006",
        "SPOF4002",
        "SPOF4004",
        "SPOF4005",
        "SPOF5001",
        "SPOF5003",
    ];

    private static readonly DiagnosticDescriptor[] Rules =
    [
        .. typeof(DefaultRulesAnalyzer)
            .Assembly.GetTypes()
            .Where(t => t.GetCustomAttribute<DiagnosticAnalyzerAttribute>() is not null && !t.IsAbstract)
            .Select(t => (DiagnosticAnalyzer)Activator.CreateInstance(t)!)
            .Where(a => a is not (DiagnosticSuppressor or InvalidCatalogAnalyzer))
            .SelectMany(a => a.SupportedDiagnostics)
            .DistinctBy(d => d.Id)
            .OrderBy(d => d.Id, StringComparer.Ordinal),
    ];

    /// <summary>The severity that each preset sets for a rule, or null if it sets none.</summary>
    private static readonly Dictionary<string, Func<DiagnosticDescriptor, string?>> Presets = new(StringComparer.Ordinal)
    {
        ["none"] = _ => "none",
        ["minimal"] = rule => Flagships.Contains(rule.Id) ? "default" : "none",
        ["default"] = _ => null,
        // "default" keeps the severity that the rule chooses for each diagnostic and exempts the rule from a category-wide
        // setting.
        ["recommended"] = rule =>
            Recommended.Contains(rule.Id) ? "warning"
            : rule.IsEnabledByDefault ? "default"
            : "none",
        ["strict"] = rule => rule.IsEnabledByDefault ? "warning" : "none",
        ["strict-errors"] = rule => rule.IsEnabledByDefault ? "error" : "none",
    };

    public static TheoryData<string> Names => [.. Presets.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_preset_matches_the_rule_descriptors(string name)
    {
        var lines = File.ReadAllLines(
            Path.Combine(Package.GetContentFolder("SpofAnalyzers"), "build", "presets", name + ".globalconfig")
        );
        Assert.Equal(["is_global = true", "global_level = -1"], lines[..2]);
        Assert.Equal(
            Rules.Where(r => Presets[name](r) is not null).Select(r => $"dotnet_diagnostic.{r.Id}.severity = {Presets[name](r)}"),
            lines[2..].Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public void The_flagship_rules_exist_and_warn() =>
        Assert.All(Flagships, id =>
            Assert.Contains(Rules, r => r.Id == id && r.IsEnabledByDefault && r.DefaultSeverity == DiagnosticSeverity.Warning)
        );
}
