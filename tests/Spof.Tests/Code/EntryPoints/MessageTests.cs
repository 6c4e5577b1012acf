namespace Spof.Code.Tests.EntryPoints;

/// <summary>
/// Tests whether messages, events, jobs and in-memory queues connect an entry point to other code in the process.
/// </summary>
public sealed class MessageTests
{
    [Theory]
    [InlineData("1", "Ships (Unknown)")]
    [InlineData("1", "Ships (Unknown)", ".ConfigureAwait(false)")]
    [InlineData("null", "Ships\n")]
    public async Task A_default_that_precedes_a_failed_call_may_be_the_fallback_of_a_worker(
        string initial,
        string expected,
        string suffix = ""
    )
    {
        var worker = $$"""
            public class Tally(NpgsqlDataSource ships) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
                    object? count = {{initial}};
                    try { count = await ships.CountAsync(){{suffix}}; } catch (NpgsqlException) { }
                    Console.WriteLine(count);
                }
            }
            """;

        var entries = await SampleWebApp.DescribeDependenciesAsync("services.AddHostedService<Tally>();", "", worker);

        Assert.Contains("Tally: " + expected, entries + "\n", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_pipeline_behavior_applies_to_the_marked_messages() =>
        Assert.Equal(
            """
            GET /ships: Ships
            POST /ships: Ships, tides
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddMediatR(c => { c.RegisterServicesFromAssemblyContaining<Program>(); c.AddOpenBehavior(typeof(Guard<,>)); });",
                """app.MapPost("/ships", (ISender sender) => sender.Send(new Moor())); app.MapGet("/ships", (ISender sender) => sender.Send(new Look()));""",
                """
                public interface IAlone;
                public record Moor : IRequest<object?>, IAlone;
                public record Look : IRequest<object?>;
                public class MoorHandler(NpgsqlDataSource ships) : IRequestHandler<Moor, object?> { public Task<object?> Handle(Moor moor, CancellationToken stop) => ships.CountAsync(); }
                public interface IAnswer<T> : IRequestHandler<T, object?> where T : IRequest<object?>;
                public class LookHandler(NpgsqlDataSource ships) : IAnswer<Look> { public Task<object?> Handle(Look look, CancellationToken stop) => ships.CountAsync(); }
                public class Guard<TRequest, TResponse>(IConnectionMultiplexer tides) : IPipelineBehavior<TRequest, TResponse>
                {
                    public async Task<TResponse> Handle(TRequest request, RequestHandlerDelegate<TResponse> next, CancellationToken stop)
                    {
                        if (request is not IAlone) return await next();
                        await tides.GetDatabase().LockTakeAsync("moor", "1", TimeSpan.FromSeconds(1));
                        return await next();
                    }
                }
                """
            )
        );

    [Fact]
    public async Task A_pipeline_behavior_ignores_commands_of_another_module_with_the_same_interface_name() =>
        Assert.Equal(
            """
            POST /bill: Ships
            POST /moor: Ships, tides
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddMediatR(c => c.AddOpenBehavior(typeof(Berths.Guard<,>)));",
                """app.MapPost("/moor", (ISender sender) => sender.Send(new Berths.Moor())); app.MapPost("/bill", (ISender sender) => sender.Send(new Fees.Bill()));""",
                """
                namespace Berths
                {
                    public interface ICommand : IRequest<object?>;
                    public record Moor : ICommand;
                    public class MoorHandler(NpgsqlDataSource ships) : IRequestHandler<Moor, object?> { public Task<object?> Handle(Moor moor, CancellationToken stop) => ships.CountAsync(); }
                    public class Guard<TRequest, TResponse>(IConnectionMultiplexer tides) : IPipelineBehavior<TRequest, TResponse> where TRequest : ICommand
                    {
                        public async Task<TResponse> Handle(TRequest request, RequestHandlerDelegate<TResponse> next, CancellationToken stop)
                        {
                            await tides.GetDatabase().LockTakeAsync("moor", "1", TimeSpan.FromSeconds(1));
                            return await next();
                        }
                    }
                }

                namespace Fees
                {
                    public interface ICommand : IRequest<object?>;
                    public record Bill : ICommand;
                    public class BillHandler(NpgsqlDataSource ships) : IRequestHandler<Bill, object?> { public Task<object?> Handle(Bill bill, CancellationToken stop) => ships.CountAsync(); }
                }
                """
            )
        );

    /// <summary>
    /// A type that is subscribed to a message on a custom bus is its consumer. A type that only has the same shape is not.
    /// </summary>
    [Fact]
    public async Task A_subscription_makes_a_type_a_consumer() =>
        Assert.Equal(
            """
            consume MoorClerk: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                "app.Services.GetRequiredService<IPost>().Subscribe<Moored, IClerk<Moored>>();",
                """
                public record Moored; public record Left;
                public interface IPost { void Subscribe<TNews, TClerk>() where TClerk : IClerk<TNews>; }
                public interface IClerk<T> { Task HearAsync(T news); }
                public class MoorClerk(NpgsqlDataSource ships) : IClerk<Moored> { public Task HearAsync(Moored news) => ships.CountAsync(); }
                public class LeaveClerk(IConnectionMultiplexer tides) : IClerk<Left> { public Task HearAsync(Left news) => tides.GetDatabase().KeyDeleteAsync("berth"); }
                """
            )
        );

    [Fact]
    public async Task A_dispatcher_that_finds_its_handler_by_reflection_is_followed() =>
        Assert.Equal(
            """
            POST /leave: tides
            POST /moor: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped<Desk>();",
                """app.MapPost("/moor", (Desk desk) => desk.DoAsync(new Moor())); app.MapPost("/leave", (Desk desk) => desk.DoAsync(new Leave()));""",
                """
                public interface IOrder; public record Moor : IOrder; public record Leave : IOrder;
                public interface IClerk<T> { Task DoAsync(T order); }
                public class MoorClerk(NpgsqlDataSource ships) : IClerk<Moor> { public Task DoAsync(Moor order) => ships.CountAsync(); }
                public class LeaveClerk(IConnectionMultiplexer tides) : IClerk<Leave> { public Task DoAsync(Leave order) => tides.GetDatabase().KeyDeleteAsync("berth"); }
                public class Desk(IServiceProvider all)
                {
                    public async Task DoAsync(IOrder order)
                    {
                        var type = typeof(IClerk<>).MakeGenericType(order.GetType());
                        dynamic clerk = all.GetRequiredService(type);
                        await clerk.DoAsync((dynamic)order);
                    }
                }
                """
            )
        );

