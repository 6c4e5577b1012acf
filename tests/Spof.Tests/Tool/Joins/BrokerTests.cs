using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

/// <summary>Tests queues and topics, the nodes that host them, and their producers.</summary>
public sealed class BrokerTests
{
    private const string Quorum = """new Dictionary<string, object?> { ["x-queue-type"] = "quorum" }""";

    private static SmallSystem CreateProducer(string broker) =>
        new SmallSystem()
            .AddUsings("desk", "Confluent.Kafka")
            .Deploy("desk", 2, FormatVariable("Kafka", broker + ":9092"))
            .AddProgram(
                "desk",
                """builder.Services.AddSingleton(new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = builder.Configuration["Kafka"] }).Build());""",
                """app.MapPost("/", (IProducer<Null, string> producer) => producer.ProduceAsync("returns", new() { Value = "one" }));""",
                "",
                "Confluent.Kafka"
            );

    private static string FormatNames(IEnumerable<Finding> findings) => string.Join(", ", findings.Select(f => f.NodeName));

    [Theory]
    [InlineData("null", "replicas: 3", "returns on post")]
    [InlineData(Quorum, "replicas: 3", "")]
    [InlineData("null", "replicas: 3, rabbitmq: { additionalConfig: 'default_queue_type = quorum' }", "")]
    [InlineData(
        """new Dictionary<string, object?> { ["x-queue-type"] = "classic" }""",
        "replicas: 3, rabbitmq: { additionalConfig: 'default_queue_type = quorum' }",
        "returns on post"
    )]
    [InlineData("null", "replicas: 1", "post")]
    public async Task A_classic_queue_fails_with_its_node(string arguments, string cluster, string points)
    {
        var system = new SmallSystem()
            .AddUsings("desk", "RabbitMQ.Client")
            .Deploy("desk", 2, FormatVariable("Post", "post"))
            .AddObject("rabbitmq.com/v1beta1", "RabbitmqCluster", "post", $"spec: {{ {cluster} }}")
            .AddProgram(
                "desk",
                "",
                $$"""
                app.MapPost("/", async (IConfiguration settings) =>
                {
                    const string Queue = "returns";
                    var connection = await new ConnectionFactory { HostName = settings["Post"]! }.CreateConnectionAsync();
                    var channel = await connection.CreateChannelAsync();
                    await channel.QueueDeclareAsync(Queue, true, false, false, {{arguments}});
                    await channel.BasicPublishAsync(string.Empty, Queue, new byte[1]);
                });
                """,
                "",
                "RabbitMQ.Client"
            );
        Assert.Equal(points, FormatNames(await system.GetSinglePointsAsync()));
    }

    [Theory]
    [InlineData("returns", "replicas: 1", "", "returns on log")]
    [InlineData("returns", "replicas: 2", "min.insync.replicas: 2", "returns on log")]
    [InlineData("returns", "replicas: 3, config: { min.insync.replicas: 3 }", "min.insync.replicas: 2", "returns on log")]
    [InlineData("returns", "replicas: 3", "min.insync.replicas: 2, default.replication.factor: 1", "")]
    [InlineData("others", "replicas: 1", "offsets.topic.replication.factor: 1", "")]
    public async Task The_replication_factor_and_minimum_in_sync_replicas_determine_whether_a_topic_survives(
        string name,
        string topic,
        string defaults,
        string points
    )
    {
        var system = CreateProducer("log-kafka-bootstrap")
            .AddObject(
                "kafka.strimzi.io/v1beta2",
                "Kafka",
                "log",
                $"spec: {{ kafka: {{ replicas: 3, config: {{ {defaults} }} }} }}"
            )
            .AddObject("kafka.strimzi.io/v1beta2", "KafkaTopic", name, $"spec: {{ {topic} }}", "strimzi.io/cluster: log");
        Assert.Equal(points, FormatNames(await system.GetSinglePointsAsync()));
    }

    [Theory]
    [InlineData("DEFAULT_REPLICATION_FACTOR", "1", "returns on k")]
    [InlineData("DEFAULT_REPLICATION_FACTOR", "3", "")]
    [InlineData("AUTO_CREATE_TOPICS_ENABLE", "true", "returns on k")]
    [InlineData("AUTO_CREATE_TOPICS_ENABLE", "false", "")]
    public async Task An_undeclared_topic_uses_the_defaults_of_the_containerized_brokers(
        string setting,
        string value,
        string points
    )
    {
        var variables =
            $"env: [{{ name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '1@k1:9093,2@k2:9093,3@k3:9093' }}, {{ name: KAFKA_{setting}, value: '{value}' }}]";
        var found = await new[] { "k1", "k2", "k3" }
            .Aggregate(CreateProducer("k1:9092,k2"), (s, name) => s.Deploy(name, 1, variables, image: "apache/kafka:4"))
            .GetSinglePointsAsync();
        Assert.Equal(points, FormatNames(found));
        Assert.All(found, f => Assert.Equal(FindingLevel.Warning, f.Level));
    }

