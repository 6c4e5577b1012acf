using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks.Profiles;

/// <summary>
/// Records which branches and call targets a scan uses, so that the Native AOT compiler can inline and devirtualize its calls.
/// </summary>
/// <param name="tool">The folder of a build that runs on the .NET runtime.</param>
internal sealed class NativeProfile(string tool)
{
    /// <summary>A method is left out unless one of its branches was taken this often.</summary>
    private const long MinCount = 200;

    /// <summary>Scans a folder with instrumented code, and writes the profile.</summary>
    /// <param name="profile">The file to write. It contains nothing of the scanned code.</param>
    /// <param name="scanned">A folder with typical repositories.</param>
    /// <param name="folder">A folder for temporary files.</param>
    /// <returns>The number of methods in the profile.</returns>
    public async Task<int> WriteAsync(string profile, string scanned, string folder)
    {
        var trace = Path.Join(folder, "scan.nettrace");
        var environment = RuntimeTrace.CreateEnvironment(trace);

        // Instruments every method for as many calls as the runtime allows. The numbers are hexadecimal.
        environment["DOTNET_ReadyToRun"] = "0";
        environment["DOTNET_TieredPGO"] = "1";
        environment["DOTNET_TieredPGO_InstrumentOnlyHotCode"] = "0";
        environment["DOTNET_TC_CallCountThreshold"] = "FFFF";
        environment["DOTNET_TC_CallCountingDelayMs"] = "0";
        environment["DOTNET_EventPipeCircularMB"] = "400";
        string[] arguments = [Path.Join(tool, "spof.dll"), "scan", scanned, "--no-cache", "--limit-factor", "100"];
        await ChildProcess.RunAsync("dotnet", arguments, folder, environment);

        var methods = new RuntimeTrace(trace, tool).GetMethodProfiles().Where(IsHot).DistinctBy(found => found.Method).ToList();
        ProfileFile.Write(profile, methods, "spof");
        return methods.Count;
    }

    private static bool IsHot(MethodProfile method) => method.Counters.Any(counter => counter.Values is [long and >= MinCount]);
}
