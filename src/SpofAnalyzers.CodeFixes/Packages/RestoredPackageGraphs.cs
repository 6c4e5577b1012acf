using Spof.Shared;

#pragma warning disable RS1035 // A code fix runs outside the compiler. As an additional file, the assets file would be an input of every build.

namespace SpofAnalyzers.CodeFixes;

/// <summary>Reads package graphs in an editor or in <c>dotnet format</c>, from the assets files that their restore has written.</summary>
/// <remarks>These files have the references as MSBuild has evaluated them, with all imports and properties.</remarks>
internal sealed class RestoredPackageGraphs(Solution solution) : IPackageGraphs
{
    private const string AssetsFileName = "project.assets.json";

    private readonly Dictionary<ProjectId, PackageGraph> _graphs = [];

    public IEnumerable<PackageGraph> All => solution.ProjectIds.Select(Get);

    public IReadOnlyList<PackageGraph> GetAffected(Project project)
    {
        var dependents = solution.GetProjectDependencyGraph().GetProjectsThatTransitivelyDependOnThisProject(project.Id);
        return [Get(project.Id), .. dependents.Select(Get).OrderBy(graph => graph.Name, StringComparer.Ordinal)];
    }

    private PackageGraph Get(ProjectId id) =>
        _graphs.TryGetValue(id, out var graph) ? graph : _graphs[id] = Read(solution.GetProject(id)!);

    private static PackageGraph Read(Project project)
    {
        if (project.FilePath is null || ReadAssets(project) is not { } assets)
        {
            // Most assemblies have the name and the version of their package.
            var assemblies = project.TryGetCompilation(out var compilation) ? compilation.ReferencedAssemblyNames : [];
            return new(project.Name)
            {
                Resolved = [.. assemblies.Select(assembly => new PackageUse(assembly.Name, new($"{assembly.Version}")))],
                Unread = project.Name,
            };
        }

        var settings = assets["project"]?["restore"];
        var lockFiles = PackageGraph.GetLockFilePaths(
            project.FilePath,
            settings?["restoreLockProperties"]?["nuGetLockFilePath"]?.Text
        );
        return new PackageGraph(project.Name)
        {
            Direct = ReadVersions("dependencies"),
            Central = IsOn("centralPackageVersionsManagementEnabled") ? ReadVersions("centralPackageVersions") : null,
            PinsIndirect = IsOn("CentralPackageTransitivePinningEnabled"),
            LockFile = Path.GetFileName(lockFiles.FirstOrDefault(File.Exists)),
        }.WithRestore(assets);

        bool IsOn(string setting) => settings?[setting]?.Kind == JsonKind.True;

        List<PackageUse> ReadVersions(string section) =>
            [
                .. from framework in assets["project"]?["frameworks"]?.Members ?? []
                from package in framework.Value[section]?.Members ?? []
                select new PackageUse(package.Name, new((package.Value["version"] ?? package.Value).Text)),
            ];
    }

    /// <summary>Returns null if there is no readable file. It is in a folder above the assembly that the compiler writes.</summary>
    private static JsonValue? ReadAssets(Project project)
    {
        var folder = Path.GetDirectoryName(project.CompilationOutputInfo.AssemblyPath);
        while (!string.IsNullOrEmpty(folder) && !File.Exists(Path.Combine(folder, AssetsFileName)))
        {
            folder = Path.GetDirectoryName(folder);
        }

        try
        {
            folder ??= Path.Combine(Path.GetDirectoryName(project.FilePath)!, "obj");
            return JsonReader.Parse(File.ReadAllText(Path.Combine(folder, AssetsFileName))).Root;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
