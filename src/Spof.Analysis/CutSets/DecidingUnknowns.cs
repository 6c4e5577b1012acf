using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Finds the unknown values on which possible cut sets depend. Results are cached, because many sets share them.
/// </summary>
internal sealed class DecidingUnknowns(TargetIndex index)
{
    private readonly Dictionary<(int Component, bool WithPlaces), ImmutableArray<Unknown>> _ofComponents = [];
    private readonly Dictionary<(int Dependency, bool IsBackground), ImmutableArray<Unknown>> _ofDependencies = [];

    /// <param name="number">The index of the component.</param>
    /// <param name="universe">The kind of failure. Unknown placements matter only for host, zone and region failures.</param>
    public ImmutableArray<Unknown> OfComponent(int number, Universe universe)
    {
        var key = (number, WithPlaces: universe != Universe.Instances);
        return _ofComponents.TryGetValue(key, out var known)
            ? known
            : _ofComponents[key] = [.. InComponent(index.Components[number], key.WithPlaces)];
    }

    /// <param name="number">The index of the dependency.</param>
    /// <param name="isBackground">
    /// True if the dependency matters only when the entry point includes the caller's background work.
    /// </param>
    public ImmutableArray<Unknown> OfDependency(int number, bool isBackground) =>
        _ofDependencies.TryGetValue((number, isBackground), out var known)
            ? known
            : _ofDependencies[(number, isBackground)] = [.. InDependency(index.Target.Dependencies[number], isBackground)];

    private static IEnumerable<Unknown> InComponent(Component component, bool withPlaces)
    {
        if (component.Instances.Min is null)
        {
            yield return Stated(component, "instances", component.Instances.Reason);
        }

        if (component.Required is { IsExact: false })
        {
            yield return Stated(component, "required instances", component.Required.Reason);
        }

        if (component.Replication == ReplicationStyle.Unknown && component.Instances.Min > 1)
        {
            yield return Stated(component, "replication", "no replication setting was found");
        }

        if (component.Replication == ReplicationStyle.PrimaryReplica && component.Failover.Kind == FailoverKind.Unknown)
        {
            yield return Stated(component, "failover", "no failover setting was found");
        }

        if (!withPlaces)
        {
            yield break;
        }

        foreach (var placement in component.Placements)
        {
            if (!placement.Shares.IsEmpty && Redundancy.OfComponent(component, Reading.Favourable).HasPrimary)
            {
                yield return Stated(component, "place of the primary", "the failure domain of the primary is unknown");
            }

            if (placement.Shares.IsEmpty && !placement.Together.IsExact)
            {
                yield return Stated(component, "placement", placement.Together.Reason);
            }
        }
    }

    private IEnumerable<Unknown> InDependency(Dependency dependency, bool isBackground)
    {
        if (dependency.Strength == Strength.Unknown)
        {
            if (dependency.Unknowns.IsEmpty)
            {
                yield return new Unknown(
                    $"strength of the dependency of '{NameOf(dependency.From)}' on '{NameOf(dependency.Targets[0])}'",
                    "it is unknown whether the caller has a fallback",
                    dependency.Evidence.FirstOrDefault()?.At
                );
            }

            foreach (var stated in dependency.Unknowns)
            {
                yield return stated;
            }
        }

        if (isBackground)
        {
            yield return new Unknown(
                $"purpose of the background work of '{NameOf(dependency.From)}'",
                "it is unknown whether the entry point includes this work",
                dependency.Evidence.FirstOrDefault()?.At
            );
        }
    }

    private static Unknown Stated(Component component, string what, string? reason)
    {
        // Prefer the unknown recorded by the manifest reader, which has a more precise reason and location.
        var stated = component.Unknowns.FirstOrDefault(u => u.What == what || u.Reason == reason)
            ?? new Unknown(what, reason ?? "the scanned files do not set it", component.Evidence.FirstOrDefault()?.At);
        return stated with { What = $"{stated.What} of '{component.Name}'" };
    }

    private string NameOf(string id) => index.IndexOf(id) is >= 0 and var c ? index.Services.GetName(index.Components[c].Id) : id;
}
