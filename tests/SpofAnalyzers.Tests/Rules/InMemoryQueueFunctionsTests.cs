using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

/// <summary>Tests the background task queue from the .NET documentation and its variants.</summary>
public sealed class InMemoryQueueFunctionsTests
{
    private static RuleTest Test => new() { Analyzer = new FactRulesAnalyzer(), Rule = "SPOF4002" };

    private static string CreateProgram(
        string handler,
        string field = "[|_work|]",
        string creation = "CreateUnbounded<Func<CancellationToken, ValueTask>>()"
    ) =>
        $$"""
            using System.Threading.Channels;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<ITaskQueue, TaskQueue>();
            builder.Services.AddHostedService<QueueWorker>();
            var app = builder.Build();
            app.MapPost("/orders", async (Order order, ITaskQueue queue, IShop shop) => { {{handler}} });
            app.Run();

            public sealed record Order(Guid Id, string Customer);

            public interface IShop
            {
                ValueTask ShipAsync(Order order, CancellationToken token);
            }

            public interface ITaskQueue
            {
                ValueTask QueueAsync(Func<CancellationToken, ValueTask> work);
                ValueTask<Func<CancellationToken, ValueTask>> DequeueAsync(CancellationToken token);
            }

            public sealed class TaskQueue : ITaskQueue
            {
                private readonly Channel<Func<CancellationToken, ValueTask>> {{field}} = Channel.{{creation}};
                public async ValueTask QueueAsync(Func<CancellationToken, ValueTask> work) => await _work.Writer.WriteAsync(work);
                public ValueTask<Func<CancellationToken, ValueTask>> DequeueAsync(CancellationToken token) => _work.Reader.ReadAsync(token);
            }

            public sealed class QueueWorker(ITaskQueue queue) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stoppingToken)
                {
                    while (!stoppingToken.IsCancellationRequested) { await (await queue.DequeueAsync(stoppingToken))(stoppingToken); }
                }
            }
            """;

    [Theory]
    [InlineData("await queue.QueueAsync(token => shop.ShipAsync(order, token));")]
    [InlineData("await queue.QueueAsync(async token => { await shop.ShipAsync(order, token); });")]
    [InlineData(
        "var customer = order.Customer; await queue.QueueAsync(token => shop.ShipAsync(new Order(Guid.NewGuid(), customer), token));"
    )]
    public async Task Delegates_that_process_an_accepted_item_are_reported(string handler)
    {
        await Test.VerifyAsync(CreateProgram(handler));
        var found = Assert.Single(await Test.RunAsync(CreateProgram(handler)));
        Assert.DoesNotContain("hasUnknownWriter", found.Properties.Keys);
        Assert.StartsWith(
            "'TaskQueue._work' queues work of POST /orders in memory for",
            found.GetMessage(null),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("await queue.QueueAsync(token => ValueTask.CompletedTask);")]
    public Task A_queue_that_receives_no_request_data_is_not_reported(string handler) =>
        Test.VerifyAsync(CreateProgram(handler, "_work"));

    [Fact]
    public Task A_queue_that_may_drop_items_is_not_reported() =>
        Test.VerifyAsync(
            CreateProgram(
                "await queue.QueueAsync(token => shop.ShipAsync(order, token));",
                "_work",
                "CreateBounded<Func<CancellationToken, ValueTask>>(new BoundedChannelOptions(10) { FullMode = BoundedChannelFullMode.DropOldest })"
            )
        );
}
