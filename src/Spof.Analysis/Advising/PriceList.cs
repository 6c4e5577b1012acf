namespace Spof.Analysis.Advising;

/// <summary>The prices of changes. Without a price file, prices are relative: one more instance of a service costs 1.</summary>
public sealed record PriceList
{
    public static PriceList Default { get; } = new();

    /// <summary>The unit of the prices, such as "EUR a month".</summary>
    public string Unit { get; init; } = "units (one more instance of a service is 1)";

    /// <summary>The price of one more instance of a stateless component.</summary>
    public double Instance { get; init; } = 1;

    /// <summary>The price of one more replica of a data store, including its disk.</summary>
    public double Store { get; init; } = 3;

    /// <summary>The price of a contract with one more provider.</summary>
    public double Provider { get; init; } = 3;

    /// <summary>The price of a code or configuration change that adds no instances.</summary>
    public double Change { get; init; } = 1;

    /// <summary>The price of one more instance of specific components, by component name or ID.</summary>
    public IReadOnlyDictionary<string, double> Nodes { get; init; } = new Dictionary<string, double>();

    /// <summary>
    /// Returns the price of the added instances and providers, plus the price of a change if anything else differs.
    /// </summary>
    internal double Between(DeploymentTarget today, DeploymentTarget changed)
    {
        var before = today.Components.ToDictionary(c => c.Id, StringComparer.Ordinal);
        var running = 0.0;
        var isChange = !today.Dependencies.SequenceEqual(changed.Dependencies);
        foreach (var component in changed.Components)
        {
            if (!before.TryGetValue(component.Id, out var known))
            {
                running += Provider;
            }
            else if (!ReferenceEquals(known, component))
            {
                var added = (component.Instances.Min ?? 1) - (known.Instances.Min ?? 1);
                running += added * PriceOf(component);
                isChange |= added == 0;
            }
        }

        return running + (isChange ? Change : 0);
    }

    private double PriceOf(Component component)
    {
        if (Nodes.TryGetValue(component.Name, out var price) || Nodes.TryGetValue(component.Id, out price))
        {
            return price;
        }

        return component.Kind.IsStore() ? Store : Instance;
    }
}
