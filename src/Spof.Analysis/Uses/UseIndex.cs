using Spof.Libraries;

namespace Spof.Analysis.Uses;

/// <summary>Tells how the programs that run in production use each client, each state and each line of setup code.</summary>
internal sealed class UseIndex
{
    private readonly ProjectReferenceGraph _references;
    private readonly ILookup<string, CodeProject> _projectsById;
    private readonly ILookup<string, CodeProject> _programsByProjectId;
    private readonly HashSet<string> _pathsOverLimit;

    public UseIndex(SystemModel system)
    {
        _references = new(system.Projects);
        _projectsById = system.Projects.ToLookup(project => project.Id);
        _pathsOverLimit = [.. system.Gaps.Where(gap => gap.IsOverLimit).Select(gap => gap.At.Path)];
        _programsByProjectId = system
            .AnalyzedTargets.SelectMany(target => target.Programs)
            .Concat(system.UnjoinedPrograms.Select(program => program.From).Distinct().SelectMany(id => _projectsById[id]))
            .SelectMany(_references.GetProjectAndReferences, (program, project) => (project.Id, Program: program))
            .ToLookup(pair => pair.Id, pair => pair.Program, StringComparer.Ordinal);
    }

    /// <summary>Returns false if no analyzed program references a project, so that nothing is known about its callers.</summary>
    public bool IsInProgram(string projectId) => _programsByProjectId.Contains(projectId);

    /// <summary>Returns the programs that contain the code of a finding.</summary>
    public IEnumerable<CodeProject> GetPrograms(CodeFinding finding) => _programsByProjectId[finding.ProjectId];

    /// <summary>Returns whether production makes the use that the rule of a finding requires; null if it requires none.</summary>
    public FindingUse? Find(CodeFinding finding)
    {
        switch (finding.Rule.Use)
        {
            case RequiredUse.Execution or RequiredUse.Startup:
                return FindExecution(finding);
            case RequiredUse.Call or RequiredUse.FailingCall when finding.ClientId is not null:
                var clients = FindClients(finding);
                var use =
                    finding.Rule.Use == RequiredUse.Call && clients.Exists(client => client.Calls.Count > 0)
                        ? new(CodeUsage.Required, "the program calls it")
                        : FindingUse.FromCalls(finding, clients, HasUnknownEntries);
                return use with { Clients = clients };
            default:
                return null;
        }
    }

    /// <summary>Returns the client of a finding in each program that contains it.</summary>
    public List<ClientUse> FindClients(CodeFinding finding) =>
        [
            .. _programsByProjectId[finding.ProjectId]
                .Where(program => !IsSetupOfOtherProgram(finding, program))
                .Select(program => FindClient(finding, program)),
        ];

    /// <summary>Returns true if the user states that no program makes the use of a client that its finding requires.</summary>
    public bool IsDenied(CodeFinding finding)
    {
        var clients = finding.Rule.Subject == RuleSubject.Client ? FindClients(finding) : [];
        return clients.Exists(client => client.IsDenied) && !clients.SelectMany(client => client.Calls).Any(IsRequiredUse);

        bool IsRequiredUse(EntryCall call) =>
            finding.Rule.Use switch
            {
                RequiredUse.Startup => !call.IsAfterStartup && call.Need.Level != DependencyStrength.Soft,
                RequiredUse.FailingCall => call.Need.Level != DependencyStrength.Soft,
                _ => true,
            };
    }

