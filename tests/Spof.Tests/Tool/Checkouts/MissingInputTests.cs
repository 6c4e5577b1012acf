using Spof.Tool.Tests.Commands;
using static Spof.Tool.Tests.ExternalPrograms;

namespace Spof.Tool.Tests.Checkouts;

/// <summary>What a checkout lacks is a gap. It is neither a pass on default values nor a removal.</summary>
public sealed class MissingInputTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    /// <summary>Creates a repository that passes without <c>deploy</c>, and fails with it.</summary>
    public MissingInputTests() =>
        _shop.Write(
            "edge/app.yaml",
            ShopFixture
                .CreateManifestWithWebReplicas(2)
                .Split("---")[..2]
                .Aggregate((a, b) => $"{a}---{b}")
                .Replace("web", "edge", StringComparison.Ordinal)
                .Replace("env: ", "# ", StringComparison.Ordinal)
        );

    public void Dispose() => _shop.Dispose();

    private async Task AssertIsMissingAsync(string path, params string[] options)
    {
        var (code, output, error) = await _shop.ScanAsync(options);

        Assert.True(code == 4, output + error);
        Assert.Contains(path, error, StringComparison.Ordinal);
        Assert.DoesNotMatch("resolved  |removed|SPOF7070", output);
    }

    private async Task CommitSubmoduleAsync()
    {
        _shop.Write(".gitmodules", "[submodule \"deploy\"]\n\tpath = deploy\n\turl = ../deploy\n");
        await CommitAsync(_shop.GetPath("deploy"));
        await CommitAsync(_shop.Folder);
    }

    private void EmptySubmodule()
    {
        // Git makes its objects read-only, so they are moved instead of deleted.
        Directory.Move(_shop.GetPath("deploy"), _shop.GetPath(".git/moved"));
        Directory.CreateDirectory(_shop.GetPath("deploy"));
    }

    [Fact]
    public async Task An_empty_submodule_is_a_gap()
    {
        await CommitSubmoduleAsync();
        Assert.Equal(1, (await _shop.ScanAsync()).Code);
        await _shop.RunOnFolderAsync("baseline", "create");
        EmptySubmodule();

        await AssertIsMissingAsync("deploy is missing from this checkout (git submodule update");
        await AssertIsMissingAsync("deploy", "--since", "HEAD", "--strict");
        await AssertIsMissingAsync("deploy", "--since", _shop.GetPath(".spof/baseline.json"));
    }

    [Fact]
    public async Task A_change_passes_only_if_it_does_not_move_an_empty_submodule()
    {
        await CommitSubmoduleAsync();
        await CommitSubmoduleAsync();
        EmptySubmodule();

        await AssertIsMissingAsync("deploy", "--since", "HEAD~1");
        var (code, _, error) = await _shop.ScanAsync("--since", "HEAD");
        Assert.Equal(0, code);
        Assert.Contains("as before, deploy is missing", error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_excluded_submodule_is_no_gap()
    {
        await CommitSubmoduleAsync();
        EmptySubmodule();
        _shop.Write("spof.yml", "inputs: { manifests: { exclude: [deploy/] } }");

        Assert.Equal(0, (await _shop.ScanAsync("--strict")).Code);
    }

    [Theory]
    [InlineData("edge")]
    [InlineData("docs")]
    public async Task A_sparse_checkout_is_a_gap(string keptFolder)
    {
        await CommitAsync(_shop.Folder);
        await _shop.RunOnFolderAsync("baseline", "create");
        await CommitAsync(_shop.Folder);
        await RunGitAsync(_shop.Folder, "sparse-checkout", "set", keptFolder, ".spof");

        await AssertIsMissingAsync("deploy is missing from this checkout (git sparse-checkout disable)");
        await AssertIsMissingAsync("deploy", "--since", "HEAD");
        await AssertIsMissingAsync("deploy", "--since", _shop.GetPath(".spof/baseline.json"));
    }

    [Fact]
    public async Task A_sparse_checkout_that_has_all_inputs_of_the_scan_is_no_gap()
    {
        _shop.Write("edge/images/logo.svg", "");
        _shop.Write("edge/tests/fixture.yaml", "a: 1");
        await CommitAsync(_shop.Folder);
        await RunGitAsync(_shop.Folder, "sparse-checkout", "set", "--no-cone", "/edge/app.yaml");

        Assert.Equal(0, (await ShopFixture.RunAsync("scan", _shop.GetPath("edge"), "--strict")).Code);
    }

    [Theory]
    [InlineData("edge/values-production.yaml", "../shared/production.txt", false, true)]
    [InlineData("edge/production.tfvars", "eu.tfvars", false, true)]
    [InlineData("edge/templates", "../shared", false, true)]
    [InlineData("edge/values-production.yaml", "missing.yaml", true, true)]
    [InlineData("edge/values-production.yaml", "values-production.yaml", true, true)]
    [InlineData("edge/values-production.yaml", "../../outside.yaml", true, true)]
    [InlineData("edge/overlays", "../missing", true, true)]
    [InlineData("edge/values-production.yaml", "../shared/production.txt", true, false)]
    [InlineData("edge/notes.md", "missing.md", true, false)]
    [InlineData("edge/.gitignore", "app.yaml", false, false)]
    [InlineData("edge/VERSION", "1.2.3", false, false)]
    [InlineData("edge/values.yaml", "file: app.yaml", false, false)]
    public async Task A_link_that_cannot_be_followed_is_a_gap(string path, string target, bool isRealLink, bool isGap)
    {
        File.Delete(_shop.GetPath("deploy/app.yaml"));
        _shop.Write("shared/production.txt", "replicaCount: 1\n");
        if (isRealLink)
        {
            SymbolicLinks.CreateToFile(_shop.GetPath(path), target);
        }
        else
        {
            _shop.Write(path, target);
        }

        var (code, _, error) = await _shop.ScanAsync();

        Assert.Equal(isGap ? 4 : 0, code);
        Assert.Equal(isGap, error.Contains(path, StringComparison.Ordinal));
    }
}
