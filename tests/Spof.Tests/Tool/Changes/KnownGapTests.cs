using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Changes;

/// <summary>The gate evaluates the change, not what the scan or the clone lacked before it.</summary>
[EndToEnd]
public sealed class KnownGapTests : IDisposable
{
    private const string Project =
        """<Project Sdk="Microsoft.NET.Sdk.Web"><PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup></Project>""";
    private const string Module =
        "module \"db\" {\n  source = \"git::https://example.com/db\"\n  nodes = 3\n}\noutput \"team\" {\n  value = \"red\"\n}\n";

    private readonly ShopFixture _shop = new();
    private readonly TemporaryFolder _clones = new();

    [Theory]
    [InlineData(true, "red", "blue", 0)]
    [InlineData(true, "nodes = 3", "# For a quorum.\n  nodes = 3", 0)]
    [InlineData(true, "nodes = 3", "nodes = 1", 4)]
    [InlineData(false, "red", "blue", 0)]
    [InlineData(false, "nodes = 3", "nodes = 1", 4)]
    public async Task Only_an_edit_of_the_unread_part_is_inconclusive(bool usesCommit, string before, string after, int exitCode)
    {
        File.Delete(_shop.GetPath("deploy/app.yaml"));
        _shop.Write("infra/main.tf", Module);
        Assert.Equal(4, (await _shop.ScanAsync()).Code);
        await _shop.RunOnFolderAsync("init");
        await ExternalPrograms.CommitAsync(_shop.Folder);

        _shop.Write("infra/main.tf", Module.Replace(before, after, StringComparison.Ordinal));

        Assert.Equal(exitCode, (await _shop.ScanAsync(usesCommit ? ["--since", "HEAD"] : [])).Code);
    }

    [Theory]
    [InlineData("prod", "nodes = 1", 4)]
    [InlineData("prod", "nodes  = 3\ncolour = 1", 0)]
    [InlineData("dev", "nodes = 1", 0)]
    public async Task A_production_variable_of_an_unread_module_is_a_part_of_it(string environment, string text, int exitCode)
    {
        _shop.Write("infra/main.tf", Module.Replace("= 3", "= var.nodes", StringComparison.Ordinal) + "variable \"nodes\" {}\n");
        _shop.Write("infra/prod.tfvars", "nodes = 3");
        _shop.Write("infra/dev.tfvars", "nodes = 3");
        await _shop.RunOnFolderAsync("init");

        _shop.Write($"infra/{environment}.tfvars", text);

        Assert.Equal(exitCode, (await _shop.ScanAsync()).Code);
    }

    [Theory]
    [InlineData(
        "infra/main.tf",
        "module \"db\" {\n  source = \"git::https://example.com/db\"\n  nodes = local.n\n}",
        "infra/locals.tf",
        "locals {\n  n = 3\n}"
    )]
    [InlineData(
        "infra/main.tf",
        "module \"db\" {\n  source = \"git::https://example.com/db\"\n  nodes = file(\"n.json\")\n}",
        "infra/n.json",
        "3"
    )]
    [InlineData("chart/Chart.yaml", "name: shop\ndependencies:\n- name: cart\n", "chart/values.yaml", "cart:\n  size: 3")]
    [InlineData(
        "deploy/kustomization.yaml",
        "resources:\n- app.yaml\n- https://example.com/base.git\npatches:\n- path: cart.yaml",
        "deploy/cart.yaml",
        "apiVersion: apps/v1\nkind: Deployment\nmetadata: { name: cart }\nspec: { replicas: 3 }"
    )]
    public async Task An_edit_of_an_input_of_the_unread_part_is_inconclusive(
        string path,
        string text,
        string inputPath,
        string input
    )
    {
        _shop.Write(path, text);
        _shop.Write(inputPath, input);
        await _shop.RunOnFolderAsync("init");
        Assert.Equal(0, (await _shop.ScanAsync()).Code);

        _shop.Write(inputPath, input.Replace('3', '1'));

        Assert.Equal(4, (await _shop.ScanAsync()).Code);
    }

    [Fact]
    public async Task A_program_without_a_workload_is_stated_and_a_further_one_is_inconclusive()
    {
        AddProgram("Billing");
        await _shop.RunOnFolderAsync("init");
        Assert.Matches("passed .*as before, no workload is known to run Billing", (await _shop.ScanAsync()).Error);

        AddProgram("Refunds");

        Assert.Equal(4, (await _shop.ScanAsync()).Code);
    }

    [Theory]
    [InlineData("logo.png", 0)]
    [InlineData("README.md", 0)]
    [InlineData("deploy/more.yaml", 2)]
    public async Task A_partial_clone_requires_only_the_files_that_the_scan_reads(string path, int exitCode)
    {
        var clone = await CloneAfterEditAsync(path, "--filter=blob:none");

        var (code, _, error) = await ShopFixture.RunAsync("scan", clone, "--since", "HEAD^");

        Assert.Equal(exitCode, code);
        Assert.Equal(exitCode != 0, error.Contains("run: git diff --shortstat", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("--depth=1", "HEAD^")]
    [InlineData("--depth=1", "origin/release")]
    [InlineData("--depth=1", "release")]
    [InlineData("--filter=blob:none", "HEAD^")]
    public async Task The_suggested_command_completes_the_clone(string option, string reference)
    {
        var clone = await CloneAfterEditAsync("deploy/more.yaml", option);
        var (_, _, error) = await ShopFixture.RunAsync("scan", clone, "--since", reference);

        await ExternalPrograms.RunGitAsync(clone, error.Split(": git ")[1].Trim().Split(' '));

        Assert.Equal(0, (await ShopFixture.RunAsync("scan", clone, "--since", reference)).Code);
    }

    public void Dispose()
    {
        _shop.Dispose();
        _clones.Dispose();
    }

    private void AddProgram(string name)
    {
        _shop.Write($"{name}/{name}.csproj", Project);
        _shop.Write($"{name}/Program.cs", "WebApplication.CreateBuilder(args).Build().Run();");
    }

    private async Task<string> CloneAfterEditAsync(string path, string option)
    {
        _shop.Write(path, "# first");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        await ExternalPrograms.RunGitAsync(_shop.Folder, "branch", "release");
        await ExternalPrograms.RunGitAsync(_shop.Folder, "config", "uploadpack.allowFilter", "true");
        _shop.Write(path, "# second");
        await ExternalPrograms.CommitAsync(_shop.Folder);
        await ExternalPrograms.RunGitAsync(_clones.Root, "clone", "--quiet", option, new Uri(_shop.Folder).AbsoluteUri, "shop");
        return _clones["shop"];
    }
}
