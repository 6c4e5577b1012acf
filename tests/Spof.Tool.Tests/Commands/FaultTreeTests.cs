using System.Text.Json;

namespace Spof.Tool.Tests.Commands;

public sealed class FaultTreeTests : IDisposable
{
    // Uses the worked example from the documentation, so that the page matches the output of the tool.
    private static readonly string Example = GetSection(
        File.ReadAllText(Path.Combine(Repository.Root, "docs", "analysis.md")).ReplaceLineEndings("\n")
    );
    private static readonly string Model = GetCodeBlock(Example, "xml");

    private readonly string _folder = Directory.CreateTempSubdirectory("spof-test-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task The_output_for_the_worked_example_matches_the_documentation()
    {
        var (code, text, _) = await RunAsync(Model);
        Assert.Equal(0, code);
        Assert.Equal(GetCodeBlock(Example, "text"), text);
    }

    /// <summary>
    /// Each gate uses the next one. An implementation that stores data for every pair of gates would exceed the memory limit.
    /// </summary>
    [Theory]
    [EndToEnd]
    [InlineData("<or><event name='e{0}'/>{1}</or>", "order 1                 10,001")]
    [InlineData("<or><event name='e{0}'/><and><event name='f{0}'/>{1}</and></or>", "order 1                      1")]
    public async Task A_long_chain_of_gates_is_solved_in_little_memory(string formula, string expected)
    {
        const int Length = 10_000;
        var gates = Enumerable
            .Range(0, Length)
            .Select(i =>
                $"<define-gate name='g{i}'>{string.Format(System.Globalization.CultureInfo.InvariantCulture, formula, i, i == Length - 1 ? "<event name='last'/>" : $"<gate name='g{i + 1}'/>")}</define-gate>"
            );
        var events = Enumerable
            .Range(0, Length)
            .SelectMany(i => new[] { $"e{i}", $"f{i}" })
            .Append("last")
            .Select(e => $"<define-basic-event name='{e}'/>");
        var file = Path.Combine(_folder, "chain.xml");
        await File.WriteAllTextAsync(
            file,
            $"<opsa-mef><define-fault-tree name='chain'>{string.Concat(gates)}</define-fault-tree><model-data>{string.Concat(events)}</model-data></opsa-mef>",
            TestContext.Current.CancellationToken
        );

        var (code, text, error) = await SpofProcess.RunAsync(
            ["faulttree", file, "--limit", "0"],
            new Dictionary<string, string> { ["DOTNET_GCHeapHardLimit"] = "0x10000000" }
        );

        Assert.Equal((0, ""), (code, error));
        Assert.Contains(expected, text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_output_is_limited_by_the_order_number_and_top_options()
    {
        var (code, text, _) = await RunAsync(Model, "--order", "1", "--limit", "1", "--top", "web", "--no-probability");
        Assert.Equal(0, code);
        Assert.Equal(
            """
            Fault tree shop, top event web
            1 gate, 3 basic events

            Minimal cut sets up to order 1: 0

            Probability of the top event: none, not asked for

            """,
            text
        );
    }

    [Fact]
    public async Task The_JSON_output_contains_counts_cut_sets_and_importance_measures()
    {
        var (code, text, _) = await RunAsync(Model, "--format", "json", "--limit", "2");
        Assert.Equal(0, code);
        using var json = JsonDocument.Parse(text);
        var sets = json.RootElement.GetProperty("minimalCutSets");
        Assert.Equal("4", sets.GetProperty("total").GetString());
        Assert.Equal(
            ["1:1", "2:3"],
            sets.GetProperty("byOrder")
                .EnumerateArray()
                .Select(o => $"{o.GetProperty("order").GetInt32()}:{o.GetProperty("count").GetString()}")
        );
        Assert.Equal(
            ["database", "web-1+web-2"],
            sets.GetProperty("listed")
                .EnumerateArray()
                .Select(s => string.Join('+', s.EnumerateArray().Select(e => e.GetString())))
        );
        Assert.Equal(0.001297702, json.RootElement.GetProperty("probability").GetDouble(), 1e-15);
        Assert.Equal(4, json.RootElement.GetProperty("importances").GetArrayLength());
    }

    [Fact]
    public async Task A_bad_file_is_a_failure_with_file_and_line()
    {
        var (code, text, error) = await RunAsync(
            Model.Replace("<or>", "<when>", StringComparison.Ordinal).Replace("</or>", "</when>", StringComparison.Ordinal)
        );
        Assert.Equal((2, "", $"spof: {Path.Combine(_folder, "model.xml")}:3: <when> is not supported\n"), (code, text, error));
    }

    [Theory]
    [InlineData("--order", "0", "--order must be a number of at least 1")]
    [InlineData("--limit", "-1", "--limit must be a number of at least 0")]
    [InlineData("--top", "nothing", "there is no gate 'nothing'")]
    public async Task An_invalid_option_is_a_failure(string option, string value, string message)
    {
        var (code, _, error) = await RunAsync(Model, option, value);
        Assert.Equal(2, code);
        Assert.Contains(message, error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_file_is_a_failure()
    {
        var (code, _, error) = await ShopFixture.RunAsync("faulttree", Path.Combine(_folder, "gone.xml"));
        Assert.Equal(2, code);
        Assert.Contains("gone.xml", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Counts_are_still_shown_when_no_cut_sets_are_requested()
    {
        var (code, text, _) = await RunAsync(Model, "--limit", "0");
        Assert.Equal(0, code);
        Assert.Contains("Minimal cut sets: 4", text, StringComparison.Ordinal);
        Assert.DoesNotContain("database", text, StringComparison.Ordinal);
    }

    private static string GetSection(string page) => page[page.IndexOf("\n## Fault trees\n", StringComparison.Ordinal)..];

    private static string GetCodeBlock(string text, string language)
    {
        var start = text.IndexOf($"```{language}\n", StringComparison.Ordinal) + language.Length + 4;
        return text[start..text.IndexOf("```", start, StringComparison.Ordinal)];
    }

    private Task<(int Code, string Out, string Error)> RunAsync(string model, params string[] args)
    {
        var file = Path.Combine(_folder, "model.xml");
        File.WriteAllText(file, model);
        return ShopFixture.RunAsync(["faulttree", file, .. args]);
    }
}
