namespace Spof.Linking;

/// <summary>
/// Finds fallbacks that call the same server as the dependency that they replace. Only the configuration shows that two keys
/// point to one server.
/// </summary>
/// <param name="dependencies">The dependencies of a program and of the projects that it references.</param>
/// <param name="configuration">The configuration of the program.</param>
internal sealed class SameServerFallbackDetector(IEnumerable<CodeDependency> dependencies, EffectiveConfiguration configuration)
{
    private readonly ILookup<string, CodeDependency> _dependencies = dependencies.ToLookup(dependency => dependency.Id);

    /// <summary>Changes a soft dependency to unknown if its fallback calls the same server, which would be down too.</summary>
    public ProgramEntry MarkSharedServerFallbacks(ProgramEntry entry)
    {
        var fallbacks = entry.Needs.Where(dependency => dependency.IsFallback).ToList();
        return fallbacks.Count == 0
            ? entry
            : entry with
            {
                Needs = [.. entry.Needs.Select(dependency => MarkSharedServerFallbacks(dependency, fallbacks))],
            };
    }

    private ProgramEntryDependency MarkSharedServerFallbacks(
        ProgramEntryDependency dependency,
        List<ProgramEntryDependency> fallbacks
    )
    {
        var isShared =
            dependency is { Level: DependencyStrength.Soft, IsFallback: false }
            && fallbacks.Exists(fallback => fallback.Dependency != dependency.Dependency && HaveSameServer(dependency, fallback));
        return isShared
            ? dependency with
            {
                Level = DependencyStrength.Unknown,
                Reason = "a fallback calls the same server",
            }
            : dependency;
    }

    private bool HaveSameServer(ProgramEntryDependency first, ProgramEntryDependency second)
    {
        var one = _dependencies[first.Dependency].FirstOrDefault();
        var other = _dependencies[second.Dependency].FirstOrDefault();
        if (one is null || other is null || one.Technology != other.Technology)
        {
            return false;
        }

        if (FindSingleEndpoint(one) is not { } address || FindSingleEndpoint(other) is not { } otherAddress)
        {
            return false;
        }

        var mayHaveSamePort = address.Port is null || otherAddress.Port is null || address.Port == otherAddress.Port;
        return address.Host == otherAddress.Host && mayHaveSamePort;
    }

    /// <summary>Returns the only endpoint of a dependency; null if it has several, or if it is unknown.</summary>
    private EndpointAddress? FindSingleEndpoint(CodeDependency dependency)
    {
        var address = configuration.SelectConfiguredAddress(dependency.Address);
        var endpoints = configuration.FindAddressSetting(address)?.Endpoints ?? address.Endpoints;
        return endpoints is [var only] ? only : null;
    }
}
