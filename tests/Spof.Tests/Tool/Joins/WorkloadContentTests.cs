using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Which instances, settings and entry points belong to a workload.</summary>
public sealed class WorkloadContentTests
{
    private const string PodsOfDesk =
        "spec: { template: { metadata: { labels: { app: desk } }, spec: { containers: [{ name: main, image: acme/other }] } } }";

    [Theory]
    [InlineData(1, 2)]
    [InlineData(3, 3)]
    public async Task A_service_that_serves_no_users_has_no_important_jobs(int tier, int expectedJobTier)
    {
        const string Job = """
            class Worker : Quartz.IJob
            {
                public Task Execute(Quartz.IJobExecutionContext context) => new HttpClient().GetStringAsync("http://stock");
            }
            """;
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("stock", 1)
            .AddProgram("desk", "", SmallSystemParts.Plain, Job, "Quartz@3.15.1");
        var setting = new EntryPointSetting("desk", "desk", null, tier, null, null, new("spof.yml", 1));

        var target = (await system.ScanAsync(new() { EntryPoints = [setting] })).System.AnalyzedTargets.Single();

        Assert.Equal(expectedJobTier, target.EntryPoints.Single(entryPoint => entryPoint.IsBackground).Tier);
    }

    [Theory]
    [InlineData("batch/v1", "Job", true)]
    [InlineData("apps/v1", "Deployment", false)]
    public async Task A_job_with_the_labels_of_a_service_is_no_second_instance(string version, string kind, bool isReported)
    {
        var system = new SmallSystem().Deploy("desk", 1).AddObject(version, kind, "other", PodsOfDesk);

        Assert.Equal(isReported, await system.GetSinglePointsAsync() is [{ NodeName: "desk" }]);
    }

    [Theory]
    [InlineData("batch/v1", "Job", false)]
    [InlineData("apps/v1", "Deployment", true)]
    public async Task A_job_with_the_image_of_a_database_is_no_database(string version, string kind, bool isDatabase)
    {
        var pods = PodsOfDesk.Replace("acme/other", "'postgres:17'").Replace("app: desk", "app: other");
        var system = new SmallSystem().Deploy("desk", 1).AddObject(version, kind, "other", pods);

        var components = (await system.ScanAsync()).System.AnalyzedTargets.Single().Components;

        Assert.Equal(isDatabase, components.Any(component => component.Kind == ComponentKind.Database));
    }

    [Fact]
    public async Task The_name_of_a_workload_selects_it_although_its_Service_has_that_name()
    {
        var system = new SmallSystem().Deploy("desk", 1).AddObject("apps/v1", "Deployment", "other", PodsOfDesk);
        var setting = new NodeSetting
        {
            NodePattern = "desk",
            Replicas = 3,
            At = new("spof.yml", 1),
        };

        var target = (await system.ScanAsync(new() { Nodes = [setting] })).System.AnalyzedTargets.Single();

        Assert.Equal(3, target.Components.Single(c => c is { Name: "desk", Kind: ComponentKind.Workload }).Instances.Min);
    }

    [Theory]
    [InlineData("jq . vars.json > ci.auto.tfvars.json", 2)]
    [InlineData("jq . vars.json > summary.json", 1)]
    public async Task A_generated_variable_file_replaces_the_default_environment(string command, int instances)
    {
        const string Module = """
            provider "azurerm" {}
            variable "environment" { default = "development" }
            resource "azurerm_redis_cache" "cache" { sku_name = var.environment == "development" ? "Basic" : "Standard" }
            """;
        var workflow =
            $"on: push\njobs: {{ apply: {{ environment: production, steps: [{{ run: {command} }}, {{ run: terraform apply }}] }} }}";
        var system = new SmallSystem().AddFile("main.tf", Module).AddFile(".github/workflows/apply.yml", workflow);

        var target = (await system.ScanAsync()).System.AnalyzedTargets.Single();

        Assert.Equal(instances, Assert.Single(target.Components).Instances.Min);
    }

