using Spof.Analysis.Ranking;
using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>Specifies how the programs use the client or the code of a finding.</summary>
internal enum CodeUsage
{
    /// <summary>A route, consumer or job requires the client, or the program runs the code.</summary>
    Required,

    /// <summary>Only startup code, health checks or work that is repeated require the client.</summary>
    Limited,

    /// <summary>No call of the client can fail its caller.</summary>
    Handled,

    /// <summary>No entry point calls the client or runs the code.</summary>
    Unreached,
}

/// <summary>What the call graphs show about a code finding, with the reason as a clause.</summary>
internal sealed record CodeWitness(CodeUsage Usage, string Reason, PremiseBasis Basis = PremiseBasis.Read)
{
    /// <summary>The path that confirms a finding about a failing call; otherwise null.</summary>
    public FailingCallPath? CallPath { get; init; }

    /// <summary>For each program, the number of entry points that may require the client, and the number of all.</summary>
    public ImmutableArray<(int Requiring, int Total)> EntryCounts { get; init; } = [];

    /// <summary>The missing packages of the programs. They may protect the client.</summary>
    public ImmutableArray<string> UnreadPackages { get; init; } = [];

    public bool IsRefuted => Usage != CodeUsage.Required;

    /// <summary>Returns the value of the finding's <c>callGraph</c> property.</summary>
    public string Describe() =>
        this switch
        {
            { IsRefuted: true } => Usage.ToString().ToLowerInvariant(),
            { Basis: PremiseBasis.Read } => "confirmed",
            _ => "unconfirmed",
        };
}

/// <summary>Confirms or refutes code findings with the call graphs of the programs that run in production.</summary>
internal sealed class CodeWitnesses
{
    /// <summary>The rules whose findings matter if their code runs at all.</summary>
    private static readonly string[] SetupAndStateRuleIds =
    [
        RuleIds.CriticalState,
        RuleIds.InMemoryQueue,
        RuleIds.InMemorySession,
        RuleIds.LocalDataProtectionKeys,
        RuleIds.MissingBackplane,
        RuleIds.InMemoryJobStore,
        RuleIds.DevelopmentCluster,
        RuleIds.InMemorySaga,
        RuleIds.InMemoryLibraryState,
        RuleIds.JobWithoutLeader,
        RuleIds.UnlockedMigration,
        RuleIds.LocalFileStorage,
        RuleIds.RedisBlocksStartup,
        RuleIds.WorkerStopsHost,
    ];

    private readonly ProjectReferenceGraph _references;
    private readonly ILookup<string, CodeProject> _programsByProjectId;
    private readonly HashSet<string> _pathsOverLimit;
    private readonly HashSet<(string ProgramId, string Name)> _conditionalEntries;

    public CodeWitnesses(SystemModel system)
    {
        _references = new(system.Projects);
        _pathsOverLimit = [.. system.Gaps.Where(gap => gap.IsOverLimit).Select(gap => gap.At.Path)];
        _conditionalEntries =
        [
            .. from project in system.Projects
            from entry in project.Entries
            where !entry.When.IsEmpty
            select (project.Id, entry.Name),
        ];
        var unjoined = system.Projects.IntersectBy(system.UnjoinedPrograms.Select(program => program.From), project =>
            project.Id
        );
        _programsByProjectId = system
            .AnalyzedTargets.SelectMany(target => target.Programs)
            .Concat(unjoined)
            .SelectMany(_references.GetProjectAndReferences, (program, project) => (project.Id, Program: program))
            .ToLookup(pair => pair.Id, pair => pair.Program, StringComparer.Ordinal);
    }

    /// <summary>Removes the state that no call graph confirms, and the findings about clients that a library registers for other programs.</summary>
    public static SystemModel RemoveUnusedCode(SystemModel system)
    {
        var witnesses = new CodeWitnesses(system);
        return system with
        {
            Projects = [.. system.Projects.Select(RemoveUnusedState)],
            CodeFindings = system.CodeFindings.RemoveAll(IsUnusedLibraryClient),
        };

        CodeProject RemoveUnusedState(CodeProject project) =>
            project with
            {
                State = [.. project.State.Select(state => witnesses.Confirm(project.Id, state)).OfType<StateHolder>()],
            };

        bool IsUnusedLibraryClient(CodeFinding finding) =>
            finding.Properties.IsRegisteredByLibrary && witnesses.Find(finding)?.Usage == CodeUsage.Unreached;
    }

