using System.Reflection;
using Spof.Benchmarks.Generation;
using Spof.Benchmarks.Measurement;

namespace Spof.Benchmarks.Profiles;

/// <summary>Records the generic methods that typical scans JIT-compile, so that the packaged tool can precompile them.</summary>
/// <param name="tool">The folder of the published tool, compiled ahead of time without a profile.</param>
internal sealed class ScanProfile(string tool)
{
    /// <summary>The samples beside the main one that use other formats and libraries.</summary>
    private static readonly string[] OtherSamples = ["Bookings", "FragileShopChart", "LendingCloud", "ResilientShop"];

    /// <returns>The number of methods in the profile.</returns>
    public async Task<int> WriteAsync(string profile, string sample, string folder)
    {
        var one = SingleManifest.Write(folder, sample);
        string[][] scans =
        [
            ["scan", one],
            ["scan", sample],
            ["scan", sample, "--no-cache", "-o", Path.Join(folder, "result.json"), "-o", Path.Join(folder, "result.sarif")],
            ["fail", "orders-db", "--path", sample],
            ["doctor", "--path", sample],
            .. OtherSamples.Select(name => (string[])["scan", Path.Join(sample, "..", name)]),
        ];
        var methods = new HashSet<MethodBase>();
        foreach (var scan in scans)
        {
            var trace = Path.Join(folder, "scan.nettrace");
            await ChildProcess.RunAsync(
                "dotnet",
                [Path.Join(tool, "spof.dll"), .. scan],
                folder,
                new Dictionary<string, string?>
                {
                    ["SPOF_CACHE"] = Path.Join(folder, ".cache"),
                    ["DOTNET_EnableEventPipe"] = "1",
                    ["DOTNET_EventPipeConfig"] = CompiledMethods.Events,
                    ["DOTNET_EventPipeOutputPath"] = trace,
                }
            );
            methods.UnionWith(new CompiledMethods(tool).ReadTrace(trace));
        }

        ProfileFile.Write(profile, methods, "spof");
        return methods.Count;
    }
}
