namespace Spof.Linking;

/// <summary>
/// Derives the strength and phase of dependencies from the entry points of a program. A call that no entry point reaches is not a
/// hard dependency.
/// </summary>
internal sealed class EntryDependencyResolver
{
    private const string UnreachedReason = "no route or job is known to call it, but a library may";

    private static readonly Weakness UnhandledException = new(
        WeaknessKind.UnhandledException,
        "A failed call in a timer, a thread or an 'async void' method ends the process.",
        new("Catch the exception.", "A 'try' statement in the caller does not help.")
    );

    private readonly ProgramEntry[] _entries;
    private readonly ILookup<string, (ProgramEntry Entry, ProgramEntryDependency Need)> _usesByDependencyId;

    /// <summary>The technologies that routes and jobs call.</summary>
    private readonly HashSet<string> _calledTechnologies;

    public EntryDependencyResolver(CodeProject program, IEnumerable<CodeDependency> dependencies)
    {
        // The dependencies of a health endpoint affect restarts and routing, not responses.
        _entries = [.. program.Entries.Where(e => e.Kind != EntryKind.Health)];
        _usesByDependencyId = _entries
            .SelectMany(e => e.Needs, (e, n) => (Entry: e, Need: n))
            .ToLookup(n => n.Need.Dependency, StringComparer.Ordinal);
        _calledTechnologies =
        [
            .. dependencies.Where(d => _usesByDependencyId[d.Id].Any(IsUseAfterStartup)).Select(d => d.Technology),
        ];
    }

    /// <summary>
    /// Returns the dependency with the combined strength and phase of all entry points. A second dependency follows if a library
    /// requires the server in a new instance, whatever the entry points do.
    /// </summary>
    public IEnumerable<CodeDependency> Resolve(CodeDependency dependency) =>
        FindCrashes(dependency).Concat(ResolveUses(dependency));

    /// <summary>Returns a dependency of the whole program if a failed call ends the process.</summary>
    private IEnumerable<CodeDependency> FindCrashes(CodeDependency dependency)
    {
        var uses = _usesByDependencyId[dependency.Id];
        var isRequiredAnyway = uses.Any(use =>
            use is { Entry.Kind: not EntryKind.Startup, Need: { Level: DependencyStrength.Hard, EndsProcess: false } }
        );
        var crashes = uses.Select(use => use.Need).Where(need => need is { EndsProcess: true, Level: DependencyStrength.Hard });
        return crashes
            .Take(1)
            .Select(crash =>
                dependency with
                {
                    Id = dependency.Id + "@crash",
                    Strength = DependencyStrength.Hard,
                    Phase = UsagePhases.Request,
                    Access = AccessModes.Both,
                    Weakness = isRequiredAnyway ? null : UnhandledException,
                    Evidence = [crash.Chain[^1]],
                    Unknowns = [],
                }
            );
    }

    private IEnumerable<CodeDependency> ResolveUses(CodeDependency dependency)
    {
        var uses = _usesByDependencyId[dependency.Id].ToArray();
        var libraryUses = uses.Select(use => use.Need).Where(need => need.IsLibraryUse).ToArray();
        if (libraryUses.Length == 0)
        {
            var applied = Apply(dependency);
            var isUnreached = applied is { Strength: not DependencyStrength.Hard, Unknowns: [{ Reason: UnreachedReason }] };
            var isHandledByRoutes = applied.Strength == DependencyStrength.Soft && dependency.Strength != DependencyStrength.Soft;
            var isRequiredOnlyAtStartup =
                (isUnreached && Array.Exists(uses, IsRequiredByNewInstance))
                || (
                    isHandledByRoutes
                    && Array.Exists(uses, use => use is { Entry.Kind: EntryKind.Startup, Need.Level: DependencyStrength.Hard })
                );
            return isRequiredOnlyAtStartup
                ? [applied with { Phase = applied.Phase & ~UsagePhases.Startup }, CreateStartupUse(dependency)]
                : [applied];
        }

        var isReadAtStartup = Array.Exists(libraryUses, need =>
            need.Level is DependencyStrength.Hard or DependencyStrength.Start
        );
        var isRequiredAtStartup = isReadAtStartup || Array.Exists(uses, IsRequiredByNewInstance);
        var atStartup = CreateStartupUse(dependency) with { IsReadAtStartup = isReadAtStartup };
        var isCalled = Array.Exists(uses, IsUseAfterStartup);
        var afterStartup = isCalled
            ? Apply(dependency)
            : ApplyLibraryUse(dependency, libraryUses.MaxBy(need => need.Level == DependencyStrength.Unknown)!);
        afterStartup = afterStartup with { Phase = afterStartup.Phase & ~UsagePhases.Startup };
        return isRequiredAtStartup ? [afterStartup, atStartup] : [afterStartup];
    }

    private static CodeDependency CreateStartupUse(CodeDependency dependency) =>
        dependency with
        {
            Id = dependency.Id + CodeDependency.StartupIdSuffix,
            Strength = DependencyStrength.Hard,
            Phase = UsagePhases.Startup,
            Unknowns = [],
        };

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
            var hasWorkAfterStartup = Array.Exists(_entries, e => e.Kind != EntryKind.Startup);
            if (uses.Length > 0 && hasWorkAfterStartup && IsUsedOnlyByExplicitCalls(dependency))
            {
                return isRequiredAtStartup || DaprEdges.IsDaprCall(dependency)
                    ? dependency with
                    {
                        Phase = UsagePhases.Startup,
                    }
                    : ApplyStartupCalls(dependency, uses.Select(use => use.Need));
            }