    /// <summary>Returns false if no analyzed program references a project, so that nothing is known about its callers.</summary>
    public bool IsInProgram(string projectId) => _programsByProjectId.Contains(projectId);

    /// <summary>
    /// Returns whether a program runs the code of a finding in one of its libraries. Several programs often reference a library
    /// whose setup only one of them calls. If no call graph contains the code, each program is assumed to run it.
    /// </summary>
    public Reachability GetReachability(CodeFinding finding, string programId)
    {
        var results = (
            from program in _programsByProjectId[finding.ProjectId]
            from statement in GetStatements(finding.Evidence, RuleIds.IsStateRule(finding.RuleId))
            select (IsOwn: program.Id == programId, Result: program.ReachedCode.GetReachability(statement))
        ).ToLookup(item => item.IsOwn, item => item.Result);
        if (
            finding.ProjectId == programId
            || results[true].Contains(Reachability.Reached)
            || !results[false].Contains(Reachability.Reached)
        )
        {
            return Reachability.Reached;
        }

        // The default keys are reported at only one of the calls that use them.
        var isExcluded = results[true].Distinct().ToList() is [Reachability.Unreached] && !finding.Properties.UsesDefaultKeys;
        return isExcluded ? Reachability.Unreached : Reachability.Unknown;
    }

    /// <summary>Returns the verdict on a finding, or null if a call graph cannot decide its rule.</summary>
    public CodeWitness? Find(CodeFinding finding) =>
        finding.RuleId switch
        {
            _ when IsAboutRetries(finding) => FindFailingCall(finding),
            var id when SetupAndStateRuleIds.Contains(id) => FindExecution(finding),
            _ when IsAboutHttpClient(finding) => FindAnyCall(finding),
            _ => null,
        };

    public static bool IsAboutRetries(CodeFinding finding) =>
        finding.RuleId is RuleIds.UnprotectedClient or RuleIds.DatabaseWithoutRetry;

    /// <summary>
    /// Returns true if the user states that no program calls the client of a finding or, for missing retries, that none requires it.
    /// </summary>
    public bool IsDependencyDenied(CodeFinding finding)
    {
        var isAboutStartup = finding.RuleId == RuleIds.RedisBlocksStartup;
        if (!isAboutStartup && !WeaknessIndex.IsAboutClient(finding.RuleId))
        {
            return false;
        }

        var usages = _programsByProjectId[finding.ProjectId].Select(program => FindUsage(finding, program)).ToList();
        return usages.Exists(usage => usage.IsDenied)
            && usages
                .SelectMany(usage => usage.Uses)
                .Where(use =>
                    !isAboutStartup || use.Entry.Kind == EntryKind.Startup || use.Need.Level == DependencyStrength.Start
                )
                .All(use => (isAboutStartup || IsAboutRetries(finding)) && use.Need.Level == DependencyStrength.Soft);
    }

    private static bool IsAboutHttpClient(CodeFinding finding) =>
        finding.Properties.ClientName is not null && finding.Properties.DependencyKind is "http" or "grpc";

    /// <summary>Returns the state as the programs use it, or null if none is known to run its code.</summary>
    private StateHolder? Confirm(string projectId, StateHolder state)
    {
        var programs = _programsByProjectId[projectId];
        var ranges = programs
            .SelectMany(program => GetStatements(state.Evidence, isState: true).Select(program.ReachedCode.FindRange))
            .Where(range => range is { IsDead: false })
            .ToList();
        if (ranges.Count > 0)
        {
            // Without its known writer, only other routes can fill the state.
            var isUnselected = state.IsAlternative && !ranges.Exists(range => range!.IsSelected);
            return state with { IsAlternative = isUnselected || programs.All(program => IsTurnedOff(state.Writer, program)) };
        }

        return !state.IsAlternative && (!programs.Any() || programs.Any(HasUnknownEntries)) ? state : null;
    }

    private bool IsTurnedOff(string? route, CodeProject program) =>
        route is not null
        && _conditionalEntries.Contains((program.Id, route))
        && !program.Entries.Any(entry => entry.Name == route);

    private bool HasUnknownEntries(CodeProject program) =>
        _pathsOverLimit.Contains(program.Path)
        || program.Entries.All(entry => entry.Kind is EntryKind.Startup or EntryKind.Health);

    /// <summary>Returns the write and the read that follow the declaration of state, or else the first position.</summary>
    private static IEnumerable<SourcePosition> GetStatements(IEnumerable<Evidence> evidence, bool isState)
    {
        var positions = evidence.Where(item => item.Layer == EvidenceLayer.Code).Select(item => item.At).ToList();
        return isState && positions is [_, .. { Count: > 0 } accesses] ? accesses : positions.Take(1);
    }

