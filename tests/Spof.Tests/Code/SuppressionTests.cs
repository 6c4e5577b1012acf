using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests that a scan suppresses the same diagnostics as the compiler.</summary>
public sealed class SuppressionTests
{
    private const string Web =
        """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>""";

    private const string Program = """
        var app = WebApplication.Create(args);
        app.MapGet("/", () => Shop.Rates.Get());
        app.Run();
        """;

    private static string CreateRatesSource(string type = "", string field = "") =>
        $$"""
            using System.Diagnostics.CodeAnalysis;
            namespace Shop;
            {{type}}
            public static class Rates
            {
                {{field}}
                private static readonly HttpClient Http = new() { BaseAddress = new Uri("https://api.stripe.com") };
                public static Task<string> Get() => Http.GetStringAsync("v1/rates");
            }
            """;

    private static Repository CreateShop(string? rates = null) =>
        new Repository()
            .AddFile("src/Shop/Shop.csproj", Web)
            .AddFile("src/Shop/Program.cs", Program)
            .AddFile("src/Shop/Rates.cs", rates ?? CreateRatesSource());

    private static FindingLevel? GetSeverity(CodeModel model) =>
        model.Findings.SingleOrDefault(f => f.RuleId == "SPOF3001")?.Level;

    private static async Task AssertSuppressedAsync(Repository shop)
    {
        using (shop)
        {
            var model = await shop.ReadAsync();
            Assert.Null(GetSeverity(model));
            Assert.Contains("SPOF3001 (1)", Assert.Single(model.Assumptions).Statement, StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Without_a_suppression_the_finding_is_reported()
    {
        using var shop = CreateShop();
        var model = await shop.ReadAsync();
        Assert.Equal(FindingLevel.Warning, GetSeverity(model));
        Assert.Empty(model.Assumptions);
    }

    [Theory]
    [InlineData("[SuppressMessage(\"Reliability\", \"SPOF3001\", Justification = \"accepted\")]", "")]
    [InlineData("", "[SuppressMessage(\"Reliability\", \"SPOF3001:Third party\")]")]
    [InlineData("#pragma warning disable SPOF3001", "")]
    public Task A_suppression_in_the_file_applies(string type, string field) =>
        AssertSuppressedAsync(CreateShop(CreateRatesSource(type, field)));

    [Theory]
    [InlineData("[SuppressMessage(\"Reliability\", \"SPOF4001\")]")]
    [InlineData("#pragma warning disable SPOF3001\n#pragma warning restore SPOF3001")]
    public async Task An_unrelated_suppression_does_not_apply(string type)
    {
        using var shop = CreateShop(CreateRatesSource(type));
        Assert.Equal(FindingLevel.Warning, GetSeverity(await shop.ReadAsync()));
    }

    [Theory]
    [InlineData("type", "~T:Shop.Rates")]
    [InlineData("member", "~F:Shop.Rates.Http")]
    [InlineData("namespaceanddescendants", "~N:Shop")]
    public Task An_assembly_level_suppression_applies_to_its_target(string scope, string target) =>
        AssertSuppressedAsync(
            CreateShop()
                .AddFile(
                    "src/Shop/GlobalSuppressions.cs",
                    $"[assembly: System.Diagnostics.CodeAnalysis.SuppressMessage(\"Reliability\", \"SPOF3001\", Scope = \"{scope}\", Target = \"{target}\")]"
                )
        );

    [Theory]
    [InlineData(".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3001.severity = none")]
    [InlineData("src/.editorconfig", "[**/Rates.cs]\ndotnet_diagnostic.spof3001.severity = none")]
    [InlineData("src/.globalconfig", "is_global = true\ndotnet_diagnostic.SPOF3001.severity = none")]
    [InlineData(".editorconfig", "[*.cs]\ndotnet_analyzer_diagnostic.category-Reliability.severity = none")]
    [InlineData(".editorconfig", "[*.cs]\ndotnet_analyzer_diagnostic.severity = none")]
    [InlineData(".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3001.severity = silent")]
    public Task A_severity_of_none_switches_the_rule_off(string path, string text) =>
        AssertSuppressedAsync(CreateShop().AddFile(path, text));

    [Theory]
    [InlineData(
        "src/Directory.Build.props",
        "<Project><PropertyGroup><NoWarn>$(NoWarn);CA1000;SPOF3001</NoWarn></PropertyGroup></Project>"
    )]
    [InlineData(
        "src/Shop/Shop.csproj",
        """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings><NoWarn>SPOF3001</NoWarn></PropertyGroup></Project>"""
    )]
    public Task A_NoWarn_of_the_project_switches_the_rule_off(string path, string text) =>
        AssertSuppressedAsync(CreateShop().AddFile(path, text));

    [Theory]
    [InlineData("<NoWarn>SPOF1001</NoWarn>")]
    [InlineData("<TreatWarningsAsErrors>true</TreatWarningsAsErrors><WarningsAsErrors>SPOF3001</WarningsAsErrors>")]
    public async Task A_NoWarn_of_another_rule_and_warnings_as_errors_change_nothing(string properties)
    {
        using var shop = CreateShop()
            .AddFile("src/Directory.Build.props", $"<Project><PropertyGroup>{properties}</PropertyGroup></Project>");
        Assert.Equal(FindingLevel.Warning, GetSeverity(await shop.ReadAsync()));
    }

    [Theory]
    [InlineData("error", FindingLevel.Error)]
    [InlineData("warning", FindingLevel.Warning)]
    [InlineData("suggestion", FindingLevel.Note)]
    [InlineData("default", FindingLevel.Warning)]
    [InlineData("loud", FindingLevel.Warning)]
    public async Task A_configured_severity_sets_the_severity_of_the_finding(string severity, FindingLevel level)
    {
        using var shop = CreateShop().AddFile(".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3001.severity = " + severity);
        Assert.Equal(level, GetSeverity(await shop.ReadAsync()));
    }

    [Theory]
    [InlineData("dotnet_analyzer_diagnostic.severity = error", FindingLevel.Warning)]
    [InlineData("dotnet_analyzer_diagnostic.category-Reliability.severity = error", FindingLevel.Warning)]
    [InlineData("dotnet_analyzer_diagnostic.severity = suggestion", FindingLevel.Note)]
    public async Task A_severity_for_many_rules_only_lowers_a_finding(string setting, FindingLevel level)
    {
        using var shop = CreateShop().AddFile(".editorconfig", "[*.cs]\n" + setting);
        Assert.Equal(level, GetSeverity(await shop.ReadAsync()));
    }

    [Fact]
    public async Task The_nearer_editorconfig_wins_and_a_root_file_ends_the_search()
    {
        using var shop = CreateShop()
            .AddFile(".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3001.severity = none")
            .AddFile("src/.editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3001.severity = error");
        Assert.Equal(FindingLevel.Error, GetSeverity(await shop.ReadAsync()));
        shop.AddFile("src/.editorconfig", "root = true");
        Assert.Equal(FindingLevel.Warning, GetSeverity(await shop.ReadAsync()));
    }

    [Theory]
    [InlineData("spof.allowed_hosts = api.stripe.com")]
    [InlineData("spof.application_kind = tool")]
    public async Task Rule_options_apply_to_a_scan(string option)
    {
        using var shop = CreateShop().AddFile(".editorconfig", "[*.cs]\n" + option);
        Assert.Null(GetSeverity(await shop.ReadAsync()));
        shop.AddFile(".editorconfig", "").AddFile(".globalconfig", "is_global = true\n" + option);
        Assert.Null(GetSeverity(await shop.ReadAsync()));
    }

    [Fact]
    public async Task Nothing_is_read_above_the_root_or_through_a_link_out_of_it()
    {
        using var shop = CreateShop().AddFileOutsideRoot(".editorconfig", "[*.cs]\ndotnet_diagnostic.SPOF3001.severity = none");
        File.Copy(Path.Combine(shop.Outside, ".editorconfig"), Path.Combine(Path.GetDirectoryName(shop.Root)!, ".editorconfig"));
        Assert.Equal(FindingLevel.Warning, GetSeverity(await shop.ReadAsync()));

        SymbolicLinks.CreateToFile(shop["src/.editorconfig"], Path.Combine(shop.Outside, ".editorconfig"));
        var model = await shop.ReadAsync();
        Assert.Equal(FindingLevel.Warning, GetSeverity(model));
        Assert.Contains(model.Gaps, g =>
            g.At.Path == "src/.editorconfig" && g.Reason.Contains("outside the scanned root", StringComparison.Ordinal)
        );
    }

    [Fact]
    public async Task A_section_whose_pattern_would_take_too_long_to_match_is_not_read()
    {
        using var shop = CreateShop()
            .AddFile(
                ".editorconfig",
                "[" + string.Concat(Enumerable.Repeat("*s", 30)) + "x]\ndotnet_diagnostic.SPOF3001.severity = none"
            );
        var model = await shop.ReadAsync();
        Assert.Equal(FindingLevel.Warning, GetSeverity(model));
        Assert.Contains(model.Gaps, g => g.At is { Path: ".editorconfig", Line: 1 });
    }
}
