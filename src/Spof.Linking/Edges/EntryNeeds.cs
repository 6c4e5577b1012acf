namespace Spof.Linking;

/// <summary>
/// Derives the strength and phase of dependencies from the entry points of a program. A call that no entry point reaches is not a
/// hard dependency.
/// </summary>
internal sealed class EntryNeeds
{
    private readonly ProgramEntry[] _entries;
    private readonly ILookup<string, (ProgramEntry Entry, EntryNeed Need)> _needs;

    public EntryNeeds(CodeProject program)
    {
        // The dependencies of a health endpoint affect restarts and routing, not responses.
        _entries = [.. program.Entries.Where(e => e.Kind != EntryKind.Health)];
        _needs = _entries
            .SelectMany(e => e.Needs, (e, n) => (Entry: e, Need: n))
            .ToLookup(n => n.Need.Dependency, StringComparer.Ordinal);
    }

    /// <summary>
    /// Returns the dependency with the combined strength and phase of all entry points, or unchanged if no entry point is known.
    /// </summary>
    public CodeDependency Apply(CodeDependency dependency)
    {
        if (_entries.Length == 0 || !dependency.AlternativeTo.IsEmpty)
        {
            return dependency;
        }

        var needs = _needs[dependency.Id].ToArray();
        var work = needs.Where(n => n.Entry.Kind != EntryKind.Startup && n.Need.Level > NeedLevel.Start).ToArray();
        var failsStart = Array.Exists(needs, n => n is { Entry.Kind: EntryKind.Startup, Need.Level: NeedLevel.Hard });
        if (failsStart && dependency.Strength != Strength.Soft)
        {
            dependency = dependency with { Phase = dependency.Phase | Phase.Startup };
        }

        if (work.Length == 0)
        {
            var isOnlyCalledAtStart = DaprEdges.IsCall(dependency) ? needs.Length > 0 : failsStart && IsCalled(dependency);
            if (isOnlyCalledAtStart && Array.Exists(_entries, e => e.Kind != EntryKind.Startup))
            {
                return dependency with { Phase = Phase.Startup };
            }

            return needs.Length > 0 || MayBeCalledByLibrary(dependency) ? dependency : MarkAsUncalled(dependency);
        }

        var (_, strongest) = work.MaxBy(n => n.Need.Level);
        return dependency with
        {
            Strength = StrengthOf(strongest.Level),
            Phase = work.Aggregate(dependency.Phase & Phase.Startup, (sum, n) => sum | PhaseOf(n.Entry.Kind)),
            Unknowns =
                strongest.Level == NeedLevel.Unknown
                    ? [new Unknown(Unknown.Strength, strongest.Reason!, strongest.Chain.FirstOrDefault()?.At)]
                    : [],
        };
    }

    /// <summary>Converts an entry point's dependency level to an edge strength.</summary>
    public static Strength StrengthOf(NeedLevel level) =>
        level switch
        {
            NeedLevel.Hard or NeedLevel.Start => Strength.Hard,
            NeedLevel.Unknown => Strength.Unknown,
            _ => Strength.Soft,
        };

    /// <summary>Returns true if a library may use the dependency without a call in source, as with a session store.</summary>
    private static bool MayBeCalledByLibrary(CodeDependency dependency) =>
        !IsCalled(dependency) || (dependency.Strength == Strength.Unknown && dependency.Technology != Technology.Grpc);

    private CodeDependency MarkAsUncalled(CodeDependency dependency) =>
        _entries.SelectMany(e => e.Unknowns).FirstOrDefault() is { } unresolved
            ? dependency with
            {
                Strength = Strength.Unknown,
                Unknowns = [unresolved with { What = Unknown.Strength }],
            }
            : dependency with
            {
                Strength = Strength.Soft,
            };

    /// <summary>Returns true for dependencies that only explicit calls use: HTTP, gRPC and Dapr.</summary>
    private static bool IsCalled(CodeDependency dependency) =>
        dependency.Technology is Technology.Http or Technology.Grpc || DaprEdges.IsCall(dependency);

    private static Phase PhaseOf(EntryKind kind) =>
        kind switch
        {
            EntryKind.Consumer or EntryKind.Job or EntryKind.Background => Phase.Background,
            _ => Phase.Request,
        };
}
