namespace SpofAnalyzers.CodeFixes;

/// <summary>Chooses the version of a package that fits the target frameworks of a project, and downgrades nothing.</summary>
internal static class PackageVersions
{
    /// <summary>Returns the reference to add; null with a <paramref name="refusal"/> in sentences if no version fits.</summary>
    public static NewPackage? Choose(Package package, Project project, FixContext context, out string? refusal)
    {
        if (context.FindMention(package.Conflicts) is { } conflict)
        {
            refusal = $"Update Polly to version 8 first. With {package.Id}, '{conflict}' would be ambiguous.";
            return null;
        }

        var graph = context.Solution.GetProjectDependencyGraph();
        var affected = graph.GetProjectsThatTransitivelyDependOnThisProject(project.Id).Prepend(project.Id);
        var used = affected
            .SelectMany(id => new ProjectFiles(context.Solution.GetProject(id)!).ReadVersions(package.Id))
            .ToList();
        var targets = context.Solution.Projects.Where(other => other.FilePath == project.FilePath);

        // NuGet takes the requirements for the nearest framework, so only the first release of each version applies.
        var releases = package
            .Releases.Where(release => targets.All(target => FixContext.TargetsDotNet(target, release.DotNet)))
            .GroupBy(release => release.Version, (_, same) => same.First());
        refusal = $"The edit needs .NET {package.Releases.Last().DotNet} or later.";
        foreach (var release in releases)
        {
            var downgrades =
                from required in release.Requires.Append((Id: package.Id, release.Version))
                where used.Exists(other => IsSame(other.Id, required.Id) && other.Version < Version.Parse(required.Version))
                select $"Update {required.Id} to {required.Version} or later first, because the edit adds {package.Id}.";
            if ((refusal = downgrades.FirstOrDefault()) is null)
            {
                return new(project.Id, package.Id, release.Version);
            }
        }

        return null;
    }

    /// <summary>Returns true if two IDs name the same package.</summary>
    public static bool IsSame(string first, string second) => first.Equals(second, StringComparison.OrdinalIgnoreCase);
}
