using System.Diagnostics;

namespace Spof.Tool.Tests.Scanning;

/// <summary>
/// Verifies that a scan that times out or is interrupted has one exit code, prints one line, and leaves no partial output or
/// child process.
/// </summary>
[EndToEnd]
public sealed class StoppedScanTests
{
    /// <summary>Creates a project whose SDK evaluation signals that it has started and then never ends.</summary>
    private static TemporaryFolder CreateHangingProject()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "The test uses Unix commands.");
        return new TemporaryFolder()
            .WithFile(
                "App/App.csproj",
                """
                <Project Sdk="Microsoft.NET.Sdk">
                  <PropertyGroup><TargetFramework>net11.0</TargetFramework></PropertyGroup>
                  <Target Name="Wait" BeforeTargets="CoreCompile"><Exec Command="echo $$ &gt; $(MSBuildProjectDirectory)/../begun; exec sleep 600" /></Target>
                </Project>
                """
            )
            .WithFile("App/A.cs", "class A;");
    }

    private static string[] GetScanArguments(TemporaryFolder folder) =>
        ["scan", folder["App"], "--exact", "-o", folder["out.json"], "-o", folder["out.sarif"]];

    /// <summary>Returns the ID of the blocked process.</summary>
    private static async Task<int> WaitForEvaluationStartAsync(TemporaryFolder folder, Process scan)
    {
        int child;
        while (!int.TryParse(File.Exists(folder["begun"]) ? File.ReadAllText(folder["begun"]) : "", out child))
        {
            Assert.False(scan.HasExited);
            await Task.Delay(50, TestContext.Current.CancellationToken);
        }

        return child;
    }

    private static async Task WaitForProcessExitAsync(int process)
    {
        while (
            Directory.Exists($"/proc/{process}")
            && !File.ReadAllText($"/proc/{process}/stat").Contains(") Z ", StringComparison.Ordinal)
        )
        {
            await Task.Delay(50, TestContext.Current.CancellationToken);
        }
    }

    private static void AssertNothingIsWritten(TemporaryFolder folder) =>
        Assert.Equal(["App"], Directory.GetFileSystemEntries(folder.Root).Select(Path.GetFileName).Where(n => n != "begun"));

    [Fact]
    public async Task A_scan_that_times_out_exits_with_130_and_leaves_nothing_behind()
    {
        using var folder = CreateHangingProject();
        using var scan = SpofProcess.Start([.. GetScanArguments(folder), "--time-limit", "4"]);

        var (code, output, error) = await SpofProcess.WaitForExitAsync(scan);

        Assert.Equal((130, ""), (code, output));
        Assert.StartsWith(
            "spof: The command timed out after 4 s (--time-limit). Nothing was written. The time went to ",
            error.Trim().Split('\n')[^1]
        );
        AssertNothingIsWritten(folder);
        if (int.TryParse(File.Exists(folder["begun"]) ? File.ReadAllText(folder["begun"]) : "", out var child))
        {
            await WaitForProcessExitAsync(child);
        }
    }

    /// <summary>Signal 1 is the first bit of the mask. SIGINT is signal 2.</summary>
    internal static bool IgnoresSignal(int number) =>
        File.Exists("/proc/self/status")
        && File.ReadLines("/proc/self/status").FirstOrDefault(l => l.StartsWith("SigIgn:", StringComparison.Ordinal)) is { } mask
        && (Convert.ToUInt64(mask[7..].Trim(), 16) & (1UL << (number - 1))) != 0;

    [Fact]
    public async Task An_interrupted_scan_exits_with_130_and_leaves_nothing_behind()
    {
        Assert.SkipWhen(IgnoresSignal(2), "Run the tests in the foreground; background jobs ignore interrupts.");
        using var folder = CreateHangingProject();
        using var scan = SpofProcess.Start(GetScanArguments(folder));
        var child = await WaitForEvaluationStartAsync(folder, scan);
        using (var kill = Process.Start("kill", ["-INT", scan.Id.ToString(System.Globalization.CultureInfo.InvariantCulture)]))
        {
            await kill.WaitForExitAsync(TestContext.Current.CancellationToken);
        }

        var (code, output, error) = await SpofProcess.WaitForExitAsync(scan);

        Assert.Equal((130, ""), (code, output));
        Assert.StartsWith("spof: The command was canceled.", error.Trim().Split('\n')[^1], StringComparison.Ordinal);
        AssertNothingIsWritten(folder);
        await WaitForProcessExitAsync(child);
    }
}
