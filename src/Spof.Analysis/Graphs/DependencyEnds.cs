namespace Spof.Analysis.Graphs;

/// <summary>Stores the source and the targets of each dependency as component indexes, which all graphs share.</summary>
internal sealed class DependencyEnds
{
    private readonly int[] _from;
    private readonly int[] _start;
    private readonly int[] _targets;

    public DependencyEnds(DeploymentTarget target, TargetIndex index)
    {
        var dependencies = target.Dependencies;
        _from = new int[dependencies.Length];
        _start = new int[dependencies.Length + 1];
        _targets = new int[dependencies.Sum(d => d.Targets.Length)];
        var next = 0;
        for (var d = 0; d < _from.Length; d++)
        {
            _from[d] = index.IndexOf(dependencies[d].From);
            foreach (var id in dependencies[d].Targets)
            {
                // A target that is not a component of this system cannot fail in the analysis.
                if (index.IndexOf(id) is >= 0 and var component)
                {
                    _targets[next++] = component;
                }
            }

            _start[d + 1] = next;
        }
    }

    /// <summary>Returns the index of the dependent component, or -1 if it is not part of the system.</summary>
    public int From(int dependency) => _from[dependency];

    /// <summary>Returns the indexes of the targets that are components of the system.</summary>
    public ReadOnlySpan<int> Targets(int dependency) => _targets.AsSpan(_start[dependency].._start[dependency + 1]);
}
