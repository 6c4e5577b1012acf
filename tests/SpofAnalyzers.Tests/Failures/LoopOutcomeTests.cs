using static SpofAnalyzers.Tests.Failures.FailureProgram;

namespace SpofAnalyzers.Tests.Failures;

/// <summary>The handlers of a service loop, and the way in which it is started, decide what a failed call ends.</summary>
public sealed class LoopOutcomeTests
{
    private const string Loop = "async Task RunAsync() { while (true) { await Feed.ReadAsync(); await Task.Delay(5); } }";

    [Theory]
    [InlineData(ProcessEnds, "await Feed.ReadAsync();")]
    [InlineData(ProcessEnds, "Feed.ReadAsync().Wait();")]
    [InlineData(ProcessEnds, "await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => Feed.ReadAsync()));")]
    [InlineData(ProcessEnds, "await Task.Run(Feed.ReadAsync);")]
    [InlineData(ProcessEnds, "await Parallel.ForEachAsync([1], async (_, _) => await Feed.ReadAsync());")]
    [InlineData(Recovers, "_ = Feed.ReadAsync();")]
    [InlineData(Recovers, "await Task.WhenAny(Feed.ReadAsync(), Task.Delay(5));")]
    [InlineData(Recovers, "await Feed.ReadAsync().ContinueWith(_ => { });")]
    [InlineData(Recovers, "await Task.Delay(5, end);")]
    [InlineData(Recovers, "try { await Feed.ReadAsync(); } catch (Exception e) { Console.WriteLine(e); }")]
    [InlineData(ProcessEnds, "try { await Feed.ReadAsync(); } catch (FormatException) { }")]
    [InlineData(
        ProcessEnds,
        "try { await Feed.ReadAsync(); } catch (Exception e) { throw new InvalidOperationException(\"a\", e); }"
    )]
    [InlineData(ProcessEnds, "try { await Feed.ReadAsync(); } catch { await Feed.ReadAsync(); }")]
    [InlineData(ProcessEnds, "try { await Feed.ReadAsync(); } catch { Environment.Exit(1); }")]
    [InlineData(WorkEnds, "try { await Feed.ReadAsync(); } catch { break; }")]
    [InlineData(WorkEnds, "try { await Feed.ReadAsync(); } catch { return; }")]
    [InlineData(Recovers, "try { await Feed.ReadAsync(); } catch { continue; }")]
    [InlineData(
        Recovers,
        """
            try { if (first is null) { first = ""; await Feed.ReadAsync(); } }
            catch { if (end.IsCancellationRequested) break; try { await Task.Delay(5, end); } catch (TaskCanceledException) { break; } }
            """
    )]
    [InlineData(WorkEnds, "try { if (first is null) await Feed.ReadAsync(); } catch { break; }")]
    [InlineData(ProcessEnds, "await Policy.Handle<Exception>().RetryAsync(2).ExecuteAsync(Feed.ReadAsync);")]
    [InlineData(Recovers, "await Policy.Handle<Exception>().RetryForeverAsync().ExecuteAsync(Feed.ReadAsync);")]
    public async Task The_handlers_in_the_loop_decide(string outcome, string round) =>
        Assert.Equal(
            outcome,
            await FindOutcomeAsync(CreateWorker($"string? first = null; while (!end.IsCancellationRequested) {{ {round} }}"))
        );

