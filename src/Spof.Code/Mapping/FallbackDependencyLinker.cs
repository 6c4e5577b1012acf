namespace Spof.Code.Mapping;

/// <summary>
/// Links each fallback dependency, which is called only after another one fails, to the dependency it replaces.
/// </summary>
internal static class FallbackDependencyLinker
{
    public static ImmutableArray<CodeDependency> LinkFallbacks(IReadOnlyList<MappedDependency> dependencies)
    {
        var dependencyIdsByCallLocation = dependencies
            .SelectMany(d => d.Calls.Select(c => (c.Location, d.Dependency.Id)))
            .ToLookup(c => c.Location, c => c.Id);
        return [.. dependencies.Select(d => LinkFallbacks(d, dependencyIdsByCallLocation))];
    }

    private static CodeDependency LinkFallbacks(MappedDependency mapped, ILookup<Location, string> dependencyIdsByCallLocation)
    {
        var dependency = mapped.Dependency;
        var decisiveCalls = MappedDependency.GetDecisiveCalls(mapped.Calls);
        if (decisiveCalls.Count == 0 || !decisiveCalls.All(c => c.IsFallback))
        {
            return dependency;
        }

        var primaryIds = decisiveCalls
            .SelectMany(c => c.PrimaryCallLocations)
            .SelectMany(l => dependencyIdsByCallLocation[l])
            .Distinct()
            .Order(StringComparer.Ordinal)
            .ToImmutableArray();
        // Calling the same dependency again is a retry, not a fallback.
        if (primaryIds.Contains(dependency.Id))
        {
            return dependency;
        }

        if (primaryIds.Length > 0)
        {
            return dependency with { AlternativeTo = primaryIds };
        }

        if (dependency.Strength != DependencyStrength.Hard)
        {
            return dependency;
        }

        var unknown = new UnknownFact(
            UnknownFact.StrengthSubject,
            $"'{dependency.Name}' is called only after another call fails, and the code does not show which one",
            EvidenceMapper.ToEvidence(decisiveCalls[0].Location)?.At
        );
        return dependency with { Strength = DependencyStrength.Unknown, Unknowns = [unknown] };
    }
}
