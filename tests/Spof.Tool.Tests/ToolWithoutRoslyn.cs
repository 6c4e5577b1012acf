using System.Text.Json.Nodes;

namespace Spof.Tool.Tests;

/// <summary>
/// The tool with the compiler taken out: what works with it loads no assembly of Roslyn, which alone costs more time than a scan of manifests.
/// </summary>
internal static class ToolWithoutRoslyn
{
    private const string Dependencies = "spof.deps.json";

    public static async Task<(int Code, string Out, string Error)> RunAsync(
        IEnumerable<string> arguments,
        IReadOnlyDictionary<string, string> environment
    )
    {
        using var tool = new TemporaryFolder();
        foreach (var file in Directory.EnumerateFiles(AppContext.BaseDirectory).Where(f => IsOfTool(Path.GetFileName(f))))
        {
            File.Copy(file, tool[Path.GetFileName(file)]);
        }

        // The host misses what this file names and takes, of two, the newer assembly that it names.
        var assemblies = JsonNode.Parse(File.ReadAllText(Path.Join(AppContext.BaseDirectory, Dependencies)))!;
        var packages = assemblies["targets"]!.AsObject().Single().Value!.AsObject();
        foreach (var package in packages.Select(p => p.Key).Where(IsOfRoslyn).ToArray())
        {
            packages.Remove(package);
        }

        tool.With(Dependencies, assemblies.ToJsonString());

        // What is kept of a scan holds for the libraries that the tool brings along.
        var libraries = Path.Join("libraries", "index.txt");
        tool.With(libraries, File.ReadAllText(Path.Join(AppContext.BaseDirectory, libraries)));

        return await SpofProcess.RunAsync(arguments, environment, directory: tool.Root);
    }

    private static bool IsOfTool(string file) =>
        file is "spof" or "spof.exe" or "spof.runtimeconfig.json"
        || (
            file.EndsWith(".dll", StringComparison.Ordinal)
            && !IsOfRoslyn(file)
            && !file.StartsWith("xunit", StringComparison.Ordinal)
        );

    private static bool IsOfRoslyn(string name) => name.StartsWith("Microsoft.CodeAnalysis", StringComparison.Ordinal);
}
