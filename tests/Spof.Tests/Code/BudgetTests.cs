using System.Runtime.CompilerServices;
using Spof.Code.Tests.Harness;
using Spof.Files;
using Spof.Model;

namespace Spof.Code.Tests;

/// <summary>The limits on C# code. A fake process reports CPU time and memory, so no test depends on the machine.</summary>
public sealed class BudgetTests
{
    private const double Megabyte = 1024 * 1024;

    private const string Web =
        """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings></PropertyGroup></Project>""";

    private const string Start = """
        var app = WebApplication.Create();
        app.MapGet("/", () => Tree.Count<int>(2));
        app.Run();

        """;

    private const string PlainRecursion =
        "static class Tree { public static int Count<T>(int n) => n == 0 ? 1 : Count<T>(n - 1); }";

    private const string GenericRecursion =
        "static class Tree { public static int Count<T>(int n) => n == 0 ? 1 : Count<Queue<T>>(n - 1) + Count<Stack<T>>(n - 1); }";

    private static readonly SourcePosition Project = new("A/A.csproj", 1);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public void A_canceled_unit_cancels_its_parallel_loop_instead_of_failing_it()
    {
        using var stop = new CancellationTokenSource();
        var options = new ParallelOptions { CancellationToken = stop.Token };

        Assert.Throws<OperationCanceledException>(() =>
            Parallel.For(0, 1, options, _ => new ScanBudget().RunUnit(Project, "binding", Cancel, stop.Token))
        );

        void Cancel(CancellationToken token)
        {
            stop.Cancel();
            token.ThrowIfCancellationRequested();
        }
    }

    [Fact]
    public async Task Generic_recursion_is_unknown_in_its_program_only()
    {
        using var repository = new Repository()
            .AddFile("A/A.csproj", Web)
            .AddFile("A/Program.cs", Start + GenericRecursion)
            .AddFile("B/B.csproj", Web)
            .AddFile("B/Program.cs", Start + PlainRecursion);

        var model = await repository.ReadAsync(cancellationToken: Cancellation);

        var unknown = Assert.Single(model.Projects[0].Entries.SelectMany(entry => entry.Unknowns));
        Assert.Equal(
            ("A/Program.cs", "a generic method calls itself with ever larger type arguments"),
            (unknown.At!.Path, unknown.Reason)
        );
        Assert.Equal([true, false], model.Projects.Select(p => p.Entries.Any(entry => !entry.Unknowns.IsEmpty)));
    }

    [Theory]
    [InlineData("await Retry(work, left - 1)")]
    [InlineData("await Retry(async () => await work(), left - 1)")]
    public async Task A_generic_local_function_that_calls_itself_is_analyzed_like_a_method(string repetition)
    {
        var program = $$"""
            var app = WebApplication.Create(args);
            app.MapGet("/", () => Retry(() => new HttpClient().GetStringAsync("https://rates.acme.io/"), 3));
            app.Run();

            async Task<T> Retry<T>(Func<Task<T>> work, int left)
            {
                try { return await work(); }
                catch (HttpRequestException) when (left > 0) { return {{repetition}}; }
            }
            """;
        using var repository = new Repository().AddFile("A/A.csproj", Web).AddFile("A/Program.cs", program);

        var model = await repository.ReadAsync(budget: new(0.005, new FakeProcess()), cancellationToken: Cancellation);

        Assert.DoesNotContain(model.Gaps, gap => gap.IsOverLimit);
        Assert.NotEmpty(model.Projects[0].Entries.Single(entry => entry.Kind == EntryKind.Route).Needs);
    }

