using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Verifies that only single instances that are rarely replicated in practice are reported as notes.</summary>
public sealed class MinorLossTests
{
    private const string Lasting = """await channel.QueueDeclareAsync("due", true, false, false);""";

    [Theory]
    [InlineData(Lasting, "", true)]
    [InlineData("""await channel.QueueDeclareAsync("due", durable: true, autoDelete: false);""", "", false)]
    [InlineData(Lasting, """app.MapGet("/due", () => 1);""", false)]
    public async Task A_worker_whose_queue_buffers_its_messages_is_a_note(string declare, string routes, bool isNote)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("clerk", 1)
            .Deploy("queue", 1, image: "rabbitmq:4")
            .AddUsings("clerk", "RabbitMQ.Client")
            .AddProgram(
                "clerk",
                "builder.Services.AddHostedService<Due>();",
                routes,
                $$"""
                class Due : BackgroundService
                {
                    protected override async Task ExecuteAsync(CancellationToken t)
                    {
                        var channel = await (await new ConnectionFactory { HostName = "queue" }.CreateConnectionAsync()).CreateChannelAsync();
                        {{declare}}
                        await channel.BasicConsumeAsync("due", false, null);
                    }
                }
                """,
                "RabbitMQ.Client"
            )
            .AddObject(
                "v1",
                "Service",
                "open",
                "spec: { type: NodePort, selector: { app: " + (routes == "" ? "desk" : "clerk") + " }, ports: [{ port: 80 }] }"
            );

        var notes = (await system.GetSinglePointsAsync()).ToDictionary(f => f.NodeName, f => f.Level == FindingLevel.Note);
        Assert.Equal((isNote, false), (notes["clerk"], notes["queue"]));
    }

    [Fact]
    public async Task A_worker_that_only_sends_has_no_buffered_work()
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("clock", 1)
            .Deploy("queue", 1, image: "rabbitmq:4")
            .AddUsings("clock", "RabbitMQ.Client")
            .AddFile(
                "clock/Unused.cs",
                """class Unused { Task Take(IChannel channel) => channel.BasicConsumeAsync("due", false, null); }"""
            )
            .AddProgram(
                "clock",
                "builder.Services.AddHostedService<Tick>();",
                "",
                """
                class Tick : BackgroundService
                {
                    protected override Task ExecuteAsync(CancellationToken t) => new ConnectionFactory { HostName = "queue" }.CreateConnectionAsync();
                }
                """,
                "RabbitMQ.Client"
            );

        Assert.Equal(FindingLevel.Warning, (await system.GetSinglePointsAsync()).Single(f => f.NodeName == "clock").Level);
    }

    [Theory]
    [InlineData("pubsub.rabbitmq", ", { name: deletedWhenUnused, value: 'false' }", true)]
    [InlineData("pubsub.rabbitmq", "", false)]
    [InlineData("pubsub.mqtt3", "", false)]
    [InlineData("pubsub.kafka", "", true, "/")]
    [InlineData("pubsub.kafka", "", false, "/loans")]
    public async Task With_Dapr_the_component_determines_whether_messages_are_buffered(
        string type,
        string more,
        bool isNote,
        string? page = null
    )
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .DeployWithDapr("clerk", 1)
            .Deploy("queue", 1, image: "rabbitmq:4")
            .AddObject(
                "dapr.io/v1alpha1",
                "Component",
                "bus",
                $"spec: {{ type: {type}, metadata: [{{ name: host, value: 'amqp://queue' }}{more}] }}"
            )
            .AddProgram(
                "clerk",
                "",
                """app.MapPost("/due", () => 1).WithTopic("bus", "due");"""
                    + (page is null ? "" : $"""app.MapGet("{page}", () => 1);"""),
                "",
                "Dapr.AspNetCore"
            );

        Assert.Equal(isNote, (await system.GetSinglePointsAsync()).Single(f => f.NodeName == "clerk").Level == FindingLevel.Note);
    }

    [Theory]
    [InlineData("status", "HealthChecksUI__HealthChecks__0__Name", true)]
    [InlineData("status", "Title", false)]
    [InlineData("shop", "HealthChecksUI__HealthChecks__0__Name", false)]
    public async Task A_health_check_dashboard_is_an_operations_tool(string name, string variable, bool isNote)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy(name, 1, SmallSystem.FormatVariable(variable, "Desk"))
            .AddProgram(name, "", """app.MapGet("/", () => 1);""")
            .AddObject(
                "v1",
                "Service",
                "open",
                $"spec: {{ type: LoadBalancer, selector: {{ app: {name} }}, ports: [{{ port: 80 }}] }}"
            );

        Assert.Equal(isNote, Assert.Single(await system.GetSinglePointsAsync()).Level == FindingLevel.Note);
    }

    [Theory]
    [InlineData("api.tidetables.io", 7, true)]
    [InlineData("api.tidetables.io", 6, false)]
    [InlineData("api.tidetables.io", 0, false)]
    [InlineData("api.stripe.com", 19, false)]
    public async Task A_third_party_that_one_route_in_eight_requires_is_a_note(string host, int otherRoutes, bool isNote)
    {
        var routes = string.Concat(Enumerable.Range(0, otherRoutes).Select(n => $"""app.MapGet("/page{n}", () => 1);"""));
        var call = $"""app.MapGet("/rare", () => new HttpClient().GetStringAsync("https://{host}/"));""";
        var system = new SmallSystem().Deploy("desk", 2).AddProgram("desk", "", routes + call);

        Assert.Equal(isNote, Assert.Single(await system.GetSinglePointsAsync()).Level == FindingLevel.Note);
    }

    [Theory]
    [InlineData("mailhog/mailhog", "a test mail server")]
    [InlineData("boky/postfix", "only scheduled jobs require it")]
    public async Task A_mail_server_that_only_a_job_requires_is_a_note(string image, string reason)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("mail", 1, image: image)
            .AddProgram(
                "desk",
                "",
                """app.MapGet("/", () => 1);""",
                """
                class Due : Quartz.IJob { public Task Execute(Quartz.IJobExecutionContext c) => new System.Net.Mail.SmtpClient("mail").SendMailAsync(new()); }
                """,
                "Quartz@3.15.1"
            );

        var finding = Assert.Single(await system.GetSinglePointsAsync());
        Assert.Equal(FindingLevel.Note, finding.Level);
        Assert.Contains(reason, string.Join("; ", finding.LevelReasons), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("tides.seacharts.io", "throw;", FindingLevel.Warning)]
    [InlineData("tides.seacharts.io", "return string.Empty;", FindingLevel.Note)]
    [InlineData("tides.azurewebsites.net", "return string.Empty;", FindingLevel.Note)]
    public async Task A_hard_coded_host_is_a_warning_unless_its_calls_have_a_fallback(
        string host,
        string handler,
        FindingLevel level
    )
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .AddProgram(
                "desk",
                "",
                $$"""
                app.MapGet("/", async () =>
                {
                    try { return await new HttpClient().GetStringAsync("https://{{host}}/today"); }
                    catch { {{handler}} }
                });
                """
            );
        Assert.Equal(level, (await system.GetFindingAsync("SPOF1001"))?.Level);
    }
}
