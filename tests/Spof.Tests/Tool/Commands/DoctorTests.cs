using System.Text.Json;
using Spof.Tool.Tests.Samples;

namespace Spof.Tool.Tests.Commands;

public sealed class DoctorTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private Task<(int Code, string Out, string Error)> RunDoctorAsync(params string[] args) =>
        ShopFixture.RunAsync(["doctor", "--path", _shop.Folder, .. args]);

    /// <summary>
    /// Copies the resilient shop sample, and makes one handler rethrow under a condition that cannot be evaluated statically.
    /// </summary>
    private static SampleCopy CopyShopWithUndecidedHandler()
    {
        const string Log = "logger.LogWarning(e, ";
        var copy = new SampleCopy("ResilientShop");
        var file = Path.Combine(copy.Folder, "src", "Orders", "OrderAnnouncer.cs");
        var rethrow = "if (order.Total > 100) throw;\n" + Log;
        File.WriteAllText(file, File.ReadAllText(file).Replace(Log, rethrow, StringComparison.Ordinal));
        return copy;
    }

    [Fact]
    public async Task A_misspelled_name_in_a_model_is_reported()
    {
        _shop.Write(
            "src/Billing.csproj",
            """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>"""
        );
        _shop.Write(
            "spof.catalog.json",
            """{ "libraries": [{ "packages": ["System.Net.Mail"], "services": ["SmptClient"] }] }"""
        );

        var (_, text, _) = await RunDoctorAsync();

        Assert.Contains("1 name matches nothing", text, StringComparison.Ordinal);
        Assert.Contains("spof.catalog.json:1: The type 'SmptClient'", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_analyzed_area_is_reported_separately()
    {
        _shop.Write(
            "src/Billing.csproj",
            """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>"""
        );
        _shop.Write("src/Program.cs", "WebApplication.CreateBuilder(args).Build().Run();");
        var (code, text, _) = await RunDoctorAsync();
        Assert.Equal(0, code);
        Assert.StartsWith(
            """
            OK     C#          1 project from source, 1 file
            OK     packages    all resolved
            OK     manifests   kubernetes 1
            OK     target      k8s: 1 service, 1 other component
            OK     target      code: 1 service, 0 other components
            OK     endpoints   1 of 1 resolved
            WARN   deployment  1 project not deployed by any manifest
                   - Billing (code:Billing): no workload of this target runs the project
            """,
            text,
            StringComparison.Ordinal
        );
        Assert.Contains("programs: [{ project: 'Billing', runsIn: 'web' }]\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_missing_item_is_reported_with_its_fix()
    {
        _shop.Write(
            "src/Web.csproj",
            """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
              <ItemGroup>
                <PackageReference Include="Acme.Gone" Version="1.0.0" />
                <Compile Remove="@(Others->'%(Identity)')" />
              </ItemGroup>
            </Project>
            """
        );
        _shop.Write("deploy/broken.yaml", "apiVersion: v1\nkind: [");
        var (code, text, _) = await RunDoctorAsync();
        Assert.Equal(0, code);
        Assert.Contains(
            $"- src/Web.csproj:5: Compile Remove '@(Others->'%(Identity)')' cannot be evaluated.\n       fix  spof scan {_shop.Folder} --exact\n",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains($"- Acme.Gone\n       fix  spof scan {_shop.Folder} --restore\n", text, StringComparison.Ordinal);
        Assert.Contains("broken inputs  1 could not be fully read\n       - deploy/broken.yaml:", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_with_two_missing_charts_counts_once()
    {
        static string FormatApplication(string chart) =>
            $$"""
                apiVersion: argoproj.io/v1alpha1
                kind: Application
                metadata: { name: {{chart}} }
                spec:
                  destination: { namespace: shop }
                  source: { repoURL: "https://charts.example.com", chart: {{chart}}, targetRevision: 1.0.0 }
                """;
        _shop.Write("deploy/charts.yaml", $"{FormatApplication("ledger")}\n---\n{FormatApplication("search")}");

        var (_, text, _) = await RunDoctorAsync();

        Assert.Contains("the chart 'ledger'", text, StringComparison.Ordinal);
        Assert.Contains("the chart 'search'", text, StringComparison.Ordinal);
        Assert.Contains("1 file was not read.", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_unsupported_deployment_format_is_reported_with_its_fix()
    {
        _shop.Write("infra/Dockerrun.aws.json", "");
        _shop.Write("infra/db/Dockerrun.aws.json", "");
        _shop.Write("chart/Chart.yaml", "apiVersion: v2\nname: shop\n");
        _shop.Write("chart/templates/all.yaml", "{{ required \"a licence\" .Values.licence }}");
        var (_, text, _) = await RunDoctorAsync();
        Assert.Contains(
            "Elastic Beanstalk deploys all or part of the system. 2 files were not read.\n       - infra:1: not read by this version: Elastic Beanstalk (2 files)\n       fix  Describe its components",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains("fix  Pass the missing chart values with --values", text, StringComparison.Ordinal);
        Assert.DoesNotContain("other inputs", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_problem_that_prevents_a_result_is_shown_as_an_error_but_exits_with_success()
    {
        _shop.Write("deploy/app.yaml", "a: 1");
        var (code, text, _) = await RunDoctorAsync();
        Assert.Equal(0, code);
        Assert.Contains("ERROR  manifests  None was found", text, StringComparison.Ordinal);
        Assert.Equal(2, (await ShopFixture.RunAsync("doctor", "--path", _shop.GetPath("nowhere"))).Code);
    }

    [Fact]
    public async Task The_causes_of_lower_coverage_are_listed()
    {
        using var copy = CopyShopWithUndecidedHandler();
        var sample = copy.Folder;
        var (_, screen, _) = await ShopFixture.RunAsync("scan", sample);
        var (_, text, _) = await ShopFixture.RunAsync("doctor", "--path", sample);

        Assert.Contains("see 'spof doctor", screen, StringComparison.Ordinal);
        Assert.Contains("- orders may need shop-queue: a handler catches", text, StringComparison.Ordinal);

        _shop.Write("stated.yml", "version: 1\nlinks:\n  - { from: \"code:Orders\", to: shop-queue, strength: hard }\n");
        Assert.DoesNotContain(
            "may need",
            (await ShopFixture.RunAsync("doctor", "--path", sample, "--config", _shop.GetPath("stated.yml"))).Out,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("sales", "orders-db", "WARN   endpoints")]
    [InlineData("10.20.4.17", "Automatic failover", "WARN   values")]
    public async Task The_printed_lines_of_a_choice_answer_the_question(string host, string choice, string warning)
    {
        _shop.Write("deploy/app.yaml", ShopFixture.Manifest.Replace("//orders-db/", $"//{host}/", StringComparison.Ordinal));
        var (_, before, _) = await RunDoctorAsync();
        var questions = JsonElement.Parse((await RunDoctorAsync("--format", "json")).Out).GetProperty("questions");
        var yaml = questions[0]
            .GetProperty("choices")
            .EnumerateArray()
            .Single(c => c.GetProperty("text").GetString() == choice)
            .GetProperty("yaml")
            .GetString()!;
        Assert.Contains(warning, before, StringComparison.Ordinal);
        Assert.Contains($"- {choice}\n      {yaml}\n", before, StringComparison.Ordinal);

        _shop.Write("spof.yml", yaml);

        var (code, after, _) = await RunDoctorAsync();
        Assert.Equal(0, code);
        Assert.DoesNotContain(warning, after, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("always", true)]
    [InlineData("never", false)]
    public async Task The_state_is_colored_on_request(string color, bool isColored) =>
        Assert.Equal(isColored, (await RunDoctorAsync("--color", color)).Out.Contains("\e[32mOK\e[0m", StringComparison.Ordinal));

    [Fact]
    public async Task The_JSON_output_has_the_same_checks()
    {
        using var document = JsonDocument.Parse((await RunDoctorAsync("--format", "json")).Out);
        var manifests = document
            .RootElement.GetProperty("checks")
            .EnumerateArray()
            .Single(c => c.GetProperty("name").GetString() == "manifests");
        Assert.Equal("ok kubernetes 1", $"{manifests.GetProperty("state")} {manifests.GetProperty("text")}");
    }
}