    [Theory]
    [InlineData(ProcessEnds, "catch (HttpRequestException) { }")]
    [InlineData(ProcessEnds, "catch (Exception e) when (e is not OperationCanceledException) { }")]
    [InlineData(ProcessEnds, "catch (OperationCanceledException) { throw; } catch { }")]
    [InlineData(WorkEnds, "catch (OperationCanceledException) { break; } catch { }")]
    [InlineData(Recovers, "catch (OperationCanceledException) { } catch { }")]
    [InlineData(Recovers, "catch when (!end.IsCancellationRequested) { }")]
    [InlineData(Recovers, "catch when (end.IsCancellationRequested) { throw; } catch { }")]
    [InlineData(Recovers, "catch (OperationCanceledException) when (end.IsCancellationRequested) { break; } catch { }")]
    [InlineData(Recovers, "catch (Exception e) when (e is not OperationCanceledException || !end.IsCancellationRequested) { }")]
    [InlineData(Recovers, "catch (OperationCanceledException) { if (end.IsCancellationRequested) break; } catch { }")]
    public async Task An_HTTP_timeout_looks_like_a_shutdown(string outcome, string handlers)
    {
        var warnings = await AnalyzeAsync(
            CreateWorker($"while (!end.IsCancellationRequested) {{ try {{ await Feed.ReadAsync(); }} {handlers} }}")
        );

        Assert.Equal(outcome, string.Concat(warnings.Select(warning => warning.Id)));
        Assert.All(warnings, warning =>
            Assert.Contains("timeout of 'GetStringAsync'", warning.GetMessage(), StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(ProcessEnds, "await RunAsync();")]
    [InlineData(ProcessEnds, "await Task.Run(RunAsync);")]
    [InlineData(ProcessEnds, "await await Task.WhenAny(RunAsync(), Task.Delay(-1, end));")]
    [InlineData(ProcessEnds, "List<Task> all = []; for (var i = 0; i < 3; i++) all.Add(RunAsync()); await Task.WhenAll(all);")]
    [InlineData(ProcessEnds, "new Thread(() => RunAsync().Wait()).Start();")]
    [InlineData(ProcessEnds, "ThreadPool.QueueUserWorkItem(async _ => await RunAsync());")]
    [InlineData(ProcessEnds, "try { await RunAsync(); } catch { } finally { Environment.Exit(1); }")]
    [InlineData(ProcessEnds, "_running = RunAsync(); await _running;")]
    [InlineData(WorkEnds, "_running = RunAsync();")]
    [InlineData(WorkEnds, "_ = Task.Run(RunAsync);")]
    [InlineData(WorkEnds, "await Task.Factory.StartNew(RunAsync, TaskCreationOptions.LongRunning);")]
    [InlineData(WorkEnds, "await Task.WhenAll(RunAsync(), IdleAsync());")]
    [InlineData(WorkEnds, "await RunAsync().ContinueWith(t => Console.WriteLine(t.Exception));")]
    [InlineData(WorkEnds, "try { await RunAsync(); } catch (Exception e) { Console.WriteLine(e); }")]
    [InlineData(WorkEnds, "await GuardAsync(RunAsync);")]
    [InlineData(Recovers, "while (true) await GuardAsync(RunAsync);")]
    [InlineData(Recovers, "while (true) { try { await RunAsync(); } catch { await Task.Delay(5); } }")]
    [InlineData(Recovers, "try { await RunAsync(); } catch { await ExecuteAsync(end); }")]
    [InlineData(Recovers, "_ = new Timer(state => _ = RunAsync(), null, 0, 5);")]
    public async Task The_start_of_the_loop_decides(string outcome, string start)
    {
        const string Members = """
            Task? _running;
            async Task IdleAsync() { while (true) await Task.Delay(5); }
            static async Task GuardAsync(Func<Task> work) { try { await work(); } catch { } }
            """;

        Assert.Equal(outcome, await FindOutcomeAsync(CreateWorker(start, Loop + Members)));
    }

    [Theory]
    [InlineData(WorkEnds, "builder.Services.AddSingleton<Poller>();")]
    [InlineData(Recovers, "builder.Services.AddScoped<Poller>();")]
    public async Task Only_work_that_starts_once_ends_for_good(string outcome, string setup) =>
        Assert.Equal(outcome, await FindOutcomeAsync($"class Poller {{ public Poller() => _ = RunAsync(); {Loop} }}", setup));

    [Theory]
    [InlineData(WorkEnds, "Ignore")]
    [InlineData(ProcessEnds, "StopHost")]
    public async Task A_host_that_ignores_the_failure_loses_the_work(string outcome, string behavior) =>
        Assert.Equal(
            outcome,
            await FindOutcomeAsync(
                CreateWorker("await RunAsync();", Loop),
                $"builder.Services.Configure<HostOptions>(o => o.BackgroundServiceExceptionBehavior = BackgroundServiceExceptionBehavior.{behavior});"
            )
        );

    [Theory]
    [InlineData(WorkEnds, "await foreach (var item in Channel.CreateUnbounded<int>().Reader.ReadAllAsync()) { CALL }")]
    [InlineData(WorkEnds, "foreach (var item in new BlockingCollection<int>().GetConsumingEnumerable()) { CALL }")]
    [InlineData(
        WorkEnds,
        "var timer = new PeriodicTimer(TimeSpan.MaxValue); do { CALL } while (await timer.WaitForNextTickAsync());"
    )]
    [InlineData(WorkEnds, "for (;;) { if (end.IsCancellationRequested) break; CALL }")]
    [InlineData(Recovers, "foreach (var item in new[] { 1 }) { CALL }")]
    [InlineData(Recovers, "for (var page = 0; page < 9; page++) { CALL }")]
    [InlineData(Recovers, "while (true) { if (await Feed.ReadAsync() == \"\") break; }")]
    [InlineData(Recovers, "var pending = new Queue<int>(); while (pending.TryDequeue(out _)) { CALL }")]
    public async Task Only_a_loop_without_an_end_is_background_work(string outcome, string loop) =>
        Assert.Equal(
            outcome,
            await FindOutcomeAsync(
                CreateWorker($"try {{ {loop.Replace("CALL", "await Feed.ReadAsync();", StringComparison.Ordinal)} }} catch {{ }}")
            )
        );

    [Fact]
    public async Task The_warning_is_at_the_loop_and_names_the_way_to_the_call()
    {
        var warning = Assert.Single(
            await AnalyzeAsync(CreateWorker("while (true) await StepAsync();", "Task StepAsync() => Feed.ReadAsync();"))
        );

        Assert.Equal(
            ["while", "StepAsync", "ReadAsync", "GetStringAsync"],
            warning.AdditionalLocations.Prepend(warning.Location).Select(at => at.SourceTree!.GetText().ToString(at.SourceSpan))
        );
    }
}
