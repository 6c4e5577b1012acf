using SpofAnalyzers.Interpreter;

namespace Spof.Code.Tests.EntryPoints;

/// <summary>A limit of the interpreter can make the call of a delegate unknown, but does not hide it.</summary>
public sealed class WidenedDelegateTests
{
    private const string RemoteCall = """() => new HttpClient().GetAsync("https://api.stripe.com").Wait()""";

    [Theory]
    [InlineData("record Job(Action Work) { public void Run() => Work(); }")]
    [InlineData("class Job(Action work) { public void Run() => work(); }")]
    public async Task A_parameter_of_a_primary_constructor_is_found_in_a_widened_object(string job)
    {
        const string Types = """
            record Box<T>(T Content);
            static class Jobs { public static void Run(Box<Box<Box<Job>>> box) => box.Content.Content.Content.Run(); }
            """;
        var routes = Enumerable
            .Range(0, InterpreterLimits.MaxExactContexts + 1)
            .Select(i => $"""app.MapGet("/jobs/{i}", () => Jobs.Run(new(new(new(new({RemoteCall}))))));""")
            .Append("""app.MapGet("/other", (Action other) => other());""");

        var project = await SampleWebApp.ReadAsync("", string.Join('\n', routes), Types + job);

        var localRoutes = project.Entries.Where(entry => entry.Name.Contains('/') && entry.Needs.IsEmpty);
        Assert.Equal("GET /other", Assert.Single(localRoutes).Name);
    }

    [Fact]
    public async Task A_delegate_in_a_full_collection_is_found_by_its_type()
    {
        const string Jobs = "static class Jobs { public static void Run(List<Action> all) { foreach (var job in all) job(); } }";
        var localJobs = string.Concat(Enumerable.Repeat("() => { }, ", InterpreterLimits.MaxUnionSize));
        var routes = $$"""
            app.MapGet("/jobs", () => Jobs.Run(new() { {{localJobs}} {{RemoteCall}} }));
            app.MapGet("/other", Other.Run);
            """;

        var project = await SampleWebApp.ReadAsync(
            "",
            routes,
            Jobs + "class Other { public static int Run(Func<int> f) => f(); }"
        );

        Assert.NotEmpty(project.Entries.Single(entry => entry.Name == "GET /jobs").Needs);
        Assert.Empty(project.Entries.Single(entry => entry.Name == "GET /other").Needs);
    }
}
