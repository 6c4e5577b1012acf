namespace Spof.Model;

/// <summary>
/// Lists the values that determine how failures propagate: dependency strengths, replica counts and the failover of stores.
/// </summary>
public static class DecidingValues
{
    /// <summary>
    /// Returns one item per value: null if it is known, or a description if it is unknown. Dependency strengths count only when
    /// they are unknown, and at most once per calling program.
    /// </summary>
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
