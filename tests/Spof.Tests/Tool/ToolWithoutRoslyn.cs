using System.Text.Json.Nodes;

namespace Spof.Tool.Tests;

/// <summary>
/// A copy of the tool without the compiler. A command that works in this copy loads no Roslyn assembly, which alone takes longer
/// than a scan of manifests.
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
        foreach (var file in Directory.EnumerateFiles(AppContext.BaseDirectory).Where(f => IsToolFile(Path.GetFileName(f))))
        {
            File.Copy(file, tool[Path.GetFileName(file)]);
        }

        // The .NET host requires every assembly that this file lists, and uses the file to choose the newer of two versions.
        var assemblies = JsonNode.Parse(File.ReadAllText(Path.Join(AppContext.BaseDirectory, Dependencies)))!;
        var packages = assemblies["targets"]!.AsObject().Single().Value!.AsObject();
        foreach (var package in packages.Select(p => p.Key).Where(IsRoslynName).ToArray())
        {
            packages.Remove(package);
        }

        tool.WithFile(Dependencies, assemblies.ToJsonString());

        // A cached scan result depends on the libraries that ship with the tool.
        var libraries = Path.Join("libraries", "index.txt");
        tool.WithFile(libraries, File.ReadAllText(Path.Join(AppContext.BaseDirectory, libraries)));

        return await SpofProcess.RunAsync(arguments, environment, directory: tool.Root);
    }

    private static bool IsToolFile(string file) =>
        file is "spof" or "spof.exe" or "spof.runtimeconfig.json"
        || (
            file.EndsWith(".dll", StringComparison.Ordinal)
            && !IsRoslynName(file)
            && !file.StartsWith("xunit", StringComparison.Ordinal)
        );

    private static bool IsRoslynName(string name) => name.StartsWith("Microsoft.CodeAnalysis", StringComparison.Ordinal);
}
