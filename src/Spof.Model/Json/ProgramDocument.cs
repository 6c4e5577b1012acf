using System.Text.Json;

namespace Spof.Model.Json;

/// <summary>Stores a program of a deployment as its differences from the project, which the settings of a workload cause.</summary>
/// <param name="Id">The ID of the project.</param>
/// <param name="OmittedEntries">The indexes of the entries that the settings turn off.</param>
/// <param name="Calls">The calls that the settings change.</param>
/// <param name="OmittedDependencies">The IDs of the dependencies that the program does not have.</param>
/// <param name="Addresses">The addresses that the settings select, by the ID of the dependency.</param>
internal sealed record ProgramDocument(
    string Id,
    ImmutableArray<int> OmittedEntries,
    ImmutableArray<ChangedCalls> Calls,
    ImmutableArray<string> OmittedDependencies,
    Dictionary<string, CodeAddress> Addresses
)
{
    /// <summary>Returns the differences of a configured program from its project.</summary>
    public static ProgramDocument Create(CodeProject program, ImmutableArray<CodeProject> projects)
    {
        var project = projects.First(candidate => candidate.Id == program.Id);
        var entries = program.Entries.ToLookup(entry => (entry.Kind, entry.Name, entry.At));
        var pairs = project.Entries.Select(entry =>
            (Read: entry, Configured: entries[(entry.Kind, entry.Name, entry.At)].FirstOrDefault())
        );
        var changes =
            from call in pairs.SelectMany(pair => PairCalls(pair.Read, pair.Configured ?? pair.Read)).Index()
            where call.Item.Read != call.Item.Configured
            let now = call.Item.Configured
            group call.Index by (now?.Level, now?.Reason, IsAlternative: now?.IsAlternative == true) into same
            select new ChangedCalls(same.Key.Level, same.Key.Reason, same.Key.IsAlternative, [.. same]);
        var addresses = GetDependencies(project, projects).Select(dependency => (dependency.Id, dependency.Address));
        return new(
            program.Id,
            [.. pairs.Index().Where(pair => pair.Item.Configured is null).Select(pair => pair.Index)],
            [.. changes],
            program.SupersededDependencies,
            program
                .Dependencies.ExceptBy(addresses, d => (d.Id, d.Address))
                .DistinctBy(d => d.Id)
                .ToDictionary(d => d.Id, d => d.Address)
        );
    }

    /// <summary>Returns the configured program, with the dependencies of the projects that it references.</summary>
    /// <exception cref="JsonException">There is no such project.</exception>
    public CodeProject ToProgram(ImmutableArray<CodeProject> projects)
    {
        var project = projects.FirstOrDefault(candidate => candidate.Id == Id)
            ?? throw new JsonException($"The program '{Id}' has no project.");
        var changes = Calls
            .SelectMany(change => change.Indexes, (change, index) => (index, change))
            .ToLookup(p => p.index, p => p.change);
        var next = 0;
        var entries = project.Entries.Select(entry =>
            entry with
            {
                Needs = [.. entry.Needs.Select(Apply).OfType<ProgramEntryDependency>()],
            }
        );
        var dependencies = GetDependencies(project, projects)
            .Where(dependency => !OmittedDependencies.Contains(dependency.Id))
            .Select(dependency => dependency with { Address = Addresses.GetValueOrDefault(dependency.Id, dependency.Address) });
        return project with
        {
            Entries = [.. entries.Where((_, index) => !OmittedEntries.Contains(index))],
            Dependencies = [.. dependencies],
            SupersededDependencies = OmittedDependencies,
        };

        ProgramEntryDependency? Apply(ProgramEntryDependency call) =>
            changes[next++].FirstOrDefault() switch
            {
                null => call,
                { Level: { } level } change => call with
                {
                    When = null,
                    Level = level,
                    Reason = change.Reason,
                    IsAlternative = change.IsAlternative,
                },
                _ => null,
            };
    }

    private static IEnumerable<CodeDependency> GetDependencies(CodeProject project, ImmutableArray<CodeProject> projects) =>
        new ProjectReferenceGraph(projects).GetProjectAndReferences(project).SelectMany(owner => owner.Dependencies);

    /// <summary>Returns each call of an entry with its configured form. Settings remove calls, but keep their order.</summary>
    private static IEnumerable<(ProgramEntryDependency Read, ProgramEntryDependency? Configured)> PairCalls(
        ProgramEntry read,
        ProgramEntry configured
    )
    {
        var remaining = new Queue<ProgramEntryDependency>(configured.Needs);
        foreach (var call in read.Needs)
        {
            var isKept = remaining.TryPeek(out var next) && next.Dependency == call.Dependency && next.Chain == call.Chain;
            yield return (call, isKept ? remaining.Dequeue() : null);
        }
    }
}

/// <summary>Represents the calls to which the settings of a workload give the same strength.</summary>
/// <param name="Level">Their strength; null if the program does not make them.</param>
/// <param name="Reason">The reason why they are not hard.</param>
/// <param name="IsAlternative">True if the work requires either this store or another.</param>
/// <param name="Indexes">Their indexes among the <see cref="ProgramEntry.Needs"/> of all entries of the project.</param>
internal sealed record ChangedCalls(DependencyStrength? Level, string? Reason, bool IsAlternative, ImmutableArray<int> Indexes);
