namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests delegates that are invoked somewhere other than where they are declared.</summary>
public class PassedDelegateTests
{
    [Theory]
    [InlineData("await Task.Run(weather.NowAsync)", " Weather")]
    [InlineData("await Task.Run(Local); Task<string> Local() => weather.NowAsync()", " Weather")]
    [InlineData("Console.WriteLine(nameof(Now))", "")]
    [InlineData("await Result.Success(1).MapAsync(_ => weather.NowAsync())", " Weather (Unknown)")]
    [InlineData("await _now()", " Weather")]
    [InlineData("await _byName[\"now\"]()", " Weather")]
    [InlineData("Calm += async () => await weather.NowAsync()", " Weather (Unknown)")]
    [InlineData("await Look(weather)", " Weather")]
    [InlineData("Look(weather)", " Weather (Soft)")]
    public async Task A_delegate_counts_where_it_is_passed_or_invoked(string statement, string needs) =>
        Assert.Equal(
            $"GET /now:{needs}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddScoped<Lookout>();",
                """app.MapGet("/now", (Lookout lookout) => lookout.Go());""",
                "",
                (
                    "Lookout.cs",
                    $$"""
                    using static Glass;
                    public static class Glass { public static Task Look(Weather weather) => weather.NowAsync(); }
                    public class Lookout(Weather weather)
                    {
                        private readonly Func<Task> _now = () => weather.NowAsync();
                        private readonly Dictionary<string, Func<Task>> _byName = new() { ["now"] = () => weather.NowAsync() };
                        public event Action? Calm;
                        public async Task Go() { {{statement}}; }
                        private Task Now() => weather.NowAsync();
                    }
                    """
                )
            )
        );

    [Theory]
    [InlineData("_timer = new Timer(Tick, null, 0, 1000)", " Weather")]
    [InlineData("AppDomain.CurrentDomain.ProcessExit += async (_, _) => await weather.NowAsync()", " Weather")]
    [InlineData("_ = weather.NowAsync()", "")]
    public async Task Tasks_and_subscriptions_that_a_worker_starts_belong_to_the_worker(string statement, string endsProcess) =>
        Assert.Equal(
            "background Watch: Weather\nstart-up:" + endsProcess,
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddHostedService<Watch>();",
                "",
                $$"""
                public class Watch(Weather weather) : IHostedService
                {
                    private Timer? _timer;
                    public Task StartAsync(CancellationToken cancellation) { {{statement}}; return Task.CompletedTask; }
                    private void Tick(object? state) => weather.NowAsync().Wait();
                }
                """
            )
        );

    [Theory]
    [InlineData("sender.Send(count with { Dock = 7 })", " Ships")]
    [InlineData("sender.Send(JsonSerializer.Deserialize(text, Type.GetType(text)))", " Ships (Unknown)")]
    [InlineData("sender.Publish(JsonSerializer.Deserialize(text, Type.GetType(text)))", "")]
    public async Task A_request_of_an_unknown_type_may_go_to_any_handler(string call, string needs) =>
        Assert.Equal(
            $"PUT /count:{needs}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $"""app.MapPut("/count", (IMediator sender, Count count, string text) => {call});""",
                """
                public record Count(int Dock) : IRequest<object?>;
                public class Counter(NpgsqlDataSource ships) : IRequestHandler<Count, object?> { public Task<object?> Handle(Count count, CancellationToken cancellation) => ships.CountAsync(); }
                """
            )
        );
}
