using Spof.Code.Tests.Harness;
using Spof.Model;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>A library can defer a dependency, spread it over several servers, or need it only in a new instance.</summary>
public sealed class LibraryBehaviorTests
{
    private const string Context = """services.AddDbContext<Fleet>(o => o.UseNpgsql(settings["Db"]));""";

    private static async Task<CodeProject> ReadAsync(
        string package,
        string usings,
        string services,
        string handler,
        string types = ""
    )
    {
        string[] packages = [package, "Npgsql.EntityFrameworkCore.PostgreSQL", "StackExchange.Redis"];
        var references = string.Concat(
            packages.Distinct().Select(id => $"""<PackageReference Include="{id}" Version="1.0.0" />""")
        );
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
                using Microsoft.EntityFrameworkCore; using StackExchange.Redis; {usings}
                var builder = WebApplication.CreateBuilder(args);
                var (services, settings) = (builder.Services, builder.Configuration);
                {services}
                var app = builder.Build();
                app.MapGet("/", {handler});
                app.Run();
                public record Docked;
                public class Fleet(DbContextOptions<Fleet> options) : DbContext(options);
                {types}
                """
            );
        return Assert.Single((await repository.ReadAsync()).Projects);
    }

    /// <summary>Returns the strongest impact of a configured server on an entry point; null if there is none.</summary>
    private static DependencyStrength? FindImpact(CodeProject project, string key, string entry = "GET /")
    {
        var ids = project.Dependencies.Where(dependency => dependency.Address.Key == key).Select(dependency => dependency.Id);
        return project
            .Entries.Single(e => e.Name == entry)
            .Needs.Where(n => ids.Contains(n.Dependency))
            .Max(n => (DependencyStrength?)n.Level);
    }

    [Theory]
    [InlineData("IPublishEndpoint", DependencyStrength.Soft)]
    [InlineData("IBus", DependencyStrength.Hard)]
    public async Task Only_a_call_that_bypasses_the_outbox_requires_the_broker(string sender, DependencyStrength expected)
    {
        const string Bus = """
            services.AddMassTransit(bus =>
            {
                bus.AddEntityFrameworkOutbox<Fleet>(o => o.UseBusOutbox());
                bus.UsingRabbitMq((_, rabbit) => rabbit.Host(settings["Mq"]));
            });
            """;
        var project = await ReadAsync(
            "MassTransit.RabbitMQ",
            "using MassTransit;",
            Context + Bus,
            $"async ({sender} bus) => await bus.Publish(new Docked())"
        );

        Assert.Equal(expected, FindImpact(project, "Mq"));
    }

    [Theory]
    [InlineData("", DependencyStrength.Hard)]
    [InlineData("o.Policies.UseDurableOutboxOnAllSendingEndpoints();", DependencyStrength.Soft)]
    [InlineData("""o.PublishMessage<Docked>().ToRabbitQueue("ships").UseDurableOutbox();""", DependencyStrength.Soft)]
    [InlineData("""o.PublishMessage<Fleet>().ToRabbitQueue("ships").UseDurableOutbox();""", DependencyStrength.Hard)]
    public async Task A_sender_that_would_lose_its_message_requires_the_broker(string outbox, DependencyStrength expected)
    {
        var project = await ReadAsync(
            "WolverineFx.RabbitMQ",
            "using Wolverine; using Wolverine.RabbitMQ;",
            $$"""builder.Host.UseWolverine(o => { o.UseRabbitMq(c => c.HostName = settings["Mq"]); {{outbox}} });""",
            "async (IMessageBus bus) => await bus.PublishAsync(new Docked())"
        );

        Assert.Equal(expected, FindImpact(project, "Mq"));
    }

    [Theory]
    [InlineData("public Task Handle(Docked message, Fleet fleet)", DependencyStrength.Hard)]
    [InlineData("public static Task Handle(Docked message, Fleet fleet)", DependencyStrength.Hard)]
    [InlineData("private Task Handle(Docked message, Fleet fleet)", null)]
    [InlineData("public Task Handle(Departed message, Fleet fleet)", null)]
    public async Task An_invoked_message_requires_what_its_public_handlers_require(string method, DependencyStrength? expected)
    {
        var project = await ReadAsync(
            "WolverineFx.RabbitMQ",
            "using Wolverine;",
            Context + "builder.Host.UseWolverine(o => { });",
            "async (IMessageBus bus) => await bus.InvokeAsync(new Docked())",
            $$"""
            public record Departed;
            public class LogHandler
            {
                public void Handle(Docked message) => Console.WriteLine("Docked");
            }
            public class FleetHandler
            {
                {{method}} => fleet.SaveChangesAsync();
            }
            """
        );

        Assert.Equal(expected, FindImpact(project, "Db"));
    }

    [Theory]
    [InlineData("[a, b, c]", "A B C")]
    [InlineData("new List<RedLockMultiplexer> { a, b }", "A B")]
    public async Task A_lock_requires_a_majority_of_its_servers(string servers, string expected)
    {
        var project = await ReadAsync(
            "RedLock.net",
            "using RedLockNet; using RedLockNet.SERedis;",
            $"""
            var a = ConnectionMultiplexer.Connect(settings["A"]);
            var b = ConnectionMultiplexer.Connect(settings["B"]);
            var c = ConnectionMultiplexer.Connect(settings["C"]);
            services.AddSingleton<IDistributedLockFactory>(RedLockFactory.Create({servers}));
            """,
            """async (IDistributedLockFactory locks) => (await locks.CreateLockAsync("a", default)).IsAcquired ? Results.Ok() : Results.StatusCode(503)"""
        );

        var client = Assert.Single(project.Dependencies, dependency => dependency.MajorityOf is not null);
        Assert.Equal(expected, string.Join(' ', client.MajorityOf!.Value.Select(address => address.Key)));
    }

    [Theory]
    [InlineData("true", DependencyStrength.Start)]
    [InlineData("false", null)]
    public async Task A_flag_client_requires_its_server_only_if_it_waits_for_the_first_fetch(
        string waits,
        DependencyStrength? expected
    )
    {
        var project = await ReadAsync(
            "Unleash.Client",
            "using Unleash; using Unleash.ClientFactory;",
            $$"""services.AddSingleton<IUnleash>(_ => new UnleashClientFactory().CreateClient(new UnleashSettings { UnleashApi = new Uri(settings["Flags"]) }, {{waits}}));""",
            """(IUnleash flags) => flags.IsEnabled("a")"""
        );

        Assert.Equal(expected, FindImpact(project, "Flags"));
    }

    [Theory]
    [InlineData("""(IDataProtectionProvider keys) => keys.CreateProtector("a").Protect("b")""", DependencyStrength.Start)]
    [InlineData("() => 1", null)]
    public async Task A_route_that_uses_the_key_ring_requires_its_store_at_first_use(string handler, DependencyStrength? expected)
    {
        var project = await ReadAsync(
            "StackExchange.Redis",
            "using Microsoft.AspNetCore.DataProtection;",
            Context + "services.AddDataProtection().PersistKeysToDbContext<Fleet>();",
            handler
        );

        Assert.Equal(expected, FindImpact(project, "Db"));
    }

    [Fact]
    public async Task Only_startup_requires_the_membership_store()
    {
        var project = await ReadAsync(
            "Microsoft.Orleans.Server",
            "",
            """builder.UseOrleans(silo => silo.UseAdoNetClustering(o => o.ConnectionString = settings["Members"]));""",
            "() => 1"
        );

        Assert.Equal(DependencyStrength.Hard, FindImpact(project, "Members", "start-up"));
        Assert.Null(FindImpact(project, "Members"));
    }
}
