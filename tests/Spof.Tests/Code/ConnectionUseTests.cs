using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>Tests that a connection is a hard dependency if an entry point uses it, and has an unknown strength otherwise.</summary>
public sealed class ConnectionUseTests
{
    private const string Properties =
        "<PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup>";

    private const string Packages = """
        <ItemGroup><PackageReference Include="MongoDB.Driver" Version="3.5.0" /><PackageReference Include="Confluent.Kafka" Version="2.12.0" />
        <PackageReference Include="Npgsql.EntityFrameworkCore.PostgreSQL" Version="10.0.0" /><PackageReference Include="StackExchange.Redis" Version="2.9.0" />
        <Using Include="MongoDB.Driver" /><Using Include="Confluent.Kafka" /><Using Include="StackExchange.Redis" /><Using Include="Microsoft.EntityFrameworkCore" />
        <Using Include="Microsoft.Extensions.DependencyInjection" /></ItemGroup>
        """;

    private const string Web = $"""<Project Sdk="Microsoft.NET.Sdk.Web">{Properties}{Packages}</Project>""";

    private const string Library =
        $"""<Project Sdk="Microsoft.NET.Sdk">{Properties}{Packages}<ItemGroup><FrameworkReference Include="Microsoft.AspNetCore.App" /></ItemGroup></Project>""";

    private static string CreateProgram(string setup, string endpoint = "") =>
        $"""
            var builder = WebApplication.CreateBuilder(args);
            var services = builder.Services;
            {setup}
            var app = builder.Build();
            {endpoint}
            app.Run();
            """;

    private static async Task<CodeDependency> Read(string program, string more = "")
    {
        using var repository = new Repository()
            .AddFile("Shop.csproj", Web)
            .AddFile("Program.cs", program)
            .AddFile("More.cs", more);
        var model = await repository.ReadAsync();
        Assert.Equal(model.Projects[0].Load.Candidates, model.Projects[0].Load.Bound);
        return model.ResolveDependencies()[0];
    }

    private static string? GetUnknownReason(CodeDependency dependency) =>
        dependency.Unknowns.SingleOrDefault(u => u.What == "strength")?.Reason;

    private const string Mongo = "services.AddSingleton<IMongoClient>(_ => new MongoClient(\"mongodb://mongo\"));";

    private const string Producer =
        "services.AddSingleton(new ProducerBuilder<string, string>(new ProducerConfig { BootstrapServers = \"kafka:9092\" }).Build());";

    private const string Database = "services.AddDbContext<ShopContext>(o => o.UseNpgsql(\"Host=db\"));";

    private const string Context = "public class ShopContext(DbContextOptions<ShopContext> options) : DbContext(options);";

    [Theory]
    [InlineData(Mongo, "")]
    [InlineData(Producer, "")]
    [InlineData(Database, "")]
    [InlineData("var client = new MongoClient(\"mongodb://mongo\"); services.AddSingleton<IMongoClient>(client);", "")]
    [InlineData("services.AddScoped(_ => new MongoClient(\"mongodb://mongo\").GetDatabase(\"shop\"));", "")]
    [InlineData(
        "services.AddSingleton<IMongoClient>(_ => Make()); static MongoClient Make() { return new MongoClient(\"mongodb://mongo\"); }",
        ""
    )]
    [InlineData("services.AddSingleton<IConnectionMultiplexer>(_ => ConnectionMultiplexer.Connect(\"redis\"));", "")]
    [InlineData("var client = new MongoClient(\"mongodb://mongo\"); Console.WriteLine(client.ToString());", "")]
    [InlineData("var client = new MongoClient(\"mongodb://mongo\");", "app.MapGet(\"/\", () => client.ToString());")]
    [InlineData(
        "var config = new ProducerConfig { BootstrapServers = \"kafka:9092\" }; config.Acks = Acks.All; services.AddSingleton(_ => new ProducerBuilder<string, string>(config).Build());",
        ""
    )]
    public async Task A_connection_that_is_only_registered_is_not_a_hard_dependency(string setup, string endpoint)
    {
        var dependency = await Read(CreateProgram(setup, endpoint), Context);
        Assert.Equal(
            (DependencyStrength.Unknown, CodeDependency.UnreachedReason),
            (dependency.Strength, GetUnknownReason(dependency))
        );
    }

