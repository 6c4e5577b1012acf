using System.Diagnostics;

namespace Spof.Tool.Tests.Samples;

/// <summary>
/// A temporary copy of a sample that a test can restore and build. Packages that the machine's NuGet folder lacks are downloaded
/// into the copy's own folder, so the test changes nothing that another test reads.
/// </summary>
internal sealed class SampleCopy : IDisposable
{
    private static readonly string MachinePackages = Environment.GetEnvironmentVariable("NUGET_PACKAGES") is { Length: > 0 } set
        ? set
        : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");

    private readonly TemporaryFolder _temporary = new();
    private readonly string _name;

    /// <summary>Copies a sample without its build output.</summary>
    /// <param name="name">The name of the sample's folder and solution.</param>
    public SampleCopy(string name)
    {
        _name = name;
        var sample = Checkout.GetSamplePath(name);
        foreach (var file in Directory.EnumerateFiles(sample, "*", SearchOption.AllDirectories))
        {
            var relative = Path.GetRelativePath(sample, file);
            if (!relative.Split(Path.DirectorySeparatorChar).Any(segment => segment is "obj" or "bin"))
            {
                _temporary.WithFile(Path.Combine(name, relative), File.ReadAllText(file));
            }
        }
    }

    /// <summary>The full path of the copy.</summary>
    public string Folder => _temporary[_name];

    /// <summary>Runs a <c>dotnet</c> command on the sample's solution, and fails the test if the command fails.</summary>
    /// <param name="command"><c>restore</c> or <c>build</c>.</param>
    public async Task RunDotNetAsync(string command)
    {
        // Each additional MSBuild node, or compiler outside the compiler server, spends seconds on starting.
        string[] options = ["--verbosity", "quiet", "-maxCpuCount:1", "-p:RunAnalyzers=false"];
        var start = new ProcessStartInfo("dotnet", [command, _name + ".slnx", .. options])
        {
            WorkingDirectory = Folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        start.Environment["NUGET_PACKAGES"] = _temporary["packages"];
        start.Environment["NUGET_FALLBACK_PACKAGES"] = MachinePackages;

        using var process = Process.Start(start)!;
        var (code, output, error) = await SpofProcess.WaitForExitAsync(process);
        Assert.True(code == 0, $"'dotnet {command}' failed for {_name}:\n{output}{error}");
    }

    /// <summary>Deletes the copy and its packages.</summary>
    public void Dispose() => _temporary.Dispose();
}