    /// <summary>Decides whether a program runs a setup call, or the write and the read of state.</summary>
    private CodeWitness FindExecution(CodeFinding finding)
    {
        var statements = GetStatements(finding.Evidence, RuleIds.IsStateRule(finding.RuleId));
        var results = _programsByProjectId[finding.ProjectId]
            .Select(program => statements.Select(program.ReachedCode.GetReachability).Distinct().ToList())
            .ToList();
        if (results.Exists(result => result is [Reachability.Reached]))
        {
            return new(CodeUsage.Required, "the program runs this code");
        }

        return results.Count > 0 && results.TrueForAll(result => result is [Reachability.Unreached])
            ? new(CodeUsage.Unreached, "no program runs this code with the analyzed settings")
            : new(
                CodeUsage.Required,
                "the call graph does not contain all of this code, but a library may call it",
                PremiseBasis.Guessed
            );
    }

    /// <summary>Decides a finding that matters even if the caller handles a failure, such as a missing timeout.</summary>
    private CodeWitness FindAnyCall(CodeFinding finding)
    {
        var usages = _programsByProjectId[finding.ProjectId].Select(program => FindUsage(finding, program)).ToList();
        return usages.Exists(usage => usage.Uses.Count > 0)
            ? new(CodeUsage.Required, "the program calls it")
            : Decide(finding, usages);
    }

    private CodeWitness FindFailingCall(CodeFinding finding)
    {
        var usages = _programsByProjectId[finding.ProjectId].Select(program => FindUsage(finding, program)).ToList();
        var packages = usages
            .SelectMany(usage => _references.GetProjectAndReferences(usage.Program))
            .SelectMany(project => project.Load.PackagesMissing);
        return Decide(finding, usages) with
        {
            EntryCounts = [.. usages.Select(CountEntries).Where(count => count.Requiring > 0)],
            UnreadPackages = [.. packages.Distinct()],
        };
    }

    private static (int Requiring, int Total) CountEntries(ClientUsage usage) =>
        (
            usage.Uses.Where(use => use.Need.Level > DependencyStrength.Soft).DistinctBy(use => use.Entry.Name).Count(),
            usage.Program.Entries.Length
        );

    /// <summary>Returns true if a failure ends a request, or work that nothing repeats.</summary>
    private static bool IsWork(ClientUse use) =>
        use.Entry is { IsRepeated: false, Kind: not (EntryKind.Startup or EntryKind.Health) };

    /// <summary>Returns the IDs of the dependencies that are the client of a finding.</summary>
    public static HashSet<string> FindClientIds(
        List<CodeDependency> dependencies,
        string projectId,
        SourcePosition? position,
        ImmutableSortedDictionary<string, string> properties
    )
    {
        var name = properties.ClientName;
        var clientId = NodeId.FormatCode(new NodeId(projectId).Path, name);
        var matches = dependencies.FindAll(dependency =>
            dependency.Evidence.Any(evidence => evidence.At == position)
            && (!properties.IsRegisteredByLibrary || dependency.Name == name)
        );

        // A client without a registration has one dependency for each address, whose ID extends that of the client.
        if (matches.Count == 0)
        {
            matches = dependencies.FindAll(dependency => dependency.Id.Split('@')[0] == clientId);
        }

        return dependencies
            .Where(dependency => matches.Exists(match => IsSameClient(match, dependency)))
            .Select(dependency => dependency.Id)
            .DefaultIfEmpty(clientId)
            .ToHashSet(StringComparer.Ordinal);
    }

    private ClientUsage FindUsage(CodeFinding finding, CodeProject program)
    {
        var dependencies = _references.GetProjectAndReferences(program).SelectMany(project => project.Dependencies).ToList();
        var ids = FindClientIds(dependencies, finding.ProjectId, finding.Evidence.FirstOrDefault()?.At, finding.Properties);
        var uses =
            from entry in program.Entries
            from need in entry.Needs
            where ids.Contains(need.Dependency)
            select new ClientUse(entry, need);
        var isKnown = ids.Overlaps(dependencies.Select(dependency => dependency.Id).Concat(program.SupersededDependencies));
        return new(program, isKnown, ids.Overlaps(program.DeniedDependencies), [.. uses]);
    }

