using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>A handler that returns an object is a fallback only if the code shows that the route then succeeds.</summary>
public sealed class FailedReplyTests
{
    private const string Opaque = "var reply = System.Text.Json.JsonSerializer.Deserialize<Reply>(\"{}\")!;";

    [Theory]
    [InlineData(
        $"{Opaque} reply.Trouble = new(System.Net.HttpStatusCode.ServiceUnavailable); return reply;",
        "reply",
        DependencyStrength.Hard
    )]
    [InlineData("var reply = new Reply(); reply.Text = e.Message; return reply;", "reply", DependencyStrength.Hard)]
    [InlineData($"{Opaque} reply.Text = \"Try later\"; return reply;", "reply", DependencyStrength.Unknown)]
    [InlineData(
        "return new Reply { Text = \"later\" };",
        "Results.Json(reply, statusCode: reply.GetHashCode())",
        DependencyStrength.Unknown
    )]
    [InlineData("return new Reply { Text = \"later\" };", "Results.Json(reply, statusCode: 200)", DependencyStrength.Soft)]
    [InlineData("var reply = new Reply(); reply.Text = \"sunny\"; return reply;", "reply", DependencyStrength.Soft)]
    public async Task A_reply_can_carry_the_failure(string handler, string response, DependencyStrength expected)
    {
        var system = new SmallSystem().AddProgram(
            "desk",
            "builder.Services.AddHttpClient<Clerk>();",
            $$"""app.MapGet("/", async (Clerk clerk) => { var reply = await clerk.AskAsync(); return {{response}}; });""",
            $$"""
            record Trouble(System.Net.HttpStatusCode Code);
            class Reply { public string? Text { get; set; } public Trouble? Trouble { get; set; } }
            class Clerk(HttpClient http)
            {
                public async Task<Reply> AskAsync()
                {
                    try { return new() { Text = await http.GetStringAsync("http://weather") }; }
                    catch (Exception e) { {{handler}} }
                }
            }
            """
        );

        var route = (await system.ScanAsync()).System.Projects.Single().Entries.Single(entry => entry.Kind == EntryKind.Route);

        Assert.Equal(expected, route.Needs.Max(need => need.Level));
    }
}
