using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Changes;

/// <summary>A change removes a replica, and adds its own result as a file that has the name of the base commit.</summary>
[Collection(nameof(ProcessState))]
public sealed class BaseNameTests
{
    private const string Unfetched = "0123456789abcdef0123456789abcdef01234567";

    [Theory]
    [InlineData("main", "scan --baseline main", 2, "'main' is both a file and a Git ref")]
    [InlineData("main", "diff main", 2, "Write git:main for the commit, or ./main for the file")]
    [InlineData(Unfetched, "scan --baseline " + Unfetched, 2, "is both a file and a Git ref")]
    [InlineData(Unfetched, "scan --baseline git:" + Unfetched, 2, "Git cannot find")]
    [InlineData("main", "scan --baseline git:main", 1, "1 new error")]
    [InlineData("main", "scan --since main", 2, "both a file and a Git ref")]
    [InlineData("main", "diff git:main --merge-base --format json", 0, "\"isWorse\": true")]
    [InlineData("main", "scan --baseline ./main", 0, "nothing new")]
    [InlineData("other", "scan --baseline other", 0, "nothing new")]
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
        shop.Write("deploy/app.yaml", ShopFixture.Manifest);
        await shop.ScanAsync("-o", "json=" + shop.GetPath(file));

        var (code, output, error) = await ProcessState.RunSpofAsync(command.Split(' '), workingDirectory: shop.Folder);

        Assert.Contains(text, output + error, StringComparison.Ordinal);
        Assert.Equal(expected, code);
    }
}
