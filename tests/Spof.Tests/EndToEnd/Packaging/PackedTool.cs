using System.IO.Compression;
using System.Runtime.InteropServices;

namespace Spof.EndToEnd.Tests.Packaging;

/// <summary>Packs the portable tool and the tool for this machine once for all tests, as CONTRIBUTING.md describes.</summary>
public sealed class PackedTool(PackedPackage analyzers) : IAsyncLifetime
{
    public const string Id = "SpofAnalyzers.Tool";

    public string Folder { get; } = Directory.CreateTempSubdirectory("spof-tool-").FullName;

    public string Version { get; } = "0.0.1-t" + Guid.NewGuid().ToString("N")[..12];

    public string Feed => Path.Combine(Folder, "feed");

    public static string Runtime { get; } =
        (
            OperatingSystem.IsWindows() ? "win"
            : OperatingSystem.IsMacOS() ? "osx"
            : "linux"
        )
        + "-"
        + RuntimeInformation.OSArchitecture.ToString().ToLowerInvariant();

    /// <summary>
    /// True if the package for this machine uses Native AOT, as in a release. This is opt-in because it takes minutes and
    /// requires a C linker.
    /// </summary>
    public static bool IsNative { get; } = Environment.GetEnvironmentVariable("SPOF_TEST_NATIVE") == "1";

    /// <summary>Returns the folder of the tool inside a package.</summary>
    public static string GetToolFolder(string runtime) =>
        $"tools/{(IsNative && runtime == Runtime ? "any" : "net11.0")}/{runtime}/";

    /// <summary>
    /// Returns the package file for a runtime, or the top-level package that users install if the runtime is empty.
    /// </summary>
    public string GetPackagePath(string runtime) =>
        Path.Combine(Feed, $"{Id}.{(runtime.Length == 0 ? "" : runtime + ".")}{Version}.nupkg");

    public async ValueTask InitializeAsync()
    {
        // Both packs use the obj folders of the same projects, so they must not overlap.
        await analyzers.PackAsync();
        await PackAsync($"-p:ToolPackageRuntimeIdentifiers=\"{Runtime};any\"");
        if (IsNative)
        {
            await PackAsync("-p:Native=true");
        }

        await ZipFile.ExtractToDirectoryAsync(GetPackagePath("any"), Path.Combine(Folder, "any"));
    }

    private async Task PackAsync(string option)
    {
        var packed = await DotNet.RunAsync(
            Checkout.Root,
            Environment.GetEnvironmentVariable("NUGET_PACKAGES") ?? "",
            [
                "pack",
                Path.Combine("src", "Spof.Tool"),
                "-o",
                Feed,
                "-p:PackageVersion=" + Version,
                "-p:RunAnalyzers=false",
                "-maxCpuCount:1",
                option,
            ]
        );
        Assert.True(packed.ExitCode == 0, packed.Output);
    }

    /// <summary>
    /// Runs the SDK as a first-time user, in that user's folder, with the packed tool as the only package source.
    /// </summary>
    internal Task<DotNetResult> RunAsync(string user, params string[] arguments)
    {
        var home = Directory.CreateDirectory(Path.Combine(Folder, user)).FullName;
        File.WriteAllText(
            Path.Combine(home, "nuget.config"),
            $"""<configuration><packageSources><clear /><add key="packed" value="{Feed}" /></packageSources></configuration>"""
        );
        var start = DotNet.CreateStartInfo(home, Path.Combine(home, "packages"), arguments);
        start.Environment["DOTNET_CLI_HOME"] = home;
        start.Environment["DOTNET_GENERATE_ASPNET_CERTIFICATE"] = "false";
        return DotNet.RunAsync(start);
    }

    public ValueTask DisposeAsync()
    {
        Directory.Delete(Folder, recursive: true);
        return default;
    }
}
