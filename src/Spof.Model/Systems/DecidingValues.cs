namespace Spof.Model;

/// <summary>The values of a graph that decide what stops what: whether a caller needs what it calls, how often a part runs, and how a store fails over.</summary>
public static class DecidingValues
{
    /// <summary>One for each value: null where it is known, else what is missing. What one caller needs counts once, and only where it is open.</summary>
    public static IEnumerable<Unknown?> Of(ImmutableArray<Component> components, IEnumerable<Dependency> dependencies)
    {
        var programs = new Lazy<Dictionary<string, string>>(() =>
            components.ToDictionary(c => c.Id, c => c.PartOf ?? c.Id, StringComparer.Ordinal)
        );
        var names = new Lazy<Dictionary<string, string>>(() => GetServiceNames(components));
        foreach (
            var open in dependencies
                .Where(d => d.Strength == Strength.Unknown && (d.Phase & Phase.Request) != 0)
                .DistinctBy(d => programs.Value.GetValueOrDefault(d.From, d.From), StringComparer.Ordinal)
        )
        {
            var called = string.Join(", ", open.Targets.Select(id => names.Value.GetValueOrDefault(id, id)));
            yield return Missing(
                $"whether '{names.Value.GetValueOrDefault(open.From, open.From)}' needs '{called}'",
                open.Unknowns,
                open.Evidence,
                Unknown.Strength
            );
        }

        foreach (var part in components.Where(c => c.CanFail && c.Kind != ComponentKind.ThirdParty))
        {
            yield return part.Instances.Min is null
                ? Missing($"the replica count of '{part.Name}'", part.Unknowns, part.Evidence, "instances")
                : null;
            if (part.Instances.Max is null or > 1 && part.Kind.IsStore())
            {
                yield return part.Replication == ReplicationStyle.Unknown || part.Failover.Kind == FailoverKind.Unknown
                    ? Missing($"the failover of '{part.Name}'", part.Unknowns, part.Evidence, "replication", "failover")
                    : null;
            }
        }
    }

    /// <summary>Returns the name of each component by its id. A group of routes has the name of its program.</summary>
    private static Dictionary<string, string> GetServiceNames(ImmutableArray<Component> components)
    {
        var names = components.ToDictionary(c => c.Id, c => c.Name, StringComparer.Ordinal);
        return components.ToDictionary(c => c.Id, c => names.GetValueOrDefault(c.PartOf ?? c.Id, c.Name), StringComparer.Ordinal);
    }

    private static Unknown Missing(
        string what,
        ImmutableArray<Unknown> known,
        ImmutableArray<Evidence> evidence,
        params string[] values
    )
    {
        var told = known.FirstOrDefault(u => values.Contains(u.What));
        return new(what, told?.Reason ?? "the scanned files do not specify it", told?.At ?? evidence.FirstOrDefault()?.At);
    }
}