    [Fact]
    public async Task An_event_reaches_all_of_its_listeners_and_no_others() =>
        Assert.Equal(
            """
            POST /in: Weather, tides (Soft)
            POST /out:
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped<IHear<Arrived>, Greet>(); services.AddScoped<IHear<Arrived>, Score>(); services.AddScoped<IHear<Left>, Wave>(); services.AddScoped<Horn>();",
                """app.MapPost("/in", (Horn horn) => horn.BlowAsync(new Arrived())); app.MapPost("/out", (Horn horn) => horn.BlowAsync(new Left()));""",
                """
                public record Arrived; public record Left;
                public interface IHear<T> { Task HearAsync(T what); }
                public class Greet(Weather weather) : IHear<Arrived> { public Task HearAsync(Arrived what) => weather.NowAsync(); }
                public class Score(IConnectionMultiplexer tides, ILogger<Score> log) : IHear<Arrived>
                {
                    public async Task HearAsync(Arrived what) { try { await tides.GetDatabase().StringIncrementAsync("in"); } catch (RedisException e) { log.LogWarning(e, "Not counted."); } }
                }
                public class Wave : IHear<Left> { public Task HearAsync(Left what) => Task.CompletedTask; }
                public class Horn(IServiceProvider all)
                {
                    public async Task BlowAsync<T>(T what) { foreach (var ear in all.GetServices<IHear<T>>()) await ear.HearAsync(what); }
                }
                """
            )
        );

    [Fact]
    public async Task An_in_memory_queue_ends_the_path_of_a_route_and_starts_that_of_a_worker() =>
        Assert.Equal(
            """
            POST /ships:
            background Clerk: Ships
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddSingleton(System.Threading.Channels.Channel.CreateUnbounded<string>()); services.AddHostedService<Clerk>();",
                """app.MapPost("/ships", (string name, System.Threading.Channels.Channel<string> queue) => queue.Writer.WriteAsync(name));""",
                """
                public class Clerk(System.Threading.Channels.Channel<string> queue, NpgsqlDataSource ships, ILogger<Clerk> log) : BackgroundService
                {
                    protected override async Task ExecuteAsync(CancellationToken stop)
                    {
                        await foreach (var name in queue.Reader.ReadAllAsync(stop))
                        {
                            try { await ships.CountAsync(); } catch (NpgsqlException e) { log.LogError(e, "Lost."); }
                        }
                    }
                }
                """
            )
        );

    [Fact]
    public async Task A_job_requires_its_store_and_its_calls_and_its_enqueuer_requires_only_the_store() =>
        Assert.Equal(
            """
            POST /report: Jobs
            job Reporter.SendAsync: Jobs, Weather
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                """services.AddTransient<Reporter>(); services.AddHangfire(h => h.UsePostgreSqlStorage(o => o.UseNpgsqlConnection(settings.GetConnectionString("Jobs"))));""",
                """app.MapPost("/report", (IBackgroundJobClient jobs) => jobs.Enqueue<Reporter>(r => r.SendAsync()));""",
                "public class Reporter(Weather weather) { public Task SendAsync() => weather.NowAsync(); }"
            )
        );

    [Fact]
    public async Task An_event_reaches_only_the_handlers_of_its_type_its_base_type_and_all_events() =>
        Assert.Equal(
            """
            POST /leave: Weather
            POST /moor: Ships, Weather, tides
            start-up:
            """,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddMediatR(c => c.RegisterServicesFromAssemblyContaining<Program>());",
                """app.MapPost("/moor", (IPublisher all) => all.Publish(new Moored())); app.MapPost("/leave", (IPublisher all) => all.Publish(new Left()));""",
                """
                public record Arrival : INotification;
                public record Moored : Arrival;
                public record Left : INotification;
                public class Count(NpgsqlDataSource ships) : INotificationHandler<Moored> { public Task Handle(Moored e, CancellationToken stop) => ships.CountAsync(); }
                public class Sound(IConnectionMultiplexer tides) : INotificationHandler<Arrival> { public Task Handle(Arrival e, CancellationToken stop) => tides.GetDatabase().StringGetAsync("level"); }
                public class Log<T>(Weather weather) : INotificationHandler<T> where T : INotification { public Task Handle(T e, CancellationToken stop) => weather.NowAsync(); }
                """
            )
        );

    [Theory]
    [InlineData(2)]
    [InlineData(40)]
    public async Task A_handler_is_found_regardless_of_the_size_of_its_response_type(int outcomes)
    {
        var answer = $"({string.Join(", ", Enumerable.Repeat("List<string>", outcomes))})";

        Assert.Equal(
            "GET /ships: Ships\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddMediatR(c => c.RegisterServicesFromAssemblyContaining<Program>());",
                """app.MapGet("/ships", (ISender sender) => sender.Send(new Look()));""",
                $$"""
                public record Look : IRequest<{{answer}}>;
                public class LookHandler(NpgsqlDataSource ships) : IRequestHandler<Look, {{answer}}>
                {
                    public async Task<{{answer}}> Handle(Look look, CancellationToken stop) { await ships.CountAsync(); return default; }
                }
                """
            )
        );
    }
}
