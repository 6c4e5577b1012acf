namespace Spof.Linking;

/// <summary>
/// Derives the strength and phase of dependencies from the entry points of a program. A call that no entry point reaches is not a
/// hard dependency.
/// </summary>
internal sealed class EntryDependencyResolver
{
    private readonly ProgramEntry[] _entries;
    private readonly ILookup<string, (ProgramEntry Entry, ProgramEntryDependency Need)> _usesByDependencyId;

    public EntryDependencyResolver(CodeProject program)
    {
        // The dependencies of a health endpoint affect restarts and routing, not responses.
        _entries = [.. program.Entries.Where(e => e.Kind != EntryKind.Health)];
        _usesByDependencyId = _entries
            .SelectMany(e => e.Needs, (e, n) => (Entry: e, Need: n))
            .ToLookup(n => n.Need.Dependency, StringComparer.Ordinal);
    }

    /// <summary>
    /// Returns the dependency with the combined strength and phase of all entry points. A second dependency follows if a library
    /// requires the server in a new instance, whatever the entry points do.
    /// </summary>
    public IEnumerable<CodeDependency> Resolve(CodeDependency dependency)
    {
        var uses = _usesByDependencyId[dependency.Id].ToArray();
        var libraryUses = uses.Select(use => use.Need).Where(need => need.IsLibraryUse).ToArray();
        if (libraryUses.Length == 0)
        {
            return [Apply(dependency)];
        }

        var isReadAtStartup = Array.Exists(libraryUses, need =>
            need.Level is DependencyStrength.Hard or DependencyStrength.Start
        );
        var isRequiredAtStartup = isReadAtStartup || Array.Exists(uses, IsRequiredByNewInstance);
        var atStartup = dependency with
        {
            Id = dependency.Id + CodeDependency.StartupIdSuffix,
            Strength = DependencyStrength.Hard,
            Phase = UsagePhases.Startup,
            IsReadAtStartup = isReadAtStartup,
            Unknowns = [],
        };
        var isCalled = Array.Exists(uses, IsUseAfterStartup);
        var afterStartup = isCalled
            ? Apply(dependency)
            : ApplyLibraryUse(dependency, libraryUses.MaxBy(need => need.Level == DependencyStrength.Unknown)!);
        afterStartup = afterStartup with { Phase = afterStartup.Phase & ~UsagePhases.Startup };
        return isRequiredAtStartup ? [afterStartup, atStartup] : [afterStartup];
    }

    private static bool IsRequiredByNewInstance((ProgramEntry Entry, ProgramEntryDependency Need) use) =>
        use is { Need.Level: DependencyStrength.Start } or { Entry.Kind: EntryKind.Startup, Need.Level: DependencyStrength.Hard };

    private static bool IsUseAfterStartup((ProgramEntry Entry, ProgramEntryDependency Need) use) =>
        use.Entry.Kind != EntryKind.Startup && use.Need.Level > DependencyStrength.Start;

    /// <summary>Returns what a running instance needs of a dependency that only a library uses.</summary>
    private static CodeDependency ApplyLibraryUse(CodeDependency dependency, ProgramEntryDependency use) =>
        use.Level == DependencyStrength.Unknown
            ? dependency with
            {
                Strength = DependencyStrength.Unknown,
                Phase = UsagePhases.Request,
                Unknowns = [CreateUnknownStrength(use)],
            }
            : dependency with
            {
                Strength = DependencyStrength.Soft,
                Phase = UsagePhases.Background,
                Unknowns = [],
            };

    private static UnknownFact CreateUnknownStrength(ProgramEntryDependency use) =>
        new(UnknownFact.StrengthSubject, use.Reason!, use.Chain.FirstOrDefault()?.At);

    /// <summary>Returns the dependency as the entry points use it, or unchanged if no entry point is known.</summary>
    private CodeDependency Apply(CodeDependency dependency)
    {
        if (_entries.Length == 0 || !dependency.AlternativeTo.IsEmpty)
        {
            return dependency;
        }

        var uses = _usesByDependencyId[dependency.Id].ToArray();
        var usesAfterStartup = Array.FindAll(uses, IsUseAfterStartup);
        var isRequiredAtStartup = Array.Exists(uses, n =>
            n is { Entry.Kind: EntryKind.Startup, Need.Level: DependencyStrength.Hard }
        );
        if (isRequiredAtStartup && dependency.Strength != DependencyStrength.Soft)
        {
            dependency = dependency with { Phase = dependency.Phase | UsagePhases.Startup };
        }

        if (usesAfterStartup.Length == 0)
        {
            var isOnlyCalledAtStart = DaprEdges.IsDaprCall(dependency)
                ? uses.Length > 0
                : isRequiredAtStartup && IsUsedOnlyByExplicitCalls(dependency);
            if (isOnlyCalledAtStart && Array.Exists(_entries, e => e.Kind != EntryKind.Startup))
            {
                return dependency with { Phase = UsagePhases.Startup };
            }

            return uses.Length > 0 || MayBeCalledByLibrary(dependency) ? dependency : MarkAsUncalled(dependency);
        }

        var (_, strongest) = usesAfterStartup.MaxBy(n => n.Need.Level);
        return dependency with
        {
            Strength = ToEdgeStrength(strongest.Level),
            Phase = usesAfterStartup.Aggregate(dependency.Phase & UsagePhases.Startup, (sum, n) => sum | GetPhase(n.Entry.Kind)),
            Unknowns = strongest.Level == DependencyStrength.Unknown ? [CreateUnknownStrength(strongest)] : [],
        };
    }

    /// <summary>Returns the strength of the graph edge for a dependency of an entry point. The edge has a phase for startup instead.</summary>
    public static DependencyStrength ToEdgeStrength(DependencyStrength strength) =>
        strength == DependencyStrength.Start ? DependencyStrength.Hard : strength;

    /// <summary>Returns true if a library may use the dependency without a call in source, as with a session store.</summary>
    private static bool MayBeCalledByLibrary(CodeDependency dependency) =>
        !IsUsedOnlyByExplicitCalls(dependency)
        || (dependency.Strength == DependencyStrength.Unknown && dependency.Technology != TechnologyIds.Grpc);

    /// <summary>
    /// Weakens a dependency that no entry point calls. It becomes soft, or unknown if an unresolved call might still reach it.
    /// </summary>
    private CodeDependency MarkAsUncalled(CodeDependency dependency)
    {
        var unresolvedCall = _entries.SelectMany(e => e.Unknowns).FirstOrDefault();
        if (unresolvedCall is null)
        {
            return dependency with { Strength = DependencyStrength.Soft };
        }

        var unknownStrength = unresolvedCall with { What = UnknownFact.StrengthSubject };
        return dependency with { Strength = DependencyStrength.Unknown, Unknowns = [unknownStrength] };
    }

    /// <summary>Returns true for dependencies that only explicit calls use: HTTP, gRPC and Dapr.</summary>
    private static bool IsUsedOnlyByExplicitCalls(CodeDependency dependency) =>
        dependency.Technology is TechnologyIds.Http or TechnologyIds.Grpc || DaprEdges.IsDaprCall(dependency);

    private static UsagePhases GetPhase(EntryKind kind) =>
        kind switch
        {
            EntryKind.Consumer or EntryKind.Job or EntryKind.Background => UsagePhases.Background,
            _ => UsagePhases.Request,
        };
}
