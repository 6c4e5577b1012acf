using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>A dependency is found although a package or the host creates its client.</summary>
public sealed class IndirectClientTests
{
    private const string ContextRoute = """app.MapGet("/", (Fleet fleet) => fleet.SaveChangesAsync());""";
    private const string Context = "public class Fleet(DbContextOptions<Fleet> options) : DbContext(options);";

    private static async Task<CodeModel> ReadAsync(string usings, string services, string routes, string code)
    {
        string[] packages = ["Npgsql.EntityFrameworkCore.PostgreSQL", "Npgsql.DependencyInjection", "Microsoft.Extensions.Azure"];
        var references = string.Concat(packages.Select(id => $"""<PackageReference Include="{id}" Version="1.0.0" />"""));
        using var repository = new Repository()
            .AddFile(
                "Harbor.csproj",
                $"""
                <Project Sdk="Microsoft.NET.Sdk.Web">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>
                  <ItemGroup>{references}</ItemGroup>
                </Project>
                """
            )
            .AddFile(
                "Program.cs",
                $"""
                using Microsoft.EntityFrameworkCore; using Npgsql; {usings}
                var builder = WebApplication.CreateBuilder(args);
                var (services, settings) = (builder.Services, builder.Configuration);
                {services}
                var app = builder.Build();
                {routes}
                app.Run();
                {code}
                """
            );
        return await repository.ReadAsync();
    }

    /// <summary>Lists the product, configuration key and strength of each dependency of an entry point.</summary>
    private static string Describe(CodeModel model, string entry)
    {
        var project = Assert.Single(model.Projects);
        var needs =
            from need in project.Entries.Single(candidate => candidate.Name == entry).Needs
            where !need.IsLibraryUse
            join dependency in project.Dependencies on need.Dependency equals dependency.Id
            select $"{dependency.Technology} {dependency.Address.Key ?? "?"} {need.Level}";
        return string.Join(", ", needs.Distinct());
    }

    [Theory]
    [InlineData(
        """var source = new NpgsqlDataSourceBuilder(settings["Db"]).Build(); services.AddDbContext<Fleet>(o => o.UseNpgsql(source));""",
        "postgreSql Db Hard"
    )]
    [InlineData(
        """services.AddNpgsqlDataSource(settings["Db"]); services.AddDbContext<Fleet>(o => o.UseNpgsql());""",
        "postgreSql Db Hard"
    )]
    [InlineData(
        """services.AddDbContext<Fleet>(o => o.UseNpgsql(settings["Db"])); services.AddDbContextFactory<Fleet>(o => o.UseNpgsql(args[0]));""",
        "postgreSql Db Hard"
    )]
    [InlineData(
        """services.AddDbContext<Fleet>(o => o.UseNpgsql(settings["Db"])); services.AddDbContextFactory<Fleet>(o => o.UseNpgsql(settings["Other"]));""",
        "postgreSql Db Unknown, postgreSql Other Unknown"
    )]
    [InlineData("services.AddDbContext<Fleet>(o => o.UseNpgsql());", "postgreSql ? Hard")]
    [InlineData("services.AddContosoData<Fleet>(settings);", "database ? Hard")]
    [InlineData("""services.AddDbContext<Fleet>(o => o.UseInMemoryDatabase("fleet"));""", "")]
    public async Task A_context_requires_its_database_however_it_receives_the_connection(string services, string expected) =>
        Assert.Equal(expected, Describe(await ReadAsync("", services, ContextRoute, Context), "GET /"));

    [Theory]
    [InlineData("services.AddSingleton(new DbContextOptionsBuilder().UseNpgsql().Options);", "postgreSql ? Hard")]
    [InlineData("services.AddDbContext<Crew>(o => o.UseNpgsql());", "database ? Hard")]
    public async Task A_context_uses_a_shared_provider_but_not_that_of_another_context(string provider, string expected)
    {
        const string Contexts = """
            public class Fleet(DbContextOptions options) : DbContext(options);
            public class Crew(DbContextOptions<Crew> options) : DbContext(options);
            """;

        var model = await ReadAsync("", provider + "services.AddContosoData<Fleet>(settings);", ContextRoute, Contexts);

        Assert.Equal(expected, Describe(model, "GET /"));
    }

    [Theory]
    [InlineData("""builder.Configuration.AddAzureKeyVault(new Uri(settings["Vault"]), null);""", "keyVault Vault Hard")]
    [InlineData(
        """builder.Configuration.AddAzureAppConfiguration(o => o.Connect(settings["Store"]));""",
        "appConfiguration Store Hard"
    )]
    [InlineData(
        """builder.Configuration.AddContosoTableStorage(o => o.ConnectionString = settings["Table"]);""",
        "azureStorage Table Hard"
    )]
    [InlineData("""builder.Configuration.AddSystemsManager("/harbor");""", "parameterStore AWS_ENDPOINT_URL Hard")]
    [InlineData(
        """builder.Configuration.AddSystemsManager("/harbor", optional: true);""",
        "parameterStore AWS_ENDPOINT_URL Soft"
    )]
    [InlineData("""builder.Configuration.AddYamlFile("harbor.yaml");""", "")]
    [InlineData("services.AddAzureAppConfiguration();", "")]
    public async Task Startup_requires_a_remote_configuration_provider(string setup, string expected) =>
        Assert.Equal(expected, Describe(await ReadAsync("", setup, "", ""), "start-up"));

