namespace Spof.EndToEnd.Tests.Packaging;

/// <summary><c>dotnet format</c> finds the packaged fixes as an IDE does.</summary>
[Collection(nameof(ConsumerBuild))]
[EndToEnd]
public sealed class FormatTests(ConsumerBuild build)
{
    /// <summary>The formatter looks for a fix on the first diagnostic in its list, and that diagnostic has none.</summary>
    [Fact]
    public async Task Dotnet_format_applies_the_packaged_fix_and_skips_unfixable_diagnostics()
    {
        var run = await DotNet.RunAsync(
            build.Root,
            build.Packages,
            "format",
            "analyzers",
            Path.Combine("Fixed", "Fixed.csproj"),
            "--diagnostics",
            "SPOF3006",
            "--severity",
            "info",
            "--no-restore"
        );
        Assert.True(run.ExitCode == 0, run.Output);
        Assert.Equal(Consumers.Unfixable, await ReadTextAsync("Accounts.cs"));
        Assert.Equal(
            Consumer.Service.Replace(
                "new HttpClient()",
                "new HttpClient(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) })",
                StringComparison.Ordinal
            ),
            await ReadTextAsync("Program.cs")
        );
    }

    private Task<string> ReadTextAsync(string file) =>
        File.ReadAllTextAsync(Path.Combine(build.Root, "Fixed", file), TestContext.Current.CancellationToken);
}
