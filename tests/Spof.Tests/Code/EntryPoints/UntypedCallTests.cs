namespace Spof.Code.Tests.EntryPoints;

/// <summary>Tests that a call that cannot be resolved is treated as possible, never as absent.</summary>
public class UntypedCallTests
{
    private const string Handlers = """
        public record Arrival; public record Storm;
        public interface IHandler { Task HandleAsync(Arrival arrival); }
        public class Register(NpgsqlDataSource ships) : IHandler { public Task HandleAsync(Arrival arrival) => ships.CountAsync(); public Task GetAsync() => ships.CountAsync(); }
        public static class Kept { static readonly System.Reflection.MethodInfo Get = typeof(Register).GetMethod("GetAsync")!; public static Task Run(object on) => (Task)Get.Invoke(on, []); }
        public class Warn(Weather weather) { public Task HandleAsync(Storm storm) => weather.NowAsync(); private Task HandleAsync(Arrival arrival) => weather.NowAsync(); }
        public class Handlers { public Dictionary<string, IHandler> ByName { get; } = []; public object Last() => null!; }
        """;

    [Theory]
    [InlineData(
        "dynamic handler = c.RequestServices.GetService(Type.GetType(name)); await handler.HandleAsync(new Arrival());",
        "Ships (Unknown)"
    )]
    [InlineData("await ((dynamic)all.Last()).HandleAsync(new Arrival());", "Ships (Unknown)")]
    [InlineData("if (all.ByName.TryGetValue(name, out var handler)) { await handler.HandleAsync(new Arrival()); }", "Ships")]
    [InlineData(
        "foreach (var pair in all.ByName.Values.Zip(all.ByName.Keys)) { await pair.First?.HandleAsync(new Arrival()); }",
        "Ships"
    )]
    [InlineData(
        "dynamic handler = all.Last(), message = all.Last(); await handler.HandleAsync(message);",
        "Ships (Unknown), Weather (Unknown)"
    )]
    [InlineData(
        "await (Task)Type.GetType(name).GetMethod(nameof(IHandler.HandleAsync)).Invoke(all.Last(), [null]);",
        "Ships (Unknown), Weather (Unknown)"
    )]
    [InlineData(
        "await (Task)typeof(IHandler).GetMethods().Single(m => m.Name == \"HandleAsync\").Invoke(all.Last(), [null]);",
        "Ships"
    )]
    [InlineData("dynamic handler = all.Last(); await handler.GetAsync();", "Ships (Unknown)")]
    [InlineData("await Kept.Run(all.Last());", "Ships")]
    [InlineData("dynamic handler = all.Last(); await handler.HandleAsync(new Arrival(), name);", "")]
    [InlineData("var ofLibrary = c.Features.First(); await ofLibrary.Value.HandleAsync(new Arrival());", "")]
    public async Task A_call_on_an_object_of_an_unknown_class_may_run_each_matching_method(string body, string needs) =>
        Assert.Equal(
            $"POST /arrive: {needs}".TrimEnd() + "\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                $$"""app.MapPost("/arrive", async (string name, HttpContext c, Handlers all) => { {{body}} });""",
                Handlers
            )
        );

    /// <summary>Above 20 methods, the analysis no longer tracks the conditions of the call.</summary>
    [Theory]
    [InlineData(20)]
    [InlineData(21)]
    public async Task Startup_may_run_any_method_of_a_reflected_name_however_many_there_are(int count)
    {
        var idle = Enumerable
            .Range(1, count - 1)
            .Select(index => $"public class Idle{index} {{ public Task LoadAsync() => Task.CompletedTask; }}");

        var dependencies = await SampleWebApp.DescribeDependenciesAsync(
            "",
            """if (args is [var name]) { await (Task)Type.GetType(name).GetMethod("LoadAsync").Invoke(app.Services.GetService(Type.GetType(name)), []); }""",
            "public class Fleet(NpgsqlDataSource ships) { public Task LoadAsync() => ships.CountAsync(); }" + string.Concat(idle)
        );

        Assert.Equal("start-up: Ships (Unknown)", dependencies);
    }

    [Fact]
    public async Task A_client_extension_method_is_not_confused_with_a_dictionary_extension_method() =>
        Assert.Equal(
            "GET /header:\nGET /known:\nGET /tide: tides\nstart-up:",
            await SampleWebApp.DescribeDependenciesAsync(
                "",
                """
                app.MapGet("/header", (HttpContext c) => c.Request.Headers.TryGetValue("tide", out var tide));
                app.MapGet("/known", (Dictionary<string, string> known) => known.TryGetValue("tide", out var tide));
                app.MapGet("/tide", (IConnectionMultiplexer tides) => tides.GetDatabase().TryGetValue("tide", out var tide));
                """,
                "public static class Values { public static bool TryGetValue(this IDatabase store, string key, out string? value) => (value = store.StringGet(key)) is not null; }"
            )
        );
}
