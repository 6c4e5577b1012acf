using Spof.Code.Projects;
using Spof.Code.Sources;

namespace Spof.Code.Packages;

/// <summary>Represents an assembly, and the projects that run it with the same versions of its dependencies.</summary>
/// <param name="Assembly">The assembly.</param>
/// <param name="Projects">The projects, hosts before their libraries.</param>
internal sealed record PackageUsage(PackageAssembly Assembly, IReadOnlyList<ProjectAnalysisState> Projects)
{
    /// <summary>The project whose references and settings the assembly is compiled with.</summary>
    public ProjectAnalysisState Host { get; } = Projects.MaxBy(project => project.References.References.Length)!;

    /// <summary>The names of the package assemblies that it references, directly or indirectly.</summary>
    public HashSet<string> Dependencies =>
        field ??= [.. Host.Packages.GetSelfAndReferences(Assembly).Skip(1).Select(other => other.Name)];

    /// <summary>Returns the usages of the selected assemblies, each before those that it depends on.</summary>
    public static List<PackageUsage> FindAll(
        ProjectDependencyOrder order,
        IReadOnlyDictionary<string, ProjectAnalysisState> projects,
        Func<PackageAssembly, bool> isSelected
    )
    {
        var assemblies = order
            .SortedProjects.Reverse()
            .Where(IsDeployed)
            .ToDictionary(
                file => projects[file.Path],
                file => projects[file.Path].Packages.Assemblies.Where(isSelected).ToDictionary(a => a.Name)
            );
        var references =
            from project in assemblies.Keys
            from library in order.GetTransitiveReferences(project.File).Where(IsDeployed)
            select (assemblies[project], assemblies[projects[library.Path]]);
        UnifyVersions([.. references]);
        var usages =
            from project in assemblies
            let set = new PackageSet(project.Value.Values, [])
            from assembly in set.Assemblies
            let paths = string.Join('\n', set.GetSelfAndReferences(assembly).Select(other => other.File.Path))
            group project.Key by (assembly, paths) into users
            select new PackageUsage(users.Key.assembly, [.. users]);
        return
        [
            .. usages
                .OrderByDescending(usage => usage.Dependencies.Count)
                .ThenBy(usage => usage.Assembly.Name, StringComparer.Ordinal),
        ];
    }

    public bool DependsOn(PackageUsage other) =>
        Dependencies.Contains(other.Assembly.Name) && Projects.Intersect(other.Projects).Any();

    private static bool IsDeployed(ProjectFile project) => project.Kind is not (ProjectKind.Test or ProjectKind.AppHost);

    /// <summary>Gives a project and its libraries the highest of their versions of each assembly, because a process loads only one.</summary>
    private static void UnifyVersions(
        List<(Dictionary<string, PackageAssembly> Project, Dictionary<string, PackageAssembly> Library)> references
    )
    {
        var conflicts =
            from reference in references
            from name in reference.Library.Keys
            where reference.Project.GetValueOrDefault(name) != reference.Library[name]
            select (reference.Project, reference.Library, name);
        while (conflicts.ToList() is [_, ..] remaining)
        {
            foreach (var (project, library, name) in remaining)
            {
                PackageAssembly[] candidates = [project.GetValueOrDefault(name, library[name]), library[name]];
                project[name] = library[name] = candidates
                    .OrderBy(candidate => candidate.Header.Version)
                    .ThenBy(candidate => candidate.File.Path, StringComparer.Ordinal)
                    .Last();
            }
        }
    }
}
