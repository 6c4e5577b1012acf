using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Library models in catalog files, shown with the Flowmill example of <c>docs/models.md</c>.</summary>
public sealed class LibraryModelTests
{
    /// <summary>The part of the API of Flowmill 1.22 that the tests use. The real package is too large for a test.</summary>
    private const string FakeSdk = """
        namespace Flowmill.Activities { public sealed class ActivityAttribute : System.Attribute; }
        namespace Flowmill.Exceptions { public class RpcException : System.Exception; }
        namespace Flowmill.Client
        {
            using System.Collections.Generic;
            using System.Threading.Tasks;
            public class WorkflowOptions(string id, string taskQueue);
            public class FlowmillClientConnectOptions
            {
                public FlowmillClientConnectOptions() { }
                public FlowmillClientConnectOptions(string targetHost) { }
                public string TargetHost { get; set; }
            }
            public interface IFlowmillClient
            {
                Task StartWorkflowAsync(string workflow, IReadOnlyCollection<object> args, WorkflowOptions options);
            }
            public class FlowmillClient : IFlowmillClient
            {
                public static FlowmillClient CreateLazy(FlowmillClientConnectOptions options) => null;
                public Task StartWorkflowAsync(string workflow, IReadOnlyCollection<object> args, WorkflowOptions options) => null;
            }
        }
        namespace Flowmill.Extensions.Hosting
        {
            using Microsoft.Extensions.DependencyInjection;
            public interface IWorkerBuilder;
            public static class Setup
            {
                public static object AddFlowmillClient(this IServiceCollection services, string clientTargetHost = null) => null;
                public static IWorkerBuilder AddHostedFlowmillWorker(this IServiceCollection services, string taskQueue) => null;
                public static IWorkerBuilder AddScopedActivities<T>(this IWorkerBuilder builder) => null;
            }
        }
        """;

    private const string Package = "Flowmill.Extensions.Hosting";
    private const string Catalogue = "spof.catalog.json";
    private const string PackageCatalog = "flowmill.extensions.hosting/1.22.0/spof/Flowmill.spof.catalog.json";
    private const string Registration = """AddFlowmillClient(builder.Configuration["Flowmill:Host"])""";

    private static Repository CreateShop(bool isRestored = true, string? program = null, string package = Package)
    {
        var shop = new Repository()
            .AddFile(
                "Shop/Shop.csproj",
                CreateProject($"""<ItemGroup><PackageReference Include="{package}" Version="1.22.0" /></ItemGroup>""")
            )
            .AddFile("Shop/Program.cs", program ?? ModelsPage.FlowmillProgram);
        return isRestored ? shop.AddPackage(Package, "1.22.0", FakeSdk) : shop;
    }

    private static string CreateProject(string content) =>
        $"""
            <Project Sdk="Microsoft.NET.Sdk.Web">
              <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
              {content}
            </Project>
            """;

    private static string ReplaceRegistration(string call)
    {
        Assert.Contains(Registration, ModelsPage.FlowmillProgram, StringComparison.Ordinal);
        return ModelsPage.FlowmillProgram.Replace(Registration, call, StringComparison.Ordinal);
    }

    private static CodeDependency? FindFlowmill(CodeModel model) =>
        model
            .Projects.SelectMany(project => project.Dependencies)
            .SingleOrDefault(dependency => dependency.Technology == "flowmill");

    /// <summary>Lists the technologies that the entry point requires, in alphabetical order.</summary>
    private static string ListRequired(CodeModel model, Func<ProgramEntry, bool> isEntry)
    {
        var project = model.Projects.Single(candidate => !candidate.Entries.IsEmpty);
        var required = Assert
            .Single(project.Entries, entry => isEntry(entry))
            .Needs.Where(need => need.Level == DependencyStrength.Hard);
        return string.Join(
            ' ',
            required
                .Select(need => project.Dependencies.Single(d => d.Id == need.Dependency).Technology)
                .Distinct()
                .Order(StringComparer.Ordinal)
        );
    }

    private static bool IsOrderRoute(ProgramEntry entry) => entry.Name == "POST /orders/{id}";

