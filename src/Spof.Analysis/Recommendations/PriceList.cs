namespace Spof.Analysis.Recommendations;

/// <summary>The prices of changes. Without a price file, prices are relative: one more instance of a service costs 1.</summary>
public sealed record PriceList
{
    public static PriceList Default { get; } = new();

    /// <summary>The unit of the prices, such as "EUR a month".</summary>
    public string Unit { get; init; } = "units (one more instance of a service is 1)";

    /// <summary>The price of one more instance of a stateless component.</summary>
    public double InstancePrice { get; init; } = 1;

    /// <summary>The price of one more replica of a data store, including its disk.</summary>
    public double StoreReplicaPrice { get; init; } = 3;

    /// <summary>The price of a contract with one more provider.</summary>
    public double ProviderPrice { get; init; } = 3;

    /// <summary>The price of a code or configuration change that adds no instances.</summary>
    public double ChangePrice { get; init; } = 1;

    /// <summary>The price of one more instance of specific components, by component name or ID.</summary>
    public IReadOnlyDictionary<string, double> InstancePricesByComponent { get; init; } = new Dictionary<string, double>();

    /// <summary>
    /// Returns the price of the added instances and providers, plus the price of a change if anything else differs.
    /// </summary>
    internal double ComputeChangeCost(DeploymentTarget original, DeploymentTarget changed)
    {
        var before = original.Components.ToDictionary(c => c.Id, StringComparer.Ordinal);
        var runningCost = 0.0;
        var isChange = !original.Dependencies.SequenceEqual(changed.Dependencies);
        foreach (var component in changed.Components)
        {
            if (!before.TryGetValue(component.Id, out var originalComponent))
            {
                runningCost += ProviderPrice;
            }
            else if (!ReferenceEquals(originalComponent, component))
            {
                var added = (component.Instances.Min ?? 1) - (originalComponent.Instances.Min ?? 1);
                runningCost += added * GetInstancePrice(component);
                isChange |= added == 0;
            }
        }

        return runningCost + (isChange ? ChangePrice : 0);
    }

    private double GetInstancePrice(Component component)
    {
        if (
            InstancePricesByComponent.TryGetValue(component.Name, out var price)
            || InstancePricesByComponent.TryGetValue(component.Id, out price)
        )
        {
            return price;
        }

        return component.Kind.IsStore() ? StoreReplicaPrice : InstancePrice;
    }
}
