using Spof.Code.Projects;

namespace Spof.Code.References;

/// <summary>
/// Replaces a package that is not restored with the scanned project that builds it. A restored package is kept,
/// because the program runs with that version and the source may have changed since.
/// </summary>
internal static class PackageToProjectSubstitution
{
    /// <summary>Returns the projects with such packages replaced by project references, and a note gap for each one.</summary>
    public static IReadOnlyDictionary<string, ProjectFile> ReplacePackagesWithProjects(
        IReadOnlyDictionary<string, ProjectFile> projects,
        RestoredPackages restored,
        IReadOnlyList<ProjectPackages> ignoredPackages,
        ScanRoot root
    )
    {
        var projectsByPackageId = projects
            .Values.Where(p => p.Kind is ProjectKind.Library or ProjectKind.Client)
            .ToLookup(p => p.PackageId, StringComparer.OrdinalIgnoreCase);
        var result = new Dictionary<string, ProjectFile>(projects, ScanRoot.PathComparer);
        var projectsWithoutBuildResults = projects
            .Values.Where(p => p.CompilerReferences is null)
            .OrderBy(p => p.Path, StringComparer.Ordinal);
        foreach (var project in projectsWithoutBuildResults)
        {
            foreach (var package in project.Packages)
            {
                // Skip the package if several projects build it or if the reference would create a cycle.
                if (
                    projectsByPackageId[package.Id].ToArray() is [var source]
                    && IsMissing(project, package)
                    && !IsReachableByReferences(source.Path, project.Path, result)
                )
                {
                    result[project.Path] = ReplacePackagesWithProjects(result[project.Path], package, source, root);
                }
            }
        }

        return result;

        bool IsMissing(ProjectFile project, PackageReference package) =>
            ProjectPackages.GetIds(ignoredPackages, project.AssemblyName).Contains(package.Id)
            || !restored.Get(project).Packages.ContainsKey(package.Id);
    }

    private static ProjectFile ReplacePackagesWithProjects(
        ProjectFile project,
        PackageReference package,
        ProjectFile source,
        ScanRoot root
    )
    {
        var note = new Gap(
            root.CreatePosition(project.Path),
            $"Package '{package.Id}' is not restored. Its project '{root.GetRelativePath(source.Path)}' is read instead, regardless of the version.",
            GapKind.Note
        );
        return project with
        {
            Packages = [.. project.Packages.Where(p => !p.Id.Equals(package.Id, StringComparison.OrdinalIgnoreCase))],
            ProjectReferences =
            [
                .. project.ProjectReferences.Append(source.Path).Distinct(ScanRoot.PathComparer).Order(StringComparer.Ordinal),
            ],
            SubstitutedPackageIds = project.SubstitutedPackageIds.Add(package.Id),
            Gaps = project.Gaps.Add(note),
        };
    }

    private static bool IsReachableByReferences(string from, string to, Dictionary<string, ProjectFile> projects)
    {
        var seen = new HashSet<string>(ScanRoot.PathComparer);
        var pending = new Stack<string>([from]);
        while (pending.TryPop(out var path))
        {
            if (ScanRoot.PathComparer.Equals(path, to))
            {
                return true;
            }

            if (seen.Add(path) && projects.TryGetValue(path, out var project))
            {
                foreach (var reference in project.ProjectReferences)
                {
                    pending.Push(reference);
                }
            }
        }

        return false;
    }
}
