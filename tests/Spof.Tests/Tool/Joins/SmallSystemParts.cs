using Spof.Model;

namespace Spof.Tool.Tests.Joins;

/// <summary>Routes and clients that several test classes add to a <see cref="SmallSystem"/>.</summary>
internal static class SmallSystemParts
{
    public const string Plain = """app.MapGet("/plain", () => 1);""";
    public const string MailClient =
        """class Mail(HttpClient http) { public Task<string> SendAsync() => http.GetStringAsync("send"); }""";
    public const string MailRoute = """app.MapGet("/mail", (Mail mail) => mail.SendAsync());""";

    public static async Task<ProgramEntry> GetRootRouteAsync(SmallSystem system) =>
        (await system.ScanAsync()).System.Projects[0].Entries.Single(entry => entry.Name == "GET /");
}
