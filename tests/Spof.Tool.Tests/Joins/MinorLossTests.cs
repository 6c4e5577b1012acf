using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Single instances that hardly anybody would double are notes; their neighbours are not.</summary>
public sealed class MinorLossTests
{
    private const string Lasting = """await channel.QueueDeclareAsync("due", true, false, false);""";

    [Theory]
    [InlineData(Lasting, "", true)]
    [InlineData("""await channel.QueueDeclareAsync("due", durable: true, autoDelete: false);""", "", false)]
    [InlineData(Lasting, """app.MapGet("/due", () => 1);""", false)]
    public async Task A_worker_whose_queue_waits_for_it_is_a_note(string declare, string routes, bool isNote)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("clerk", 1)
            .Deploy("queue", 1, image: "rabbitmq:4")
            .Imports("clerk", "RabbitMQ.Client")
            .Program(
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
            .Object(
                "v1",
                "Service",
                "open",
                "spec: { type: NodePort, selector: { app: " + (routes == "" ? "desk" : "clerk") + " }, ports: [{ port: 80 }] }"
            );

        var notes = (await system.SinglePointsAsync()).ToDictionary(f => f.NodeName, f => f.Level == FindingLevel.Note);
        Assert.Equal((isNote, false), (notes["clerk"], notes["queue"]));
    }

    [Fact]
    public async Task A_worker_that_only_sends_has_no_work_that_waits()
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("clock", 1)
            .Deploy("queue", 1, image: "rabbitmq:4")
            .Imports("clock", "RabbitMQ.Client")
            .File(
                "clock/Unused.cs",
                """class Unused { Task Take(IChannel channel) => channel.BasicConsumeAsync("due", false, null); }"""
            )
            .Program(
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

        Assert.Equal(FindingLevel.Warning, (await system.SinglePointsAsync()).Single(f => f.NodeName == "clock").Level);
    }

    [Theory]
    [InlineData("pubsub.rabbitmq", ", { name: deletedWhenUnused, value: 'false' }", true)]
    [InlineData("pubsub.rabbitmq", "", false)]
    [InlineData("pubsub.mqtt3", "", false)]
    [InlineData("pubsub.kafka", "", true, "/")]
    [InlineData("pubsub.kafka", "", false, "/loans")]
    public async Task With_Dapr_the_component_decides_whether_messages_wait(
        string type,
        string more,
        bool isNote,
        string? page = null
    )
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Dapr("clerk", 1)
            .Deploy("queue", 1, image: "rabbitmq:4")
            .Object(
                "dapr.io/v1alpha1",
                "Component",
                "bus",
                $"spec: {{ type: {type}, metadata: [{{ name: host, value: 'amqp://queue' }}{more}] }}"
            )
            .Program(
                "clerk",
                "",
                """app.MapPost("/due", () => 1).WithTopic("bus", "due");"""
                    + (page is null ? "" : $"""app.MapGet("{page}", () => 1);"""),
                "",
                "Dapr.AspNetCore"
            );

        Assert.Equal(isNote, (await system.SinglePointsAsync()).Single(f => f.NodeName == "clerk").Level == FindingLevel.Note);
    }

    [Theory]
    [InlineData("status", "HealthChecksUI__HealthChecks__0__Name", true)]
    [InlineData("status", "Title", false)]
    [InlineData("shop", "HealthChecksUI__HealthChecks__0__Name", false)]
    public async Task The_page_of_health_checks_is_a_tool_of_operators(string name, string variable, bool isNote)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy(name, 1, SmallSystem.Variable(variable, "Desk"))
            .Program(name, "", """app.MapGet("/", () => 1);""")
            .Object(
                "v1",
                "Service",
                "open",
                $"spec: {{ type: LoadBalancer, selector: {{ app: {name} }}, ports: [{{ port: 80 }}] }}"
            );

        Assert.Equal(isNote, Assert.Single(await system.SinglePointsAsync()).Level == FindingLevel.Note);
    }

    [Theory]
    [InlineData("mailhog/mailhog", true)]
    [InlineData("boky/postfix", false)]
    public async Task A_test_mail_server_behind_a_job_is_a_note(string image, bool isNote)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2)
            .Deploy("mail", 1, image: image)
            .Program(
                "desk",
                "",
                """app.MapGet("/", () => 1);""",
                """
                class Due : Quartz.IJob { public Task Execute(Quartz.IJobExecutionContext c) => new System.Net.Mail.SmtpClient("mail").SendMailAsync(new()); }
                """,
                "Quartz"
            );

        Assert.Equal(isNote, Assert.Single(await system.SinglePointsAsync()).Level == FindingLevel.Note);
    }
}
