using Spof.Tool.Tests.Commands;
using static Spof.Tool.Tests.ExternalPrograms;

namespace Spof.Tool.Tests.Checkouts;

/// <summary>A command changes only the stored entries that its scan covered, or refuses.</summary>
public sealed class PartialScanTests : IAsyncLifetime
{
    private const string Pipeline = ".github/workflows/spof.yml";

    private static readonly string[] StoredFiles = ["spof.yml", ".spof/risks.yml", ".spof/baseline.json", Pipeline];

    private readonly ShopFixture _shop = new();

    public async ValueTask InitializeAsync()
    {
        _shop.Write(
            "gate/app.yaml",
            ShopFixture
                .Manifest.Replace("shop", "gate", StringComparison.Ordinal)
                .Replace("web", "gate", StringComparison.Ordinal)
        );
        await CommitAsync(_shop.Folder);
        await RunAsync("init --ci github");
        await RunAsync("risk accept web --owner team --reason later --until 30d");
        await CommitAsync(_shop.Folder);
    }

    public ValueTask DisposeAsync()
    {
        _shop.Dispose();
        return ValueTask.CompletedTask;
    }

    private async Task<string> RunAsync(string command, string path = "", int expectedCode = 0)
    {
        var (code, output, error) = await ShopFixture.RunAsync([.. command.Split(' '), "--path", _shop.GetPath(path)]);
        Assert.True(code == expectedCode, $"{command}: {output}{error}");
        return output + error;
    }

    private string[] ReadStoredFiles() => [.. StoredFiles.Select(file => File.ReadAllText(_shop.GetPath(file)))];

    private async Task AssertAllRefuseAsync(string reason, string path = "", string options = "")
    {
        var before = ReadStoredFiles();
        foreach (var command in new[] { "risk prune", "baseline prune", "baseline create", "init --force" })
        {
            Assert.Matches(reason, await RunAsync(command + options, path, expectedCode: 2));
            Assert.Equal(before, ReadStoredFiles());
        }
    }

    [Fact]
    public async Task A_scan_of_a_subfolder_changes_no_file_of_the_root()
    {
        await AssertAllRefuseAsync("only a part of|also applies to other folders", "gate");
        Assert.DoesNotContain("is stale", await RunAsync("doctor", "gate"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sparse_checkout_changes_no_stored_file()
    {
        await RunGitAsync(_shop.Folder, "sparse-checkout", "set", "gate", ".spof", ".github");

        await AssertAllRefuseAsync("git sparse-checkout disable");
    }

    [Fact]
    public async Task An_invalid_manifest_changes_no_stored_file()
    {
        _shop.Write("deploy/app.yaml", "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: [");

        await AssertAllRefuseAsync("some inputs are invalid");
    }

    [Fact]
    public async Task An_acceptance_that_only_another_environment_needs_is_kept()
    {
        _shop.Write("deploy/kustomization.yaml", "resources: [app.yaml]");
        _shop.Write("overlays/staging/kustomization.yaml", "resources: [../../deploy]");
        _shop.Write("overlays/production/kustomization.yaml", "resources: [../../deploy]\nreplicas: [{ name: web, count: 3 }]");
        _shop.Write(
            ".spof/risks.yml",
            $"- {{ rule: SPOF7001, node: web, owner: team, reason: later, until: {DateTime.UtcNow.AddDays(9):yyyy-MM-dd} }}\n"
        );
        Assert.Contains("No acceptance is stale", await RunAsync("risk prune"), StringComparison.Ordinal);

        _shop.Write(
            "overlays/staging/kustomization.yaml",
            File.ReadAllText(_shop.GetPath("overlays/production/kustomization.yaml"))
        );
        Assert.Contains("removed", await RunAsync("risk prune"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scan_of_another_target_changes_no_stored_file()
    {
        _shop.Write("compose.yaml", "services: { shop: { image: shop, ports: ['80:80'] } }");

        await AssertAllRefuseAsync("Omit --target", options: " --target compose:.");
    }

    [Fact]
    public async Task A_scan_of_one_project_prunes_only_if_there_is_no_other()
    {
        _shop.Write("Web.csproj", ShopFixture.WebProject);
        _shop.Write("Program.cs", ShopFixture.WebProgram);
        await RunAsync("risk prune", "Web.csproj");

        _shop.Write("Admin/Admin.csproj", ShopFixture.WebProject);
        Assert.Contains("does not include Admin", await RunAsync("risk prune", "Web.csproj", 2), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_subfolder_with_its_own_settings_changes_only_its_own_files()
    {
        var before = ReadStoredFiles();
        _shop.Write("gate/spof.yml", "version: 1");
        _shop.Write("gate/.spof/risks.yml", "");

        await RunAsync("init --force", "gate");
        await RunAsync("baseline create", "gate");
        await RunAsync("baseline prune", "gate");
        await RunAsync("risk prune", "gate");

        Assert.True(File.Exists(_shop.GetPath("gate/.spof/baseline.json")));
        Assert.Equal(before, ReadStoredFiles());
    }

    [Fact]
    public async Task A_baseline_is_replaced_by_a_scan_that_covers_it()
    {
        _shop.Write("deploy/app.yaml", ShopFixture.CreateManifestWithWebReplicas(2));
        await RunAsync("baseline create --environment Production");

        Directory.Delete(_shop.GetPath("gate"), recursive: true);
        await RunAsync("baseline create");

        Assert.DoesNotContain("gate/app.yaml", File.ReadAllText(_shop.GetPath(".spof/baseline.json")), StringComparison.Ordinal);
    }
}