    /// <summary>
    /// Returns whether a program runs the code of a finding in one of its libraries. Several programs often reference a library
    /// whose setup only one of them calls. If no call graph contains the code, each program is assumed to run it.
    /// </summary>
    public Reachability GetReachability(CodeFinding finding, string programId)
    {
        var results = (
            from program in _programsByProjectId[finding.ProjectId]
            from statement in GetStatements(finding)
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

    /// <summary>Returns the state of a project as the programs use it, or null if none is known to run its code.</summary>
    public StateHolder? FindState(string projectId, StateHolder state)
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

    /// <summary>Returns the missing packages of the programs that contain a finding. They may protect its client.</summary>
    public string[] FindMissingPackages(CodeFinding finding) =>
        [
            .. _programsByProjectId[finding.ProjectId]
                .SelectMany(_references.GetProjectAndReferences)
                .SelectMany(project => project.Load.PackagesMissing)
                .Distinct(),
        ];

    private static IEnumerable<SourcePosition> GetStatements(CodeFinding finding) =>
        GetStatements(finding.Evidence, finding.Rule is { IsAboutInstances: true, Use: RequiredUse.Execution });

    /// <summary>Returns the write and the read that follow the declaration of state, or else the first position.</summary>
    private static IEnumerable<SourcePosition> GetStatements(IEnumerable<Evidence> evidence, bool isState)
    {
        var positions = evidence.Where(item => item.Layer == EvidenceLayer.Code).Select(item => item.At).ToList();
        return isState && positions is [_, .. { Count: > 0 } accesses] ? accesses : positions.Take(1);
    }

    /// <summary>A finding about an address or a setting names no client, so its address or its kind of server selects one.</summary>
    private static bool IsSubject(CodeFinding finding, CodeDependency dependency) =>
        (finding.ClientId, finding.Properties) switch
        {
            ({ } id, _) => dependency.ClientIds.Contains(id),
            (_, { ConfigurationKey: { } key }) => dependency.Address.Key == key,
            (_, { Host: { } host }) => dependency.Address.Endpoints.Any(endpoint => endpoint.Host == host),
            (_, var properties) => Enum.TryParse<ServerKind>(properties.DependencyKind, ignoreCase: true, out var kind)
                && Server.FindByName(dependency.Technology)?.Kind == kind,
        };

    private ClientUse FindClient(CodeFinding finding, CodeProject program)
    {
        // A deployment leaves out the dependencies that its settings turn off.
        var all = _references
            .GetProjectAndReferences(program)
            .Concat(_projectsById[program.Id])
            .SelectMany(project => project.Dependencies)
            .DistinctBy(dependency => dependency.Id)
            .ToList();
        var own = all.FindAll(dependency => IsSubject(finding, dependency));
        var ids = own.Select(dependency => dependency.Id).ToHashSet();
        var calls =
            from entry in program.Entries
            from need in entry.Needs
            where ids.Contains(need.Dependency)
            select new EntryCall(entry, need);
        var isDead = program.SupersededDependencies.Contains(
            NodeId.FormatCode(new NodeId(finding.ProjectId).Path, finding.Properties.ClientName)
        );
        return new(program with { Dependencies = [.. all] }, own, [.. calls], IsKnown: own.Count > 0 || isDead);
    }

    /// <summary>A program can reference another one for its types, and register the same client itself.</summary>
    private bool IsSetupOfOtherProgram(CodeFinding finding, CodeProject program) =>
        program.Id != finding.ProjectId
        && _projectsById[finding.ProjectId].Any(project => project.Kind != ProjectKind.Library)
        && _projectsById[program.Id].SelectMany(project => project.Dependencies).Any(dependency => IsSubject(finding, dependency))
        && !GetStatements(finding).Any(statement => program.ReachedCode.GetReachability(statement) == Reachability.Reached);

    private bool IsTurnedOff(string? route, CodeProject program) =>
        _projectsById[program.Id].SelectMany(project => project.Entries).Any(entry => entry.Name == route && !entry.When.IsEmpty)
        && !program.Entries.Any(entry => entry.Name == route);

    private bool HasUnknownEntries(CodeProject program) =>
        _pathsOverLimit.Contains(program.Path)
        || program.Entries.All(entry => entry.Kind is EntryKind.Startup or EntryKind.Health);

    /// <summary>Decides whether a program runs a setup call, or the write and the read of state.</summary>
    private FindingUse FindExecution(CodeFinding finding)
    {
        var results = _programsByProjectId[finding.ProjectId]
            .Select(program => GetStatements(finding).Select(program.ReachedCode.GetReachability).Distinct().ToList())
            .ToList();
        if (results.Exists(result => result is [Reachability.Reached]))
        {
            return new(CodeUsage.Required, "the program runs this code");
        }

        if (results.Count > 0 && results.TrueForAll(result => result is [Reachability.Unreached]))
        {
            return new(CodeUsage.Unreached, "no program runs this code with the analyzed settings");
        }

        // These rules search for their entry point themselves: the route or job that writes state, or the loop that fails.
        var basis = finding.Rule.Subject switch
        {
            RuleSubject.Memory when results.Count > 0 => PremiseBasis.Read,
            RuleSubject.Outcome => PremiseBasis.Guessed,
            _ => PremiseBasis.Unknown,
        };
        return new(CodeUsage.Required, "the call graph does not contain all of this code, but a library may call it", basis)
        {
            IsPresumed = true,
        };
    }
}
