using SpofAnalyzers.Interpreter;

namespace Spof.Code.Mapping;

/// <summary>
/// Links each fallback dependency, which is called only after another one fails, to the dependency it replaces.
/// </summary>
internal static class FallbackDependencyLinker
{
    public static List<MappedDependency> LinkFallbacks(List<MappedDependency> dependencies)
    {
        var idsByCall = dependencies
            .SelectMany(mapped => mapped.Calls.Select(call => (call.Location, mapped.Dependency.Id)))
            .ToLookup(call => call.Location, call => call.Id);
        return dependencies.ConvertAll(mapped => mapped with { Dependency = LinkFallback(mapped, idsByCall) });
    }

    /// <summary>Returns a fallback that is hard if the caller fails with it, and soft if another fallback follows.</summary>
    public static CodeDependency MarkAsFallback(MappedDependency mapped, ImmutableArray<string> primaryIds, bool isLast = true)
    {
        var fallback = mapped.Dependency with { AlternativeTo = primaryIds, Unknowns = [] };
        if (isLast && mapped.Calls.Any(call => call.IsFailurePropagated))
        {
            return fallback with { Strength = DependencyStrength.Hard };
        }

        return !isLast || mapped.Calls.All(call => call.Outcome == CallOutcome.Substitutes)
            ? fallback with
            {
                Strength = DependencyStrength.Soft,
            }
            : fallback.WithUnknownStrength($"the code does not show whether the caller fails without '{fallback.Name}'");
    }

    private static CodeDependency LinkFallback(MappedDependency mapped, ILookup<Location, string> idsByCall)
    {
        var calls = mapped.DecisiveCalls;
        ImmutableArray<string> primaryIds =
        [
            .. calls
                .SelectMany(call => call.PrimaryCallLocations)
                .SelectMany(location => idsByCall[location])
                .Distinct()
                .Order(StringComparer.Ordinal),
        ];

        // Calling the same dependency again is a retry, not a fallback.
        var isFallback = !primaryIds.IsEmpty && calls.All(call => call.IsFallback) && !primaryIds.Contains(mapped.Dependency.Id);
        return isFallback ? MarkAsFallback(mapped, primaryIds) : mapped.Dependency;
    }
}
