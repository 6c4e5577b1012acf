using Spof.Manifests.Yaml;
using Spof.Tool;
using Spof.Tool.Tests;
using Spof.Tool.Tests.Commands;
using Spof.Tool.Tests.Proving;

namespace Spof.EndToEnd.Tests.Pipelines;

/// <summary>Tests the CI job that <c>spof init --prove</c> writes.</summary>
[EndToEnd]
public sealed class ProofJobTests : IDisposable
{
    private const string Secret = "not-a-real-password";

    private readonly ProofFolder _shop = new ProofFolder(
        """
        builder.Services.AddSingleton(Npgsql.NpgsqlDataSource.Create(builder.Configuration.GetConnectionString("Orders")));
        var app = builder.Build();
        app.MapGet("/orders", (Npgsql.NpgsqlDataSource db) => db.CreateCommand("SELECT 1").ExecuteScalarAsync());
        app.Run();
        """,
        "Npgsql/10.0.3"
    ).Add(
        "compose.yaml",
        $$"""
        services:
          db: { image: "postgis/postgis:18", ports: ["5432:5432"] }
          shop:
            build: Shop
            environment: { ConnectionStrings__Orders: "Host=db;Database=orders;Password={{Secret}}" }
        """
    );

    [Fact]
    public async Task Actionlint_accepts_the_workflow_which_can_only_read()
    {
        await ExternalPrograms.CommitAsync(_shop.Root);
        var workflow = await CreateJobAsync("github", ".github/workflows/spof-prove.yml");
        var (code, said, _) = await ExternalPrograms.RunAsync(_shop.Root, ["actionlint"]);

        Assert.True(code == 0, said);
        Assert.All(workflow["permissions"]!.Entries, permission => Assert.Equal("read", permission.Value.Text));
        Assert.Null(workflow["jobs"]!["prove"]!["permissions"]);
        Assert.Equal("orders", workflow.Find("jobs", "prove", "services", "postgresql1", "env", "POSTGRES_DB")!.Text);
    }

    [Theory]
    [InlineData("gitlab", ".gitlab/spof-prove.yml", "--container db=postgresql1:5432 --allow postgresql1")]
    [InlineData("azure", ".azure-pipelines/spof-prove.yml", "--container db=127.0.0.1:20001")]
    public async Task The_script_passes_its_containers_and_hides_the_token_of_the_job(string host, string file, string options)
    {
        var pipeline = await CreateJobAsync(host, file);
        var (container, script) =
            host == "gitlab"
                ? (pipeline["spof-prove"]!["services"]!.Items[0]["name"], pipeline["spof-prove"]!["script"]!.Items[0])
                : (
                    pipeline["resources"]!["containers"]!.Items[0]["image"],
                    pipeline["jobs"]!.Items[0]["steps"]!.Items[^1]["bash"]
                );
        Assert.Equal("postgis/postgis:18", container!.Text);
        Assert.SkipUnless(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "Changing the user requires root.");
        await ExternalPrograms.CommitAsync(_shop.Root);
        await ExternalPrograms.RunGitAsync(_shop.Root, "config", "http.extraheader", Secret);
        using var runner = new TemporaryFolder()
            .WithFile("dotnet", "#!/bin/sh\nmkdir \"$7\" && ln -s \"$(command -v spof)\" \"$7/spof\"")
            .WithFile(
                "spof",
                $"#!/bin/sh\necho \"$@\"; env; cat .git/config '{_shop[".git/config"]}' /proc/$PPID/environ; exit 1"
            );
        await ExternalPrograms.RunAsync(runner.Root, ["chmod", "-R", "a+rx", runner.Root, _shop.Root]);

        var (code, log, error) = await ExternalPrograms.RunAsync(
            _shop.Root,
            ["bash", "-c", script!.Text!],
            [("PATH", $"{runner.Root}:/usr/bin:/bin"), ("SCANNED", "."), ("TOOL_VERSION", "1"), ("CI_JOB_TOKEN", Secret)]
        );

        Assert.Equal((1, ""), (code, error));
        Assert.StartsWith($"prove --path . --yes {options}\n", log, StringComparison.Ordinal);
        Assert.DoesNotContain(Secret, log, StringComparison.Ordinal);
    }

    public void Dispose() => _shop.Dispose();

    private async Task<YamlNode> CreateJobAsync(string host, string file)
    {
        var (code, _, error) = await ShopFixture.RunAsync("init", _shop.Root, "--ci", host, "--prove");
        Assert.True(code == 0, error);
        var text = await File.ReadAllTextAsync(_shop[file]);
        Assert.DoesNotContain(Secret, text, StringComparison.Ordinal);
        Assert.Contains($"TOOL_VERSION: {CommandLine.Version}\n", text, StringComparison.Ordinal);
        return YamlReader.Read(file, text).Documents.Single();
    }
}
