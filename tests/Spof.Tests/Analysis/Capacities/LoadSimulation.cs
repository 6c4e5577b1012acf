using Spof.Model;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>
/// Simulates a failure instance by instance. Overloaded instances fail one at a time, in random order, until nothing changes.
/// Loads are integers and shares are fractions, so nothing is rounded.
/// </summary>
internal sealed class LoadSimulation(DeploymentTarget target, Random order)
{
    private readonly Dictionary<string, Component> _components = target.Components.ToDictionary(c => c.Id);
    private readonly Dictionary<string, int> _up = [];
    private readonly HashSet<string> _down = [];

    /// <param name="lost">The number of failed instances, by component.</param>
    /// <param name="withLoad">False to simulate the failure with unlimited capacity.</param>
    /// <returns>The IDs of the components that are down at the end.</returns>
    public string[] Run(IReadOnlyDictionary<string, int> lost, bool withLoad = true)
    {
        foreach (var component in target.Components)
        {
            _up[component.Id] = Math.Max(0, component.Instances.Min!.Value - lost.GetValueOrDefault(component.Id));
        }

        while (target.Components.OrderBy(_ => order.Next()).Any(c => ShouldFail(c, withLoad))) { }

        return [.. _down.Order(StringComparer.Ordinal)];
    }

    private bool ShouldFail(Component component, bool withLoad)
    {
        if (_down.Contains(component.Id))
        {
            return false;
        }

        if (
            _up[component.Id] < component.Required.Min
            || target.Dependencies.Any(d =>
                d.From == component.Id
                && d.Strength == DependencyStrength.Hard
                && d.Targets.Count(t => !_down.Contains(t)) < d.Needed
            )
        )
        {
            return _down.Add(component.Id);
        }

        if (withLoad && component.Capacity is { } capacity)
        {
            var (load, parts) = GetLoad(component);
            if (load > parts * _up[component.Id] * capacity.Most!.Value * capacity.MaxUtilisation)
            {
                _up[component.Id]--;
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the load as a fraction with its denominator. 12 is divisible by every number of alternatives that occurs.
    /// </summary>
    private (decimal Load, int Parts) GetLoad(Component component)
    {
        const int Parts = 12;
        var load = component.Capacity!.Load * Parts;
        foreach (var other in _down.Select(d => _components[d]).Where(o => o.Capacity is not null))
        {
            var callers = target.Dependencies.Where(d => d.Targets.Contains(other.Id)).ToArray();
            var isOneSet =
                callers.Length > 0
                && callers.All(d => d.Needed < d.Targets.Length && d.Targets.ToHashSet().SetEquals(callers[0].Targets));
            if (isOneSet && callers[0].Targets.Contains(component.Id))
            {
                load += other.Capacity!.Load * Parts / callers[0].Targets.Count(t => !_down.Contains(t));
            }
        }

        return (load, Parts);
    }
}
