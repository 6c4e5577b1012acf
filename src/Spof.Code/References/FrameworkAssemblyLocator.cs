using System.Collections.Concurrent;
using System.Reflection.PortableExecutable;
using NuGet.Frameworks;
using NuGet.Versioning;

namespace Spof.Code.References;

/// <summary>
/// Locates the reference assemblies of .NET and ASP.NET Core. Prefers the targeting pack of the requested version, then the
/// nearest targeting pack, then the implementation assemblies of an installed runtime.
/// </summary>
internal sealed class FrameworkAssemblyLocator(IReadOnlyList<string> dotnetFolders)
{
    public const string NetCoreFrameworkName = "Microsoft.NETCore.App";
    public const string AspNetCoreFrameworkName = "Microsoft.AspNetCore.App";

    private readonly ConcurrentDictionary<(string, Version), ImmutableArray<string>> _paths = new();

    /// <summary>
    /// Returns the full paths of the assemblies, or an empty array if none are installed. .NET Framework and .NET Standard
    /// projects are compiled against .NET, because the analyzed APIs have the same names there.
    /// </summary>
    /// <param name="name"><see cref="NetCoreFrameworkName"/> or <see cref="AspNetCoreFrameworkName"/>.</param>
    /// <param name="framework">The project's framework.</param>
    public ImmutableArray<string> GetAssemblyPaths(string name, NuGetFramework framework)
    {
        // For other frameworks, an impossibly high version selects the newest installed .NET.
        var wanted =
            framework.Framework == FrameworkConstants.FrameworkIdentifiers.NetCoreApp
                ? framework.Version
                : new Version(int.MaxValue, 0);
        return _paths.GetOrAdd((name, wanted), key => FindAssemblyPaths(key.Item1, key.Item2));
    }

    private ImmutableArray<string> FindAssemblyPaths(string name, Version wanted)
    {
        var packs = dotnetFolders.Select(f => Path.Join(f, "packs", name + ".Ref"));
        var pack = FindNearestVersionFolder(packs.SelectMany(GetVersionFolders), wanted);
        if (pack is not null && Directory.Exists(Path.Join(pack, "ref")))
        {
            var folder = Directory.EnumerateDirectories(Path.Join(pack, "ref")).Order(StringComparer.Ordinal).LastOrDefault();
            if (folder is not null && GetAssembliesInFolder(folder) is { IsEmpty: false } assemblies)
            {
                return assemblies;
            }
        }

        var shared = FindNearestVersionFolder(
            dotnetFolders.SelectMany(f => GetVersionFolders(Path.Join(f, "shared", name))),
            wanted
        );
        return shared is null ? [] : [.. GetAssembliesInFolder(shared).Where(IsManagedAssembly)];
    }

    private static ImmutableArray<string> GetAssembliesInFolder(string folder) =>
        [.. Directory.EnumerateFiles(folder, "*.dll").Order(StringComparer.Ordinal)];

    private static IEnumerable<(NuGetVersion Version, string Folder)> GetVersionFolders(string folder) =>
        !Directory.Exists(folder)
            ? []
            : Directory
                .EnumerateDirectories(folder)
                .Select(f => (Version: PackageVersions.Parse(Path.GetFileName(f)), Folder: f))
                .Where(f => f.Version is not null)
                .Select(f => (f.Version!, f.Folder));

    /// <summary>Returns the latest folder of the requested major version, else of the next higher, else of the highest.</summary>
    private static string? FindNearestVersionFolder(IEnumerable<(NuGetVersion Version, string Folder)> installed, Version wanted)
    {
        var all = installed.OrderByDescending(i => i.Version).ThenBy(i => i.Folder, StringComparer.Ordinal).ToArray();
        if (all.Length == 0)
        {
            return null;
        }

        var major = all.Where(i => i.Version.Major >= wanted.Major)
            .Select(i => i.Version.Major)
            .DefaultIfEmpty(all[0].Version.Major)
            .Min();
        return all.First(i => i.Version.Major == major).Folder;
    }

    /// <summary>Returns false for the native libraries that a shared framework also contains.</summary>
    private static bool IsManagedAssembly(string path)
    {
        try
        {
            using var stream = File.OpenRead(path);
            using var image = new PEReader(stream);
            return image.HasMetadata;
        }
        catch (Exception e) when (e is BadImageFormatException or IOException or UnauthorizedAccessException)
        {
            // An invalid or unreadable file cannot be used as a reference.
            return false;
        }
    }
}
