namespace Spof.Linking;

/// <summary>Writes down who answers for the files that a report may name.</summary>
internal static class FileOwners
{
    /// <param name="repository">The repository without its owners.</param>
    /// <param name="system">What was read of it.</param>
    /// <param name="ownerOf">Who answers for a path; null for nobody.</param>
    public static SourceRepository Describe(SourceRepository repository, SystemModel system, Func<string, string?> ownerOf)
    {
        var evidence = system
            .JudgedTargets.SelectMany(t =>
                t.Components.SelectMany(c => c.Evidence)
                    .Concat(t.Dependencies.SelectMany(d => d.Evidence))
                    .Concat(t.EntryPoints.SelectMany(e => e.Evidence))
            )
            .Concat(system.CodeFindings.SelectMany(f => f.Evidence))
            .Concat(
                system.Projects.SelectMany(p =>
                    p.Dependencies.SelectMany(d => d.Evidence)
                        .Concat(p.State.SelectMany(s => s.Evidence))
                        .Concat(p.Messages.Select(m => m.At))
                )
            );
        var paths = evidence
            .Select(e => e.At.Path)
            .Concat(system.Inputs.Select(i => i.Path))
            .Concat(system.Projects.SelectMany(p => p.Configuration).Select(f => f.Path));
        var owners = paths.Distinct().ToDictionary(path => path, path => ownerOf(path) ?? "", StringComparer.Ordinal);
        var most = owners
            .Values.CountBy(owner => owner)
            .OrderByDescending(o => o.Value)
            .ThenBy(o => o.Key, StringComparer.Ordinal)
            .Select(o => o.Key)
            .FirstOrDefault("");
        return repository with
        {
            Owner = most.Length == 0 ? null : most,
            FileOwners = owners.Where(o => o.Value != most).ToImmutableSortedDictionary(StringComparer.Ordinal),
        };
    }
}
