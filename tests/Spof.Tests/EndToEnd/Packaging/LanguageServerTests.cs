namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>
/// Tests the editor experience by loading the package in a language server and driving it over its standard streams.
/// </summary>
[Collection(nameof(ConsumerBuild))]
[EndToEnd]
public sealed class LanguageServerTests(ConsumerBuild build)
{
    private const string Fixed = "new HttpClient(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) })";

    [LongFact]
    public async Task An_editor_shows_the_diagnostic_message_and_fix_for_unsaved_text()
    {
        var folder = Path.Combine(build.Root, "NoConfiguration");
        var path = Path.Combine(folder, "Program.cs");
        var typed = Consumer.Service.Replace("HttpClient Client =", "HttpClient JustTyped =", StringComparison.Ordinal);
        await using var editor = await Editor.OpenAsync(folder, build.Packages);

        await editor.TypeAsync(path, typed);

        var squiggle = Assert.Single(await editor.GetSquigglesAsync(path, "SPOF3006"));
        Assert.Equal("new HttpClient()", Editor.GetTextInRange(typed, squiggle["range"]!));
        Assert.Equal(3, (int)squiggle["severity"]!);
        Assert.StartsWith("'JustTyped' keeps its connections", (string?)squiggle["message"], StringComparison.Ordinal);
        Assert.Equal(PackedPackage.GetRulePageUrl("SPOF3006"), (string?)squiggle["codeDescription"]!["href"]);

        var action = Assert.Single(await editor.GetFixesAsync(path, squiggle));
        Assert.Equal("Recycle connections every two minutes to pick up DNS changes", (string?)action["title"]);
        Assert.Equal(
            typed.Replace("new HttpClient()", Fixed, StringComparison.Ordinal),
            Editor.Apply(typed, Editor.GetEdits(action, path))
        );
    }
}
