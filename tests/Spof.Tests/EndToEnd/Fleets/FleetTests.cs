using Spof.Tool.Tests;
using Spof.Tool.Tests.Commands;

namespace Spof.EndToEnd.Tests.Fleets;

/// <summary>
/// Verifies that a fleet scans only pending repositories, and that failed or missing scans appear in the merge.
/// </summary>
[EndToEnd]
public sealed class FleetTests : IDisposable
{
    private readonly TemporaryFolder _folder = new TemporaryFolder()
        .WithFile("shop/app.yaml", ShopFixture.Manifest)
        .WithFile("org.yml", "");

    public void Dispose() => _folder.Dispose();

    /// <returns>The exit code and the outcome for each repository.</returns>
    private async Task<string> ScanAsync(string list, params string[] options)
    {
        var (code, output, error) = await ShopFixture.RunAsync([
            "fleet",
            "scan",
            "--repos",
            _folder.WithFile("repos.txt", list)["repos.txt"],
            "--work",
            _folder["work"],
            "--resume",
            .. options,
        ]);
        var lines = output
            .Split('\n', StringSplitOptions.RemoveEmptyEntries)
            .Select(line =>
                string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)[..2])
            );
        return $"{code}: {(output.Length > 0 ? string.Join(", ", lines.Order(StringComparer.Ordinal)) : error)}";
    }

    private async Task<string> MergeAsync() =>
        (await ShopFixture.RunAsync("merge", _folder["work"], "--org", _folder["org.yml"], "--format", "json")).Out;

    [LongFact]
    public async Task Only_changed_repositories_and_those_with_missing_results_are_scanned_again()
    {
        Assert.Equal("0: scanned shop", await ScanAsync("shop"));
        File.SetLastWriteTimeUtc(_folder["shop/app.yaml"], DateTime.UtcNow.AddDays(-1));
        Assert.Equal("0: unchanged shop", await ScanAsync("shop"));

        _folder.WithFile("shop/app.yaml", ShopFixture.Manifest.Replace("replicas: 1", "replicas: 2"));
        Assert.Equal("0: scanned shop", await ScanAsync("shop"));
        var result = await MergeAsync();

        _folder.WithFile("work/shop/fragment.spof.gz", "");
        Assert.Equal("0: scanned shop", await ScanAsync("shop"));
        Assert.Equal(result, await MergeAsync());

        _folder.WithFile("shop/cdk.out/Shop.template.json", "{ \"Resources\": {} }");
        Assert.Equal("0: scanned shop", await ScanAsync("shop"));
    }

    [Fact]
    public async Task A_failed_or_unscanned_repository_is_a_gap_and_an_unlisted_one_is_removed()
    {
        _folder.WithFile("wrong/spof.yml", "nodse: []");
        Assert.Equal(
            "0: failed gone, failed wrong, scanned shop",
            await ScanAsync("source,name,size\n# three\nshop\ngone\nwrong")
        );
        Assert.Contains(
            "unknown key 'nodse'",
            await File.ReadAllTextAsync(_folder["work/wrong/log"], TestContext.Current.CancellationToken),
            StringComparison.Ordinal
        );
        Assert.Equal("0: unchanged shop", await ScanAsync("shop,,9\ngone\nshop,later,1", "--shard", "1/2"));

        var (status, merged) = (await ShopFixture.RunAsync("fleet", "status", _folder["work"]), await MergeAsync());

        Assert.Equal(1, status.Code);
        Assert.StartsWith("1 of 3 done, 1 failed, 1 not scanned", status.Out, StringComparison.Ordinal);
        Assert.Matches(@"(?s)""gone"".*the source is not a readable folder.*""later"".*its scan has not finished", merged);
        Assert.DoesNotContain("wrong", merged, StringComparison.Ordinal);
        Assert.DoesNotContain(_folder.Root, merged, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_result_does_not_depend_on_the_repositories_that_were_scanned_before()
    {
        _folder.WithFile("100% café/app.yaml", ShopFixture.Manifest.Replace("replicas: 1", "replicas: 2"));
        _folder.WithFile("wrong/spof.yml", "nodse: []");
        await ScanAsync("shop");
        var alone = File.ReadAllBytes(_folder["work/shop/fragment.spof.gz"]);
        Directory.Delete(_folder["work"], recursive: true);

        var outcomes = await ScanAsync("wrong,,3\n100% café,cafe,2\nshop,,1", "--jobs", "1");

        Assert.Equal("0: failed wrong, scanned cafe, scanned shop", outcomes);
        Assert.Equal(alone, File.ReadAllBytes(_folder["work/shop/fragment.spof.gz"]));
    }

    [Fact]
    public async Task A_result_that_cannot_be_written_fails_the_shard_but_not_other_repositories()
    {
        _folder.WithFile("work/blocked", "a file where its folder would be");

        Assert.Equal("2: lost blocked, scanned shop", await ScanAsync("shop\nshop,blocked"));
    }

    [Fact]
    public async Task A_repository_URL_is_cloned_once_per_commit()
    {
        var (address, commit) = (
            new Uri(_folder["shop"]).AbsoluteUri + ",acme/shop",
            await ExternalPrograms.CommitAsync(_folder["shop"])
        );

        Assert.Equal("0: scanned acme/shop", await ScanAsync(address));
        Assert.Equal("0: unchanged acme/shop", await ScanAsync(address));
        Assert.Contains(commit.Trim(), await MergeAsync(), StringComparison.Ordinal);
        await ExternalPrograms.CommitAsync(_folder["shop"]);
        Assert.Equal("0: scanned acme/shop", await ScanAsync(address));
    }

    [Theory]
    [InlineData("shop\nother/Shop", "repos.txt:2: the name 'Shop' is already used")]
    [InlineData("shop,../up", "repos.txt:1: a name can contain only")]
    [InlineData("shop,shop,large", "repos.txt:1: a line must be")]
    [InlineData("https://ann:hunter2@git.example.com/shop.git", "repos.txt:1: a URL must not contain a user")]
    [InlineData("# none", "does not list any repository")]
    public async Task An_invalid_list_is_rejected_with_its_line(string list, string problem)
    {
        var said = await ScanAsync(list);

        Assert.StartsWith("2: ", said, StringComparison.Ordinal);
        Assert.Contains(problem, said, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", said, StringComparison.Ordinal);
    }
}
