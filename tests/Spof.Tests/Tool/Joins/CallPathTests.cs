using Spof.Model;
using Spof.Model.Json;

namespace Spof.Tool.Tests.Joins;

public sealed class CallPathTests
{
    [Fact]
    public async Task The_shorter_of_two_call_paths_is_the_evidence() =>
        Assert.Equal(2, GetPath(await ScanAsync("Steps.M0(); return Steps.M9();")).Length);

    [Fact]
    public async Task A_long_call_path_is_read_back_from_the_table_of_a_JSON_result()
    {
        var assessment = await ScanAsync("return Steps.M0();");
        using var json = new MemoryStream();

        SpofJson.Write(json, assessment);

        Assert.Contains("\"callSites\"", System.Text.Encoding.UTF8.GetString(json.ToArray()), StringComparison.Ordinal);
        Assert.Equal(GetPath(assessment), GetPath(SpofJson.Read(new MemoryStream(json.ToArray()))));
    }

    private static Evidence[] GetPath(Assessment assessment) =>
        [.. assessment.System.Projects[0].Entries.SelectMany(entry => entry.Needs).Single().Chain];

    private static Task<Assessment> ScanAsync(string handler)
    {
        const string Last = """public static string M9() => new HttpClient().GetStringAsync("https://api.stripe.com").Result;""";
        var methods = string.Concat(Enumerable.Range(0, 9).Select(i => $"public static string M{i}() => M{i + 1}();\n"));
        return new SmallSystem()
            .AddProgram("desk", "", $$"""app.MapGet("/", () => { {{handler}} });""", $"class Steps {{ {methods} {Last} }}")
            .ScanAsync();
    }
}