    [Theory]
    [InlineData(
        Mongo,
        "app.MapGet(\"/\", (IMongoClient c) => c.GetDatabase(\"shop\").GetCollection<string>(\"a\").CountDocuments(_ => true));",
        ""
    )]
    [InlineData(
        Producer,
        "app.MapPost(\"/\", ([Microsoft.AspNetCore.Mvc.FromServices] IProducer<string, string> p) => p.ProduceAsync(\"t\", new Message<string, string>()));",
        ""
    )]
    [InlineData(
        Database,
        "app.MapPost(\"/\", (ShopContext db) => new Orders(db).Save());",
        "class Repository<T>(T db) where T : DbContext { public int Save() => db.SaveChanges(); } class Orders(ShopContext db) : Repository<ShopContext>(db);"
    )]
    [InlineData(
        "services.AddDbContext<DbContext, ShopContext>(o => o.UseNpgsql(\"Host=db\"));",
        "app.MapPost(\"/\", (DbContext db) => db.SaveChanges());",
        ""
    )]
    [InlineData(
        Database + " services.AddScoped<DbContext>(p => p.GetRequiredService<ShopContext>());",
        "app.MapPost(\"/\", (DbContext db) => db.SaveChanges());",
        ""
    )]
    [InlineData(
        "services.AddSingleton(new Orders(new MongoClient(\"mongodb://mongo\")));",
        "app.MapGet(\"/\", (Orders o) => o.Count());",
        "class Orders(IMongoClient client) { public long Count() => client.GetDatabase(\"a\").GetCollection<string>(\"a\").CountDocuments(_ => true); }"
    )]
    [InlineData(
        "services.AddSingleton<IOrders>(_ => new Orders(new MongoClient(\"mongodb://mongo\")));",
        "app.MapGet(\"/\", (IOrders o) => o.Count());",
        "interface IOrders { long Count(); } class Orders(IMongoClient client) : IOrders { public long Count() => client.GetDatabase(\"a\").GetCollection<string>(\"a\").CountDocuments(_ => true); }"
    )]
    [InlineData(
        "var client = new MongoClient(\"mongodb://mongo\");",
        "app.MapGet(\"/\", () => client.GetDatabase(\"shop\").GetCollection<string>(\"a\").CountDocuments(_ => true));",
        ""
    )]
    [InlineData(
        "services.AddSingleton<Orders>();",
        "app.MapGet(\"/\", (Orders o) => o.Count());",
        "class Orders { private readonly IMongoCollection<string> _all = new MongoClient(\"mongodb://mongo\").GetDatabase(\"a\").GetCollection<string>(\"a\"); public long Count() => _all.CountDocuments(_ => true); }"
    )]
    [InlineData(
        "services.AddHostedService<Reader>();",
        "",
        """
            class Reader : BackgroundService
            {
                protected override Task ExecuteAsync(CancellationToken token)
                {
                    var config = new ConsumerConfig { BootstrapServers = "kafka:9092" };
                    using var consumer = new ConsumerBuilder<string, string>(config).Build();
                    consumer.Subscribe("orders");
                    consumer.Consume(token);
                    return Task.CompletedTask;
                }
            }
            """
    )]
    public async Task A_connection_that_an_entry_point_uses_is_a_hard_dependency(string setup, string endpoint, string more)
    {
        var dependency = await Read(CreateProgram(setup, endpoint), more + Context);
        Assert.Equal(DependencyStrength.Hard, dependency.Strength);
    }

    [Fact]
    public async Task A_client_created_in_an_unused_class_is_not_a_hard_dependency() =>
        Assert.Equal(
            CodeDependency.UnreachedReason,
            GetUnknownReason(
                await Read(
                    CreateProgram(""),
                    "class Dead { private readonly MongoClient _client = new(\"mongodb://mongo\"); public object Get() => _client.GetDatabase(\"a\"); }"
                )
            )
        );

