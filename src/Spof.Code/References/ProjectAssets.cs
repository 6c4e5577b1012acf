using System.Text.Json;
using NuGet.Frameworks;
using Spof.Code.Projects;

namespace Spof.Code.References;

/// <summary>Represents a package that NuGet restore selected.</summary>
/// <param name="Folder">The full path of the package folder, or null if it is not available locally.</param>
/// <param name="Assemblies">The full paths of the assemblies to compile against.</param>
/// <param name="Version">The version as written in the assets file.</param>
/// <param name="Dependencies">The ID and the version range of each package that it depends on.</param>
/// <param name="UsesAspNetCore">True if it has a framework reference to ASP.NET Core, which flows to the project.</param>
internal sealed record RestoredPackage(
    string? Folder,
    IReadOnlyList<string> Assemblies,
    string Version,
    IReadOnlyList<(string Id, string Range)> Dependencies,
    bool UsesAspNetCore
);

/// <summary>Represents the contents of <c>project.assets.json</c> for one target framework.</summary>
/// <param name="Packages">The restored packages, keyed by ID.</param>
internal sealed record ProjectAssets(IReadOnlyDictionary<string, RestoredPackage> Packages)
{
    private const long MaxBytes = 128 * 1024 * 1024;

    /// <summary>Reads the packages that were restored for a target framework.</summary>
    /// <param name="path">The path of the assets file.</param>
    /// <param name="framework">The project's framework.</param>
    /// <returns>The assets, or null if the file has no target for the framework.</returns>
    /// <exception cref="JsonException">The file is not valid JSON.</exception>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    /// <exception cref="InvalidDataException">The file is too large.</exception>
    public static ProjectAssets? Read(string path, NuGetFramework framework)
    {
        using var document = Parse(path);
        var file = document.RootElement;
        if (
            GetPropertyOrNull(file, "targets") is not { ValueKind: JsonValueKind.Object } targets
            || GetPropertyOrNull(file, "libraries") is not { } libraries
        )
        {
            return null;
        }

        foreach (var target in targets.EnumerateObject())
        {
            // Names with a slash are runtime-specific copies of a target.
            if (
                !target.Name.Contains('/')
                && framework.Equals(TargetFrameworks.Parse(target.Name))
                && target.Value.ValueKind == JsonValueKind.Object
            )
            {
                string[] roots = [.. ReadPackageFolders(file)];
                return new ProjectAssets(Read(target.Value, libraries, roots));
            }
        }

        return null;
    }

    /// <summary>
    /// Reads the error codes that a restore logged. Messages are skipped because they can quote a feed password.
    /// </summary>
    /// <param name="path">The assets file.</param>
    /// <returns>Each code once, such as NU1101. Empty if the restore succeeded or the file cannot be read.</returns>
    public static IReadOnlyList<string> ReadRestoreErrors(string path)
    {
        try
        {
            using var document = Parse(path);
            if (GetPropertyOrNull(document.RootElement, "logs") is not { ValueKind: JsonValueKind.Array } logs)
            {
                return [];
            }

            return
            [
                .. logs.EnumerateArray()
                    .Where(entry => GetStringOrNull(entry, "level") == "Error")
                    .Select(entry => GetStringOrNull(entry, "code") ?? "")
                    .Where(IsNuGetCode)
                    .Distinct(),
            ];
        }
        catch (Exception e) when (e is JsonException or IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return [];
        }
    }

    private static bool IsNuGetCode(string code) => code is ['N', 'U', _, _, _, _] && code[2..].All(char.IsAsciiDigit);

    private static JsonDocument Parse(string path)
    {
        using var stream = RegularFile.OpenRead(path);
        if (stream.Length > MaxBytes)
        {
            throw new InvalidDataException("it is larger than 128 MB");
        }

        return JsonDocument.Parse(stream);
    }

    private static Dictionary<string, RestoredPackage> Read(JsonElement target, JsonElement libraries, string[] roots)
    {
        var packages = new Dictionary<string, RestoredPackage>(StringComparer.OrdinalIgnoreCase);
        foreach (var library in target.EnumerateObject())
        {
            var slash = library.Name.IndexOf('/');
            if (
                slash < 0
                || GetStringOrNull(library.Value, "type") != "package"
                || GetPropertyOrNull(libraries, library.Name) is not { } entry
                || GetStringOrNull(entry, "path") is not { } packagePath
            )
            {
                continue;
            }

            var assemblies = new List<string>();
            var hasAllAssemblies = true;
            if (GetPropertyOrNull(library.Value, "compile") is { ValueKind: JsonValueKind.Object } compile)
            {
                var assemblyFiles = compile
                    .EnumerateObject()
                    .Select(f => f.Name)
                    .Where(f => f.EndsWith(".dll", StringComparison.OrdinalIgnoreCase));
                foreach (var file in assemblyFiles)
                {
                    var path = roots.Select(r => ResolvePathUnderRoot(r, packagePath, file)).FirstOrDefault(File.Exists);
                    hasAllAssemblies &= path is not null;
                    if (path is not null)
                    {
                        assemblies.Add(path);
                    }
                }
            }

            if (hasAllAssemblies)
            {
                var packageFolder = roots
                    .Select(r => ResolvePathUnderRoot(r, packagePath, file: ""))
                    .FirstOrDefault(Directory.Exists);
                packages[library.Name[..slash]] = new RestoredPackage(
                    packageFolder,
                    assemblies,
                    Version: library.Name[(slash + 1)..],
                    ReadDependencies(library.Value),
                    UsesAspNetCore(library.Value)
                );
            }
        }

        return packages;
    }

    private static (string Id, string Range)[] ReadDependencies(JsonElement library) =>
        GetPropertyOrNull(library, "dependencies") is { ValueKind: JsonValueKind.Object } dependencies
            ? [.. dependencies.EnumerateObject().Select(dependency => (dependency.Name, dependency.Value.ToString()))]
            : [];

    private static bool UsesAspNetCore(JsonElement library) =>
        GetPropertyOrNull(library, "frameworkReferences") is { ValueKind: JsonValueKind.Array } frameworks
        && frameworks.EnumerateArray().Any(name => $"{name}" == FrameworkAssemblyLocator.AspNetCoreFrameworkName);

    private static IEnumerable<string> ReadPackageFolders(JsonElement file) =>
        GetPropertyOrNull(file, "packageFolders") is { ValueKind: JsonValueKind.Object } folders
            ? folders.EnumerateObject().Select(f => f.Name).Where(Path.IsPathFullyQualified)
            : [];

    /// <summary>Returns the full path of a file in a package, or null if the path escapes the root folder.</summary>
    private static string? ResolvePathUnderRoot(string root, string package, string file)
    {
        var path = Path.TrimEndingDirectorySeparator(Path.GetFullPath(Path.Join(root, package, file)));
        return path.StartsWith(Path.TrimEndingDirectorySeparator(root) + Path.DirectorySeparatorChar, StringComparison.Ordinal)
            ? path
            : null;
    }

    private static JsonElement? GetPropertyOrNull(JsonElement element, string name) =>
        element.ValueKind == JsonValueKind.Object && element.TryGetProperty(name, out var value) ? value : null;

    private static string? GetStringOrNull(JsonElement element, string name) =>
        GetPropertyOrNull(element, name) is { ValueKind: JsonValueKind.String } value ? value.GetString() : null;
}
