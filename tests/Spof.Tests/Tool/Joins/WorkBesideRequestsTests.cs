using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests consumers and jobs in a program that also serves requests.</summary>
public sealed class WorkBesideRequestsTests
{
    private const string Ask = """Npgsql.NpgsqlDataSource.Create("Host=pg").OpenConnection()""";
    private const string Bus =
        """builder.Services.AddMassTransit(b => { b.AddConsumer<Due>(); b.UsingRabbitMq((_, r) => r.Host("queue")); });""";
    private const string Consumer =
        "class Due : IConsumer<string> { public Task Consume(ConsumeContext<string> c) => Task.CompletedTask; }";
    private const string Hosted = "builder.Services.AddHostedService<Due>();";
    private const string Loop =
        "class Due : BackgroundService { protected override async Task ExecuteAsync(CancellationToken t) { ";
    private const string Channel =
        """var channel = await (await new ConnectionFactory { HostName = "queue" }.CreateConnectionAsync()).CreateChannelAsync(); """;

    [Theory]
    [InlineData(Bus, Ask, Consumer, "pg: desk 1; queue: desk (consume Due) 2")]
    [InlineData(
        "",
        "1",
        "class Due : Quartz.IJob { public async Task Execute(Quartz.IJobExecutionContext c) => " + Ask + "; }",
        "pg: desk (job Due) 2"
    )]
    [InlineData(
        Hosted,
        "1",
        Loop + Channel + """await channel.BasicConsumeAsync("due", true, null); } }""",
        "queue: desk (background Due) 2"
    )]
    [InlineData(Hosted, "1", Loop + Channel + """await channel.QueueDeclareAsync("due"); } }""", "")]
    public async Task Background_work_and_routes_each_fail_only_with_their_own_dependencies(
        string setup,
        string answer,
        string types,
        string stops
    )
    {
        var scan = await new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("pg", 1, image: "postgres:17")
            .Deploy("queue", 1, image: "rabbitmq:4")
            .AddUsings("desk", "MassTransit", "RabbitMQ.Client")
            .AddProgram(
                "desk",
                setup,
                $"""app.MapGet("/", () => {answer});""",
                types,
                "MassTransit.RabbitMQ",
                "RabbitMQ.Client",
                "Npgsql",
                "Quartz@3.15.1"
            )
            .ScanAsync();

        Assert.Equal(
            stops,
            string.Join(
                "; ",
                from finding in scan.Findings
                where
                    finding is { RuleId: "SPOF7001", Verdict: OutageCertainty.Certain }
                    && finding.Modes.Contains(OperationMode.Write)
                from entry in scan.System.Targets[0].EntryPoints
                where finding.Stops.Contains(entry.Id)
                orderby finding.NodeName
                select $"{finding.NodeName}: {entry.Describe()} {entry.Tier}"
            )
        );
    }

    [Theory]
    [InlineData("Microsoft.NET.Sdk.Worker", "Host.CreateApplicationBuilder().Build().Run();", "")]
    [InlineData("Microsoft.NET.Sdk", "System.Console.ReadLine();", "")]
    [InlineData("Microsoft.NET.Sdk", "WebApplication.Create().Run();", "GET /loans")]
    public async Task A_program_serves_the_controllers_of_a_referenced_program_only_if_it_has_its_own_server(
        string sdk,
        string start,
        string routes
    )
    {
        var scan = await new SmallSystem()
            .AddUsings("desk", "Microsoft.AspNetCore.Mvc")
            .AddProgram(
                "desk",
                "",
                """app.MapGet("/hours", () => 1);""",
                """public class LoansController : ControllerBase { [HttpGet("/loans")] public int Get() => 1; }"""
            )
            .AddFile("night/Program.cs", start)
            .AddFile(
                "night/night.csproj",
                $"""
                <Project Sdk="{sdk}">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework><OutputType>Exe</OutputType></PropertyGroup>
                  <ItemGroup><ProjectReference Include="../desk/desk.csproj" /></ItemGroup>
                </Project>
                """
            )
            .ScanAsync();
        Assert.Equal(
            routes,
            string.Join(
                ", ",
                scan.System.Projects.Single(p => p.AssemblyName == "night")
                    .Entries.Where(e => e.Kind == EntryKind.Route)
                    .Select(e => e.Name)
            )
        );
    }
}
