using Spof.Tool.Tests.Commands;
using static Spof.Tool.Tests.ExternalPrograms;

namespace Spof.Tool.Tests.Checkouts;

/// <summary>A copy that is not part of the checkout is neither read nor edited, but what the checkout needs is.</summary>
public sealed class CopyTests : IDisposable
{
    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private async Task<bool> IsReadAsync(string file, params string[] options)
    {
        var (_, json, error) = await _shop.ScanAsync(["--format", "json", .. options]);
        Assert.True(json.Length > 0, error);
        return json.Contains(file, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("worktree add .worktrees/next", ".worktrees/next", ".worktrees", false)]
    [InlineData("worktree add next", "next", "", false)]
    [InlineData("worktree add next", "next", "", true)]
    [InlineData("clone . work/old", "work/old", "", false)]
    [InlineData("clone . web", "web", "/web", false)]
    public async Task Another_checkout_is_neither_read_nor_edited(string command, string copy, string ignored, bool isAdded)
    {
        _shop.Write(".gitignore", ignored);
        _shop.Write("Web/Web.csproj", ShopFixture.WebProject);
        _shop.Write("Web/Program.cs", ShopFixture.WebProgram);
        await CommitAsync(_shop.Folder);
        await RunGitAsync(_shop.Folder, command.Split(' '));
        if (isAdded)
        {
            await CommitAsync(_shop.Folder);
        }

        await _shop.RunOnFolderAsync("fix", "--unsafe", "--write");

        Assert.False(await IsReadAsync($"{copy}/deploy/app.yaml"));
        Assert.False(await IsReadAsync($"{copy}/Web/Web.csproj"));
        Assert.NotEqual(ShopFixture.Manifest, File.ReadAllText(_shop.GetPath("deploy/app.yaml")));
        Assert.Empty(await RunGitAsync(_shop.GetPath(copy), "status", "--porcelain"));
        Assert.Equal(1, (await ShopFixture.RunAsync("scan", _shop.GetPath(copy))).Code);
    }

    [Theory]
    [InlineData(".history/deploy/app_20270108.yaml", "", null, false)]
    [InlineData("publish/deploy/app.yaml", "publish/", null, false)]
    [InlineData("backup/app_old.yaml", "backup/*", null, false)]
    [InlineData("out/web/all.yaml", "out", "out/web/Web.deps.json", false)]
    [InlineData("out/k8s/all.yaml", "out", "out/web/Web.deps.json", true)]
    [InlineData("production/app.yaml", "production", null, true)]
    [InlineData("second/app.yaml", "", null, true)]
    public async Task An_ignored_folder_is_read_unless_it_is_a_copy(string file, string ignored, string? other, bool isRead)
    {
        _shop.Write(".gitignore", ignored);
        await CommitAsync(_shop.Folder);
        _shop.Write(file, ShopFixture.CreateManifestWithWebReplicas(2));
        _shop.Write(other ?? "notes.txt", "{}");

        Assert.Equal(isRead, await IsReadAsync(file));
    }

    [Theory]
    [InlineData("ops", "pipeline.yml", "script: kubectl apply -f ops/k8s")]
    [InlineData("ops", "spof.yml", "inputs: { manifests: { include: [ops/**] } }")]
    [InlineData("modules/ops", "main.tf", """module "a" { source = "git::https://example.com/acme/ops.git?ref=v1" }""")]
    [InlineData("vendor/ops", "notes.txt", "")]
    public async Task A_clone_that_the_checkout_needs_is_read(string clone, string file, string text)
    {
        _shop.Write(file, text);
        await CommitAsync(_shop.Folder);
        _shop.Write($"{clone}/k8s/app.yaml", ShopFixture.Manifest);
        await CommitAsync(_shop.GetPath(clone));

        Assert.True(await IsReadAsync($"{clone}/k8s/app.yaml"));
    }

    [Fact]
    public async Task Clones_in_a_folder_that_is_no_repository_are_read()
    {
        await CommitAsync(_shop.GetPath("deploy"));

        Assert.True(await IsReadAsync("deploy/app.yaml"));
    }
}
