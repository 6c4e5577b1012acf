using System.Diagnostics;
using System.Globalization;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>The copy of a base commit is deleted however the scan ends.</summary>
public sealed class ScratchFolderTests : IAsyncLifetime
{
    private readonly TemporaryFolder _top = new TemporaryFolder().With("repo/app.yaml", Shop.Manifest).With("tmp/.keep", "");

    public async ValueTask InitializeAsync()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The test uses a shell script and Unix signals.");
        await Programs.CommitAsync(_top["repo"]);
    }

    public ValueTask DisposeAsync()
    {
        _top.Dispose();
        return default;
    }

    private Process StartScan(params string[] options) =>
        SpofProcess.Start(
            ["scan", _top["repo"], "--since", "HEAD", .. options],
            new Dictionary<string, string>
            {
                ["TMPDIR"] = _top["tmp"],
                ["PATH"] = $"{_top["bin"]}:{Environment.GetEnvironmentVariable("PATH")}",
            }
        );

    /// <summary>Makes Git wait for its input when it is asked for the files. The scan cannot observe its cancellation token meanwhile.</summary>
    private Task<(int Code, string Out, string Error)> BlockGitAsync()
    {
        _top.With(
            "bin/git",
            $"#!/bin/sh\ncase \"$*\" in *ls-tree*) touch '{_top["blocked"]}'; read -r line; exit 1 ;; esac\nexec '{Programs.Find("git")}' \"$@\"\n"
        );
        return Programs.RunAsync(_top.Root, ["chmod", "+x", "bin/git"]);
    }

    private string[] ListCopies() => Directory.GetDirectories(_top["tmp"], "spof-*");

    [Theory]
    [InlineData("--nologo", 0)]
    [InlineData("--target=none", 2)]
    public async Task After_success_and_after_an_error(string option, int expected)
    {
        using var scan = StartScan(option);

        Assert.Equal(expected, (await SpofProcess.EndAsync(scan)).Code);
        Assert.Empty(ListCopies());
    }

    [Fact]
    public async Task After_the_time_limit_ends_the_process()
    {
        await BlockGitAsync();
        using var scan = StartScan("--time-limit", "2");

        Assert.Equal(130, (await SpofProcess.EndAsync(scan)).Code);
        Assert.Empty(ListCopies());
    }

    [Theory]
    [InlineData("HUP", 1)]
    [InlineData("INT", 2)]
    [InlineData("TERM", 15)]
    public async Task After_a_signal_that_the_scan_does_not_answer(string signal, int number)
    {
        Assert.SkipWhen(StoppedScanTests.IgnoresSignal(number), "The tests run with this signal ignored.");
        await BlockGitAsync();
        using var scan = StartScan();
        while (!File.Exists(_top["blocked"]))
        {
            Assert.False(scan.HasExited);
            await Task.Delay(50, TestContext.Current.CancellationToken);
        }

        Assert.Single(ListCopies());
        await Programs.RunAsync(_top.Root, ["sh", "-c", $"kill -{signal} {scan.Id.ToString(CultureInfo.InvariantCulture)}"]);

        Assert.InRange((await SpofProcess.EndAsync(scan)).Code, 129, 143);
        Assert.Empty(ListCopies());
    }
}
