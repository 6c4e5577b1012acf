namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests that an exception handler is a fallback only if the request then gets a successful response.</summary>
public sealed class FailureTests
{
    private static Task<string> AnalyzeWithHandler(string handler) =>
        SampleWebApp.DescribeDependenciesAsync(
            "",
            """app.MapGet("/ships", Ships.CountAsync);""",
            $$"""
            public static class Ships
            {
                private static object? s_last = 0;

                public static async Task<object?> CountAsync(NpgsqlDataSource ships)
                {
                    try { return s_last = await ships.CountAsync(); }
                    {{handler}}
                }
            }
            """
        );

    [Fact]
    public async Task A_client_in_a_large_object_survives_the_widening_of_its_context()
    {
        var fields = string.Concat(Enumerable.Range(0, 100).Select(index => $"public int Field{index} = {index};"));
        var routes = Enumerable
            .Range(0, 40)
            .Select(index => $"""app.MapGet("/{index}", (NpgsqlDataSource ships) => Hold.Count(new Hold(new Crate(ships))));""");
        var types = $$"""
            public class Crate { {{fields}} public NpgsqlDataSource Ships; public Crate(NpgsqlDataSource ships) => Ships = ships; }
            public record Hold(Crate Crate) { public static object Count(Hold hold) => hold.Crate.Ships.CountAsync(); }
            """;

        var entries = await SampleWebApp.DescribeDependenciesAsync("", string.Concat(routes), types);

        Assert.Equal(40, entries.Split('\n').Count(line => line.EndsWith(": Ships", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("catch (NpgsqlException) { return s_last; }", " (Soft)")]
    [InlineData("catch { return 0; }", " (Soft)")]
    [InlineData("""catch { return Results.Content("<h1>Later</h1>", "text/html"); }""", " (Unknown)")]
    [InlineData("""catch { return Results.Content("[]", "application/json"); }""", " (Soft)")]
    [InlineData("catch (NpgsqlException) { throw new InvalidOperationException(); }", "")]
    [InlineData("catch (NpgsqlException) { return Results.Problem(); }", "")]
    [InlineData("catch (NpgsqlException) { return Results.StatusCode(503); }", "")]
    [InlineData("catch (OperationCanceledException) { return s_last; }", "")]
    [InlineData("catch (Exception e) when (e is NpgsqlException or TimeoutException) { return s_last; }", " (Soft)")]
    [InlineData("catch (PostgresException e) when (e.SqlState == \"23505\") { return s_last; }", "")]
    [InlineData("catch (Exception e) { Console.WriteLine(e); return s_last; }", " (Soft)")]
    [InlineData("catch (Exception) { return false; }", " (Unknown)")]
    [InlineData("catch (Exception e) { Tell(e); return s_last; } static void Tell(Exception e) { }", " (Soft)")]
    [InlineData("catch (Exception e) { return new { Success = false, e.Message }; }", "")]
    [InlineData("catch { return new { Success = false }; }", "")]
    [InlineData("catch { return new { IsFresh = false }; }", " (Soft)")]
    [InlineData("catch { return Results.RedirectToRoute(\"Error\"); }", "")]
    [InlineData("catch { Console.WriteLine(\"Error\"); return 0; }", " (Soft)")]
    [InlineData("catch { return System.Net.HttpStatusCode.ServiceUnavailable; }", "")]
    [InlineData("catch { Console.WriteLine(); } return Results.Problem();", "")]
    [InlineData("catch { Console.WriteLine(); } return s_last;", " (Soft)")]
    [InlineData("catch (RedisConnectionException) { return s_last; }", "")]
    [InlineData("catch (RedisException) { throw; } catch (DbException) { return s_last; }", " (Soft)")]
    [InlineData("catch (Exception e) when (e is JsonException) { return s_last; }", "")]
    [InlineData("finally { s_last = null; }", "")]
    public async Task An_error_response_is_not_a_fallback(string handler, string level) =>
        Assert.Equal($"GET /ships: Ships{level}\nstart-up:", await AnalyzeWithHandler(handler));

    /// <summary>An unavailable second-level cache only adds latency, but removing an entry from it throws.</summary>
    [Theory]
    [InlineData("cache.GetOrCreateAsync(\"egg\", _ => ValueTask.FromResult(\"egg\")).AsTask()", "nest (Soft)")]
    [InlineData("cache.RemoveAsync(\"egg\").AsTask()", "nest")]
    public async Task A_library_call_that_succeeds_without_its_server_is_a_soft_dependency(string call, string needs) =>
        Assert.Equal(
            $"GET /egg: {needs}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                """services.AddStackExchangeRedisCache(o => o.Configuration = "nest:6379"); services.AddHybridCache();""",
                $"""app.MapGet("/egg", (Microsoft.Extensions.Caching.Hybrid.HybridCache cache) => {call});"""
            )
        );

    [Fact]
    public async Task A_call_in_a_singleton_factory_is_only_a_startup_dependency() =>
        Assert.Equal(
            "GET /names: Ships (Start)\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "services.AddSingleton(all => { all.GetRequiredService<NpgsqlDataSource>().OpenConnection(); return new Names(); });",
                """app.MapGet("/names", (Names names) => names.All);""",
                "public class Names { public string[] All => []; }"
            )
        );

    [Theory]
    [InlineData("try { return await Both(ships, weather); } catch (HttpRequestException) { return 0; }", "Ships, Weather (Soft)")]
    [InlineData(
        "try { return await ships.CountAsync(); } catch { return await weather.NowAsync(); }",
        "Ships (Soft), Weather (Soft)"
    )]
    [InlineData(
        "try { return await ships.CountAsync(); } catch (KeyNotFoundException) { return await weather.NowAsync(); }",
        "Ships, Weather"
    )]
    [InlineData("return await Unwaited(ships);", "Ships")]
    [InlineData("return await Forgiven(ships);", "Ships")]
    [InlineData("return await Held(ships);", "Ships")]
    [InlineData("return await Waited(ships);", "Ships (Soft)")]
    [InlineData("return await Safely(() => ships.CountAsync());", "Ships (Soft)")]
    [InlineData("return await Twice(() => ships.CountAsync());", "Ships")]
    [InlineData("_ = ships.CountAsync(); return 0;", "Ships (Soft)")]
    [InlineData("return await Again(() => ships.CountAsync(), 3);", "Ships (Unknown)")]
    [InlineData("_ = Console.Out.WriteLineAsync(await weather.NowAsync()); return 0;", "Weather")]
    [InlineData("_ = await ships.CountAsync(); return 0;", "Ships")]
    [InlineData(
        "return await Policy<object>.Handle<Exception>().FallbackAsync(0).ExecuteAsync(() => ships.CountAsync());",
        "Ships (Unknown)"
    )]
    public async Task A_handler_covers_only_the_failures_that_reach_it(string body, string needs) =>
        Assert.Equal(
            $"GET /ships: {needs}\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """app.MapGet("/ships", Port.AskAsync);""",
                $$"""
                public static class Port
                {
                    public static async Task<object?> AskAsync(NpgsqlDataSource ships, Weather weather) { {{body}} }
                    static async Task<object?> Both(NpgsqlDataSource ships, Weather weather) => (await ships.CountAsync(), await weather.NowAsync());
                    static Task<object?> Unwaited(NpgsqlDataSource ships) { try { return ships.CountAsync(); } catch { return Task.FromResult<object?>(0); } }
                    static Task<object?> Forgiven(NpgsqlDataSource ships) { try { return (ships.CountAsync()!); } catch { return Task.FromResult<object?>(0); } }
                    static Task<object?> Held(NpgsqlDataSource ships) { try { var count = ships.CountAsync(); return count; } catch { return Task.FromResult<object?>(0); } }
                    static Task<object?> Waited(NpgsqlDataSource ships) { try { var count = ships.CountAsync(); count.Wait(); return count; } catch { return Task.FromResult<object?>(0); } }
                    static async Task<object?> Safely(Func<Task<object?>> ask) { try { return await ask(); } catch { return 0; } }
                    static async Task<object?> Again(Func<Task<object?>> ask, int left) { try { return await ask(); } catch when (left > 0) { return await Again(ask, left - 1); } }
                    static async Task<object?> Twice(Func<Task<object?>> ask) { try { return await ask(); } catch { Console.WriteLine(); } return await ask(); }
                }
                """
            )
        );
}
