using Spof.Code.Projects;

namespace Spof.Code.References;

/// <summary>
/// Replaces a package that is not available locally with the scanned project that builds it. A restored package is kept,
/// because the program runs with that version and the source may have changed since.
/// </summary>
internal static class RepositoryPackages
{
    /// <summary>Returns the projects with such packages replaced by project references, and a note gap for each one.</summary>
    public static IReadOnlyDictionary<string, ProjectFile> Join(
        IReadOnlyDictionary<string, ProjectFile> projects,
        PackageFolders folders,
        ScanRoot root
    )
    {
        var sources = projects
            .Values.Where(p => p.Kind is ProjectKind.Library or ProjectKind.Client)
            .ToLookup(p => p.PackageId, StringComparer.OrdinalIgnoreCase);
        var joined = new Dictionary<string, ProjectFile>(projects, ScanRoot.PathComparer);
        foreach (
            var project in projects.Values.Where(p => p.CompilerReferences is null).OrderBy(p => p.Path, StringComparer.Ordinal)
        )
        {
            foreach (var package in project.Packages)
            {
                // Skip the package if several projects build it or if the reference would create a cycle.
                if (
                    sources[package.Id].ToArray() is [var source]
                    && folders.Find(package.Id, PackageVersions.ParseRange(package.Version)) is null
                    && !Reaches(source.Path, project.Path, joined)
                )
                {
                    joined[project.Path] = Join(joined[project.Path], package, source, root);
                }
            }
        }

        return joined;
    }

    private static ProjectFile Join(ProjectFile project, PackageReference package, ProjectFile source, ScanRoot root)
    {
        var note = new Gap(
            root.At(project.Path),
            $"Package '{package.Id}' is not in a local package folder. Its project '{root.Relative(source.Path)}' is read instead, regardless of the version.",
            GapKind.Note
        );
        return project with
        {
            Packages = [.. project.Packages.Where(p => !p.Id.Equals(package.Id, StringComparison.OrdinalIgnoreCase))],
            ProjectReferences =
            [
                .. project.ProjectReferences.Append(source.Path).Distinct(ScanRoot.PathComparer).Order(StringComparer.Ordinal),
            ],
            Gaps = project.Gaps.Add(note),
        };
    }

    private static bool Reaches(string from, string to, Dictionary<string, ProjectFile> projects)
    {
        var seen = new HashSet<string>(ScanRoot.PathComparer);
        var open = new Stack<string>([from]);
        while (open.TryPop(out var path))
        {
            if (ScanRoot.PathComparer.Equals(path, to))
            {
                return true;
            }

            if (seen.Add(path) && projects.TryGetValue(path, out var project))
            {
                foreach (var reference in project.ProjectReferences)
                {
                    open.Push(reference);
                }
            }
        }

        return false;
    }
}
