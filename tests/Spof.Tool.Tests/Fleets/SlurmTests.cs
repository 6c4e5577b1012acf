namespace Spof.Tool.Tests.Fleets;

/// <summary>
/// The template for Slurm as it stands, on a real one that is broken by design: in the end the result is that of an undisturbed run, and only what was lost is scanned twice.
/// They take minutes, so <c>tests/fleet-on-engines</c> alone runs them; <c>.ci/run</c> does not, even where Slurm is installed.
/// </summary>
public sealed class SlurmTests : IAsyncLifetime
{
    // Of two shards, the first has desk and prices, the second orders and then stock.
    private readonly CallingChain _chain = new("desk", "orders", "prices", "stock");
    private readonly SlurmCluster _slurm = new();

    private TemporaryFolder Folder => _chain.Folder;

    private string Result => File.ReadAllText(Folder["org.json"]);

    public async ValueTask InitializeAsync()
    {
        Assert.SkipUnless(
            Environment.GetEnvironmentVariable("SPOF_TEST_ENGINES") == "1",
            "tests/fleet-on-engines runs it, where Slurm is installed."
        );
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
        var (code, _, error) = await Programs.RunAsync(Folder.Root, command, [.. _chain.Variables, .. _slurm.Variables]);
        Assert.True(code == 0, error);
    }

    private Task SubmitAsync() => RunAsync("bash", Path.Join(Repository.Root, "templates", "slurm", "fleet.sh"), "2");

    /// <summary>How the merge of a new run ends.</summary>
    private async Task<string> FleetAsync()
    {
        await SubmitAsync();
        return (await _slurm.EndsOfAsync("spof-merge"))[^1];
    }

    /// <summary>Over all runs so far.</summary>
    private string[] Told(string outcome) =>
        CallingChain.Told(outcome, string.Concat(Directory.GetFiles(Folder["logs"], "scan-*").Select(File.ReadAllText)));

    [Fact]
    public async Task The_shard_of_a_node_that_dies_goes_on_on_the_other_with_the_repository_that_it_had_in_hand()
    {
        // The first clone never ends, and tells on which node it is.
        await Programs.CommitAsync(Folder["repos/stock"]);
        Folder.With("repos.txt", $"repos/desk\nrepos/orders\nrepos/prices\nfile://{Folder["repos/stock"]}");
        await _chain.StandInAsync(
            "git",
            $"[ \"$1\" = clone ] && ln -s \"$SLURMD_NODENAME\" '{Folder["node"]}' && sleep infinity\nexec '{Programs.Find("git")}' \"$@\"\n"
        );
        var undisturbed = await _chain.UndisturbedAsync();

        await SubmitAsync();
        await _slurm.UntilAsync(() => Task.FromResult(new FileInfo(Folder["node"]).LinkTarget is not null));
        _slurm.Kill(new FileInfo(Folder["node"]).LinkTarget!);

        Assert.Equal(["COMPLETED"], await _slurm.EndsOfAsync("spof-merge"));
        Assert.Equal(undisturbed, Result);
        Assert.Equal(_chain.Names, Told("scanned"));
        Assert.Equal(["orders"], Told("unchanged"));
    }

    [Fact]
    public async Task A_node_with_a_full_disk_blames_no_repository_and_there_is_no_report_until_its_shard_is_done()
    {
        var (undisturbed, ballast) = (await _chain.UndisturbedAsync(), Path.Join(_slurm.DiskOf("n2"), "ballast"));
        await RunAsync("sh", "-c", "! cat /dev/zero >>\"$0\"", ballast);

        Assert.Equal("CANCELLED", await FleetAsync());
        Assert.Equal((2, 0, false), (Told("lost").Length, Told("failed").Length, File.Exists(Folder["org.json"])));

        File.Delete(ballast);
        Assert.Equal("COMPLETED", await FleetAsync());
        Assert.Equal(undisturbed, Result);
        Assert.Equal(_chain.Names, Told("scanned"));
    }

    [Fact]
    public async Task A_repository_that_cannot_be_read_is_a_gap_until_it_can()
    {
        var undisturbed = await _chain.UndisturbedAsync();
        await RunAsync("chmod", "000", "repos/prices");

        Assert.Equal("COMPLETED", await FleetAsync());
        Assert.Equal(["prices"], Told("failed"));
        Assert.Contains("the source is not a readable folder", Result, StringComparison.Ordinal);

        await RunAsync("chmod", "755", "repos/prices");
        Assert.Equal("COMPLETED", await FleetAsync());
        Assert.Equal(undisturbed, Result);
        Assert.Equal(_chain.Names, Told("scanned"));
    }

    [Fact]
    public async Task Two_mergers_at_once_write_what_one_does()
    {
        var undisturbed = await _chain.UndisturbedAsync();
        Assert.Equal("COMPLETED", await FleetAsync());
        Assert.Equal(undisturbed, Result);
        var page = await File.ReadAllBytesAsync(Folder["org.html"], TestContext.Current.CancellationToken);

        // Two more runs, whose mergers wait for each other, each on its node. What they replace is something else.
        Folder.With("org.json", "old").With("org.html", "old");
        await _chain.StandInAsync(
            "spof",
            $"[ \"$1\" = merge ] && touch \"$SLURMD_NODENAME\" && until [ -f n1 ] && [ -f n2 ]; do sleep 0.02; done\nexec '{AppContext.BaseDirectory}spof' \"$@\"\n"
        );
        await Task.WhenAll(SubmitAsync(), SubmitAsync());

        Assert.Equal(["COMPLETED", "COMPLETED", "COMPLETED"], await _slurm.EndsOfAsync("spof-merge"));
        Assert.Equal(undisturbed, Result);
        Assert.Equal(page, await File.ReadAllBytesAsync(Folder["org.html"], TestContext.Current.CancellationToken));
        Assert.Equal(_chain.Names, Told("scanned"));
        Assert.Empty(Directory.GetFiles(Folder.Root, "*.partial", SearchOption.AllDirectories));
    }
}
