namespace Spof.Linking;

/// <summary>
/// Derives the strength and phase of each client from the calls that the entry points of a program make. A client that they do
/// not reach keeps the strength that its library model states, which is usually unknown.
/// </summary>
internal sealed class EntryDependencyResolver
{
    private static readonly Weakness UnhandledException = new(
        WeaknessKind.UnhandledException,
        "A failed call in background work ends the process.",
        new("Catch the exception inside the loop or callback.", "A 'try' statement in the caller does not help.")
    );

    private readonly ProgramEntry[] _entries;
    private readonly ILookup<string, EntryCall> _callsByDependencyId;

    /// <summary>The technologies that routes and jobs call.</summary>
    private readonly HashSet<string> _calledTechnologies;

    public EntryDependencyResolver(CodeProject program, IEnumerable<CodeDependency> dependencies)
    {
        // The dependencies of a health endpoint affect restarts and routing, not responses.
        _entries = [.. program.Entries.Where(entry => entry.Kind != EntryKind.Health)];
        _callsByDependencyId = EntryCall.IndexByDependency(_entries);
        _calledTechnologies =
        [
            .. dependencies.Where(d => _callsByDependencyId[d.Id].Any(call => call.IsAfterStartup)).Select(d => d.Technology),
        ];
    }

    /// <summary>
    /// Returns the strength of the graph edge for a dependency of an entry point. The edge has a phase for startup instead.
    /// </summary>
    public static DependencyStrength ToEdgeStrength(DependencyStrength strength) =>
        strength == DependencyStrength.Start ? DependencyStrength.Hard : strength;

    /// <summary>
    /// Returns the client as running instances use it. Further dependencies represent a call whose failure ends the process, and
    /// a stronger use at startup.
    /// </summary>
    public IEnumerable<CodeDependency> Resolve(CodeDependency client)
    {
        var calls = _callsByDependencyId[client.Id].ToList();
        if (FindCrash(client, calls) is { } crash)
        {
            yield return crash;
        }

        // The strength of a fallback describes its whole chain.
        if (_entries.Length == 0 || !client.AlternativeTo.IsEmpty)
        {
            yield return client;
            yield break;
        }

        var running = ResolveRunning(client, calls);

        // A singleton that connects on first use lets a new instance start, and the calls that follow decide what fails.
        var isCalled = calls.Exists(call => call.IsAfterStartup);
        var startupCalls = calls.FindAll(call =>
            call.IsRequiredByNewInstance && (!isCalled || call.Entry.Kind == EntryKind.Startup)
        );
        var isReadAtStartup = startupCalls.Exists(call => call.Need.IsLibraryUse);
        if (startupCalls.Count == 0 || running.Phase == UsagePhases.Startup)
        {
            yield return running with
            {
                IsReadAtStartup = isReadAtStartup,
            };
        }
        else if (running.Strength == DependencyStrength.Hard && !isReadAtStartup)
        {
            yield return running with
            {
                Phase = running.Phase | UsagePhases.Startup,
            };
        }
        else
        {
            yield return running;
            yield return WithCall(client, startupCalls[0].Need, UsagePhases.Startup) with
            {
                Id = client.Id + CodeDependency.StartupIdSuffix,
                IsReadAtStartup = isReadAtStartup,
            };
        }
    }

    /// <summary>Returns a dependency of the whole program if a failed call ends the process; otherwise null.</summary>
    private static CodeDependency? FindCrash(CodeDependency client, List<EntryCall> calls)
    {
        if (calls.Find(call => call.Need is { EndsProcess: true, Level: DependencyStrength.Hard }) is not { Need: var crash })
        {
            return null;
        }

        // A store that routes require needs a standby more than a 'catch'.
        var isRequiredAnyway =
            !IsUsedOnlyByExplicitCalls(client)
            && calls.Exists(call =>
                call is { IsAfterStartup: true, Need: { Level: DependencyStrength.Hard, EndsProcess: false } }
            );
        return WithCall(client, crash, UsagePhases.Request) with
        {
            Id = client.Id + CodeDependency.CrashIdSuffix,
            Access = AccessModes.Both,
            Weakness = isRequiredAnyway ? null : UnhandledException,
            Evidence = [crash.Chain[^1]],
        };
    }

