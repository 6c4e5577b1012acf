using Spof.Tool.Tests;

namespace Spof.EndToEnd.Tests.Fleets;

/// <summary>
/// Runs the unmodified Slurm template on a real cluster with injected faults. The final result must match a fault-free run, and
/// only lost work may be scanned twice. The tests take minutes, so only <c>eng/fleet-on-engines</c> runs them; <c>.ci/run</c>
/// does not, even if Slurm is installed.
/// </summary>
[EndToEnd]
public sealed class SlurmTests : IAsyncLifetime
{
    // The first of the two shards scans desk and prices. The second scans orders and then stock.
    private readonly RepositoryChain _chain = new("desk", "orders", "prices", "stock");
    private readonly SlurmCluster _slurm = new();

    private TemporaryFolder Folder => _chain.Folder;

    private string Result => File.ReadAllText(Folder["org.json"]);

    public async ValueTask InitializeAsync()
    {
        await _slurm.StartAsync();
    }

    public ValueTask DisposeAsync()
    {
        _slurm.Dispose();
        _chain.Dispose();
        return default;
    }

    private async Task RunAsync(params string[] command)
    {
        var (code, _, error) = await ExternalPrograms.RunAsync(Folder.Root, command, [.. _chain.Variables, .. _slurm.Variables]);
        Assert.True(code == 0, error);
    }

    private Task SubmitAsync() => RunAsync("bash", Checkout.GetPath("templates", "slurm", "fleet.sh"), "2");

    /// <summary>Starts a new run and returns the final state of its merge job.</summary>
    private async Task<string> RunFleetAsync()
    {
        await SubmitAsync();
        return (await _slurm.WaitForJobStatesAsync("spof-merge"))[^1];
    }

    /// <summary>Returns the repositories that had this outcome in any run so far.</summary>
    private string[] GetRepositoriesWithOutcome(string outcome) =>
        RepositoryChain.GetRepositoriesWithOutcome(
            outcome,
            string.Concat(Directory.GetFiles(Folder["logs"], "scan-*").Select(File.ReadAllText))
        );

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task The_shard_of_a_failed_node_resumes_on_the_other_node_with_the_interrupted_repository()
    {
        // The first clone hangs and records the node that it runs on.
        await ExternalPrograms.CommitAsync(Folder["repos/stock"]);
        Folder.WithFile("repos.txt", $"repos/desk\nrepos/orders\nrepos/prices\nfile://{Folder["repos/stock"]}");
        await _chain.CreateStubAsync(
            "git",
            $"[ \"$1\" = clone ] && ln -s \"$SLURMD_NODENAME\" '{Folder["node"]}' && sleep infinity\nexec '{ProgramLocator.Find("git")}' \"$@\"\n"
        );
        var undisturbed = await _chain.GetReferenceResultAsync();

        await SubmitAsync();
        await _slurm.WaitUntilAsync(() => Task.FromResult(new FileInfo(Folder["node"]).LinkTarget is not null));
        _slurm.Kill(new FileInfo(Folder["node"]).LinkTarget!);

        Assert.Equal(["COMPLETED"], await _slurm.WaitForJobStatesAsync("spof-merge"));
        Assert.Equal(undisturbed, Result);
        Assert.Equal(_chain.Names, GetRepositoriesWithOutcome("scanned"));
        Assert.Equal(["orders"], GetRepositoriesWithOutcome("unchanged"));
    }

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task A_full_disk_marks_no_repository_as_failed_and_delays_the_report_until_the_shard_completes()
    {
        var (undisturbed, ballast) = (await _chain.GetReferenceResultAsync(), Path.Join(_slurm.GetDiskPath("n2"), "ballast"));
        await RunAsync("sh", "-c", "! cat /dev/zero >>\"$0\"", ballast);

        Assert.Equal("CANCELLED", await RunFleetAsync());
        Assert.Equal(
            (2, 0, false),
            (
                GetRepositoriesWithOutcome("lost").Length,
                GetRepositoriesWithOutcome("failed").Length,
                File.Exists(Folder["org.json"])
            )
        );

        File.Delete(ballast);
        Assert.Equal("COMPLETED", await RunFleetAsync());
        Assert.Equal(undisturbed, Result);
        Assert.Equal(_chain.Names, GetRepositoriesWithOutcome("scanned"));
    }

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task An_unreadable_repository_is_a_gap_until_it_becomes_readable()
    {
        var undisturbed = await _chain.GetReferenceResultAsync();
        await RunAsync("chmod", "000", "repos/prices");

        Assert.Equal("COMPLETED", await RunFleetAsync());
        Assert.Equal(["prices"], GetRepositoriesWithOutcome("failed"));
        Assert.Contains("the source is not a readable folder", Result, StringComparison.Ordinal);

        await RunAsync("chmod", "755", "repos/prices");
        Assert.Equal("COMPLETED", await RunFleetAsync());
        Assert.Equal(undisturbed, Result);
        Assert.Equal(_chain.Names, GetRepositoriesWithOutcome("scanned"));
    }

    [OptInFact("SPOF_TEST_ENGINES")]
    public async Task Two_concurrent_merges_write_the_same_output_as_one()
    {
        var undisturbed = await _chain.GetReferenceResultAsync();
        Assert.Equal("COMPLETED", await RunFleetAsync());
        Assert.Equal(undisturbed, Result);
        var page = await File.ReadAllBytesAsync(Folder["org.html"], TestContext.Current.CancellationToken);

        // Starts two more runs whose merge jobs wait for each other on separate nodes. The files that they replace have different
        // content.
        Folder.WithFile("org.json", "old").WithFile("org.html", "old");
        await _chain.CreateStubAsync(
            "spof",
            $"[ \"$1\" = merge ] && touch \"$SLURMD_NODENAME\" && until [ -f n1 ] && [ -f n2 ]; do sleep 0.02; done\nexec '{AppContext.BaseDirectory}spof' \"$@\"\n"
        );
        await Task.WhenAll(SubmitAsync(), SubmitAsync());

        Assert.Equal(["COMPLETED", "COMPLETED", "COMPLETED"], await _slurm.WaitForJobStatesAsync("spof-merge"));
        Assert.Equal(undisturbed, Result);
        Assert.Equal(page, await File.ReadAllBytesAsync(Folder["org.html"], TestContext.Current.CancellationToken));
        Assert.Equal(_chain.Names, GetRepositoriesWithOutcome("scanned"));
        Assert.Empty(Directory.GetFiles(Folder.Root, "*.partial", SearchOption.AllDirectories));
    }
}