    [Theory]
    [InlineData("""consumer.Subscribe("returns");""", true)]
    [InlineData("""consumer.Subscribe(settings["Topic"]);""", true)]
    [InlineData("""consumer.Subscribe("fines");""", false)]
    [InlineData("""consumer.Subscribe("returns"); consumer.Subscribe(settings["More"]);""", false)]
    public async Task A_consumer_fails_with_the_only_producer_of_all_its_messages(string subscription, bool stops)
    {
        var system = CreateProducer("log")
            .Deploy("desk", 1, FormatVariable("Kafka", "log:9092"))
            .Deploy("log", 1, image: "apache/kafka:4")
            .AddFile("shelver/appsettings.json", """{ "Topic": "returns" }""")
            .Deploy("shelver", 2, FormatVariable("Kafka", "log:9092"))
            .AddUsings("shelver", "Confluent.Kafka")
            .AddProgram(
                "shelver",
                "builder.Services.AddHostedService<Shelver>();",
                "",
                $$"""
                class Shelver(IConfiguration settings) : BackgroundService
                {
                    protected override Task ExecuteAsync(CancellationToken stop)
                    {
                        var consumer = new ConsumerBuilder<Null, string>(new ConsumerConfig { BootstrapServers = settings["Kafka"] }).Build();
                        {{subscription}}
                        while (true) consumer.Consume(stop);
                    }
                }
                """,
                "Confluent.Kafka"
            );
        Assert.Equal(
            stops,
            Assert.Single(await system.GetSinglePointsAsync(), f => f.NodeName == "desk").Stops.Contains("code:shelver")
        );
    }

    [Theory]
    [InlineData("", "a queue on post")]
    [InlineData("queue.SetQuorumQueue();", null)]
    public async Task Queues_without_a_declared_type_are_not_reported_as_surviving(string setting, string? doubted)
    {
        var system = new SmallSystem()
            .AddUsings("desk", "MassTransit")
            .Deploy("desk", 2, FormatVariable("Post", "amqp://post"))
            .AddObject("rabbitmq.com/v1beta1", "RabbitmqCluster", "post", "spec: { replicas: 3 }")
            .AddProgram(
                "desk",
                $$"""
                builder.Services.AddMassTransit(bus => bus.UsingRabbitMq((_, rabbit) =>
                {
                    rabbit.Host(new Uri(builder.Configuration["Post"]!));
                    rabbit.ReceiveEndpoint("returns", queue => { {{setting}} });
                }));
                """,
                """app.MapPost("/", (IPublishEndpoint bus) => bus.Publish(new Returned()));""",
                "record Returned;",
                "MassTransit.RabbitMQ"
            );
        var found = await system.GetFindingAsync("SPOF7001");
        Assert.Equal((doubted, OutageCertainty.Possible), (found?.NodeName, found?.Verdict ?? OutageCertainty.Possible));

        system.AddFile(
            "desk/Shelver.cs",
            "class Shelver : IConsumer<Returned> { public Task Consume(ConsumeContext<Returned> message) => Task.CompletedTask; }"
        );
        Assert.Equal(doubted ?? "", FormatNames(await system.GetSinglePointsAsync()));
    }

    [Theory]
    [InlineData("returns", 1, "returns on log")]
    [InlineData("returns", 3, "")]
    public async Task A_topic_created_in_code_has_the_replication_factor_from_the_code(string name, int copies, string points)
    {
        var system = CreateProducer("log-kafka-bootstrap")
            .AddObject(
                "kafka.strimzi.io/v1beta2",
                "Kafka",
                "log",
                "spec: { kafka: { replicas: 3, config: { default.replication.factor: " + (4 - copies) + " } } }"
            )
            .AddFile(
                "desk/Topics.cs",
                $$"""
                static class Topics
                {
                    public static Task MakeAsync(IAdminClient admin) =>
                        admin.CreateTopicsAsync([new Confluent.Kafka.Admin.TopicSpecification { Name = "{{name}}", ReplicationFactor = {{copies}} }]);
                }
                """
            );
        Assert.Equal(points, FormatNames(await system.GetSinglePointsAsync()));
    }

