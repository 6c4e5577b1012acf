namespace Spof.Analysis.Graphs;

/// <summary>Stores the source and the targets of each dependency as component indexes, which all graphs share.</summary>
internal sealed class DependencyIndexTable
{
    private readonly int[] _sources;
    private readonly int[] _targetOffsets;
    private readonly int[] _targets;

    public DependencyIndexTable(DeploymentTarget target, TargetIndex index)
    {
        var dependencies = target.Dependencies;
        _sources = new int[dependencies.Length];
        _targetOffsets = new int[dependencies.Length + 1];
        _targets = new int[dependencies.Sum(d => d.Targets.Length)];
        var next = 0;
        for (var d = 0; d < _sources.Length; d++)
        {
            _sources[d] = index.IndexOf(dependencies[d].From);
            foreach (var id in dependencies[d].Targets)
            {
                // A target that is not a component of this system cannot fail in the analysis.
                if (index.IndexOf(id) is >= 0 and var component)
                {
                    _targets[next++] = component;
                }
            }

            _targetOffsets[d + 1] = next;
        }
    }

    /// <summary>Returns the index of the dependent component, or -1 if it is not part of the system.</summary>
    public int GetSource(int dependency) => _sources[dependency];

    /// <summary>Returns the indexes of the targets that are components of the system.</summary>
    public ReadOnlySpan<int> GetTargets(int dependency) =>
        _targets.AsSpan(_targetOffsets[dependency].._targetOffsets[dependency + 1]);
}
