using Spof.Files;
using Spof.Tool.Output;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Output;

/// <summary>A file of the user is replaced completely or not at all, and commands that run at the same time lose no change.</summary>
public sealed class SafeWriteTests : IDisposable
{
    private const string Accept = "risk accept --owner team --reason later --until 30d";

    private readonly ShopFixture _shop = new();

    public void Dispose() => _shop.Dispose();

    private string[] ListFiles() =>
        [
            .. Directory
                .GetFiles(_shop.Folder, "*", SearchOption.AllDirectories)
                .Select(file => Path.GetFileName(file))
                .Order(StringComparer.Ordinal),
        ];

    [Fact]
    public void A_write_that_fails_halfway_leaves_the_file_unchanged()
    {
        Assert.Throws<IOException>(() => OutputFile.Write(_shop.GetPath("deploy/app.yaml"), stream =>
            {
                stream.Write(new byte[10_000]);
                throw new IOException("The disk is full.");
            }));

        Assert.Equal(ShopFixture.Manifest, File.ReadAllText(_shop.GetPath("deploy/app.yaml")));
        Assert.Equal(["app.yaml"], ListFiles());
    }

    [Theory]
    [InlineData(Accept + " web --where inline", "deploy/app.yaml", "660")]
    [InlineData(Accept + " web", ".spof/risks.yml", "600")]
    [InlineData("init --force", "spof.yml", "666")]
    [InlineData("init --agents", "AGENTS.md", "755")]
    [InlineData("baseline create", ".spof/baseline.json", "640")]
    public async Task A_file_is_replaced_in_one_step_and_keeps_its_permissions(string command, string file, string octalMode)
    {
        if (OperatingSystem.IsWindows())
        {
            Assert.Skip("These permissions exist only on Unix.");
            return;
        }

        var (before, mode) = (
            file == "deploy/app.yaml" ? ShopFixture.Manifest : "# earlier\n",
            (UnixFileMode)Convert.ToInt32(octalMode, 8)
        );
        _shop.Write(file, before);
        File.SetUnixFileMode(_shop.GetPath(file), mode);
        using var earlier = new StreamReader(
            new FileStream(_shop.GetPath(file), FileMode.Open, FileAccess.Read, FileShare.ReadWrite)
        );

        var (code, _, error) = await _shop.RunOnFolderAsync(command.Split(' '));

        // The earlier file was never opened for a change that could fail halfway.
        Assert.True(code == 0, error);
        Assert.Equal(before, earlier.ReadToEnd());
        Assert.NotEqual(before, File.ReadAllText(_shop.GetPath(file)));
        Assert.Equal(mode, File.GetUnixFileMode(_shop.GetPath(file)));
    }

    [Theory]
    [InlineData("file")]
    [InlineData("inline")]
    public async Task Risks_that_are_accepted_at_the_same_time_are_all_kept(string where)
    {
        string[] names = ["web", "orders-db"];

        var results = await Task.WhenAll(
            names.Select(name => _shop.RunOnFolderAsync([.. Accept.Split(' '), name, "--where", where]))
        );

        Assert.All(results, result => Assert.True(result.Code == 0, result.Error));
        Assert.Equal(0, (await _shop.ScanAsync("--strict")).Code);
        Assert.DoesNotContain(RepositoryLock.FileName, ListFiles());
    }

    [Theory]
    [EndToEnd]
    [InlineData(Accept + " web")]
    [InlineData("risk renew web --until 30d")]
    [InlineData("risk prune")]
    [InlineData("baseline create")]
    [InlineData("baseline prune")]
    [InlineData("init")]
    public async Task A_command_that_changes_files_waits_for_the_lock(string command)
    {
        using (await RepositoryLock.AcquireAsync(_shop.Folder, () => { }, TestContext.Current.CancellationToken))
        {
            using var process = SpofProcess.Start(command.Split(' '), workingDirectory: _shop.Folder);
            var line = await process.StandardError.ReadLineAsync(TestContext.Current.CancellationToken);
            process.Kill();
            await process.WaitForExitAsync(TestContext.Current.CancellationToken);

            Assert.StartsWith("spof: Waiting for another spof command", line, StringComparison.Ordinal);
        }

        Assert.Equal(["app.yaml"], ListFiles());
    }

    [Fact]
    public async Task The_next_command_deletes_the_temporary_files_of_a_killed_one()
    {
        _shop.Write($"other/unchanged.yaml.{Guid.NewGuid():N}.partial", "left");
        _shop.Write("deploy/app.yaml.mine.partial", "");
        using (var running = new AtomicFileWriter(_shop.GetPath("report.html")))
        {
            await _shop.RunOnFolderAsync("fix", "--write");
            running.Commit();
        }

        Assert.Equal(["app.yaml", "app.yaml.mine.partial", "report.html"], ListFiles());
    }

    [Fact]
    public async Task Init_changes_no_file_if_one_cannot_be_written()
    {
        _shop.Write("spof.yml", "owner: team");
        _shop.Write(".github/workflows", "This is no folder.\n");

        var (code, _, error) = await _shop.RunOnFolderAsync("init", "--force");

        Assert.Equal(2, code);
        Assert.Contains("Nothing was written", error, StringComparison.Ordinal);
        Assert.Equal("owner: team", File.ReadAllText(_shop.GetPath("spof.yml")));
        Assert.Equal(["app.yaml", "spof.yml", "workflows"], ListFiles());
    }

    [Fact]
    public async Task Root_does_not_become_the_owner_of_a_file()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux() && Environment.IsPrivilegedProcess, "Only root can change an owner.");
        await ExternalPrograms.RunAsync(_shop.Folder, ["chown", "-R", "1234:1235", "."]);
        await ExternalPrograms.RunAsync(_shop.Folder, ["chown", "1236:1237", "deploy/app.yaml"]);

        await _shop.RunOnFolderAsync("fix", "--unsafe", "--write");
        await _shop.RunOnFolderAsync("init");

        var (_, owners, _) = await ExternalPrograms.RunAsync(
            _shop.Folder,
            ["stat", "--printf", "%u:%g ", "deploy/app.yaml", "spof.yml", ".spof", ".spof/baseline.json"]
        );
        Assert.NotEqual(ShopFixture.Manifest, File.ReadAllText(_shop.GetPath("deploy/app.yaml")));
        Assert.Equal("1236:1237 1234:1235 1234:1235 1234:1235 ", owners);
    }

    [Fact]
    public async Task A_lock_file_that_a_killed_command_left_does_not_block()
    {
        _shop.Write(RepositoryLock.FileName, "");

        Assert.Equal(0, (await _shop.RunOnFolderAsync("baseline", "create")).Code);
        Assert.Equal(["app.yaml", "baseline.json"], ListFiles());
    }
}
