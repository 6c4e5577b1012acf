namespace Spof.Linking;

/// <summary>
/// Creates a component that represents whichever of several stores a program uses, with the facts that they all share.
/// </summary>
internal static class CandidateStores
{
    /// <summary>
    /// Returns the component; null if there are fewer than two candidates, or if they differ in their redundancy.
    /// </summary>
    public static Component? GetOrAdd(TargetGraph graph, List<Component> candidates)
    {
        if (candidates is not [{ CanFail: true } first, _, ..] || candidates.DistinctBy(GetRedundancyKey).Count() > 1)
        {
            return null;
        }

        var names = candidates.Select(c => c.Name).Order(StringComparer.Ordinal).ToArray();
        var id = NodeId.FormatUndeclared("oneOf", string.Join('+', names));
        if (graph.FindComponent(id) is null)
        {
            var product = Phrases.FormatChoice([.. candidates.Select(c => c.Technology).OfType<string>().Distinct()]);
            var name =
                names.Length > 2 ? $"one of {names.Length} {product} resources" : $"{product} ({Phrases.FormatChoice(names)})";

            // The candidates keep the findings about their own settings.
            var shared = first with
            {
                Aliases = [],
                Checks = [],
                Defects = null,
                DrainBlockedBy = null,
                UpdateAt = null,
                Capacity = null,
            };
            graph.AddComponent(shared with { Id = id, Name = name, CandidateIds = [.. candidates.Select(c => c.Id)] });
        }

        return graph.FindComponent(id);
    }

    private static string GetRedundancyKey(Component store)
    {
        var placements = store.Placements.Select(placement =>
            $"{placement.Kind} {placement.Together} {string.Join(' ', placement.Shares)}"
        );
        return $"{store.CanFail} {store.Instances.Min} {store.Required.Min} {store.RequiredToWrite?.Min} {store.Replication} {store.Failover.Kind} "
            + string.Join(' ', placements);
    }
}
