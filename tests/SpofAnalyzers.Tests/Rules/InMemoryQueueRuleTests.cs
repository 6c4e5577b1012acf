using SpofAnalyzers.Rules;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.Rules;

public sealed class InMemoryQueueRuleTests
{
    private const string Worker = """
        public sealed class JobWorker(JobQueue jobs) : BackgroundService
        {
            protected override async Task ExecuteAsync(CancellationToken stoppingToken)
            {
                while (!stoppingToken.IsCancellationRequested)
                {
                    var job = await jobs.TakeAsync(stoppingToken);
                    await File.WriteAllTextAsync("job", job?.Payload, stoppingToken);
                }
            }
        }
        """;

    private static RuleTest Test =>
        new()
        {
            Analyzer = new DefaultRulesAnalyzer(),
            Others = [new FactRulesAnalyzer()],
            Rule = "SPOF4002",
        };

    private static string CreateProgram(string item, string field, string put, string take, string endpoint = "jobs.Put(job);") =>
        $$"""
            using System.Collections.Concurrent;
            using System.Threading.Channels;
            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddSingleton<JobQueue>();
            builder.Services.AddHostedService<JobWorker>();
            var app = builder.Build();
            app.MapPost("/jobs", ({{item}} job, JobQueue jobs, IJobStore store) => { {{endpoint}} });
            app.Run();
            public interface IJobStore { void Save({{item}} job); }
            public sealed record {{item}}(Guid Id, string Payload);
            public sealed class JobQueue
            {
                private readonly {{field}};
                public void Put({{item}} job) => {{put}};
                public async ValueTask<{{item}}?> TakeAsync(CancellationToken token) { await Task.Yield(); {{take}} }
            }
            """;

    [Theory]
    [InlineData(
        "Job",
        "ConcurrentQueue<Job> [|_jobs|] = new()",
        "_jobs.Enqueue(job)",
        "return _jobs.TryDequeue(out var job) ? job : null;"
    )]
    [InlineData(
        "Job",
        "Channel<Job> [|_jobs|] = Channel.CreateUnbounded<Job>()",
        "_jobs.Writer.TryWrite(job)",
        "return await _jobs.Reader.ReadAsync(token);"
    )]
    [InlineData(
        "Job",
        "Channel<Job> [|_jobs|] = Channel.CreateBounded<Job>(100)",
        "_jobs.Writer.TryWrite(job)",
        "return await _jobs.Reader.ReadAsync(token);"
    )]
    [InlineData("Job", "BlockingCollection<Job> [|_jobs|] = new()", "_jobs.Add(job)", "return _jobs.Take(token);")]
    [InlineData("Job", "BlockingCollection<Job> [|_jobs|] = new()", "_jobs.TryAdd(job)", "return _jobs.Take(token);")]
    [InlineData(
        "Job",
        "ConcurrentStack<Job> [|_jobs|] = new()",
        "_jobs.Push(job)",
        "return _jobs.TryPop(out var job) ? job : null;"
    )]
    [InlineData(
        "Job",
        "Queue<Job> [|_jobs|] = new()",
        "_jobs.Enqueue(job)",
        "return _jobs.TryDequeue(out var job) ? job : null;"
    )]
    public async Task An_in_memory_queue_drained_by_a_hosted_service_is_reported(
        string item,
        string field,
        string put,
        string take
    )
    {
        await Test.VerifyAsync(CreateProgram(item, field, put, take), Worker);
        Assert.All(await Test.RunAsync(CreateProgram(item, field, put, take), Worker), d =>
            Assert.DoesNotContain("hasUnknownWriter", d.Properties.Keys)
        );
    }

    private static string CreateInjectedChannelProgram(string creation, string filler) =>
        $$"""
            using System.Threading.Channels;
            using Microsoft.AspNetCore.Mvc;
            var builder = WebApplication.CreateBuilder(args);
            {{creation}}
            builder.Services.AddHostedService<OrderWorker>();
            var app = builder.Build();
            app.MapControllers();
            app.Run();
            public sealed record Order(Guid Id, string Customer);
            {{filler}}
            public sealed class OrderWorker(Channel<Order> orders) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stoppingToken)
                {
                    await foreach (var order in orders.Reader.ReadAllAsync(stoppingToken))
                    {
                        await File.WriteAllTextAsync("order", order.Customer, stoppingToken);
                    }
                }
            }
            """;

    private const string Controller = """
        [ApiController, Route("orders")]
        public sealed class OrdersController(Channel<Order> orders) : ControllerBase
        {
            [HttpPost]
            public async Task<IActionResult> Place(Order order)
            {
                await orders.Writer.WriteAsync(order);
                return Accepted();
            }
        }
        """;