    [Theory]
    [InlineData("client.GetDatabase(\"a\").GetCollection<string>(\"a\").CountDocuments(_ => true)", null)]
    [InlineData("0", CodeDependency.UnreachedReason)]
    public async Task A_use_in_another_project_of_the_process_counts(string count, string? doubt)
    {
        using var repository = new Repository()
            .AddFile("Platform/Platform.csproj", Library)
            .AddFile(
                "Platform/Setup.cs",
                "public static class Setup { public static void AddStore(this IServiceCollection services) => " + Mongo + " }"
            )
            .AddFile("Orders/Orders.csproj", Library)
            .AddFile("Orders/Orders.cs", $"public class Orders(IMongoClient client) {{ public long Count() => {count}; }}")
            .AddFile("Other/Other.csproj", Web)
            .AddFile("Other/Program.cs", CreateProgram("", "app.MapGet(\"/\", (IMongoClient c) => c.ToString());"))
            .AddFile(
                "Shop/Shop.csproj",
                Web.Replace(
                    "</Project>",
                    """<ItemGroup><ProjectReference Include="..\Platform\Platform.csproj" /><ProjectReference Include="..\Orders\Orders.csproj" /></ItemGroup></Project>""",
                    StringComparison.Ordinal
                )
            )
            .AddFile(
                "Shop/Program.cs",
                CreateProgram("services.AddStore();", "app.MapGet(\"/\", (IMongoClient c) => new Orders(c).Count());")
            );
        var dependency = Assert.Single((await repository.ReadAsync()).ResolveDependencies("code:Shop"));
        Assert.Equal(("code:Shop/MongoDb", doubt), (dependency.Id, GetUnknownReason(dependency)));
    }

    [Theory]
    [InlineData("", DependencyStrength.Unknown)]
    [InlineData("app.MapGet(\"/\", (IMongoDatabase d) => d.DropCollection(\"a\"));", DependencyStrength.Hard)]
    public async Task An_unused_registration_that_does_not_bind_is_not_a_hard_dependency(
        string endpoint,
        DependencyStrength strength
    )
    {
        using var repository = new Repository()
            .AddFile(
                "Shop.csproj",
                Web.Replace(
                    "</Project>",
                    "<ItemGroup><PackageReference Include=\"Aspire.MongoDB.Driver\" Version=\"9.1.0\" /></ItemGroup></Project>",
                    StringComparison.Ordinal
                )
            )
            .AddFile("Program.cs", CreateProgram("builder.AddMongoDBClient(\"reviews\");", endpoint));
        var dependency = Assert.Single((await repository.ReadAsync()).ResolveDependencies());
        Assert.Equal(strength == DependencyStrength.Unknown, GetUnknownReason(dependency) is not null);
    }

    [Fact]
    public async Task A_connection_opened_at_startup_is_a_startup_dependency_even_if_unused_later()
    {
        using var repository = new Repository()
            .AddFile("Shop.csproj", Web)
            .AddFile(
                "Program.cs",
                CreateProgram(
                    "services.AddSingleton<IConnectionMultiplexer>(ConnectionMultiplexer.Connect(\"redis\"));",
                    "app.MapGet(\"/\", () => 1);"
                )
            );
        var dependencies = (await repository.ReadAsync()).ResolveDependencies();
        Assert.Equal(
            [(UsagePhases.Startup, DependencyStrength.Hard), (UsagePhases.Request, DependencyStrength.Unknown)],
            dependencies.OrderBy(d => d.Phase).Select(d => (d.Phase, d.Strength))
        );
    }

    [Theory]
    [InlineData("https://api.other.com/v1", CodeDependency.UnreachedReason)]
    [InlineData("https://api.stripe.com/v2", null)]
    [InlineData("v1", null)]
    public async Task The_base_address_of_a_client_whose_calls_all_go_elsewhere_has_an_unknown_strength(
        string called,
        string? doubt
    )
    {
        using var repository = new Repository()
            .AddFile("Shop.csproj", Web)
            .AddFile(
                "Program.cs",
                CreateProgram(
                    "services.AddHttpClient(\"stripe\", c => c.BaseAddress = new Uri(\"https://api.stripe.com\"));",
                    $"app.MapGet(\"/\", (IHttpClientFactory f) => f.CreateClient(\"stripe\").GetStringAsync(\"{called}\"));"
                )
            );
        var own = Assert.Single((await repository.ReadAsync()).ResolveDependencies(), d =>
            d.Address.Endpoints is [{ Host: "api.stripe.com" }]
        );
        Assert.Equal(
            (doubt is null ? DependencyStrength.Hard : DependencyStrength.Unknown, doubt),
            (own.Strength, GetUnknownReason(own))
        );
    }
}