    [Fact]
    public async Task Nested_loops_cost_the_precision_of_their_method_and_not_the_scan()
    {
        var loops = string.Concat(Enumerable.Range(0, 6).Select(level => $"foreach (var item{level} in items) "));
        var program = $$"""
            var app = WebApplication.Create(args);
            app.MapGet("/loops", () => Count([{{string.Join(", ", Enumerable.Range(1, 30))}}]));
            app.MapGet("/rates", () => new HttpClient().GetStringAsync("https://rates.acme.io/"));
            app.Run();

            static void Count(IEnumerable<int> items) { {{loops}} Console.WriteLine(item5); }
            """;
        using var repository = new Repository().AddFile("A/A.csproj", Web).AddFile("A/Program.cs", program);

        var model = await repository.ReadAsync(budget: new(1, new FakeProcess()), cancellationToken: Cancellation);

        Assert.DoesNotContain(model.Gaps, gap => gap.IsOverLimit);
        Assert.Single(model.Projects[0].Entries.Single(entry => entry.Name == "GET /rates").Needs);
    }

    [Fact]
    public async Task A_truncated_result_is_reused_only_with_the_same_limit()
    {
        var chain = string.Concat(Enumerable.Range(0, 3000).Select(index => $"static int M{index}() => M{index + 1}();"));
        var tree = $"static class Tree {{ public static int Count<T>(int n) => M0(); {chain} static int M3000() => 0; }}";
        using var repository = new Repository().AddFile("A/A.csproj", Web).AddFile("A/Program.cs", Start + tree);

        foreach (var (factor, isTruncated) in new[] { (0.005, true), (1, false), (0.005, true) })
        {
            var model = await repository.ReadAsync(
                cache: repository["../cache"],
                budget: new(factor, new FakeProcess()),
                cancellationToken: Cancellation
            );

            Assert.Equal(isTruncated, model.Gaps.Any(gap => gap.IsOverLimit));
        }
    }

    [Theory]
    [InlineData("Deep.cs", "class Deep { int Value = 0", " + 1", "; }")]
    [InlineData("Deep.cs", "class Deep { void Run(bool a) { ", "if (a) { } else ", "{ } } }")]
    [InlineData("Deep.razor", "@code { int Value = 0", " + 1", "; }")]
    public async Task A_syntax_tree_that_is_too_deep_is_a_gap_of_its_file(string file, string start, string link, string end)
    {
        foreach (var (count, expected) in new[] { (40, Array.Empty<string>()), (150, [file]) })
        {
            using var repository = new Repository()
                .AddFile("A.csproj", Web)
                .AddFile("Program.cs", Start + PlainRecursion)
                .AddFile(file, start + string.Concat(Enumerable.Repeat(link, count)) + end);

            var model = await repository.ReadAsync(budget: new(0.01), cancellationToken: Cancellation);

            Assert.Equal(expected, model.Gaps.Where(gap => gap.IsOverLimit).Select(gap => gap.At.Path));
            Assert.Contains(model.Projects[0].Entries, entry => entry.Kind == EntryKind.Route);
        }
    }

    [Fact]
    public void The_analysis_has_a_larger_stack_than_a_default_thread()
    {
        // This uses 32 MB. The recursion stops early if the stack is smaller.
        const int Levels = 2048;

        Assert.Equal(Levels, new ScanBudget().Run("testing", () => Descend(Levels)));

        static int Descend(int levels)
        {
            Span<byte> frame = stackalloc byte[16 * 1024];
            frame.Fill(1);
            return levels > 0 && RuntimeHelpers.TryEnsureSufficientExecutionStack() ? Descend(levels - 1) + frame[levels] : 0;
        }
    }

    [Theory]
    [InlineData(25, 0, "CPU time")]
    [InlineData(0, 1000, "memory")]
    public void A_work_item_that_exceeds_the_remaining_budget_is_a_gap_even_if_it_ignores_cancellation(
        int seconds,
        int megabytes,
        string limit
    )
    {
        var process = new FakeProcess();
        var budget = new ScanBudget(1, process);
        var released = new TaskCompletionSource();

        var gap = budget.RunUnit(
            Project,
            "binding",
            _ =>
            {
                process.ConsumeResources(seconds, megabytes);
                released.Task.Wait(Cancellation);
            },
            Cancellation
        );
        var next = budget.RunUnit(new("B/B.csproj", 1), "binding", _ => process.WaitForCheck(), Cancellation);
        released.SetResult();

        Assert.True(gap is { IsOverLimit: true, IsError: true });
        Assert.Equal(Project, gap.At);
        Assert.Contains($"limit on {limit}.", gap.Reason, StringComparison.Ordinal);
        Assert.Null(next);
        Assert.False(process.Terminated.Task.IsCompleted);
    }

