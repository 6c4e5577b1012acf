using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Build.Locator;

namespace Spof.Code.References;

/// <summary>Finds the .NET installation, with its targeting packs and shared frameworks, without loading the SDK.</summary>
internal static class SdkLocation
{
    private static readonly Lazy<IReadOnlyList<string>> CachedFolders = new(FindDotnetFolders);

    /// <summary>
    /// The default .NET installation folders on Windows, macOS and Linux, for a runtime that is not on the path.
    /// </summary>
    private static readonly string[] DefaultInstallFolders =
    [
        Path.Join(Environment.GetFolderPath(Environment.SpecialFolder.ProgramFiles), "dotnet"),
        "/usr/local/share/dotnet",
        "/usr/share/dotnet",
        "/usr/lib/dotnet",
    ];

    /// <summary>Returns the installation folders to search: that of the SDK first, then that of the runtime.</summary>
    public static IReadOnlyList<string> GetDotnetFolders() => CachedFolders.Value;

    private static IReadOnlyList<string> FindDotnetFolders() =>
        [.. new[] { FindSdkFolder(), FindRuntimeFolder() }.OfType<string>().Distinct()];

    /// <summary>Returns the folder of the current runtime or, in a Native AOT build, of any installed runtime.</summary>
    private static string? FindRuntimeFolder()
    {
        // <dotnet>/shared/Microsoft.NETCore.App/<version>/
        var currentRuntimeRoot = Path.GetFullPath(Path.Join(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));
        return DefaultInstallFolders
            .Prepend(currentRuntimeRoot)
            .FirstOrDefault(f => Directory.Exists(Path.Join(f, "shared", "Microsoft.NETCore.App")));
    }

    /// <summary>Returns the path of the installed <c>dotnet</c> executable, or only its file name if none is found.</summary>
    public static string GetDotnetHostPath()
    {
        var name = OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet";
        return GetDotnetFolders().Select(f => Path.Join(f, name)).FirstOrDefault(File.Exists) ?? name;
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static string? FindSdkFolder()
    {
        try
        {
            // All SDK versions share one folder. Query from a directory without a global.json: if that file required a missing
            // version, the host would write an error to this process's standard output and corrupt the JSON output.
            var queryOptions = new VisualStudioInstanceQueryOptions
            {
                DiscoveryTypes = DiscoveryType.DotNetSdk,
                WorkingDirectory = Path.GetPathRoot(AppContext.BaseDirectory)!,
            };
            var found = MSBuildLocator.QueryVisualStudioInstances(queryOptions).FirstOrDefault();
            return found is null ? null : Path.GetFullPath(Path.Join(found.MSBuildPath, "..", ".."));
        }
        catch (Exception e)
            when (e is InvalidOperationException or IOException or DllNotFoundException or EntryPointNotFoundException)
        {
            // No working SDK is installed, so the runtime folder is used instead.
            return null;
        }
    }
}
