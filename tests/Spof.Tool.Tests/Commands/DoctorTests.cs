using System.Text.Json;

namespace Spof.Tool.Tests.Commands;

public sealed class DoctorTests : IDisposable
{
    private readonly Shop _shop = new();

    public void Dispose() => _shop.Dispose();

    private Task<(int Code, string Out, string Error)> DoctorAsync(params string[] args) =>
        Shop.RunAsync(["doctor", "--path", _shop.Folder, .. args]);

    [Fact]
    public async Task What_was_understood_is_told_part_by_part()
    {
        _shop.Write(
            "src/Billing.csproj",
            """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup></Project>"""
        );
        _shop.Write("src/Program.cs", "WebApplication.CreateBuilder(args).Build().Run();");
        var (code, text, _) = await DoctorAsync();
        Assert.Equal(0, code);
        Assert.Equal(
            """
            OK     C#          1 project from source, 1 file
            OK     packages    all at hand
            OK     manifests   kubernetes 1
            OK     target      k8s: 1 entry point, 2 components
            OK     endpoints   1 of 1 linked
            WARN   deployment  1 project that no manifest runs
                   - Billing (code:Billing): no workload of this target runs the project (src/Billing.csproj:1)

            """,
            text
        );
    }

    [Fact]
    public async Task What_is_missing_comes_with_what_mends_it()
    {
        _shop.Write(
            "src/Web.csproj",
            """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net10.0</TargetFramework></PropertyGroup>
              <ItemGroup>
                <PackageReference Include="Acme.Gone" Version="1.0.0" />
                <Compile Remove="@(Others->'%(Identity)')" />
              </ItemGroup>
            </Project>
            """
        );
        _shop.Write("deploy/broken.yaml", "apiVersion: v1\nkind: [");
        var (code, text, _) = await DoctorAsync();
        Assert.Equal(0, code);
        Assert.Contains(
            $"- src/Web.csproj:5: Compile Remove '@(Others->'%(Identity)')' cannot be evaluated.\n       fix  spof scan {_shop.Folder} --exact\n",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains($"- Acme.Gone\n       fix  spof scan {_shop.Folder} --restore\n", text, StringComparison.Ordinal);
        Assert.Contains("broken inputs  1, not or not wholly read\n       - deploy/broken.yaml:", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Each_format_that_deploys_and_is_not_read_comes_with_its_cure()
    {
        _shop.Write("infra/Dockerrun.aws.json", "");
        _shop.Write("infra/db/Dockerrun.aws.json", "");
        _shop.Write("chart/Chart.yaml", "apiVersion: v2\nname: shop\n");
        _shop.Write("chart/templates/all.yaml", "{{ required \"a licence\" .Values.licence }}");
        var (_, text, _) = await DoctorAsync();
        Assert.Contains(
            "Elastic Beanstalk deploys the system or a part of it, and 2 files are not read\n       - infra:1: not read by this version: Elastic Beanstalk (2 files)\n       fix  state what it runs",
            text,
            StringComparison.Ordinal
        );
        Assert.Contains("fix  give a chart the values that it lacks with --values", text, StringComparison.Ordinal);
        Assert.DoesNotContain("other inputs", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task What_leaves_no_answer_is_an_error_and_still_exits_with_success()
    {
        _shop.Write("deploy/app.yaml", "a: 1");
        var (code, text, _) = await DoctorAsync();
        Assert.Equal(0, code);
        Assert.Contains("ERROR  manifests  none was found", text, StringComparison.Ordinal);
        Assert.Equal(2, (await Shop.RunAsync("doctor", "--path", _shop.Path("nowhere"))).Code);
    }

    [Fact]
    public async Task What_lowers_the_coverage_is_listed()
    {
        var sample = Repository.Sample("ResilientShop");
        var (_, screen, _) = await Shop.RunAsync("scan", sample);
        var (_, text, _) = await Shop.RunAsync("doctor", "--path", sample);

        Assert.Contains("What is not known: spof doctor", screen, StringComparison.Ordinal);
        Assert.Contains("- whether 'orders POST /orders' needs 'shop-queue': a handler reports", text, StringComparison.Ordinal);

        _shop.Write("stated.yml", "version: 1\nlinks:\n  - { from: \"code:Orders\", to: shop-queue, strength: hard }\n");
        Assert.DoesNotContain(
            "whether",
            (await Shop.RunAsync("doctor", "--path", sample, "--config", _shop.Path("stated.yml"))).Out,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Programs_get_the_same_checks()
    {
        using var document = JsonDocument.Parse((await DoctorAsync("--format", "json")).Out);
        var manifests = document
            .RootElement.GetProperty("checks")
            .EnumerateArray()
            .Single(c => c.GetProperty("name").GetString() == "manifests");
        Assert.Equal("ok kubernetes 1", $"{manifests.GetProperty("state")} {manifests.GetProperty("text")}");
    }
}