    /// <summary>A program and its library can each have a dependency for the same client.</summary>
    private static bool IsSameClient(CodeDependency one, CodeDependency other) =>
        one.Name == other.Name && one.Evidence.FirstOrDefault()?.At == other.Evidence.FirstOrDefault()?.At;

    private CodeWitness Decide(CodeFinding finding, List<ClientUsage> usages)
    {
        var uses = usages.SelectMany(usage => usage.Uses).ToList();
        var failing = uses.FindAll(use =>
            use.Need is { Level: DependencyStrength.Hard, When: null } && (IsWork(use) || use.Need.EndsProcess)
        );
        if (
            failing.MinBy(use => (use.Entry.Name.Contains(Redaction.Mask), use.Entry.Kind, use.Need.Chain.Length))
            is var (entry, need)
        )
        {
            var count = failing.DistinctBy(use => (use.Entry.Name, use.Entry.At?.At)).Count();
            var path = new FailingCallPath(entry.Name, count, need.Chain);
            return new(CodeUsage.Required, path.Describe()) { CallPath = path };
        }

        var doubts = usages
            .Select(usage => FindDoubt(finding, usage, isCalled: uses.Count > 0))
            .DefaultIfEmpty("no analyzed program contains this code");
        if (doubts.OfType<string>().FirstOrDefault() is { } doubt)
        {
            var isLikely = uses.Count == 0 || !usages.TrueForAll(usage => IsOnlyForStartup(finding, usage));
            return new(CodeUsage.Required, doubt, isLikely ? PremiseBasis.Guessed : PremiseBasis.Unknown);
        }

        if (uses.Exists(use => use.Need.Level != DependencyStrength.Soft))
        {
            return new(CodeUsage.Limited, "only startup code, health checks or work that runs again require it");
        }

        return uses is [var first, ..]
            ? new(CodeUsage.Handled, first.Need.Reason ?? "its failure is handled")
            : new(CodeUsage.Unreached, "no route, consumer or job calls it");
    }

    /// <summary>Returns true for a database client that only startup code calls, as for migrations, while the work uses another one.</summary>
    private bool IsOnlyForStartup(CodeFinding finding, ClientUsage usage)
    {
        var databaseIds = _references
            .GetProjectAndReferences(usage.Program)
            .SelectMany(project => project.Dependencies)
            .Where(client => Libraries.Server.FindByName(client.Technology)?.Kind == Libraries.ServerKind.Database)
            .Select(client => client.Id)
            .ToHashSet();
        var work = usage.Program.Entries.Where(entry => entry.Kind is not (EntryKind.Startup or EntryKind.Health));
        return finding.RuleId == RuleIds.DatabaseWithoutRetry
            && usage.Uses.TrueForAll(use =>
                use is { Entry.Kind: EntryKind.Startup or EntryKind.Health, Need.IsLibraryUse: false }
            )
            && work.SelectMany(entry => entry.Needs).Any(need => databaseIds.Contains(need.Dependency));
    }

    /// <summary>Returns why a program may require the client although no path shows it; null if it does not.</summary>
    private string? FindDoubt(CodeFinding finding, ClientUsage usage, bool isCalled)
    {
        var program = usage.Program;
        if (usage.Uses.Find(use => use.Need.Level > DependencyStrength.Soft && IsWork(use)) is { } possible)
        {
            return possible.Need.Reason ?? "it depends on the settings of the deployment";
        }

        if (HasUnknownEntries(program))
        {
            return $"the entry points of '{program.AssemblyName}' are not all known";
        }

        if (!usage.IsClientKnown)
        {
            return "the call graph does not contain this client";
        }

        var isDatabase = finding.RuleId == RuleIds.DatabaseWithoutRetry;
        if (isDatabase && usage.Uses.TrueForAll(use => use.Entry.Kind is EntryKind.Startup or EntryKind.Health))
        {
            return "no route or job is known to call it, but a library may";
        }

        // A package can get a database from the container, or run the code of a client that the program registers but never calls.
        var mayPackageCallIt = isDatabase || (!isCalled && !finding.Properties.IsRegisteredByLibrary);
        var unresolved = program.Entries.SelectMany(entry => entry.GetUnresolvedWork());
        return unresolved.FirstOrDefault(call => mayPackageCallIt || call.What != UnknownFact.PackageCallSubject)?.Reason;
    }

    private sealed record ClientUse(ProgramEntry Entry, ProgramEntryDependency Need);

    private sealed record ClientUsage(CodeProject Program, bool IsClientKnown, bool IsDenied, List<ClientUse> Uses);
}