    [Theory]
    [InlineData(1, 0, 15, 700)]
    [InlineData(1, 10, 1500, 2200)]
    [InlineData(10, 0, 150, 7000)]
    [InlineData(double.PositiveInfinity, 0, 100_000, 100_000)]
    public void A_work_item_within_its_budget_continues(double factor, int inputMegabytes, int seconds, int megabytes)
    {
        var process = new FakeProcess();
        var budget = new ScanBudget(factor, process);
        budget.AddInput("input", (long)(inputMegabytes * Megabyte));

        var gap = budget.RunUnit(
            Project,
            "binding",
            _ =>
            {
                process.ConsumeResources(seconds, megabytes);
                process.WaitForCheck();
            },
            Cancellation
        );

        Assert.Null(gap);
        Assert.False(process.Terminated.Task.IsCompleted);
    }

    [Theory]
    [InlineData(360, 0, "340 s of CPU time")]
    [InlineData(0, 2000, "1900 MB of memory")]
    public async Task The_process_ends_before_an_input_of_1_MB_takes_6_minutes_or_2_GB(int seconds, int megabytes, string limit)
    {
        var process = new FakeProcess();
        var budget = new ScanBudget(1, process);
        budget.AddInput("input", (long)Megabyte);
        budget.AddInput("input", (long)Megabyte);
        using var outer = budget.StartMonitoring("scanning");
        using var inner = budget.StartMonitoring("linking");

        process.ConsumeResources(seconds, megabytes);

        var message = await process.Terminated.Task.WaitAsync(TimeSpan.FromMinutes(1), Cancellation);
        Assert.StartsWith($"The scan exceeded its limit of {limit} while linking.", message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_canceled_work_item_that_keeps_running_ends_the_process_and_is_named()
    {
        var process = new FakeProcess();
        var budget = new ScanBudget(1, process);
        budget.RunUnit(
            Project,
            "binding",
            _ =>
            {
                process.ConsumeResources(25, 0);
                process.Terminated.Task.Wait(Cancellation);
            },
            Cancellation
        );
        using var later = budget.StartMonitoring("linking");

        process.ConsumeResources(25, 0);

        Assert.Contains(
            "while binding (A/A.csproj)",
            await process.Terminated.Task.WaitAsync(TimeSpan.FromMinutes(1), Cancellation),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void The_CPU_time_of_earlier_scans_does_not_count_against_a_scan()
    {
        var process = new FakeProcess();
        process.ConsumeResources(10_000, 0);

        Assert.Null(new ScanBudget(1, process).RunUnit(Project, "binding", _ => process.WaitForCheck(), Cancellation));
        Assert.False(process.Terminated.Task.IsCompleted);
    }

    private sealed class FakeProcess : IMonitoredProcess
    {
        private readonly Lock _lock = new();
        private ResourceUsage _use;
        private int _samples;

        public TaskCompletionSource<string> Terminated { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public void ConsumeResources(double seconds, double megabytes)
        {
            lock (_lock)
            {
                _use = new(_use.CpuSeconds + seconds, _use.MemoryBytes + (megabytes * Megabyte));
            }
        }

        /// <summary>Waits for two samples, because the monitor has acted on the first when it takes the second.</summary>
        public void WaitForCheck()
        {
            var wanted = Volatile.Read(ref _samples) + 2;
            SpinWait.SpinUntil(() => Volatile.Read(ref _samples) >= wanted || Terminated.Task.IsCompleted);
        }

        public ResourceUsage Measure()
        {
            lock (_lock)
            {
                _samples++;
                return _use;
            }
        }

        public void Terminate(string message) => Terminated.SetResult(message);
    }
}