    [Fact]
    public async Task Without_a_model_the_client_is_not_found()
    {
        using var shop = CreateShop();

        Assert.Null(FindFlowmill(await shop.ReadAsync()));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Only_the_route_that_calls_the_client_requires_its_server(bool isRestored)
    {
        using var shop = CreateShop(isRestored).AddFile(Catalogue, ModelsPage.FlowmillModel);

        var model = await shop.ReadAsync();

        Assert.DoesNotContain(model.Gaps, gap => gap.IsError);
        Assert.Equal("Flowmill:Host", FindFlowmill(model)?.Address.Key);
        Assert.Equal(new CustomServer("Flowmill", ComponentKind.Workload), FindFlowmill(model)?.CustomServer);
        Assert.Equal("flowmill", ListRequired(model, IsOrderRoute));
        Assert.Equal("", ListRequired(model, entry => entry.Name == "GET /version"));
    }

    [Fact]
    public async Task A_model_applies_to_a_library_whose_source_is_in_the_solution()
    {
        using var shop = new Repository()
            .AddFile(
                "Flowmill/Flowmill.csproj",
                CreateProject("""<PropertyGroup><OutputType>Library</OutputType></PropertyGroup>""")
            )
            .AddFile("Flowmill/Sdk.cs", FakeSdk)
            .AddFile(
                "Shop/Shop.csproj",
                CreateProject("""<ItemGroup><ProjectReference Include="../Flowmill/Flowmill.csproj" /></ItemGroup>""")
            )
            .AddFile("Shop/Program.cs", ModelsPage.FlowmillProgram)
            .AddFile(Catalogue, ModelsPage.FlowmillModel);

        var model = await shop.ReadAsync();

        Assert.Equal("flowmill", ListRequired(model, IsOrderRoute));
        Assert.Equal("", ListRequired(model, entry => entry.Name == "GET /version"));
    }

    [Theory]
    [InlineData("new FlowmillClientConnectOptions(ADDRESS)", true)]
    [InlineData("new FlowmillClientConnectOptions(ADDRESS)", false)]
    [InlineData("new(ADDRESS)", true)]
    [InlineData("new(ADDRESS)", false)]
    [InlineData("new() { TargetHost = ADDRESS }", true)]
    [InlineData("new() { TargetHost = ADDRESS }", false)]
    public async Task The_address_is_followed_into_nested_settings(string options, bool isRestored)
    {
        options = options.Replace("ADDRESS", """builder.Configuration["Workflows"]""", StringComparison.Ordinal);
        var program = ReplaceRegistration($"AddSingleton<IFlowmillClient>(_ => FlowmillClient.CreateLazy({options}))");
        using var shop = CreateShop(isRestored, program).AddFile(Catalogue, ModelsPage.FlowmillModel);

        var model = await shop.ReadAsync();

        Assert.Equal("Workflows", FindFlowmill(model)?.Address.Key);
        Assert.Equal("flowmill", ListRequired(model, IsOrderRoute));
    }

    [Theory]
    [InlineData("10.20.4.17:7233", 1)]
    [InlineData("workflows:7233", 0)]
    public async Task Rules_use_the_model(string address, int findings)
    {
        using var shop = CreateShop(program: ReplaceRegistration($"AddFlowmillClient(\"{address}\")"))
            .AddFile(Catalogue, ModelsPage.FlowmillModel);

        Assert.Equal(findings, (await shop.ReadAsync()).Findings.Count(finding => finding.RuleId == "SPOF1002"));
    }

    [Fact]
    public async Task A_package_can_ship_its_own_model()
    {
        using var shop = CreateShop().AddPackageFile(PackageCatalog, ModelsPage.FlowmillModel);

        var model = await shop.ReadAsync();

        Assert.Equal("flowmill", ListRequired(model, IsOrderRoute));
        Assert.Empty(model.PackageCatalogs);
    }

    [Fact]
    public async Task Deployment_models_of_a_package_are_returned_even_from_the_cache()
    {
        using var shop = CreateShop().AddPackageFile(PackageCatalog, ModelsPage.OperatorModel);

        for (var run = 0; run < 2; run++)
        {
            var catalogue = Assert.Single((await shop.ReadAsync(cache: shop.Outside)).PackageCatalogs);
            Assert.Equal((ModelsPage.OperatorModel, Package), (catalogue.Text, catalogue.Package));
        }
    }

    [Fact]
    public async Task A_model_of_another_folder_does_not_apply()
    {
        using var shop = CreateShop().AddFile("Other/" + Catalogue, ModelsPage.FlowmillModel);

        Assert.Null(FindFlowmill(await shop.ReadAsync()));
    }

    [Fact]
    public async Task A_mistake_is_an_error_with_its_line_and_the_other_models_apply()
    {
        var text = ModelsPage.FlowmillModel.Replace(
            "\"libraries\": [",
            "\"libraries\": [\n{ \"server\": \"Postgres\" },",
            StringComparison.Ordinal
        );
        using var shop = CreateShop().AddFile(Catalogue, text);

        var model = await shop.ReadAsync();

        var gap = Assert.Single(model.Gaps, gap => gap.IsError);
        Assert.Equal((Catalogue, 3), (gap.At.Path, gap.At.Line));
        Assert.Contains("'Postgres' is not a built-in server", gap.Reason, StringComparison.Ordinal);
        Assert.NotNull(FindFlowmill(model));
    }

    [Fact]
    public async Task The_cache_notices_a_change_that_affects_only_the_entry_points()
    {
        const string Job =
            """{ "libraries": [{ "entryPoints": { "attribute": "Flowmill.Activities.ActivityAttribute", "kind": "job" } }] }""";
        using var shop = CreateShop().AddFile(Catalogue, Job);
        Assert.Contains((await shop.ReadAsync(cache: shop.Outside)).Projects[0].Entries, entry => entry.Kind == EntryKind.Job);

        shop.AddFile(Catalogue, Job.Replace("job", "consumer", StringComparison.Ordinal));

        Assert.DoesNotContain((await shop.ReadAsync(cache: shop.Outside)).Projects[0].Entries, entry =>
            entry.Kind == EntryKind.Job
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_activity_requires_the_server_and_what_it_calls(bool isRestored)
    {
        using var shop = CreateShop(isRestored).AddFile(Catalogue, ModelsPage.FlowmillModel);

        Assert.Equal("flowmill http", ListRequired(await shop.ReadAsync(), entry => entry.Kind == EntryKind.Consumer));
    }

    [Theory]
    [InlineData("InvalidOperationException", "")]
    [InlineData("FormatException", "flowmill")]
    public async Task The_exceptions_of_the_model_decide_which_handler_is_a_fallback(string caught, string required)
    {
        const string Call = """await client.StartWorkflowAsync("Order", [id], new WorkflowOptions(id, "orders"));""";
        var program = ModelsPage.FlowmillProgram.Replace(
            Call,
            $"try {{ {Call} }} catch ({caught}) {{ return Results.Ok(); }}",
            StringComparison.Ordinal
        );
        var text = ModelsPage.FlowmillModel.Replace(", \"Flowmill.Exceptions.RpcException\"", "", StringComparison.Ordinal);
        using var shop = CreateShop(program: program).AddFile(Catalogue, text);

        Assert.Equal(required, ListRequired(await shop.ReadAsync(), IsOrderRoute));
    }

    [Theory]
    [InlineData("ProduceException<Null, string>", "")]
    [InlineData("KafkaException", "")]
    [InlineData("ConsumeException", "kafka")]
    public async Task An_exception_of_a_model_can_be_generic(string caught, string required)
    {
        var program = $$"""
            using Confluent.Kafka;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton(new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = "log:9092" }).Build());
            var app = builder.Build();
            app.MapPost("/orders/{id}", async (string id, IProducer<Null, string> producer) =>
            {
                try { await producer.ProduceAsync("orders", new() { Value = id }); } catch ({{caught}}) { return "later"; }
                return "sent";
            });
            app.Run();
            """;
        using var shop = CreateShop(isRestored: false, program, "Confluent.Kafka");

        Assert.Equal(required, ListRequired(await shop.ReadAsync(), IsOrderRoute));
    }
}
