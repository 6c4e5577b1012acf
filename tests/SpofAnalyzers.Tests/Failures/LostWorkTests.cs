using static SpofAnalyzers.Tests.Failures.FailureProgram;

namespace SpofAnalyzers.Tests.Failures;

public sealed class LostWorkTests
{
    private const string Save = "await Ledger.SaveAsync();";
    private const string Log = "catch (Exception e) { Console.WriteLine(e); }";
    private const string Ack = "await channel.BasicAckAsync(delivery.DeliveryTag, false);";
    private const string Nack = "await channel.BasicNackAsync(delivery.DeliveryTag, false, true);";

    private const string Ledger = """
        static class Ledger
        {
            public static Npgsql.NpgsqlDataSource Source = null!;
            public static Task SaveAsync() => Source.CreateCommand("INSERT INTO gifts DEFAULT VALUES").ExecuteNonQueryAsync();
            public static Task<object> ReadAsync() => Source.CreateCommand("SELECT 1").ExecuteScalarAsync();
            public static Task<object> AddAsync() => Source.CreateCommand("insert into gifts default values returning id").ExecuteScalarAsync();
            public static Task ReportAsync(params object[] parts) => File.AppendAllTextAsync("errors", string.Concat(parts));
            public static async Task SaveQuietlyAsync() { try { await SaveAsync(); } catch (Exception e) { Console.WriteLine(e); } }
            public static async Task<bool> TrySaveAsync() { try { await SaveAsync(); return true; } catch (Exception) { return false; } }
        }
        """;

    [Theory]
    [InlineData(true, Save, WorkIsLost)]
    [InlineData(true, "await Ledger.SaveQuietlyAsync();", WorkIsLost)]
    [InlineData(true, "await Ledger.AddAsync();", WorkIsLost)]
    [InlineData(true, "await Ledger.ReadAsync();", Recovers)]
    [InlineData(true, $"while (true) {{ try {{ {Save} break; }} {Log} }}", Recovers)]
    [InlineData(true, $"try {{ {Save} }} catch (Exception) {{ await File.AppendAllTextAsync(\"spool\", \"gift\"); }}", Recovers)]
    [InlineData(true, $"try {{ {Save} }} catch (Exception e) {{ await Ledger.ReportAsync(e); }}", WorkIsLost)]
    [InlineData(true, $"try {{ {Save} }} catch (Exception e) {{ await Ledger.ReportAsync(e, delivery); }}", Recovers)]
    [InlineData(false, Ack + Save, WorkIsLost)]
    [InlineData(false, Save + Ack, Recovers)]
    [InlineData(false, Save + Ack + Save, Recovers)]
    [InlineData(false, $"try {{ {Ack} }} catch (FormatException) {{ {Save} }}", Recovers)]
    [InlineData(false, $"if (delivery.Body.IsEmpty) {{ {Ack} return; }} {Save} {Ack}", Recovers)]
    [InlineData(false, $"try {{ {Save} }} {Log} {Ack}", WorkIsLost)]
    [InlineData(false, $"try {{ {Save} }} finally {{ {Ack} }}", WorkIsLost)]
    [InlineData(false, $"try {{ {Save} {Ack} }} catch (Exception) {{ {Ack} }}", WorkIsLost)]
    [InlineData(false, $"try {{ {Save} {Ack} }} {Log}", Recovers)]
    [InlineData(false, $"try {{ {Save} {Ack} }} catch (Exception) {{ {Nack} }}", Recovers)]
    [InlineData(false, $"try {{ {Save} }} catch (Exception) {{ return; }} {Ack}", Recovers)]
    [InlineData(false, $"await Ledger.SaveQuietlyAsync(); {Ack}", WorkIsLost)]
    [InlineData(false, $"await Ledger.SaveQuietlyAsync(); {Save} {Ack}", Recovers)]
    [InlineData(false, $"if (await Ledger.TrySaveAsync()) {Ack}", Recovers)]
    public async Task A_RabbitMq_message_is_lost_if_it_is_acknowledged_without_its_write(
        bool autoAck,
        string handler,
        string expected
    )
    {
        var worker = CreateWorker(
            $$"""
            var consumer = new RabbitMQ.Client.Events.AsyncEventingBasicConsumer(channel);
            consumer.ReceivedAsync += (_, delivery) => HandleAsync(delivery);
            await RabbitMQ.Client.IChannelExtensions.BasicConsumeAsync(channel, "gifts", {{(
                autoAck ? "true" : "false"
            )}}, consumer);
            """,
            $"async Task HandleAsync(RabbitMQ.Client.Events.BasicDeliverEventArgs delivery) {{ {handler} }}",
            "RabbitMQ.Client.IChannel channel"
        );

        Assert.Equal(expected, await FindOutcomeAsync(worker + Ledger));
    }

