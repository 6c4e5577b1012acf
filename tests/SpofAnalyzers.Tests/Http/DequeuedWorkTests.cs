using SpofAnalyzers.Interpreter;

namespace SpofAnalyzers.Tests.Http;

/// <summary>
/// Code that dequeues a work item and only logs its failure loses the item. Code that polls again in the next iteration does not.
/// </summary>
public sealed class DequeuedWorkTests
{
    private static CallOutcome GetOutcome(string body) =>
        Assert
            .Single(
                ClientCode
                    .ExtractSingleClient(
                        $$"""
                        using System.Collections.Concurrent;
                        using System.Threading.Channels;
                        using MassTransit;
                        record Text(string Number);
                        interface IInbox { Task<Text> ReceiveAsync(CancellationToken stop); }
                        class Sender(ILogger log, ChannelReader<Text> texts, BlockingCollection<Text> old, IInbox inbox)
                        {
                            private static readonly HttpClient Http = new();
                            private string _last = "";
                            {{body}}
                        }
                        """
                    )
                    .Calls
            )
            .Outcome;

    [Theory]
    [InlineData(
        "async Task Run() { await foreach (var t in texts.ReadAllAsync()) { try { await Http.GetStringAsync(t.Number); } catch (Exception e) { log.LogError(e, \"x\"); } } }"
    )]
    [InlineData(
        "async Task Run() { while (await texts.WaitToReadAsync()) { while (texts.TryRead(out var t)) { try { await Http.GetStringAsync(t.Number); } catch { } } } }"
    )]
    [InlineData(
        "async Task Run() { foreach (var t in old.GetConsumingEnumerable()) { try { var a = await Http.GetStringAsync(t.Number); log.LogInformation(a); } catch { continue; } } }"
    )]
    [InlineData(
        "async Task Run(CancellationToken stop) { while (!stop.IsCancellationRequested) { try { var t = await inbox.ReceiveAsync(stop); await Http.GetStringAsync(t.Number); } catch (Exception e) { log.LogError(e, \"x\"); } await Task.Delay(10); } }"
    )]
    [InlineData(
        "async Task Run() { await foreach (var t in texts.ReadAllAsync()) { try { await Send(t); } catch (Exception e) { log.LogError(e, \"x\"); } } } async Task Send(Text t) => await Http.GetStringAsync(t.Number);"
    )]
    public void A_loop_that_skips_a_dequeued_item_has_an_unknown_outcome(string body) =>
        Assert.Equal(CallOutcome.Unknown, GetOutcome(body));

    [Theory]
    [InlineData(
        "async Task Run() { while (true) { try { await Http.GetStringAsync(\"x\"); } catch (Exception e) { log.LogError(e, \"x\"); } await Task.Delay(1000); } }"
    )]
    [InlineData(
        "async Task Run() { await foreach (var t in texts.ReadAllAsync()) { try { _last = await Http.GetStringAsync(t.Number); } catch (Exception) { } log.LogInformation(_last); } }"
    )]
    [InlineData(
        "async Task Run() { await foreach (var t in texts.ReadAllAsync()) { var name = \"\"; try { name = await Http.GetStringAsync(t.Number); } catch (Exception) { name = \"?\"; } log.LogInformation(name); } }"
    )]
    [InlineData(
        "async Task Run() { await foreach (var t in texts.ReadAllAsync()) { try { await Http.GetStringAsync(t.Number); } catch (Exception) { } await Save(t); } } Task Save(Text t) => Task.CompletedTask;"
    )]
    [InlineData(
        "async Task Run() { await foreach (var t in texts.ReadAllAsync()) { try { await Http.GetStringAsync(t.Number); } catch (Exception) { await Park(t); } } } Task Park(Text t) => Task.CompletedTask;"
    )]
    [InlineData(
        "async Task Run(Text[] all) { foreach (var t in all) { try { await Http.GetStringAsync(t.Number); } catch (Exception e) { log.LogError(e, \"x\"); } } }"
    )]
    public void An_iteration_that_continues_with_an_alternative_has_a_fallback(string body) =>
        Assert.Equal(CallOutcome.Substitutes, GetOutcome(body));

    [Fact]
    public void A_message_whose_handler_only_logs_the_failure_is_skipped() =>
        Assert.Equal(
            CallOutcome.Unknown,
            Assert
                .Single(
                    ClientCode
                        .ExtractSingleClient(
                            """
                            using MassTransit;
                            public record Text(string Number);
                            public class Texts(ILogger<Texts> log) : IConsumer<Text>
                            {
                                private static readonly HttpClient Http = new();
                                public async Task Consume(ConsumeContext<Text> message)
                                {
                                    try { await Http.GetStringAsync(message.Message.Number); }
                                    catch (Exception e) { log.LogError(e, "x"); }
                                }
                            }
                            """
                        )
                        .Calls
                )
                .Outcome
        );
}
