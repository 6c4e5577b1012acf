namespace Spof.Analysis.Graphs;

/// <summary>Indexes the dependencies of a target in both directions, to find everything that a failure can affect.</summary>
internal sealed class NeedIndex
{
    private readonly int[] _ownStart;
    private readonly int[] _own;
    private readonly int[] _userStart;
    private readonly int[] _users;

    public NeedIndex(TargetIndex index)
    {
        Index = index;
        var ends = index.Dependencies;
        var own = new List<(int Component, int Dependency)>();
        var users = new List<(int Component, int User)>();
        for (var d = 0; d < index.Target.Dependencies.Length; d++)
        {
            if (ends.From(d) is >= 0 and var from)
            {
                own.Add((from, d));
                foreach (var target in ends.Targets(d))
                {
                    users.Add((target, from));
                }
            }
        }

        (_ownStart, _own) = ByComponent(own, index.Components.Length);
        (_userStart, _users) = ByComponent(users, index.Components.Length);
        EntryPoints = index
            .Target.EntryPoints.Select((e, i) => (Component: index.IndexOf(e.ComponentId), EntryPoint: i))
            .ToLookup(e => e.Component, e => e.EntryPoint);
    }

    public TargetIndex Index { get; }

    /// <summary>The indexes of the entry points of each component.</summary>
    public ILookup<int, int> EntryPoints { get; }

    /// <summary>Returns the indexes of a component's dependencies, in ascending order.</summary>
    public ReadOnlySpan<int> DependenciesOf(int component) => _own.AsSpan(_ownStart[component].._ownStart[component + 1]);

    /// <summary>Returns the components that depend on this one with any strength. The result can contain duplicates.</summary>
    public ReadOnlySpan<int> UsersOf(int component) => _users.AsSpan(_userStart[component].._userStart[component + 1]);

    private static (int[] Start, int[] Values) ByComponent(List<(int Component, int Value)> pairs, int components)
    {
        var start = new int[components + 1];
        foreach (var (component, _) in pairs)
        {
            start[component + 1]++;
        }

        for (var c = 0; c < components; c++)
        {
            start[c + 1] += start[c];
        }

        var next = start.ToArray();
        var values = new int[pairs.Count];
        foreach (var (component, value) in pairs)
        {
            values[next[component]++] = value;
        }

        return (start, values);
    }
}
