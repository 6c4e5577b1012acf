namespace Spof.Code.Tests.EntryPoints;

/// <summary>The code that runs after a call has failed decides whether a route fails.</summary>
public sealed class ExceptionFlowTests
{
    private const string Helpers = """
        public record Outcome(bool IsSuccess, object? Value);
        public record Either(Exception? Error) { public T Match<T>(Func<T> ok, Func<T> failed) => Error is null ? ok() : failed(); }
        public class Status(int code) : IResult { public async Task ExecuteAsync(HttpContext context) => context.Response.StatusCode = code; }
        public static class Help
        {
            public static void Stop(Exception e) => throw new InvalidOperationException("No answer", e);
            public static void Error(Exception e, string text) => Console.WriteLine(text + e);
            public static async Task<Outcome> TryAsync(Func<Task> call) { try { await call(); return new(true, 1); } catch (Exception) { return new(false, null); } }
            public static async Task<string?> OrNullAsync(Func<Task> call) { try { await call(); return "found"; } catch (Exception) { return null; } }
            public static async Task<Either> EitherAsync(Func<Task> call) { try { await call(); return new Either(null); } catch (Exception e) { return new Either(e); } }
            public static async Task<List<int>> OrEmptyAsync(Func<Task> call) { try { await call(); return [1]; } catch (Exception) { return []; } }
            public static void Forget(this Task task) { task.ContinueWith(done => Console.WriteLine(done.Exception), TaskContinuationOptions.OnlyOnFaulted); }
            public static void Block(this Task task) => task.Wait();
            public static async Task Ignore(this Task task) { try { await task; } catch (Exception) { } }
            public static async Task IgnoreBadInput(this Task task) { try { await task; } catch (FormatException) { } }
            public static IEnumerable<int> Rows(Func<Task> call) { call().Wait(); yield return 1; }
        }
        """;

    public static TheoryData<string, bool> Bodies { get; } =
        new()
        {
            { "try { await CALL; } catch (Exception e) { Help.Error(e, \"Failed\"); } return 0;", false },
            { "try { await CALL; } catch (OWN) { } return 0;", false },
            { "try { CALL.Wait(); } catch (OWN) { } return 0;", true },
            { "try { return CALL.Result!; } catch (AggregateException) { return 0; }", false },
            { "try { CALL.GetAwaiter().GetResult(); } catch (OWN) { } return 0;", false },
            { "try { await CALL; } catch { return new ObjectResult(new ProblemDetails { Status = 503 }); } return 0;", true },
            { "try { await CALL; } catch (Exception e) when (e is OWN) { } return 0;", false },
            { "try { await CALL; } catch (Exception e) when (e is not OWN) { } return 0;", true },
            { "try { await CALL; } catch (DivideByZeroException) { } return 0;", true },
            { "try { await CALL; } catch (PostgresException) { } return 0;", true },
            { "try { await CALL; } catch (Exception e) { Help.Stop(e); } return 0;", true },
            {
                "var failed = false; try { await CALL; } catch { failed = true; } if (failed) throw new TimeoutException(); return 0;",
                true
            },
            { "try { await CALL; } catch { } if (id < 0) throw new ArgumentException(); return 0;", false },
            {
                "try { try { await CALL; } catch (OWN e) { throw new FormatException(\"\", e); } } catch (FormatException) { } return 0;",
                false
            },
            { "for (var i = 0; i < 3; i++) { try { await CALL; return 0; } catch { } } throw new TimeoutException();", true },
            { "Task task; try { task = CALL; } catch { return 0; } await task; return 0;", true },
            { "var task = CALL; try { await task; } catch { } return 0;", false },
            { "IEnumerable<int> rows; try { rows = Help.Rows(() => CALL); } catch { return 0; } return rows.Count();", true },
            { "return (await Help.TryAsync(() => CALL)).IsSuccess ? Results.Ok() : Results.Problem();", true },
            { "return (await Help.TryAsync(() => CALL)).IsSuccess ? 1 : 0;", false },
            { "return (await Help.OrNullAsync(() => CALL))!.Length;", true },
            { "return await Help.OrNullAsync(() => CALL) ?? \"default\";", false },
            { "try { await CALL; } catch { context.Response.StatusCode = 503; } return 0;", true },
            { "try { await CALL; } catch { context.Abort(); } return 0;", true },
            { "try { await CALL; } catch { return new Status(503); } return 0;", true },
            { "try { await CALL; } catch { return new Status(204); } return 0;", false },
            { "return (await Help.EitherAsync(() => CALL)).Match(() => Results.Ok(), () => Results.StatusCode(500));", true },
            { "return (await Help.EitherAsync(() => CALL)).Match(() => Results.Ok(), () => Results.NoContent());", false },
            { "return (await Help.OrEmptyAsync(() => CALL)).First();", true },
            { "return (await Help.OrEmptyAsync(() => CALL)).FirstOrDefault();", false },
            { "for (var i = 0; i < 3; i++) { try { await CALL; break; } catch (OWN) when (i < 2) { } } return 0;", true },
            { "for (var i = 0; i < 3; i++) { try { await CALL; break; } catch (OWN) { if (i == 2) throw; } } return 0;", true },
            {
                "for (var i = 0; i < 3; i++) { try { await CALL; break; } catch (OWN) { if (i < 2) await Task.Delay(1); } } return 0;",
                false
            },
            { "try { Parallel.For(0, 2, _ => CALL.GetAwaiter().GetResult()); } catch (OWN) { } return 0;", true },
            { "try { Parallel.For(0, 2, _ => CALL.GetAwaiter().GetResult()); } catch (AggregateException) { } return 0;", false },
            { "CALL.Forget(); return 0;", false },
            { "CALL.Block(); return 0;", true },
            { "await CALL.Ignore(); return 0;", false },
            { "await CALL.IgnoreBadInput(); return 0;", true },
            { "context.Response.OnCompleted(() => CALL); return 0;", false },
            { "context.Response.OnStarting(() => CALL); return 0;", true },
        };