            if (uses.Length == 0 && dependency.Callers == ClientCallers.None && IsUsedOnlyByExplicitCalls(dependency))
            {
                return dependency with { Strength = DependencyStrength.Soft, Phase = UsagePhases.Background, Unknowns = [] };
            }

            if (uses.Length == 0 && !MayBeCalledByLibrary(dependency))
            {
                return MarkAsUncalled(dependency);
            }

            return hasWorkAfterStartup ? WeakenUnreached(dependency) : dependency;
        }

        var (_, strongest) = usesAfterStartup.MaxBy(n => n.Need.Level);
        var areCallersKnown =
            IsUsedOnlyByExplicitCalls(dependency) && !Array.Exists(uses, use => use.Entry.Kind == EntryKind.Other);
        return dependency with
        {
            Callers = areCallersKnown ? ClientCallers.Known : ClientCallers.Any,
            Strength = ToEdgeStrength(strongest.Level),
            Phase = usesAfterStartup.Aggregate(dependency.Phase & UsagePhases.Startup, (sum, use) =>
                sum | GetPhase(use.Entry.Kind, use.Need)
            ),
            Unknowns = strongest.Level == DependencyStrength.Unknown ? [CreateUnknownStrength(strongest)] : [],
        };
    }

    /// <summary>
    /// Returns the strength of the graph edge for a dependency of an entry point. The edge has a phase for startup instead.
    /// </summary>
    public static DependencyStrength ToEdgeStrength(DependencyStrength strength) =>
        strength == DependencyStrength.Start ? DependencyStrength.Hard : strength;

    /// <summary>Returns true if a library may use the dependency without a call in source, as with a session store.</summary>
    private static bool MayBeCalledByLibrary(CodeDependency dependency) =>
        !IsUsedOnlyByExplicitCalls(dependency)
        || (dependency.Strength == DependencyStrength.Unknown && dependency.Technology != TechnologyIds.Grpc);

    /// <summary>
    /// Weakens a dependency that no entry point calls. No route needs it, unless an unresolved call of that route reaches it.
    /// </summary>
    private CodeDependency MarkAsUncalled(CodeDependency dependency)
    {
        var unresolvedCall = _entries.SelectMany(e => e.GetUnresolvedWork()).FirstOrDefault();
        if (unresolvedCall is null)
        {
            return dependency with
            {
                Strength = DependencyStrength.Soft,
                Phase = UsagePhases.Background,

                // The callers do not matter for a client that has a fallback.
                Callers = dependency.Strength == DependencyStrength.Soft ? ClientCallers.Known : ClientCallers.Unresolved,
            };
        }

        var unknownStrength = unresolvedCall with { What = UnknownFact.StrengthSubject };
        return dependency with
        {
            Strength = DependencyStrength.Unknown,
            Callers = ClientCallers.Unresolved,
            Unknowns = [unknownStrength],
        };
    }

    /// <summary>
    /// Weakens a dependency that no route or job reaches, so that it does not count as required by all of them.
    /// </summary>
    private CodeDependency WeakenUnreached(CodeDependency dependency)
    {
        if (IsOptionalAfterStartup(dependency))
        {
            return dependency;
        }

        // The calls of a client without a key are in source, and the routes call its product through other clients.
        var isUnusedCode =
            dependency is { Address.Key: null, Strength: DependencyStrength.Hard }
            && _calledTechnologies.Contains(dependency.Technology);
        return dependency with
        {
            Strength = isUnusedCode ? DependencyStrength.Soft : DependencyStrength.Unknown,
            Unknowns = [new(UnknownFact.StrengthSubject, UnreachedReason, dependency.Evidence.FirstOrDefault()?.At)],
        };
    }

    /// <summary>Returns a dependency that only a new instance calls, with the strength of its strongest call.</summary>
    private static CodeDependency ApplyStartupCalls(CodeDependency dependency, IEnumerable<ProgramEntryDependency> calls)
    {
        if (IsOptionalAfterStartup(dependency))
        {
            return dependency with { Phase = UsagePhases.Startup };
        }

        var strongest = calls.MaxBy(call => ToEdgeStrength(call.Level))!;
        return dependency with
        {
            Phase = UsagePhases.Startup,
            Strength = ToEdgeStrength(strongest.Level),
            Unknowns = strongest.Level == DependencyStrength.Unknown ? [CreateUnknownStrength(strongest)] : [],
        };
    }

    private static bool IsOptionalAfterStartup(CodeDependency dependency) =>
        dependency.Strength == DependencyStrength.Soft || dependency.Phase == UsagePhases.Startup;

    /// <summary>Returns true for dependencies that only explicit calls use: HTTP, gRPC and Dapr.</summary>
    private static bool IsUsedOnlyByExplicitCalls(CodeDependency dependency) =>
        dependency.Technology is TechnologyIds.Http or TechnologyIds.Grpc || DaprEdges.IsDaprCall(dependency);

    private static UsagePhases GetPhase(EntryKind kind, ProgramEntryDependency need) =>
        kind switch
        {
            _ when need.IsDisabled => UsagePhases.Background,
            EntryKind.Consumer or EntryKind.Job or EntryKind.Background => UsagePhases.Background,
            _ => UsagePhases.Request,
        };
}
