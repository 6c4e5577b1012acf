using Spof.Tool.Output;
using Spof.Tool.Tests.Joins;

namespace Spof.Tool.Tests.Output;

public sealed class EncodingTests
{
    [Fact]
    [EndToEnd]
    public async Task Pipes_are_UTF8_in_a_locale_without_the_marks()
    {
        using var folder = new SmallSystem().Deploy("desk", 1).WriteTo(new TemporaryFolder(), "注文");
        var locale = new Dictionary<string, string> { ["LC_ALL"] = "en_US.ISO-8859-1" };

        var (_, json, screen) = await SpofProcess.RunAsync(["scan", folder.Root, "--no-cache", "-o", "json=-"], locale);

        Assert.Contains("注文/k8s/desk.yaml", json, StringComparison.Ordinal);
        Assert.Contains("✖ 'desk'", screen, StringComparison.Ordinal);
    }

    [Fact]
    public void ASCII_marks_stay_distinct_and_keep_their_width()
    {
        using var terminal = new StringWriter();
        using var writer = new AsciiMarkWriter(terminal);

        writer.Write('✖');
        writer.Write(" ! ? · = ");
        writer.Write("✓ café".AsSpan());

        Assert.Equal("X ! ? - = + café", terminal.ToString());
    }
}
