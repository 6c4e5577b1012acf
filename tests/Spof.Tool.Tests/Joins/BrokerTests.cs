using Spof.Model;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

/// <summary>Queues and topics, the nodes that hold them, and those who send to them.</summary>
public sealed class BrokerTests
{
    private const string Quorum = """new Dictionary<string, object?> { ["x-queue-type"] = "quorum" }""";

    private static SmallSystem Producer(string broker) =>
        new SmallSystem()
            .Imports("desk", "Confluent.Kafka")
            .Deploy("desk", 2, Variable("Kafka", broker + ":9092"))
            .Program(
                "desk",
                """builder.Services.AddSingleton(new ProducerBuilder<Null, string>(new ProducerConfig { BootstrapServers = builder.Configuration["Kafka"] }).Build());""",
                """app.MapPost("/", (IProducer<Null, string> producer) => producer.ProduceAsync("returns", new() { Value = "one" }));""",
                "",
                "Confluent.Kafka"
            );

    private static string Names(IEnumerable<Finding> findings) => string.Join(", ", findings.Select(f => f.NodeName));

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
    public async Task A_classic_queue_goes_with_its_node(string arguments, string cluster, string points)
    {
        var system = new SmallSystem()
            .Imports("desk", "RabbitMQ.Client")
            .Deploy("desk", 2, Variable("Post", "post"))
            .Object("rabbitmq.com/v1beta1", "RabbitmqCluster", "post", $"spec: {{ {cluster} }}")
            .Program(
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
        Assert.Equal(points, Names(await system.SinglePointsAsync()));
    }

    [Theory]
    [InlineData("returns", "replicas: 1", "", "returns on log")]
    [InlineData("returns", "replicas: 2", "min.insync.replicas: 2", "returns on log")]
    [InlineData("returns", "replicas: 3, config: { min.insync.replicas: 3 }", "min.insync.replicas: 2", "returns on log")]
    [InlineData("returns", "replicas: 3", "min.insync.replicas: 2, default.replication.factor: 1", "")]
    [InlineData("others", "replicas: 1", "offsets.topic.replication.factor: 1", "")]
    public async Task Copies_and_their_least_number_decide_for_a_topic(string name, string topic, string defaults, string points)
    {
        var system = Producer("log-kafka-bootstrap")
            .Object("kafka.strimzi.io/v1beta2", "Kafka", "log", $"spec: {{ kafka: {{ replicas: 3, config: {{ {defaults} }} }} }}")
            .Object("kafka.strimzi.io/v1beta2", "KafkaTopic", name, $"spec: {{ {topic} }}", "strimzi.io/cluster: log");
        Assert.Equal(points, Names(await system.SinglePointsAsync()));
    }

    [Theory]
    [InlineData("DEFAULT_REPLICATION_FACTOR", "1", "returns on k")]
    [InlineData("DEFAULT_REPLICATION_FACTOR", "3", "")]
    [InlineData("AUTO_CREATE_TOPICS_ENABLE", "true", "returns on k")]
    [InlineData("AUTO_CREATE_TOPICS_ENABLE", "false", "")]
    public async Task The_default_of_brokers_in_containers_holds_for_a_topic_that_nobody_declares(
        string setting,
        string value,
        string points
    )
    {
        var variables =
            $"env: [{{ name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: '1@k1:9093,2@k2:9093,3@k3:9093' }}, {{ name: KAFKA_{setting}, value: '{value}' }}]";
        var found = await new[] { "k1", "k2", "k3" }
            .Aggregate(Producer("k1:9092,k2"), (s, name) => s.Deploy(name, 1, variables, image: "apache/kafka:4"))
            .SinglePointsAsync();
        Assert.Equal(points, Names(found));
        Assert.All(found, f => Assert.Equal(FindingLevel.Warning, f.Level));
    }

    [Theory]
    [InlineData("""consumer.Subscribe("returns");""", true)]
    [InlineData("""consumer.Subscribe(settings["Topic"]);""", true)]
    [InlineData("""consumer.Subscribe("fines");""", false)]
    [InlineData("""consumer.Subscribe("returns"); consumer.Subscribe(settings["More"]);""", false)]
    public async Task A_consumer_stops_with_the_only_sender_of_all_that_it_takes(string subscription, bool stops)
    {
        var system = Producer("log")
            .Deploy("desk", 1, Variable("Kafka", "log:9092"))
            .Deploy("log", 1, image: "apache/kafka:4")
            .File("shelver/appsettings.json", """{ "Topic": "returns" }""")
            .Deploy("shelver", 2, Variable("Kafka", "log:9092"))
            .Imports("shelver", "Confluent.Kafka")
            .Program(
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
            Assert.Single(await system.SinglePointsAsync(), f => f.NodeName == "desk").Stops.Contains("code:shelver")
        );
    }

    [Theory]
    [InlineData("", "a queue on post")]
    [InlineData("queue.SetQuorumQueue();", null)]
    public async Task Queues_of_no_stated_type_are_not_said_to_survive(string setting, string? doubted)
    {
        var system = new SmallSystem()
            .Imports("desk", "MassTransit")
            .Deploy("desk", 2, Variable("Post", "amqp://post"))
            .Object("rabbitmq.com/v1beta1", "RabbitmqCluster", "post", "spec: { replicas: 3 }")
            .Program(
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
        var found = await system.FindingAsync("SPOF7001");
        Assert.Equal((doubted, Verdict.Possible), (found?.NodeName, found?.Verdict ?? Verdict.Possible));

        system.File(
            "desk/Shelver.cs",
            "class Shelver : IConsumer<Returned> { public Task Consume(ConsumeContext<Returned> message) => Task.CompletedTask; }"
        );
        Assert.Equal(doubted ?? "", Names(await system.SinglePointsAsync()));
    }

    [Theory]
    [InlineData("returns", 1, "returns on log")]
    [InlineData("returns", 3, "")]
    public async Task A_topic_has_the_copies_that_the_code_makes_it_with(string name, int copies, string points)
    {
        var system = Producer("log-kafka-bootstrap")
            .Object(
                "kafka.strimzi.io/v1beta2",
                "Kafka",
                "log",
                "spec: { kafka: { replicas: 3, config: { default.replication.factor: " + (4 - copies) + " } } }"
            )
            .File(
                "desk/Topics.cs",
                $$"""
                static class Topics
                {
                    public static Task MakeAsync(IAdminClient admin) =>
                        admin.CreateTopicsAsync([new Confluent.Kafka.Admin.TopicSpecification { Name = "{{name}}", ReplicationFactor = {{copies}} }]);
                }
                """
            );
        Assert.Equal(points, Names(await system.SinglePointsAsync()));
    }

    [Fact]
    public async Task A_second_client_of_the_same_address_leaves_no_doubt()
    {
        var system = Producer("log")
            .Deploy("log", 1, image: "apache/kafka:4")
            .File(
                "desk/Topics.cs",
                """
                class Topics(IConfiguration settings) { public object Admin() => new AdminClientBuilder(new AdminClientConfig { BootstrapServers = settings["Kafka"] }).Build(); }
                """
            );

        Assert.Equal("log", Names(await system.SinglePointsAsync()));
    }

    [Fact]
    public async Task The_only_broker_that_a_client_is_told_of_is_needed_to_start()
    {
        var voters = Variable("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@k1:9093,2@k2:9093,3@k3:9093");
        var found = await new[] { "k1", "k2", "k3" }
            .Aggregate(Producer("k1"), (s, name) => s.Deploy(name, 1, voters, image: "apache/kafka:4"))
            .SinglePointsAsync();

        Assert.Equal(("k1", Mode.Start), (Assert.Single(found).NodeName, Assert.Single(found[0].Modes)));
    }

    [Theory]
    [InlineData(1, "returns on k")]
    [InlineData(3, "")]
    public async Task A_topic_has_the_copies_that_a_command_makes_it_with(int copies, string points)
    {
        var voters = Variable("KAFKA_CONTROLLER_QUORUM_VOTERS", "1@k1:9093,2@k2:9093,3@k3:9093");
        var system = new[] { "k1", "k2", "k3" }
            .Aggregate(Producer("k1:9092,k2"), (s, name) => s.Deploy(name, 1, voters, image: "apache/kafka:4"))
            .Deploy("setup", 1, $"command: [sh, -c, 'kafka-topics.sh --create --topic returns --replication-factor {copies}']");

        Assert.Equal(points, Names(await system.SinglePointsAsync()));
    }

    private static SmallSystem Publisher(string calls, string cluster = "") =>
        new SmallSystem()
            .Imports("desk", "RabbitMQ.Client")
            .Deploy("desk", 2)
            .Object(
                "rabbitmq.com/v1beta1",
                "RabbitmqCluster",
                "post",
                $"spec: {{ replicas: 3, rabbitmq: {{ additionalConfig: '{cluster}' }} }}"
            )
            .Program(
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
    [InlineData("", "", "classic", Verdict.Certain)]
    [InlineData("", "", "quorum", null)]
    [InlineData("", "type: quorum", "classic", null)]
    [InlineData("all", "", "classic", Verdict.Possible)]
    public async Task A_declared_queue_without_a_type_has_that_of_its_broker(
        string exchange,
        string type,
        string standard,
        Verdict? verdict
    )
    {
        const string Of = "rabbitmqClusterReference: { name: post }";
        var system = Publisher($"""await channel.BasicPublishAsync("{exchange}", "returns", new byte[1]);""")
            .Object("rabbitmq.com/v1beta1", "Queue", "returns", $"spec: {{ {Of}, {type} }}")
            .Object("rabbitmq.com/v1beta1", "Vhost", "main", $"spec: {{ {Of}, defaultQueueType: {standard} }}");
        var found = await system.FindingAsync("SPOF7001");
        Assert.Equal((verdict is null ? null : "returns on post", verdict), (found?.NodeName, found?.Verdict));
    }

    [Theory]
    [InlineData("true", "")]
    [InlineData("false", "SPOF7001")]
    public async Task The_default_type_of_a_broker_holds_for_durable_queues(string isDurable, string rules)
    {
        var scan = await Publisher(
                $"""await channel.QueueDeclareAsync("returns", {isDurable}, false, false); await channel.BasicPublishAsync("", "returns", new byte[1]);""",
                "default_queue_type = quorum"
            )
            .ScanAsync();
        Assert.Equal(rules, string.Join(' ', scan.Findings.Select(f => f.RuleId).Intersect(["SPOF2015", "SPOF7001"]).Order()));
    }
}
