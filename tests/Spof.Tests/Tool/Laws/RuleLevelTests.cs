using System.Text.Json.Nodes;
using Spof.Model;
using Spof.Model.Json;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Docs;
using Spof.Tool.Tests.Fixing;
using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Docs;

namespace Spof.Tool.Tests.Laws;

/// <summary>A scan reports each code rule at the level that its page or the user sets, and in every output.</summary>
public sealed class RuleLevelTests
{
    /// <summary>Runs the example with probes, so that system rules report the same lines.</summary>
    private const string Deployment = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: shop }
        spec:
          replicas: 2
          selector: { matchLabels: { app: shop } }
          template:
            metadata: { labels: { app: shop } }
            spec:
              containers:
                - name: shop
                  image: registry.example.com/shop:1
                  livenessProbe: { httpGet: { path: /alive, port: 8080 } }
                  readinessProbe: { httpGet: { path: /health, port: 8080 } }
        ---
        apiVersion: v1
        kind: Service
        metadata: { name: shop }
        spec: { type: LoadBalancer, selector: { app: shop }, ports: [{ port: 80, targetPort: 8080 }] }
        """;

    private static readonly string[] RuleIds = [.. RuleCatalog.All.Select(rule => rule.Descriptor.Id).Distinct()];

    private static readonly (string File, FindingLevel Level)[] Settings =
    [
        .. from file in new[] { "spof.yml", ".editorconfig" } from level in Enum.GetValues<FindingLevel>() select (file, level),
    ];

    public static TheoryData<string> Rules => [.. RuleIds];

    /// <summary>Each rule as an error, and with one other setting in turn. A long run has all combinations.</summary>
    public static TheoryData<string, string, FindingLevel> ConfiguredRules =>
        [
            .. from rule in RuleIds.Index()
            from setting in Settings.Index()
            where
                RandomCases.IsLongRun
                || setting.Item == ("spof.yml", FindingLevel.Error)
                || setting.Index == rule.Index % Settings.Length
            select (rule.Item, setting.Item.File, setting.Item.Level),
        ];

    [Theory]
    [MemberData(nameof(Rules))]
    public async Task A_scan_reports_the_bad_example_at_the_documented_level(string rule)
    {
        var page = Checkout.GetPath("docs", "rules", rule + ".md");
        using var folder = ExampleProject.Create(ExampleProject.ReadFiles(rule, RuleExample.Bad));

        var findings = await FindAsync(folder, rule);

        var expected = RuleExample.ReadDefaultSeverity(page) switch
        {
            _ when File.ReadAllText(page).Contains("; in a scan, an error if", StringComparison.Ordinal) => FindingLevel.Error,
            "Warning" => FindingLevel.Warning,
            "Info" => FindingLevel.Note,
            _ => FindingLevel.None,
        };
        var actual = findings.Select(finding => finding.Level).DefaultIfEmpty().Max();
        Assert.True(expected == actual, $"{actual}: {string.Join("; ", findings.SelectMany(finding => finding.LevelReasons))}");
    }

    [Theory]
    [MemberData(nameof(Rules))]
    public async Task A_scan_passes_the_good_example(string rule)
    {
        using var folder = ExampleProject.Create(ExampleProject.ReadFiles(rule, RuleExample.Good));

        Assert.Empty((await FindAsync(folder, rule)).Select(finding => finding.Message));
    }

    [Theory]
    [MemberData(nameof(ConfiguredRules))]
    public async Task The_screen_JSON_SARIF_and_the_exit_code_follow_a_configured_level(
        string rule,
        string file,
        FindingLevel level
    )
    {
        var name = level.ToString().ToLowerInvariant();
        var setting =
            file == "spof.yml"
                ? $"version: 1\nrules:\n  {rule}: {{ level: {name} }}\n"
                : $"[*]\ndotnet_diagnostic.{rule}.severity = {(level == FindingLevel.Note ? "suggestion" : name)}\n";
        using var folder = ExampleProject.Create(ExampleProject.ReadFiles(rule, RuleExample.Bad));
        var optIn = RuleCatalog.All.Any(other => other.Descriptor is { IsEnabledByDefault: false } off && off.Id == rule);
        folder.Add(".editorconfig", optIn ? $"[*]\ndotnet_diagnostic.{rule}.severity = suggestion\n" : "");
        folder.Add("deploy/shop.yaml", Deployment).Add(file, setting);
        if (file == ".editorconfig" && File.Exists(Path.Join(folder.Root, "Shop", "appsettings.json")))
        {
            // As in the compiler, the sections of an .editorconfig file apply only to findings in source files.
            folder.Add(".globalconfig", setting.Replace("[*]", "is_global = true"));
        }

        var (json, sarif) = (Path.Join(folder.Root, "out.json"), Path.Join(folder.Root, "out.sarif"));
        var (code, screen, _) = await ShopFixture.RunAsync("scan", folder.Root, "-o", json, "-o", sarif);

        var findings = SpofJson.Read(File.ReadAllBytes(json)).AnalyzedFindings.ToList();
        var own = findings.FindAll(finding => finding.RuleId == rule);
        var results = JsonNode.Parse(folder.Read("out.sarif"))!["runs"]![0]!["results"]!.AsArray();
        Assert.Equal(level == FindingLevel.None ? [] : [level], own.Select(finding => finding.Level).Distinct());
        Assert.Equal(own.Select(_ => name), results.Where(r => (string?)r!["ruleId"] == rule).Select(r => (string?)r!["level"]));
        Assert.Equal(level >= FindingLevel.Warning, System.Text.RegularExpressions.Regex.IsMatch(screen, $@"\s{rule}[\n)]"));
        Assert.Equal(findings.Exists(finding => finding.Level == FindingLevel.Error), code == 1);
    }

    private static async Task<List<Finding>> FindAsync(FixFolder folder, string rule)
    {
        var json = await folder.RunAsync("scan", "--format", "json");
        return [.. SpofJson.Read(System.Text.Encoding.UTF8.GetBytes(json)).AnalyzedFindings.Where(f => f.RuleId == rule)];
    }
}