    [Theory]
    [InlineData("using Amazon.DynamoDBv2.DataModel;", "IDynamoDBContext", "SaveAsync(1)", "dynamoDb AWS_ENDPOINT_URL Hard")]
    [InlineData("", "IDynamoDBContext", "FromDocument(1)", "")]
    [InlineData("", "IOrderSnsPublisher", "Publish(1).ConfigureAwait(false)", "sns AWS_ENDPOINT_URL Unknown")]
    [InlineData("", "IDsnSource", "Publish(1)", "")]
    public async Task A_client_that_a_missing_package_registers_is_inferred(
        string usings,
        string type,
        string call,
        string expected
    )
    {
        var wait = call.StartsWith("From", StringComparison.Ordinal) ? "" : "await ";
        var model = await ReadAsync(
            usings,
            "services.AddScoped<Desk>();",
            """app.MapGet("/", (Desk desk) => desk.WorkAsync());""",
            $"public class Desk({type} client) {{ public async Task WorkAsync() {{ {wait}client.{call}; }} }}"
        );

        Assert.Equal(expected, Describe(model, "GET /"));
        Assert.All(model.Projects[0].Dependencies, d => Assert.Equal(PremiseBasis.Guessed, d.Evidence[0].Basis));
    }

    [Theory]
    [InlineData("""[Function("Load")]""", """[ServiceBusTrigger("ships", Connection = "Bus")]""", "Load", "serviceBus Bus Hard")]
    [InlineData("", """[QueueTrigger("ships")]""", "Dock.Run", "azureStorage AzureWebJobsStorage Hard")]
    public async Task A_function_requires_the_server_of_its_trigger(string function, string trigger, string name, string expected)
    {
        var code = $"public class Dock {{ {function} public void Run({trigger} string ship) {{ }} }}";

        Assert.Equal(expected, Describe(await ReadAsync("", "", "", code), "consume " + name));
    }

    [Theory]
    [InlineData("", "serviceBus Bus Hard")]
    [InlineData("bus.AddEntityFrameworkOutbox<Fleet>(o => o.UseBusOutbox());", "postgreSql Db Hard, serviceBus Bus Soft")]
    public async Task Publishing_requires_the_broker_unless_an_outbox_stores_the_message(string outbox, string expected)
    {
        var services = $$"""
            services.AddDbContext<Fleet>(o => o.UseNpgsql(settings["Db"]));
            services.AddMassTransit(bus => { {{outbox}} bus.UsingAzureServiceBus((_, o) => o.Host(settings["Bus"])); });
            """;
        var route = """app.MapGet("/", async (IPublishEndpoint bus) => await bus.Publish(1));""";

        Assert.Equal(expected, Describe(await ReadAsync("using MassTransit;", services, route, Context), "GET /"));
    }

    [Theory]
    [InlineData("Sorry", "postgreSql Db Hard")]
    [InlineData("Cached", "postgreSql Db Unknown")]
    public async Task A_page_that_only_apologizes_is_not_a_fallback(string page, string expected)
    {
        var route = $$"""
            app.MapGet("/", async (Fleet fleet) =>
            {
                try { return Results.Ok(await fleet.SaveChangesAsync()); } catch (Exception) { return Results.Redirect("/{{page}}"); }
            });
            """;
        var model = await ReadAsync("", """services.AddDbContext<Fleet>(o => o.UseNpgsql(settings["Db"]));""", route, Context);

        Assert.Equal(expected, Describe(model, "GET /"));
    }

    [Theory]
    [InlineData(".AddContosoHeaders().AddPolicyHandler(Policies.Default)", false)]
    [InlineData(".AddContosoHeaders()", true)]
    public async Task Resilience_after_a_call_into_a_missing_package_counts(string chain, bool isReported)
    {
        var model = await ReadAsync(
            "",
            $"""services.AddHttpClient<Tides>(c => c.BaseAddress = new Uri("http://tides")){chain};""",
            """app.MapGet("/", (Tides tides) => tides.ReadAsync());""",
            """public class Tides(HttpClient client) { public async Task<string> ReadAsync() => await client.GetStringAsync("now"); }"""
        );

        Assert.Equal(isReported, model.Findings.Any(finding => finding.RuleId == "SPOF3001"));
    }

    [Theory]
    [InlineData(".PersistKeysToAzureBlobStorage(args[0])", false)]
    [InlineData("", true)]
    public async Task A_referenced_program_uses_the_key_storage_of_its_host(string storage, bool isReported)
    {
        const string Start =
            """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>""";
        using var repository = new Repository()
            .AddFile("Pages/Pages.csproj", Start + "</Project>")
            .AddFile("Pages/Program.cs", "WebApplication.Create().Run();")
            .AddFile(
                "Pages/Setup.cs",
                "public static class Setup { public static void AddPages(IServiceCollection services) => services.AddRazorPages(); }"
            )
            .AddFile(
                "Host/Host.csproj",
                Start + """<ItemGroup><ProjectReference Include="../Pages/Pages.csproj" /></ItemGroup></Project>"""
            )
            .AddFile(
                "Host/Program.cs",
                $"var builder = WebApplication.CreateBuilder(); builder.Services.AddDataProtection(){storage}; builder.Build().Run();"
            );

        var findings = (await repository.ReadAsync()).Findings;

        Assert.Equal(isReported, findings.Any(f => f.RuleId == "SPOF4004" && f.Evidence[0].At.Path == "Pages/Setup.cs"));
    }
}
