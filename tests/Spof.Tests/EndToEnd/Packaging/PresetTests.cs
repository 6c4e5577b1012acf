using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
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
        ["minimal"] = rule => Flagships.Contains(rule.Id) ? null : "none",
        ["default"] = _ => null,
        ["recommended"] = rule =>
            Recommended.Contains(rule.Id) ? "warning"
            : rule.IsEnabledByDefault ? null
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

    [Theory]
    [MemberData(nameof(Names))]
    public void Warnings_as_errors_applies_to_every_warning_of_a_mode(string name)
    {
        var path = Path.Combine(Package.GetContentFolder("SpofAnalyzers"), "build", "presets", name + ".globalconfig");
        var preset = AnalyzerConfigSet.Create(new[] { AnalyzerConfig.Parse(File.ReadAllText(path), path) });
        var lenient = new CSharpCompilationOptions(OutputKind.ConsoleApplication).WithSyntaxTreeOptionsProvider(
            new GlobalSeverities(preset.GlobalConfigOptions.TreeOptions)
        );
        var strict = lenient.WithGeneralDiagnosticOption(ReportDiagnostic.Error);

        Assert.Equal(
            GetSeverities(lenient).Select(r => r is (var id, DiagnosticSeverity.Warning) ? (id, DiagnosticSeverity.Error) : r),
            GetSeverities(strict)
        );

        static IEnumerable<(string Id, DiagnosticSeverity Severity)> GetSeverities(CSharpCompilationOptions options) =>
            CompilationWithAnalyzers
                .GetEffectiveDiagnostics(
                    Rules.Select(rule => Diagnostic.Create(rule, Location.None)),
                    CSharpCompilation.Create("Shop", options: options)
                )
                .Select(diagnostic => (diagnostic.Id, diagnostic.Severity));
    }

    [Fact]
    public void The_flagship_rules_exist_and_warn() =>
        Assert.All(Flagships, id =>
            Assert.Contains(Rules, r => r.Id == id && r.IsEnabledByDefault && r.DefaultSeverity == DiagnosticSeverity.Warning)
        );

    private sealed class GlobalSeverities(IReadOnlyDictionary<string, ReportDiagnostic> severities) : SyntaxTreeOptionsProvider
    {
        public override GeneratedKind IsGenerated(SyntaxTree tree, CancellationToken cancellationToken) => GeneratedKind.Unknown;

        public override bool TryGetDiagnosticValue(
            SyntaxTree tree,
            string id,
            CancellationToken token,
            out ReportDiagnostic severity
        ) => TryGetGlobalDiagnosticValue(id, token, out severity);

        public override bool TryGetGlobalDiagnosticValue(string id, CancellationToken token, out ReportDiagnostic severity) =>
            severities.TryGetValue(id, out severity);
    }
}
