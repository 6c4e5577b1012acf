using Spof.Manifests.EnvFiles;
using Spof.Model;

namespace Spof.Manifests.Tests.EnvFiles;

public class InterpolationTests
{
    private static readonly Dictionary<string, string> Set = new()
    {
        ["HOST"] = "db",
        ["PORT"] = "5432",
        ["EMPTY"] = "",
    };

    [Theory]
    [InlineData("$HOST:$PORT", "db:5432")]
    [InlineData("tcp://${HOST}:${PORT}/x", "tcp://db:5432/x")]
    [InlineData("${NOBODY:-fallback}", "fallback")]
    [InlineData("${NOBODY-fallback}", "fallback")]
    [InlineData("${EMPTY:-fallback}", "fallback")]
    [InlineData("${EMPTY-fallback}", "")]
    [InlineData("${HOST:-fallback}", "db")]
    [InlineData("${NOBODY:-${HOST}}", "db")]
    [InlineData("${NOBODY:-${NOBODY2:-${PORT}}}", "5432")]
    [InlineData("${HOST:?must be set}", "db")]
    [InlineData("${HOST:+set}", "set")]
    [InlineData("${EMPTY:+set}", "")]
    [InlineData("pa$$word", "pa$word")]
    [InlineData("$$HOST", "$HOST")]
    [InlineData("100$ and $1", "100$ and $1")]
    [InlineData("${NOBODY:-}", "")]
    [InlineData("no variable", "no variable")]
    public void A_variable_is_replaced_by_its_value_or_its_default(string text, string expected)
    {
        var result = Expand(text);

        Assert.Null(result.UnknownReason);
        Assert.Equal(expected, result.Text);
    }

    [Theory]
    [InlineData("http://${NOBODY}:80", "http://${NOBODY}:80")]
    [InlineData("$NOBODY", "${NOBODY}")]
    [InlineData("${NOBODY:?set it}", "${NOBODY}")]
    [InlineData("${NOBODY:+other}", "${NOBODY}")]
    [InlineData("${NOBODY:-${NOBODY2}}", "${NOBODY2}")]
    public void An_unset_variable_is_unknown_and_not_empty(string text, string kept)
    {
        var result = Expand(text);

        Assert.Contains("no file sets it", result.UnknownReason);
        Assert.Equal(kept, result.Text);
    }

    [Theory]
    [InlineData("${")]
    [InlineData("${}")]
    [InlineData("${HOST")]
    [InlineData("${HOST!x}")]
    public void A_malformed_reference_is_unknown(string text) =>
        Assert.Equal("a variable reference is not well formed", Expand(text).UnknownReason);

    [Fact]
    public void The_location_of_each_variable_is_recorded_once() =>
        Assert.Equal(["HOST", "PORT"], Expand("${HOST}${HOST}${PORT}").VariableDefinitions.Select(h => h.Text));

    [Fact]
    public void A_backslash_escapes_the_dollar_sign_in_a_Dockerfile() =>
        Assert.Equal("$HOST is db", VariableInterpolator.Expand(@"\$HOST is $HOST", FindVariable, DollarEscape.Backslash).Text);

    [Fact]
    public void A_deeply_nested_reference_is_unknown()
    {
        var text = string.Concat(Enumerable.Repeat("${A:-", 20_000)) + "x" + new string('}', 20_000);

        Assert.Contains("nested more than", Expand(text).UnknownReason);
    }

    [Fact]
    public void A_value_that_grows_without_bound_is_unknown()
    {
        var lines = Enumerable.Range(1, 60).Select(i => $"V{i}=${{V{i - 1}}}${{V{i - 1}}}").Prepend("V0=0123456789");
        var file = EnvFileReader.Read(".env", string.Join('\n', lines));

        Assert.Contains("longer than", file.Variables[^1].UnknownReason);
        Assert.True(file.Variables[^1].Text.Length <= 64 * 1024);
    }

    private static InterpolatedText Expand(string text) => VariableInterpolator.Expand(text, FindVariable);

    private static EnvVariable? FindVariable(string name) =>
        Set.TryGetValue(name, out var value)
            ? new EnvVariable(name, value, null, new Evidence(EvidenceLayer.Manifest, new SourcePosition(".env", 1), name))
            : null;
}
