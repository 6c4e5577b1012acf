namespace Spof.Linking;

/// <summary>Finds the programs without a declared workload that a job pushes to a platform which shares their keys.</summary>
internal static class PlatformKeys
{
    /// <summary>Returns the IDs of those programs, and of the libraries that no other web program uses.</summary>
    public static HashSet<string> FindProjectIds(CodeModel code, ProjectMatcher matcher, TargetSelection selection)
    {
        var sites = matcher.DeployableProjects.Where(p => p.Kind == ProjectKind.Web && matcher.IsExpected(p)).ToList();
        var published = selection
            .Jobs.Programs.Where(program => program.SharesDataProtectionKeys)
            .SelectMany(program => program.Build is { } build ? matcher.FindByBuild(build) : sites.Where(_ => sites.Count == 1))
            .Select(p => p.Path)
            .Except(
                selection
                    .AnalyzedDeployments.Where(f => !f.IsLocal || f.IsDeployed)
                    .SelectMany(f => f.Projects)
                    .Select(p => p.Path)
            )
            .ToHashSet(StringComparer.Ordinal);
        if (published.Count == 0)
        {
            return [];
        }

        var references = new ProjectReferenceGraph(code.Projects);
        var idsByIsPublished = sites
            .SelectMany(references.GetProjectAndReferences, (site, project) =>
                (IsPublished: published.Contains(site.Path), project.Id)
            )
            .ToLookup(use => use.IsPublished, use => use.Id);
        return [.. idsByIsPublished[true].Except(idsByIsPublished[false])];
    }
}