    [Fact]
    public async Task A_second_client_with_the_same_address_adds_no_uncertainty()
    {
        var system = CreateProducer("log")
            .Deploy("log", 1, image: "apache/kafka:4")
            .AddFile(
                "desk/Topics.cs",
                """
                class Topics(IConfiguration settings) { public object Admin() => new AdminClientBuilder(new AdminClientConfig { BootstrapServers = settings["Kafka"] }).Build(); }
                """
            );

        Assert.Equal("log", FormatNames(await system.GetSinglePointsAsync()));
    }

    [Fact]
    public async Task The_only_configured_bootstrap_broker_is_required_at_startup()
    {
        var voters = FormatVariable("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@k1:9093,2@k2:9093,3@k3:9093");
        var found = await new[] { "k1", "k2", "k3" }
            .Aggregate(CreateProducer("k1"), (s, name) => s.Deploy(name, 1, voters, image: "apache/kafka:4"))
            .GetSinglePointsAsync();

        Assert.Equal(("k1", OperationMode.Start), (Assert.Single(found).NodeName, Assert.Single(found[0].Modes)));
    }

    [Theory]
    [InlineData(1, "returns on k")]
    [InlineData(3, "")]
    public async Task A_topic_created_by_a_command_has_the_replication_factor_from_the_command(int copies, string points)
    {
        var voters = FormatVariable("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@k1:9093,2@k2:9093,3@k3:9093");
        var system = new[] { "k1", "k2", "k3" }
            .Aggregate(CreateProducer("k1:9092,k2"), (s, name) => s.Deploy(name, 1, voters, image: "apache/kafka:4"))
            .Deploy("setup", 1, $"command: [sh, -c, 'kafka-topics.sh --create --topic returns --replication-factor {copies}']");

        Assert.Equal(points, FormatNames(await system.GetSinglePointsAsync()));
    }

    private static SmallSystem CreatePublisher(string calls, string cluster = "") =>
        new SmallSystem()
            .AddUsings("desk", "RabbitMQ.Client")
            .Deploy("desk", 2)
            .AddObject(
                "rabbitmq.com/v1beta1",
                "RabbitmqCluster",
                "post",
                $"spec: {{ replicas: 3, rabbitmq: {{ additionalConfig: '{cluster}' }} }}"
            )
            .AddProgram(
                "desk",
                "",
                $$"""
                app.MapPost("/", async () =>
                {
                    var channel = await (await new ConnectionFactory { HostName = "post" }.CreateConnectionAsync()).CreateChannelAsync();
                    {{calls}}
                });
                """,
                "",
                "RabbitMQ.Client"
            );

    [Theory]
    [InlineData("", "", "classic", OutageCertainty.Certain)]
    [InlineData("", "", "quorum", null)]
    [InlineData("", "type: quorum", "classic", null)]
    [InlineData("all", "", "classic", OutageCertainty.Possible)]
    public async Task A_declared_queue_without_a_type_uses_the_default_type_of_its_broker(
        string exchange,
        string type,
        string standard,
        OutageCertainty? verdict
    )
    {
        const string Of = "rabbitmqClusterReference: { name: post }";
        var system = CreatePublisher($"""await channel.BasicPublishAsync("{exchange}", "returns", new byte[1]);""")
            .AddObject("rabbitmq.com/v1beta1", "Queue", "returns", $"spec: {{ {Of}, {type} }}")
            .AddObject("rabbitmq.com/v1beta1", "Vhost", "main", $"spec: {{ {Of}, defaultQueueType: {standard} }}");
        var found = await system.GetFindingAsync("SPOF7001");
        Assert.Equal((verdict is null ? null : "returns on post", verdict), (found?.NodeName, found?.Verdict));
    }

    [Theory]
    [InlineData("true", "")]
    [InlineData("false", "SPOF2015 SPOF7001")]
    public async Task The_default_queue_type_of_a_broker_applies_to_durable_queues(string isDurable, string rules)
    {
        var scan = await CreatePublisher(
                $"""await channel.QueueDeclareAsync("returns", {isDurable}, false, false); await channel.BasicPublishAsync("", "returns", new byte[1]);""",
                "default_queue_type = quorum"
            )
            .ScanAsync();
        Assert.Equal(rules, string.Join(' ', scan.Findings.Select(f => f.RuleId).Intersect(["SPOF2015", "SPOF7001"]).Order()));
    }
}
