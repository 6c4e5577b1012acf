using Spof.Analysis.Graphs;

namespace Spof.Analysis.CutSets;

/// <summary>
/// Finds the unknown values on which possible cut sets depend. Results are cached, because many sets share them.
/// </summary>
internal sealed class CutSetUnknownsCache(TargetIndex index)
{
    private readonly Dictionary<(int Component, bool IncludePlacements), ImmutableArray<UnknownFact>> _unknownsByComponent = [];
    private readonly Dictionary<(int Dependency, bool IsBackground), ImmutableArray<UnknownFact>> _unknownsByDependency = [];

    /// <summary>Returns the unknown values, such as the replica count, that decide whether a component survives a failure.</summary>
    /// <param name="componentIndex">The index of the component.</param>
    /// <param name="scope">The kind of failure. Unknown placements matter only for host, zone and region failures.</param>
    public ImmutableArray<UnknownFact> GetComponentUnknowns(int componentIndex, FailureScope scope)
    {
        var key = (componentIndex, IncludePlacements: scope != FailureScope.Instances);
        if (!_unknownsByComponent.TryGetValue(key, out var unknowns))
        {
            unknowns = [.. FindComponentUnknowns(index.Components[componentIndex], key.IncludePlacements)];
            _unknownsByComponent[key] = unknowns;
        }

        return unknowns;
    }

    /// <summary>Returns the unknown values that decide whether a failure propagates through a dependency.</summary>
    /// <param name="dependencyIndex">The index of the dependency.</param>
    /// <param name="isBackground">
    /// True if the dependency matters only when the entry point includes the caller's background work.
    /// </param>
    public ImmutableArray<UnknownFact> GetDependencyUnknowns(int dependencyIndex, bool isBackground)
    {
        var key = (dependencyIndex, isBackground);
        if (!_unknownsByDependency.TryGetValue(key, out var unknowns))
        {
            unknowns = [.. FindDependencyUnknowns(index.Target.Dependencies[dependencyIndex], isBackground)];
            _unknownsByDependency[key] = unknowns;
        }

        return unknowns;
    }

    private static IEnumerable<UnknownFact> FindComponentUnknowns(Component component, bool includePlacements)
    {
        if (component.Instances.Min is null)
        {
            yield return CreateUnknown(component, "instances", component.Instances.Reason);
        }

        if (component.Required is { IsExact: false })
        {
            yield return CreateUnknown(component, "required instances", component.Required.Reason);
        }

        if (component.Replication == ReplicationStyle.Unknown && component.Instances.Min > 1)
        {
            yield return CreateUnknown(component, "replication", "no replication setting was found");
        }

        if (component.Replication == ReplicationStyle.PrimaryReplica && component.Failover.Kind == FailoverKind.Unknown)
        {
            yield return CreateUnknown(component, "failover", "no failover setting was found");
        }

        if (!includePlacements)
        {
            yield break;
        }

        foreach (var placement in component.Placements)
        {
            if (!placement.Shares.IsEmpty && Redundancy.FromComponent(component, AnalysisCase.BestCase).HasPrimary)
            {
                yield return CreateUnknown(component, "place of the primary", "the failure domain of the primary is unknown");
            }

            if (placement.Shares.IsEmpty && !placement.Together.IsExact)
            {
                yield return CreateUnknown(component, "placement", placement.Together.Reason);
            }
        }
    }

    private IEnumerable<UnknownFact> FindDependencyUnknowns(Dependency dependency, bool isBackground)
    {
        if (dependency.Strength == DependencyStrength.Unknown)
        {
            if (dependency.Unknowns.IsEmpty)
            {
                yield return new UnknownFact(
                    $"strength of the dependency of '{GetDisplayName(dependency.From)}' on '{GetDisplayName(dependency.Targets[0])}'",
                    "it is unknown whether the caller has a fallback",
                    dependency.Evidence.FirstOrDefault()?.At
                );
            }

            foreach (var unknown in dependency.Unknowns)
            {
                yield return unknown;
            }
        }

        if (isBackground)
        {
            yield return new UnknownFact(
                $"purpose of the background work of '{GetDisplayName(dependency.From)}'",
                "it is unknown whether the entry point includes this work",
                dependency.Evidence.FirstOrDefault()?.At
            );
        }
    }

    private static UnknownFact CreateUnknown(Component component, string subject, string? reason)
    {
        // Prefer the unknown recorded by the manifest reader, which has a more precise reason and location.
        var unknown = component.Unknowns.FirstOrDefault(u => u.What == subject || u.Reason == reason)
            ?? new UnknownFact(subject, reason ?? "the scanned files do not set it", component.Evidence.FirstOrDefault()?.At);
        return unknown with { What = $"{unknown.What} of '{component.Name}'" };
    }

    private string GetDisplayName(string id) =>
        index.IndexOf(id) is >= 0 and var c ? index.Services.GetName(index.Components[c].Id) : id;
}