    [Theory]
    [InlineData("", $"try {{ {Save} }} {Log}", WorkIsLost)]
    [InlineData("EnableAutoCommit = true", $"try {{ {Save} }} {Log}", WorkIsLost)]
    [InlineData("", $"try {{ {Save} }} catch (Exception) {{ consumer.Seek(message.TopicPartitionOffset); }}", Recovers)]
    [InlineData("EnableAutoCommit = false", $"try {{ {Save} consumer.Commit(message); }} {Log}", WorkIsLost)]
    [InlineData("EnableAutoCommit = false", $"{Save} consumer.Commit(message);", ProcessEnds)]
    [InlineData("EnableAutoCommit = false", $"consumer.Commit(message); {Save}", $"{ProcessEnds} {WorkIsLost}")]
    [InlineData("EnableAutoOffsetStore = false", $"{Save} consumer.StoreOffset(message);", ProcessEnds)]
    public async Task A_Kafka_message_is_lost_if_a_commit_covers_it_without_its_write(
        string setting,
        string work,
        string expected
    )
    {
        var worker = CreateWorker(
            $$"""
            var settings = new Confluent.Kafka.ConsumerConfig { GroupId = "gifts", {{setting}} };
            var consumer = new Confluent.Kafka.ConsumerBuilder<string, string>(settings).Build();
            while (!end.IsCancellationRequested) { var message = consumer.Consume(end); {{work}} }
            """
        );

        Assert.Equal(expected, string.Join(" ", (await FindOutcomeAsync(worker + Ledger)).Split(' ').Order()));
    }

    [Theory]
    [InlineData($"try {{ {Save} }} {Log} return Results.Ok();", WorkIsLost)]
    [InlineData("await Ledger.SaveQuietlyAsync(); return Results.Accepted();", WorkIsLost)]
    [InlineData($"try {{ {Save} }} catch (Exception) {{ return Results.Ok(); }} return Results.Ok();", WorkIsLost)]
    [InlineData($"try {{ {Save} }} catch (Exception) {{ return Results.StatusCode(503); }} return Results.Ok();", Recovers)]
    [InlineData($"try {{ {Save} }} catch (ArgumentException) {{ }} return Results.Ok();", Recovers)]
    [InlineData($"{Save} await Ledger.SaveQuietlyAsync(); return Results.Ok();", Recovers)]
    [InlineData($"var id = await Ledger.AddAsync(); try {{ {Save} }} {Log} return Results.Ok();", Recovers)]
    [InlineData($"var found = await Ledger.ReadAsync(); try {{ {Save} }} {Log} return Results.Ok(found);", Recovers)]
    [InlineData($"try {{ await Ledger.ReadAsync(); }} {Log} return Results.Ok();", Recovers)]
    [InlineData("return await Ledger.TrySaveAsync() ? Results.Ok() : Results.Problem();", Recovers)]
    public async Task A_request_is_lost_if_its_only_effect_fails_unnoticed(string handler, string expected) =>
        Assert.Equal(
            expected,
            await FindOutcomeAsync(Ledger, $"builder.Build().MapPost(\"/gifts\", async () => {{ {handler} }});")
        );

    [Fact]
    public async Task A_read_may_fail_to_record_its_visit() =>
        Assert.Equal(
            Recovers,
            await FindOutcomeAsync(Ledger, "builder.Build().MapGet(\"/pixel\", () => Ledger.SaveQuietlyAsync());")
        );

    [Theory]
    [InlineData($"try {{ {Save} }} {Log}", WorkIsLost)]
    [InlineData($"try {{ {Save} }} catch (Exception e) {{ Console.WriteLine(e); throw; }}", Recovers)]
    [InlineData($"{Save} await Ledger.SaveQuietlyAsync();", Recovers)]
    public async Task The_return_of_a_consumer_acknowledges_its_message(string body, string expected)
    {
        var consumer = $$"""
            namespace MassTransit { interface IConsumer<T> { Task Consume(T message); } }
            class Gifts : MassTransit.IConsumer<string> { public async Task Consume(string message) { {{body}} } }
            """;

        Assert.Equal(expected, await FindOutcomeAsync(consumer + Ledger));
    }
}