    [Theory]
    [InlineData("site.outputs.name", 1)]
    [InlineData("'admin'", 2)]
    public async Task A_missing_module_that_configures_an_app_is_no_second_app(string name, int count)
    {
        var template = $$"""
            module site 'br/acme:app-service:v1' = { name: 'site', params: { appName: 'desk' } }
            module other 'br/acme:webapp:v1' = { name: 'other', params: { appName: {{name}}, appSettings: { Stock__Url: 'https://stock.acme.io' } } }
            """;

        var target = (await new SmallSystem().AddFile("main.bicep", template).ScanAsync()).System.AnalyzedTargets.Single();

        Assert.Equal(count, target.Components.Count(c => !c.IsExternal));
        Assert.Contains(target.Dependencies, call => call.Targets is ["host:stock.acme.io"]);
    }

    [Theory]
    [InlineData("OTHER", false)]
    [InlineData("OFFLINE", true)]
    public async Task A_variable_of_the_image_applies_unless_the_container_overrides_it(string variable, bool isRequired)
    {
        const string Route =
            """app.MapGet("/", async () => app.Configuration["OFFLINE"] == "yes" ? "" : await new HttpClient().GetStringAsync("https://api.vendor.io"));""";
        var system = new SmallSystem()
            .Deploy("desk", 2, SmallSystem.FormatVariable(variable, "no"))
            .AddProgram("desk", "", Route)
            .AddFile("desk/Dockerfile", "FROM runtime\nENV OFFLINE=yes\nENTRYPOINT [\"dotnet\", \"desk.dll\"]");

        Assert.Equal(isRequired, await system.GetSinglePointsAsync() is [{ NodeName: "api.vendor.io" }]);
    }

    [Fact]
    public async Task A_function_does_not_serve_the_controllers_of_a_program_that_it_references()
    {
        const string Controller =
            """public class OrdersController : ControllerBase { [HttpGet("/orders")] public int Get() => 1; }""";
        const string Project = """
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><AWSProjectType>Lambda</AWSProjectType></PropertyGroup>
              <ItemGroup><ProjectReference Include="../desk/desk.csproj" /><PackageReference Include="Amazon.Lambda.Core" Version="2.5.0" /></ItemGroup>
            </Project>
            """;
        var system = new SmallSystem()
            .AddUsings("desk", "Microsoft.AspNetCore.Mvc")
            .AddProgram("desk", "builder.Services.AddControllers();", "app.MapControllers();", Controller)
            .AddFile("admin/admin.csproj", Project)
            .AddFile("admin/Function.cs", "public class Function { public void Handle() { } }");

        var programs = (await system.ScanAsync())
            .System.Projects.Where(p => p.Kind != ProjectKind.Library)
            .OrderBy(p => p.AssemblyName);

        Assert.Equal([false, true], programs.Select(p => p.Entries.Any(entry => entry.Name == "GET /orders")));
    }

    [Fact]
    public async Task A_timer_is_followed_through_the_interface_of_a_library_for_another_framework()
    {
        const string Library = """
            public interface IMail { void Send(); }
            public class Mail : IMail { public void Send() => new System.Net.Http.HttpClient().PostAsync("https://api.vendor.io", null).Wait(); }
            """;
        const string Job = """
            class Job(IMail mail) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken token) { while (true) { mail.Send(); await Task.Delay(1000); } }
            }
            """;
        const string Project =
            """<Project Sdk="Microsoft.NET.Sdk"><PropertyGroup><TargetFramework>netstandard2.1</TargetFramework></PropertyGroup></Project>""";
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .AddProgram(
                "desk",
                "builder.Services.AddSingleton<IMail, Mail>().AddHostedService<Job>();",
                SmallSystemParts.Plain,
                Job
            )
            .AddLibrary("Post", Library, "desk")
            .AddFile("Post/Post.csproj", Project);

        Assert.NotNull(await system.GetFindingAsync("SPOF4009"));
    }
}
