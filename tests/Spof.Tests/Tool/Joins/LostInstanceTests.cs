using Spof.Analysis;
using static Spof.Tool.Tests.Joins.SmallSystem;

namespace Spof.Tool.Tests.Joins;

/// <summary>
/// Verifies that a cluster survives the failure of one instance, but anything that exists only on that instance does not.
/// </summary>
public sealed class LostInstanceTests
{
    [Theory]
    [InlineData("mongodb://books-0.books/?directConnection=true", false)]
    [InlineData("mongodb://books-0.books,books-1.books/?replicaSet=rs", true)]
    public async Task The_failed_instance_may_be_the_pod_that_a_client_is_bound_to(string text, bool survives)
    {
        var system = new SmallSystem()
            .Deploy("desk", 2, FormatVariable("Books", text))
            .AddProgram(
                "desk",
                "",
                """app.MapGet("/", () => new MongoDB.Driver.MongoClient(builder.Configuration["Books"]).ListDatabaseNames());""",
                "",
                "MongoDB.Driver"
            )
            .AddObject("v1", "Service", "books", "spec: { clusterIP: None, selector: { app: books }, ports: [{ port: 27017 }] }")
            .AddObject(
                "apps/v1",
                "StatefulSet",
                "books",
                """
                spec:
                  replicas: 3
                  serviceName: books
                  template: { metadata: { labels: { app: books } }, spec: { containers: [{ name: main, image: "mongo:8", args: [--replSet, rs] }] } }
                """
            );
        Assert.Equal(survives, await SurvivesInstanceFailureAsync(system, "books"));
    }

    [Theory]
    [InlineData("", false)]
    [InlineData("queue.SetQuorumQueue();", true)]
    public async Task The_failed_instance_may_be_the_node_of_a_queue(string setting, bool survives)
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
        Assert.Equal(survives, await SurvivesInstanceFailureAsync(system, "post"));
    }

    private static async Task<bool> SurvivesInstanceFailureAsync(SmallSystem files, string name)
    {
        var system = (await files.ScanAsync()).System;
        var target = system.Targets.Single();
        return !FailureSimulator
            .SimulateFailure(system, target.Id, [new FailedNode(target.Components.Single(c => c.Name == name).Id, 1)])
            .SurvivingEntryPointIds.IsEmpty;
    }
}
