namespace Spof.Linking;

/// <summary>Records the owners of the files that a report can reference.</summary>
internal static class FileOwners
{
    /// <summary>Returns the repository with its most common owner and the files that have a different owner.</summary>
    /// <param name="repository">The repository without owners.</param>
    /// <param name="system">The model that was read from the repository.</param>
    /// <param name="getOwner">Returns the owner of a path, or null if it has none.</param>
    public static SourceRepository AssignOwners(SourceRepository repository, SystemModel system, Func<string, string?> getOwner)
    {
        var evidence = system
            .AnalyzedTargets.SelectMany(GetTargetEvidence)
            .Concat(system.CodeFindings.SelectMany(f => f.Evidence))
            .Concat(system.Projects.SelectMany(GetProjectEvidence));
        var paths = evidence
            .Select(e => e.At.Path)
            .Concat(system.Inputs.Select(i => i.Path))
            .Concat(system.Projects.SelectMany(p => p.Configuration).Select(f => f.Path));
        var owners = paths.Distinct().ToDictionary(path => path, path => getOwner(path) ?? "", StringComparer.Ordinal);
        var mostCommonOwner = owners
            .Values.CountBy(owner => owner)
            .OrderByDescending(o => o.Value)
            .ThenBy(o => o.Key, StringComparer.Ordinal)
            .Select(o => o.Key)
            .FirstOrDefault("");
        return repository with
        {
            Owner = mostCommonOwner.Length == 0 ? null : mostCommonOwner,
            FileOwners = owners.Where(o => o.Value != mostCommonOwner).ToImmutableSortedDictionary(StringComparer.Ordinal),
        };
    }

    private static IEnumerable<Evidence> GetTargetEvidence(DeploymentTarget target) =>
        target
            .Components.SelectMany(c => c.Evidence)
            .Concat(target.Dependencies.SelectMany(d => d.Evidence))
            .Concat(target.EntryPoints.SelectMany(e => e.Evidence));

    private static IEnumerable<Evidence> GetProjectEvidence(CodeProject project) =>
        project
            .Dependencies.SelectMany(d => d.Evidence)
            .Concat(project.State.SelectMany(s => s.Evidence))
            .Concat(project.Messages.Select(m => m.At));
}
