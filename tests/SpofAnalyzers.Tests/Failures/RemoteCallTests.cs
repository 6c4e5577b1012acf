using static SpofAnalyzers.Tests.Failures.FailureProgram;

namespace SpofAnalyzers.Tests.Failures;

/// <summary>A failure is followed from any known client, and through any kind of call.</summary>
public sealed class RemoteCallTests
{
    [Theory]
    [InlineData(ProcessEnds, "DbContext db", "await db.SaveChangesAsync(end);")]
    [InlineData(ProcessEnds, "DbSet<string> rows", "await rows.Where(row => row == \"\").ExecuteDeleteAsync(end);")]
    [InlineData(ProcessEnds, "DbSet<string> rows", "_ = rows.Where(row => row == \"\").ToList();")]
    [InlineData(Recovers, "List<string> rows", "_ = rows.Where(row => row == \"\").ToList();")]
    [InlineData(Recovers, "DbContext db", "await db.AddAsync(\"a\", end);")]
    [InlineData(
        Recovers,
        "DbContext db",
        "try { await db.SaveChangesAsync(end); } catch (OperationCanceledException) { break; } catch { }"
    )]
    [InlineData(ProcessEnds, "System.Data.Common.DbDataSource source", "await source.CreateCommand().ExecuteNonQueryAsync(end);")]
    [InlineData(Recovers, "System.Data.Common.DbDataSource source", "source.CreateCommand().CreateParameter();")]
    [InlineData(Recovers, "Microsoft.Data.Sqlite.SqliteConnection file", "file.Open(); file.CreateCommand().ExecuteNonQuery();")]
    [InlineData(ProcessEnds, "StackExchange.Redis.IDatabase redis", "await redis.StringGetAsync(\"a\");")]
    [InlineData(ProcessEnds, "RabbitMQ.Client.IChannel channel", "await channel.QueuePurgeAsync(\"a\");")]
    [InlineData(Recovers, "RabbitMQ.Client.IChannel channel", "await channel.DisposeAsync();")]
    [InlineData(ProcessEnds, "System.Net.Mail.SmtpClient mail", "await mail.SendMailAsync(new(), end);")]
    [InlineData(ProcessEnds, "System.Net.WebSockets.ClientWebSocket feed", "await feed.ReceiveAsync(new Memory<byte>(), end);")]
    [InlineData(Recovers, "Confluent.Kafka.IConsumer<string, string> consumer", "consumer.Consume(end);")]
    public async Task A_call_of_a_library_fails_if_it_needs_a_server(string outcome, string client, string round) =>
        Assert.Equal(outcome, await FindOutcomeAsync(CreateWorker($"while (true) {{ {round} }}", parameters: client)));

    [Theory]
    [InlineData(
        ProcessEnds,
        "interface IStep { Task Run(); } class Off : IStep { public async Task Run() { } } class On : IStep { public Task Run() => Feed.ReadAsync(); }"
    )]
    [InlineData(
        ProcessEnds,
        "abstract class IStep { public abstract Task Run(); } abstract class Base : IStep; class On : Base { public override Task Run() => Feed.ReadAsync(); }"
    )]
    [InlineData(ProcessEnds, "interface IStep { [Refit.Get(\"/\")] Task<string> Run(); }")]
    [InlineData(Recovers, "interface IStep { Task Run(); } class Other { public Task Run() => Feed.ReadAsync(); }")]
    [InlineData(Recovers, "class IStep { public async Task Run() { try { await Feed.ReadAsync(); } catch { } } }")]
    [InlineData(
        ProcessEnds,
        "class IStep { public async Task Run() { try { await Task.Delay(1); } catch { } await Feed.ReadAsync(); } }"
    )]
    [InlineData(
        ProcessEnds,
        "class IStep { public Task Run() { try { return Feed.ReadAsync(); } catch { return Task.CompletedTask; } } }"
    )]
    [InlineData(Recovers, "class IStep { public Task Run() => Run(); }")]
    public async Task The_failure_of_a_callee_counts_if_it_leaves_the_callee(string outcome, string types) =>
        Assert.Equal(
            outcome,
            await FindOutcomeAsync(CreateWorker("while (true) await step.Run();", parameters: "IStep step") + types)
        );

    [Theory]
    [InlineData(Recovers, "FeedException")]
    [InlineData(ProcessEnds, "HttpRequestException")]
    public async Task A_handler_must_catch_the_exception_that_the_callee_throws(string outcome, string caught) =>
        Assert.Equal(
            outcome,
            await FindOutcomeAsync(
                CreateWorker(
                    $"while (true) {{ try {{ await StepAsync(); }} catch ({caught}) {{ }} }}",
                    "async Task StepAsync() { try { await Feed.ReadAsync(); } catch (Exception) { throw new FeedException(); } }"
                ) + "class FeedException : Exception;"
            )
        );

    [Theory]
    [InlineData(ProcessEnds, "AddStackExchangeRedisCache(_ => { })")]
    [InlineData(Recovers, "AddDistributedMemoryCache()")]
    public async Task A_distributed_cache_fails_only_if_it_has_a_server(string outcome, string registration) =>
        Assert.Equal(
            outcome,
            await FindOutcomeAsync(
                CreateWorker(
                    "while (true) await cache.GetAsync(\"a\");",
                    parameters: "Microsoft.Extensions.Caching.Distributed.IDistributedCache cache"
                ),
                $"builder.Services.{registration};"
            )
        );

    [Fact]
    public async Task A_loop_in_a_helper_runs_the_delegates_of_its_callers() =>
        Assert.Equal(
            ProcessEnds,
            await FindOutcomeAsync(
                CreateWorker(
                    "await RepeatAsync(() => Feed.ReadAsync());",
                    "static async Task RepeatAsync(Func<Task> step) { while (true) await step(); }"
                )
            )
        );

    [Theory]
    [InlineData(ProcessEnds, "public async void Send() => await Feed.ReadAsync();")]
    [InlineData(Recovers, "public async void Send() { try { await Feed.ReadAsync(); } catch { } }")]
    [InlineData(Recovers, "public async Task Send() => await Feed.ReadAsync();")]
    [InlineData(
        ProcessEnds,
        "public void Start(System.Timers.Timer timer) => timer.Elapsed += async (_, _) => await Feed.ReadAsync();"
    )]
    [InlineData(Recovers, "public void Start(System.Timers.Timer timer) => timer.Elapsed += (_, _) => Feed.ReadAsync().Wait();")]
    [InlineData(
        ProcessEnds,
        "Timer? _timer; public void Start() => _timer = new(Tick, null, 0, 5); void Tick(object? state) => Feed.ReadAsync().Wait();"
    )]
    [InlineData(
        Recovers,
        "Timer? _timer; public void Start() => _timer = new(Tick, null, 0, 5); void Tick(object? state) => Feed.ReadAsync();"
    )]
    [InlineData(ProcessEnds, "public void Send(List<int> items) => items.ForEach(async _ => await Feed.ReadAsync());")]
    [InlineData(Recovers, "public void Send() => Task.Run(async () => await Feed.ReadAsync());")]
    public async Task No_caller_can_catch_the_failure_of_a_callback(string outcome, string members) =>
        Assert.Equal(outcome, await FindOutcomeAsync($"class Sender {{ {members} }}"));
}