    private static CodeDependency WithCall(CodeDependency client, ProgramEntryDependency call, UsagePhases phase) =>
        client with
        {
            Strength = ToEdgeStrength(call.Level),
            Phase = phase,
            Unknowns =
                call.Level == DependencyStrength.Unknown
                    ? [new(UnknownFact.StrengthSubject, call.Reason!, call.Chain.FirstOrDefault()?.At)]
                    : [],
        };

    private static CodeDependency MarkAsOptional(CodeDependency client) =>
        client with
        {
            Strength = DependencyStrength.Soft,
            Phase = UsagePhases.Background,
            Unknowns = [],
        };

    /// <summary>Returns true for dependencies that only explicit calls use: HTTP, gRPC and Dapr.</summary>
    private static bool IsUsedOnlyByExplicitCalls(CodeDependency client) =>
        client.Technology is TechnologyIds.Http or TechnologyIds.Grpc || DaprEdges.IsDaprCall(client);

    private static UsagePhases GetPhase(EntryCall call) =>
        call.Need.IsDisabled || call.Entry.Kind.IsBackground() ? UsagePhases.Background : UsagePhases.Request;

    private CodeDependency ResolveRunning(CodeDependency client, List<EntryCall> calls)
    {
        var isExplicit = IsUsedOnlyByExplicitCalls(client);
        if (calls.FindAll(call => call.IsAfterStartup) is [_, ..] work)
        {
            var phase = work.Aggregate(default(UsagePhases), (all, call) => all | GetPhase(call));
            var areCallersKnown = isExplicit && !calls.Exists(call => call.Entry.Kind == EntryKind.Other);
            return WithCall(client, work.MaxBy(call => call.Need.Level)!.Need, phase) with
            {
                Callers = areCallersKnown ? ClientCallers.Known : ClientCallers.Any,
                Weakness = work.TrueForAll(call => call.Need.EndsProcess) ? UnhandledException : null,
            };
        }

        if (calls.FindAll(call => call.Need.IsLibraryUse) is [_, ..] libraryUses)
        {
            return libraryUses.Find(use => use.Need.Level == DependencyStrength.Unknown) is { } possible
                ? WithCall(client, possible.Need, UsagePhases.Request)
                : MarkAsOptional(client);
        }

        if (calls.MaxBy(call => ToEdgeStrength(call.Need.Level)) is { Need: var strongest })
        {
            // A program without routes and jobs does its work in its startup code.
            if (Array.TrueForAll(_entries, entry => entry.Kind == EntryKind.Startup))
            {
                return WithCall(client, strongest, client.Phase);
            }

            if (isExplicit || client.Callers == ClientCallers.Known)
            {
                return WithCall(client, strongest, UsagePhases.Startup);
            }
        }

        return ResolveUnreached(client, isExplicit);
    }

    /// <summary>Returns a client that no route or job is known to call. A library may call it, as it does a session store.</summary>
    private CodeDependency ResolveUnreached(CodeDependency client, bool isExplicit)
    {
        if (client.Callers == ClientCallers.None)
        {
            return MarkAsOptional(client);
        }

        if (isExplicit && client.Callers == ClientCallers.Known)
        {
            // No route needs it, unless an unresolved call of that route reaches it.
            client = client with { Callers = ClientCallers.Unresolved };
            return _entries.SelectMany(entry => entry.GetUnresolvedWork()).FirstOrDefault() is { } unresolved
                ? client with
                {
                    Unknowns = [unresolved with { What = UnknownFact.StrengthSubject }],
                }
                : MarkAsOptional(client);
        }

        // The routes call its product through other clients, and no setting belongs to this one.
        var isUnusedCode = !isExplicit && client.Address.Key is null && _calledTechnologies.Contains(client.Technology);
        return isUnusedCode ? client with { Strength = DependencyStrength.Soft } : client;
    }
}
