namespace SpofAnalyzers.Package.Tests;

/// <summary><c>dotnet format</c> finds the packaged fixes as an IDE does.</summary>
[Collection(nameof(ConsumerBuild))]
public sealed class FormatTests(ConsumerBuild build)
{
    /// <summary>The formatter asks the first place of its list which fix it has; that one has none.</summary>
    [Fact]
    public async Task Dotnet_format_applies_the_packaged_fix_and_passes_over_what_cannot_be_fixed()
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
        Assert.Equal(Consumers.Unfixable, await TextAsync("Accounts.cs"));
        Assert.Equal(
            Consumer.Service.Replace(
                "new HttpClient()",
                "new HttpClient(new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(2) })",
                StringComparison.Ordinal
            ),
            await TextAsync("Program.cs")
        );
    }

    private Task<string> TextAsync(string file) =>
        File.ReadAllTextAsync(Path.Combine(build.Root, "Fixed", file), TestContext.Current.CancellationToken);
}
