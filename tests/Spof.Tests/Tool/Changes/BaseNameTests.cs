using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Changes;

/// <summary>A change removes a replica, and adds its own result as a file that has the name of the base commit.</summary>
[Collection(nameof(ProcessState))]
public sealed class BaseNameTests
{
    private const string Unfetched = "0123456789abcdef0123456789abcdef01234567";

    [Theory]
    [InlineData("main", "scan --since main", 1, "1 new error")]
    [InlineData("main", "scan --baseline main", 1, "1 new error")]
    [InlineData("main", "diff main --format json", 0, "\"isWorse\": true")]
    [InlineData("release.json", "diff release.json", 2, "is both a file and a Git ref")]
    [InlineData(Unfetched, "scan --since " + Unfetched, 2, "Git cannot find")]
    [InlineData(Unfetched, "scan --since git:" + Unfetched, 2, "Git cannot find")]
    [InlineData("other", "scan --since other", 2, "Git cannot find")]
    [InlineData("main", "scan --since git:main", 1, "1 new error")]
    [InlineData("main", "diff git:main --merge-base --format json", 0, "\"isWorse\": true")]
    [InlineData("main", "scan --since ./main", 0, "nothing new")]
    [InlineData("other.json", "scan --since other.json", 0, "nothing new")]
    public async Task A_file_is_the_baseline_only_if_its_name_cannot_refer_to_a_commit(
        string file,
        string command,
        int expected,
        string text
    )
    {
        using var shop = new ShopFixture();
        shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(2));
        await ExternalPrograms.CommitAsync(shop.Folder);
        await ExternalPrograms.RunGitAsync(shop.Folder, "branch", "release.json");
        shop.Write("deploy/app.yaml", ShopFixture.Manifest);
        await shop.ScanAsync("-o", "json=" + shop.GetPath(file));

        var (code, output, error) = await ProcessState.RunSpofAsync(command.Split(' '), workingDirectory: shop.Folder);

        Assert.Contains(text, output + error, StringComparison.Ordinal);
        Assert.Equal(expected, code);
    }
}
