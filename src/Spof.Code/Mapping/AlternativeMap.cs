namespace Spof.Code.Mapping;

/// <summary>
/// Links each fallback dependency, which is called only after another one fails, to the dependency it replaces.
/// </summary>
internal static class AlternativeMap
{
    public static ImmutableArray<CodeDependency> Join(IReadOnlyList<MappedDependency> dependencies)
    {
        var byCall = dependencies
            .SelectMany(d => d.Calls.Select(c => (c.Location, d.Dependency.Id)))
            .ToLookup(c => c.Location, c => c.Id);
        return [.. dependencies.Select(d => Join(d, byCall))];
    }

    private static CodeDependency Join(MappedDependency mapped, ILookup<Location, string> byCall)
    {
        var dependency = mapped.Dependency;
        var deciding = MappedDependency.Deciding(mapped.Calls);
        if (deciding.Count == 0 || !deciding.All(c => c.IsAlternative))
        {
            return dependency;
        }

        var firsts = deciding
            .SelectMany(c => c.AlternativeOf)
            .SelectMany(l => byCall[l])
            .Distinct()
            .Order(StringComparer.Ordinal)
            .ToImmutableArray();
        // Calling the same dependency again is a retry, not a fallback.
        if (firsts.Contains(dependency.Id))
        {
            return dependency;
        }

        if (firsts.Length > 0)
        {
            return dependency with { AlternativeTo = firsts };
        }

        if (dependency.Strength != Strength.Hard)
        {
            return dependency;
        }

        var unknown = new Unknown(
            Unknown.Strength,
            $"'{dependency.Name}' is called only after another call fails, and the code does not show which one",
            EvidenceMap.ToEvidence(deciding[0].Location)?.At
        );
        return dependency with { Strength = Strength.Unknown, Unknowns = [unknown] };
    }
}
