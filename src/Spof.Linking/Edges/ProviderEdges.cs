namespace Spof.Linking;

/// <summary>
/// Adds a hard dependency for each route or job that requires one of several providers, if one component represents them all.
/// </summary>
/// <param name="graph">The graph, in which the providers are linked.</param>
/// <param name="callerId">The ID of the component that runs the program.</param>
internal sealed class ProviderEdges(TargetGraph graph, string callerId)
{
    private readonly HashSet<string> _unlinkedIds =
    [
        .. graph.GetUnlinkedClients().Where(c => c.Key.From == callerId).Select(c => c.Client.Id),
    ];
    private readonly ILookup<string, Dependency> _edgesByClient = graph
        .GetDependencies(callerId)
        .Where(d => d.CodeDependencyIds.Length == 1)
        .ToLookup(d => d.CodeDependencyIds[0]);
    private readonly Dictionary<string, Dependency> _requiredByClient = [];

    public static void AddProviderEdges(TargetGraph graph)
    {
        foreach (var component in graph.Components.ToArray())
        {
            if (graph.GetProgram(component) is { } program && ProviderChoices.GetUndecidedIds(program).Count > 0)
            {
                new ProviderEdges(graph, component.Id).AddEdges(program);
            }
        }
    }

    private void AddEdges(CodeProject program)
    {
        graph.SetProgram(callerId, program with { Entries = [.. program.Entries.Select(RequireProviders)] });
        graph.ReplaceDependencies(edge => IsReplaced(edge) ? null : edge);
        foreach (var edge in _requiredByClient.Values)
        {
            graph.AddDependency(edge);
        }

        bool IsReplaced(Dependency edge) =>
            edge.From == callerId
            && edge.CodeDependencyIds is [var id]
            && _requiredByClient.GetValueOrDefault(id)?.Targets.SequenceEqual(edge.Targets) == true;
    }

    private ProgramEntry RequireProviders(ProgramEntry entry)
    {
        var ids = entry.Needs.Where(use => use.IsUndecided).Select(use => use.Dependency).ToHashSet();
        if (entry.Kind is EntryKind.Startup or EntryKind.Health || ids.Overlaps(_unlinkedIds))
        {
            return entry;
        }

        var required = ids.SelectMany(id => _edgesByClient[id])
            .GroupBy(edge => ProviderChoices.GetStoreKind(graph.FindComponent(edge.Targets[0])!))
            .SelectMany(choice => CreateRequiredEdges([.. choice]))
            .ToList();
        required.ForEach(edge => _requiredByClient.TryAdd(edge.CodeDependencyIds[0], edge));
        return entry with
        {
            Needs =
            [
                .. entry.Needs.Select(use => IsRequired(use) ? use with { Level = DependencyStrength.Hard, Reason = null } : use),
            ],
        };

        bool IsRequired(ProgramEntryDependency use) =>
            use.IsUndecided && required.Exists(edge => edge.CodeDependencyIds[0] == use.Dependency);
    }

    /// <summary>Returns an edge from each provider of a choice to their common server; none if there is no such server.</summary>
    private IEnumerable<Dependency> CreateRequiredEdges(List<Dependency> choice)
    {
        var providers = choice.DistinctBy(edge => edge.CodeDependencyIds[0]).ToList();
        return providers.Count > 1 && FindCommonTargets(choice) is { } targets
            ? providers.Select(edge => edge with { Targets = targets, Strength = DependencyStrength.Hard, Unknowns = [] })
            : [];
    }

    private ImmutableArray<string>? FindCommonTargets(List<Dependency> choice)
    {
        if (choice.TrueForAll(edge => edge.Targets.SequenceEqual(choice[0].Targets)))
        {
            return choice[0].Targets;
        }

        var stores = choice
            .Select(edge => graph.FindComponent(edge.Targets[0])!)
            .Where(store => store.CandidateIds is null)
            .DistinctBy(store => store.Id)
            .ToList();
        var areAllCandidates =
            choice.TrueForAll(edge => edge is { Strength: DependencyStrength.Unknown, Targets.Length: 1 })
            && !stores.Exists(store => store.IsUndeclared);
        return areAllCandidates && CandidateStores.GetOrAdd(graph, stores) is { } either ? [either.Id] : null;
    }
}
