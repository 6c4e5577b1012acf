using System.Collections.Concurrent;
using NuGet.Frameworks;
using Spof.Code.Projects;

namespace Spof.Code.Packages;

/// <summary>Finds the assemblies in the folder of a package that run on a framework.</summary>
internal sealed class RuntimeAssemblyLocator
{
    private readonly ConcurrentDictionary<(string, NuGetFramework), ImmutableArray<string>?> _assemblies = new();

    /// <summary>Returns the assemblies for the nearest framework under <c>lib</c>, or else under <c>ref</c>.</summary>
    public ImmutableArray<string> GetAssemblies(string packageFolder, NuGetFramework framework) =>
        GetAssemblies(packageFolder, "lib", framework) ?? GetAssemblies(packageFolder, "ref", framework) ?? [];

    private ImmutableArray<string>? GetAssemblies(string packageFolder, string kind, NuGetFramework framework) =>
        _assemblies.GetOrAdd((Path.Join(packageFolder, kind), framework), key =>
            FindFrameworkFolder(key.Item1, key.Item2) is { } folder
                ? [.. Directory.EnumerateFiles(folder, "*.dll").Order(StringComparer.Ordinal)]
                : null
        );

    /// <summary>Returns the subfolder for the nearest framework, or the folder itself if it has none; null if none applies.</summary>
    private static string? FindFrameworkFolder(string parent, NuGetFramework framework)
    {
        if (!Directory.Exists(parent))
        {
            return null;
        }

        var folders = Directory
            .EnumerateDirectories(parent)
            .Select(f => (Path: f, Framework: TargetFrameworks.Parse(Path.GetFileName(f))))
            .Where(f => f.Framework is not null)
            .OrderBy(f => f.Path, StringComparer.Ordinal)
            .ToArray();
        var nearest = framework.FindNearestCompatible(folders.Select(f => f.Framework!));
        return folders.Length == 0 ? parent : folders.FirstOrDefault(f => f.Framework == nearest).Path;
    }
}
