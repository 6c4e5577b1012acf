using SpofAnalyzers.CodeFixes;
using SpofAnalyzers.Tests.Harness;

namespace SpofAnalyzers.Tests.CodeFixes;

public sealed class BackgroundWorkCodeFixTests
{
    private const string Call = """await http.GetAsync("levels", stop);""";
    private const string Loop = "while (!stop.IsCancellationRequested)";

    [Fact]
    public async Task The_delay_stays_outside_and_comments_and_strings_stay_as_they_are()
    {
        var solution = CreateWorker(
            """"
            while (!stop.IsCancellationRequested)
            {
                // Levels change often.
                await http.GetAsync("""
                    levels
                    """, stop); // All of them.

                await Task.Delay(1000, stop);
            }
            """"
        );

        Assert.Contains(
            """"
            {
                try
                {
                    // Levels change often.
                    await http.GetAsync("""
                    levels
                    """, stop); // All of them.
                }
                catch (Exception ex) when (!stop.IsCancellationRequested)
                {
                    log.LogError(ex, "Watch failed");
                }

                await Task.Delay(1000, stop);
            }
            """",
            await solution.FixAllAsync(),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData($"{Loop} {Call}", true)]
    [InlineData($"{Loop} {{ var answer = {Call} await Task.Delay((int)answer.StatusCode); }}", true)]
    [InlineData($"{Loop} {{ try {{ {Call} await Task.Delay(9); }} catch (IOException) {{ }} }}", true)]
    [InlineData($"{Loop} {{ await Task.Delay(9); {Call} }}", false)]
    [InlineData($"try {{ {Loop} {{ {Call} await Task.Delay(9); }} }} catch (Exception) {{ }}", false)]
    [InlineData(
        $"var timer = new PeriodicTimer(TimeSpan.MaxValue); while (await timer.WaitForNextTickAsync(stop)) {Call}",
        false
    )]
    public async Task A_loop_that_could_spin_waits_after_a_failure(string loop, bool getsDelay)
    {
        var text = await CreateWorker(loop).FixAllAsync();

        Assert.Equal(getsDelay, text.Contains("await Task.Delay(TimeSpan.FromSeconds(5), stop);", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(
        "catch (Exception e) when (e is not OperationCanceledException) { }",
        "catch (Exception e) when (!stop.IsCancellationRequested) { }"
    )]
    [InlineData(
        "catch (OperationCanceledException) { break; } catch (Exception) { }",
        "when (stop.IsCancellationRequested) { break; }"
    )]
    public async Task A_handler_no_longer_takes_a_timeout_for_a_shutdown(string handlers, string expected)
    {
        var text = await CreateWorker($"{Loop} {{ try {{ {Call} }} {handlers} await Task.Delay(9); }}").FixAllAsync();

        Assert.Contains(expected, text, StringComparison.Ordinal);
        Assert.DoesNotContain("LogError", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("""_ = new Timer(async _ => await http.GetAsync("levels"), null, 0, 9);""", "")]
    [InlineData("_ = new Timer(Read, null, 0, 9);", """void Read(object state) => http.GetAsync("levels").Wait();""")]
    [InlineData("Read();", """async void Read() { await http.GetAsync("levels"); }""")]
    public async Task A_callback_catches_every_exception(string body, string members) =>
        Assert.Matches(@"catch \(Exception ex\)\s+\{\s+log.LogError", await CreateWorker(body, members).FixAllAsync());

    [Fact]
    public async Task A_hosted_service_gets_a_logger()
    {
        var text = await CreateWorker($"{Loop} {Call}", parameters: "HttpClient http").FixAllAsync();

        Assert.Contains("class Watch(HttpClient http, ILogger<Watch> logger)", text, StringComparison.Ordinal);
    }

    [Fact]
    public Task Skipping_the_item_of_a_queue_is_unsafe() =>
        CreateWorker(
                $"await foreach (var item in System.Threading.Channels.Channel.CreateUnbounded<int>().Reader.ReadAllAsync(stop)) {Call}"
            )
            .AssertUnsafeAsync("is skipped");

    [Fact]
    public Task A_handler_that_ends_the_loop_is_left_to_its_owner() =>
        CreateWorker($"{Loop} {{ try {{ {Call} }} catch (Exception) {{ break; }} await Task.Delay(9); }}").AssertNoFixAsync();

    private static FixSolution CreateWorker(
        string body,
        string members = "",
        string parameters = "HttpClient http, ILogger<Watch> log"
    ) =>
        new FixSolution(new BackgroundWorkCodeFix()).AddHost(
            "services.AddHostedService<Watch>(); var app = builder.Build(); app.Run();",
            $$"""
            class Watch({{parameters}}) : BackgroundService
            {
                protected override async Task ExecuteAsync(CancellationToken stop)
                {
            {{body}}
                }
                {{members}}
            }
            """
        );
}