    [Theory]
    [InlineData("builder.Services.AddSingleton(Channel.CreateUnbounded<Order>());")]
    [InlineData("builder.Services.AddSingleton(_ => Channel.CreateBounded<Order>(100));")]
    [InlineData("var orders = Channel.CreateUnbounded<Order>(); builder.Services.AddSingleton(orders);")]
    public Task An_injected_channel_is_reported_where_it_is_registered(string creation) =>
        Test.VerifyAsync(CreateInjectedChannelProgram(creation.Replace("AddSingleton", "[|AddSingleton|]"), Controller));

    [Theory]
    [InlineData(
        "builder.Services.AddSingleton(Channel.CreateBounded<Order>(new BoundedChannelOptions(100) { FullMode = BoundedChannelFullMode.DropOldest }));"
    )]
    [InlineData("builder.Services.AddSingleton(Channel.CreateUnbounded<string>());")]
    public Task Other_injected_channels_are_not_reported(string creation) =>
        Test.VerifyAsync(CreateInjectedChannelProgram(creation, Controller));

    private static string CreateHandlerProgram(string body) =>
        $$"""
            using Microsoft.AspNetCore.Mvc;
            public sealed record Receipt(Guid Id, string Email);
            public interface IMailer { Task SendAsync(Receipt receipt); }
            public interface IReceiptRepository { Task AddAsync(Receipt receipt); }
            [ApiController, Route("receipts")]
            public sealed class ReceiptsController(IMailer mailer, IReceiptRepository repository) : ControllerBase
            {
                [HttpPost]
                public async Task<IActionResult> Post(Receipt receipt)
                {
                    await Task.Yield();
                    {{body}}
                    return Accepted();
                }
            }
            """;

    private const string Host =
        "var builder = WebApplication.CreateBuilder(args); builder.Services.AddControllers(); builder.Build().Run();";

    [Theory]
    [InlineData("_ = Task.[|Run|](() => mailer.SendAsync(receipt));")]
    [InlineData("#pragma warning disable CS4014\nTask.[|Run|](async () => await mailer.SendAsync(receipt));")]
    [InlineData("var copy = receipt with { Email = \"\" }; _ = Task.[|Run|](() => mailer.SendAsync(copy));")]
    [InlineData("await repository.AddAsync(receipt); _ = Task.[|Run|](() => mailer.SendAsync(receipt));")]
    public Task A_task_that_outlives_the_request_is_reported(string body) => Test.VerifyAsync(Host, CreateHandlerProgram(body));

    [Theory]
    [InlineData("await Task.Run(() => mailer.SendAsync(receipt));")]
    [InlineData("_ = Task.Run(() => Console.WriteLine(\"done\"));")]
    [InlineData("var sending = Task.Run(() => mailer.SendAsync(receipt)); await sending;")]
    public Task Other_tasks_are_not_reported(string body) => Test.VerifyAsync(Host, CreateHandlerProgram(body));

    [Fact]
    public Task A_task_started_by_an_endpoint_is_reported_but_a_startup_task_is_not() =>
        Test.VerifyAsync(
            """
            var builder = WebApplication.CreateBuilder(args);
            var app = builder.Build();
            var first = new Receipt(Guid.NewGuid());
            _ = Task.Run(() => Console.WriteLine(first));
            app.MapPost("/receipts", (Receipt receipt) => { _ = Task.[|Run|](() => Console.WriteLine(receipt)); return Results.Accepted(); });
            app.Run();
            public sealed record Receipt(Guid Id);
            """
        );

    [Fact]
    public Task A_channel_that_drops_items_when_full_is_not_reported() =>
        Test.VerifyAsync(
            CreateProgram(
                "Job",
                "Channel<Job> _jobs = Channel.CreateBounded<Job>(new BoundedChannelOptions(9) { FullMode = BoundedChannelFullMode.DropOldest })",
                "_jobs.Writer.TryWrite(job)",
                "return await _jobs.Reader.ReadAsync(token);"
            ),
            Worker
        );

    [Fact]
    public Task A_pipeline_within_one_method_is_not_reported() =>
        Test.VerifyAsync(
            """
            using System.Threading.Channels;
            var app = WebApplication.CreateBuilder(args).Build();
            app.MapPost("/sums", async (Part[] parts) =>
            {
                var channel = Channel.CreateUnbounded<Part>();
                foreach (var part in parts) { await channel.Writer.WriteAsync(part); }
                channel.Writer.Complete();
                var sum = 0;
                await foreach (var part in channel.Reader.ReadAllAsync()) { sum += part.Size; }
                return sum;
            });
            app.Run();
            public sealed record Part(int Size);
            """
        );
}
