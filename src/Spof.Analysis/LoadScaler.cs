namespace Spof.Analysis;

/// <summary>Scales the declared loads of a system, to analyze it at a higher or lower load.</summary>
public static class LoadScaler
{
    /// <summary>Returns the system with the load of every component multiplied by <paramref name="factor"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The factor is negative.</exception>
    public static SystemModel ScaleLoads(SystemModel system, decimal factor)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(factor);
        return factor == 1
            ? system
            : system with
            {
                Targets = [.. system.Targets.Select(t => t with { Components = [.. t.Components.Select(ScaleLoad)] })],
            };

        Component ScaleLoad(Component component) =>
            component.Capacity is { } capacity
                ? component with
                {
                    Capacity = capacity with { Load = capacity.Load * factor },
                }
                : component;
    }
}
