using Spof.Model;

namespace Spof.Analysis.Tests.Oracle;

/// <summary>
/// Generates systems with longer call paths than <see cref="RandomSystems"/>, few alternatives, and unresolved calls of several
/// kinds.
/// </summary>
internal static class RandomCallGraphs
{
    private static readonly ComponentKind[] Kinds = [ComponentKind.Workload, ComponentKind.Workload, ComponentKind.Database];
    private static readonly AccessModes[] Accesses = [AccessModes.Both, AccessModes.Both, AccessModes.Read, AccessModes.Write];

    public static DeploymentTarget Create(int seed)
    {
        var random = new Random(seed);
        var system = new SystemBuilder();
        string[] ids = [.. Enumerable.Range(0, random.Next(4, 16)).Select(i => $"c{i}")];
        foreach (var id in ids)
        {
            var style = random.Next(4) == 0 ? ReplicationStyle.PrimaryReplica : ReplicationStyle.None;
            system.AddComponent(id, random.Next(1, 3), kind: Pick(Kinds), style: style);
        }

        Repeat(random.Next(3 * ids.Length), AddDependency);
        Repeat(random.Next(-2, 2), _ => system.AddAlternatives(1, Pick(ids), Pick(ids), Pick(ids)));
        Repeat(random.Next(6), i => system.AddUnresolvedCall(Pick(ids), $"call{i}", Pick(Kinds)));
        Repeat(random.Next(2, 8), i => system.AddEntryPoint(Pick(ids), name: $"entry{i}"));
        return system.Build().Targets[0];

        T Pick<T>(T[] choices) => choices[random.Next(choices.Length)];

        void AddDependency(int _)
        {
            var strength = random.Next(5) == 0 ? DependencyStrength.Unknown : DependencyStrength.Hard;
            system.AddDependency(Pick(ids), Pick(ids), strength, Pick(Accesses), basis: Pick(Enum.GetValues<PremiseBasis>()));
        }
    }

    private static void Repeat(int count, Action<int> action)
    {
        for (var i = 0; i < count; i++)
        {
            action(i);
        }
    }
}
