namespace Spof.Analysis;

/// <summary>Scales the declared loads of a system, to analyze it at a higher or lower load.</summary>
public static class LoadScaler
{
    /// <summary>Returns the system with the load of every component multiplied by <paramref name="factor"/>.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The factor is negative.</exception>
    public static SystemModel ScaleLoads(SystemModel system, decimal factor)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(factor);
        if (factor == 1)
        {
            return system;
        }

        return system with
        {
            Targets = [.. system.Targets.Select(ScaleTarget)],
        };

        DeploymentTarget ScaleTarget(DeploymentTarget target) =>
            target with
            {
                Components = [.. target.Components.Select(ScaleLoad)],
            };

        Component ScaleLoad(Component component)
        {
            if (component.Capacity is not { } capacity)
            {
                return component;
            }

            var scaledCapacity = capacity with { Load = capacity.Load * factor };
            return component with { Capacity = scaledCapacity };
        }
    }
}
