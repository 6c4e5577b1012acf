using Spof.Shared;

namespace Spof.Linking;

/// <summary>Applies the user's corrections of dependencies to the programs, so that routes and code findings agree with the graph.</summary>
internal sealed class CorrectedClients
{
    public const string SoftReason = "spof.yml states a fallback";

    private readonly Dictionary<string, HashSet<string>> _clientIdsByCallerId = [];

    /// <summary>Records clients of a component whose dependency the user changes or removes.</summary>
    public void Add(string callerId, IEnumerable<string> clientIds) =>
        _clientIdsByCallerId.GetOrAddNew(callerId).UnionWith(clientIds);

    /// <summary>Gives the calls of each recorded client the strength of its remaining dependencies.</summary>
    public void UpdatePrograms(TargetGraph graph)
    {
        foreach (var (callerId, clientIds) in _clientIdsByCallerId.Where(pair => graph.FindComponent(pair.Key) is not null))
        {
            var strengths = clientIds.ToDictionary(id => id, id => FindStrength(graph.GetDependencies(callerId), id));
            graph.UpdateReportedPrograms(callerId, program => Update(program, strengths));
        }
    }

    private static DependencyStrength? FindStrength(IEnumerable<Dependency> dependencies, string clientId) =>
        dependencies.Where(d => d.CodeDependencyIds.Contains(clientId)).Max(d => (DependencyStrength?)d.Strength);

    private static CodeProject Update(CodeProject program, Dictionary<string, DependencyStrength?> strengths)
    {
        return program with
        {
            Entries = [.. program.Entries.Select(entry => entry with { Needs = [.. entry.Needs.SelectMany(UpdateCall)] })],
            DeniedDependencies =
            [
                .. program.DeniedDependencies,
                .. strengths.Keys.Where(id => strengths[id] is null or DependencyStrength.Soft),
            ],
        };

        IEnumerable<ProgramEntryDependency> UpdateCall(ProgramEntryDependency call) =>
            (strengths.GetValueOrDefault(call.Dependency, DependencyStrength.Unknown), call.Level) switch
            {
                (null, _) => [],
                (DependencyStrength.Soft, _) => [call with { Level = DependencyStrength.Soft, Reason = SoftReason }],
                (DependencyStrength.Hard, DependencyStrength.Unknown) =>
                [
                    call with
                    {
                        Level = DependencyStrength.Hard,
                        Reason = null,
                        When = null,
                    },
                ],
                _ => [call],
            };
    }
}
