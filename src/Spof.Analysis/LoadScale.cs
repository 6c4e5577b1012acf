namespace Spof.Analysis;

/// <summary>Answers "and at 80 % of the load?" with the same system in which every load is multiplied.</summary>
public static class LoadScale
{
    /// <exception cref="ArgumentOutOfRangeException">The factor is below zero.</exception>
    public static SystemModel Apply(SystemModel system, decimal factor)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(factor);
        return factor == 1
            ? system
            : system with
            {
                Targets = [.. system.Targets.Select(t => t with { Components = [.. t.Components.Select(Scaled)] })],
            };

        Component Scaled(Component component) =>
            component.Capacity is { } capacity
                ? component with
                {
                    Capacity = capacity with { Load = capacity.Load * factor },
                }
                : component;
    }
}
