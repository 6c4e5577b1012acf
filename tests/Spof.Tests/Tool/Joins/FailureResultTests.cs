using Spof.Model;

namespace Spof.Tool.Tests.Joins;

public sealed class FailureResultTests
{
    [Theory]
    [InlineData("Rejected()", FindingLevel.Warning)]
    [InlineData("Of(\"default\")", null)]
    public async Task A_result_that_its_base_class_marks_as_failed_is_no_fallback(string result, FindingLevel? expected)
    {
        const string Setup = "builder.Services.AddHttpClient<Mill>();";
        const string Route = """
            app.MapGet("/", async (Mill mill) => (await mill.GetAsync()).Succeeded ? Results.Ok() : Results.Problem());
            """;
        var types = $$"""
            public class Reply
            {
                protected Reply(bool succeeded) => Succeeded = succeeded;
                public bool Succeeded { get; }
            }

            public class Reply<T> : Reply
            {
                private Reply(bool succeeded, T value) : base(succeeded) { }
                public static Reply<T> Of(T value) => new(true, value);
                public static Reply<T> Rejected() => new(false, default);
            }

            public class Mill(HttpClient http)
            {
                public async Task<Reply<string>> GetAsync()
                {
                    try { return Reply<string>.Of(await http.GetStringAsync("/")); }
                    catch (Exception) { return Reply<string>.{{result}}; }
                }
            }
            """;

        var finding = await new SmallSystem().AddProgram("desk", Setup, Route, types).GetFindingAsync("SPOF3001");

        Assert.Equal(expected, finding?.Level);
    }
}
