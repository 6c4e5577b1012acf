using System.Diagnostics;
using System.Globalization;
using Spof.Tool.Tests.Commands;

namespace Spof.Tool.Tests.Scanning;

/// <summary>Verifies that the copy of a base commit is deleted regardless of how the scan ends.</summary>
[EndToEnd]
public sealed class ScratchFolderTests : IAsyncLifetime
{
    private readonly TemporaryFolder _top = new TemporaryFolder()
        .WithFile("repo/app.yaml", ShopFixture.Manifest)
        .WithFile("tmp/.keep", "");

    public async ValueTask InitializeAsync()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The test uses a shell script and Unix signals.");
        await ExternalPrograms.CommitAsync(_top["repo"]);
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

    /// <summary>
    /// Makes Git block on its input when it is queried for the files. The scan cannot observe its cancellation token during that
    /// time.
    /// </summary>
    private Task<(int Code, string Out, string Error)> BlockGitAsync()
    {
        _top.WithFile(
            "bin/git",
            $"#!/bin/sh\ncase \"$*\" in *ls-tree*) touch '{_top["blocked"]}'; read -r line; exit 1 ;; esac\nexec '{ProgramLocator.Find("git")}' \"$@\"\n"
        );
        return ExternalPrograms.RunAsync(_top.Root, ["chmod", "+x", "bin/git"]);
    }

    private string[] ListCopies() => Directory.GetDirectories(_top["tmp"], "spof-*");

    [Theory]
    [InlineData("--nologo", 0)]
    [InlineData("--target=none", 2)]
    public async Task The_copy_is_deleted_after_success_and_after_an_error(string option, int expected)
    {
        using var scan = StartScan(option);

        Assert.Equal(expected, (await SpofProcess.WaitForExitAsync(scan)).Code);
        Assert.Empty(ListCopies());
    }

    [Fact]
    public async Task The_copy_is_deleted_when_the_timeout_ends_the_process()
    {
        await BlockGitAsync();
        using var scan = StartScan("--time-limit", "2");

        Assert.Equal(130, (await SpofProcess.WaitForExitAsync(scan)).Code);
        Assert.Empty(ListCopies());
    }

    [Theory]
    [InlineData("HUP", 1)]
    [InlineData("INT", 2)]
    [InlineData("TERM", 15)]
    public async Task The_copy_is_deleted_when_the_scan_does_not_respond_to_a_signal(string signal, int number)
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
        await ExternalPrograms.RunAsync(
            _top.Root,
            ["sh", "-c", $"kill -{signal} {scan.Id.ToString(CultureInfo.InvariantCulture)}"]
        );

        Assert.InRange((await SpofProcess.WaitForExitAsync(scan)).Code, 129, 143);
        Assert.Empty(ListCopies());
    }
}
