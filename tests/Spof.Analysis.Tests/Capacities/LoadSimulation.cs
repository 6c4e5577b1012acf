using Spof.Model;

namespace Spof.Analysis.Tests.Capacities;

/// <summary>
/// Plays a loss through, instance by instance: each one that gets more than it can take ends, one at a time and in any order, until
/// nothing changes. Loads are whole numbers and shares of them fractions, so that nothing is rounded.
/// </summary>
internal sealed class LoadSimulation(DeploymentTarget target, Random order)
{
    private readonly Dictionary<string, Component> _components = target.Components.ToDictionary(c => c.Id);
    private readonly Dictionary<string, int> _up = [];
    private readonly HashSet<string> _down = [];

    /// <param name="lost">Instances that are lost, by component.</param>
    /// <param name="withLoad">False to ask what the loss does when everybody can take any load.</param>
    /// <returns>Ids of the components that are down in the end.</returns>
    public string[] Run(IReadOnlyDictionary<string, int> lost, bool withLoad = true)
    {
        foreach (var component in target.Components)
        {
            _up[component.Id] = Math.Max(0, component.Instances.Min!.Value - lost.GetValueOrDefault(component.Id));
        }

        while (target.Components.OrderBy(_ => order.Next()).Any(c => Falls(c, withLoad))) { }

        return [.. _down.Order(StringComparer.Ordinal)];
    }

    private bool Falls(Component component, bool withLoad)
    {
        if (_down.Contains(component.Id))
        {
            return false;
        }

        if (
            _up[component.Id] < component.Required.Min
            || target.Dependencies.Any(d =>
                d.From == component.Id && d.Strength == Strength.Hard && d.Targets.Count(t => !_down.Contains(t)) < d.Needed
            )
        )
        {
            return _down.Add(component.Id);
        }

        if (withLoad && component.Capacity is { } capacity)
        {
            var (load, parts) = LoadOn(component);
            if (load > parts * _up[component.Id] * capacity.Most!.Value * capacity.MaxUtilisation)
            {
                _up[component.Id]--;
                return true;
            }
        }

        return false;
    }

    /// <summary>The load in parts, of which so many make one unit: 12 divides by every number of alternatives that there are.</summary>
    private (decimal Load, int Parts) LoadOn(Component component)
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
