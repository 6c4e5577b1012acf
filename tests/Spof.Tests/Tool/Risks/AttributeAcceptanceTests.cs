using System.Text.Json;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Risks;

/// <summary>
/// Verifies that <c>[AcceptSpof]</c> in code is evaluated like an entry of the acceptance file, even if the attribute's package
/// is not restored.
/// </summary>
public sealed class AttributeAcceptanceTests : IDisposable
{
    private const string Full =
        "[AcceptSpof(\"SPOF3006\", Owner = \"team-prices\", Until = \"2027-03-31\", Reason = \"replaced in Q1\")]";

    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private async Task<JsonElement> ScanAsync(string attribute, params string[] args)
    {
        _shop.Write(
            "src/Prices/Prices.csproj",
            """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>"""
        );
        _shop.Write(
            "src/Prices/Program.cs",
            $$"""
            using SpofAnalyzers;
            WebApplication.CreateBuilder(args).Build().Run();
            static class Prices
            {
                {{attribute}}
                static readonly HttpClient Client = new();
            }
            """
        );
        var (_, json, _) = await _shop.ScanAsync([.. args, "--now", "2027-01-15", "--format", "json"]);
        return JsonDocument.Parse(json).RootElement;
    }

    private static JsonElement GetFinding(JsonElement result) =>
        result.GetProperty("findings").EnumerateArray().Single(f => f.GetProperty("ruleId").GetString() == "SPOF3006");

    private static string? GetAcceptanceState(JsonElement finding) =>
        finding.TryGetProperty("acceptance", out var acceptance) && acceptance.ValueKind == JsonValueKind.Object
            ? acceptance.GetProperty("state").GetString()
            : null;

    [Fact]
    public async Task An_attribute_accepts_the_finding_at_its_location()
    {
        var acceptance = GetFinding(await ScanAsync(Full)).GetProperty("acceptance");
        Assert.Equal(
            ("accepted", "team-prices", "replaced in Q1", "2027-03-31", "src/Prices/Program.cs", 5),
            (
                acceptance.GetProperty("state").GetString(),
                acceptance.GetProperty("owner").GetString(),
                acceptance.GetProperty("reason").GetString(),
                acceptance.GetProperty("until").GetString(),
                acceptance.GetProperty("at").GetProperty("path").GetString(),
                acceptance.GetProperty("at").GetProperty("line").GetInt32()
            )
        );
    }

    [Theory]
    [InlineData("2027-01-15", "accepted")]
    [InlineData("2027-01-14", "grace")]
    [InlineData("2026-12-31", "expired")]
    public async Task The_expiry_date_is_evaluated(string until, string state) =>
        Assert.Equal(
            state,
            GetAcceptanceState(GetFinding(await ScanAsync(Full.Replace("2027-03-31", until, StringComparison.Ordinal))))
        );

    [Theory]
    [InlineData("[AcceptSpof(\"SPOF3006\", Until = \"2027-03-31\", Reason = \"replaced\")]", "'Owner' is missing")]
    [InlineData("[AcceptSpof(\"SPOF3006\", Owner = \"me\", Until = \"2027-03-31\", Reason = \" \")]", "'Reason' is missing")]
    [InlineData("[AcceptSpof(\"SPOF3006\", Owner = \"me\", Reason = \"replaced\")]", "'Until' is missing")]
    [InlineData(
        "[AcceptSpof(\"SPOF3006\", Owner = \"me\", Until = \"31.3.2027\", Reason = \"replaced\")]",
        "'until' is not a date"
    )]
    [InlineData(
        "[AcceptSpof(\"SPOF3006\", Owner = \"me\", Until = \"2029-03-31\", Reason = \"replaced\")]",
        "'until' is more than 365 days away"
    )]
    public async Task An_acceptance_with_an_invalid_field_has_no_effect_and_is_reported(string attribute, string problem)
    {
        var result = await ScanAsync(attribute);
        Assert.Null(GetAcceptanceState(GetFinding(result)));
        Assert.Contains("the acceptance is invalid: " + problem, result.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Ignoring_acceptances_also_ignores_those_in_code() =>
        Assert.Null(GetAcceptanceState(GetFinding(await ScanAsync(Full, "--ignore-acceptances"))));

    [Fact]
    public async Task An_acceptance_for_another_rule_has_no_effect() =>
        Assert.Null(
            GetAcceptanceState(GetFinding(await ScanAsync(Full.Replace("SPOF3006", "SPOF1001", StringComparison.Ordinal))))
        );
}