    [Theory]
    [MemberData(nameof(Bodies))]
    public async Task A_handler_is_a_fallback_only_if_the_route_then_succeeds(string body, bool fails)
    {
        var level = fails ? "" : " (Soft)";
        var routes =
            Map("ships", "ships.CountAsync()", "NpgsqlException") + Map("weather", "weather.NowAsync()", "HttpRequestException");

        Assert.Equal(
            $"GET /ships: Ships{level}\nGET /weather: Weather{level}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync("", routes, Helpers)
        );

        string Map(string path, string call, string exception) =>
            $$"""
                app.MapGet("/{{path}}", async Task<object> (NpgsqlDataSource ships, Weather weather, HttpContext context, int id) =>
                {
                    {{body.Replace("CALL", call, StringComparison.Ordinal).Replace("OWN", exception, StringComparison.Ordinal)}}
                });
                """;
    }

    [Theory]
    [InlineData("if (id > 0) throw;", "Ships (Unknown)")]
    [InlineData(
        "if (!settings.GetValue<bool>(\"FailOpen\")) throw;",
        "Ships if FailOpen is not true, Ships (Soft) if FailOpen is true"
    )]
    public async Task A_handler_that_rethrows_conditionally_depends_on_its_condition(string handler, string expected) =>
        Assert.Equal(
            $"GET /: {expected}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $$"""app.MapGet("/", async (NpgsqlDataSource ships, int id) => { try { await ships.CountAsync(); } catch { {{handler}} } });"""
            )
        );

    [Theory]
    [InlineData("return report.IsComplete ? Results.Ok() : Results.Problem();", "Ships (Unknown)")]
    [InlineData("return id > 0 ? Results.Ok() : Results.Problem();", "Ships (Soft)")]
    public async Task An_error_response_counts_if_its_condition_reads_what_the_handler_has_changed(string end, string expected) =>
        Assert.Equal(
            $"GET /: {expected}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $$"""
                app.MapGet("/", async (NpgsqlDataSource ships, int id) =>
                {
                    var report = new Report();
                    try { await ships.CountAsync(); } catch { report.Errors.Add("ships"); }
                    {{end}}
                });
                """,
                "public class Report { public List<string> Errors { get; } = []; public bool IsComplete => Errors.Count == 0; }"
            )
        );

    [Theory]
    [InlineData("source.SetException(e);", "Ships (Unknown)")]
    [InlineData("source.SetResult(0);", "Ships (Soft)")]
    public async Task A_completion_source_passes_an_exception_to_the_code_that_waits(string handler, string expected) =>
        Assert.StartsWith(
            $"GET /: {expected}",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $$"""
                app.MapGet("/", async (NpgsqlDataSource ships) =>
                {
                    var source = new TaskCompletionSource<object?>();
                    _ = Task.Run(async () => { try { source.SetResult(await ships.CountAsync()); } catch (Exception e) { {{handler}} } });
                    return await source.Task;
                });
                """
            ),
            StringComparison.Ordinal
        );
}
