using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Ranking;

/// <summary>Assigns the open findings about clients to their servers, and those about state to their programs.</summary>
internal sealed class WeaknessIndex
{
    private static readonly string[] ClientRuleIds =
    [
        RuleIds.HardCodedEndpoint,
        RuleIds.FixedIpAddress,
        RuleIds.DatabaseWithoutFailover,
        RuleIds.ConflictingFailoverSettings,
        RuleIds.DatabaseWithoutRetry,
        RuleIds.SingleMongoServer,
        RuleIds.RedisBlocksStartup,
        RuleIds.SingleEndpoint,
        RuleIds.DisabledConnectionRecovery,
        RuleIds.UnhandledCacheFailure,
        RuleIds.UnprotectedClient,
        RuleIds.CallWithoutTimeout,
    ];

    private readonly PrimaryFunction _function;
    private readonly ILookup<SourcePosition, string> _serversByLine;
    private readonly ILookup<string, string> _serversByClientId;
    private readonly CriticalStateFinder _code;
    private readonly ILookup<string, Component> _programsByProjectId;
    private readonly ILookup<string?, Finding> _findingsByKey;

    public WeaknessIndex(Assessment assessment, PrimaryFunction function)
    {
        var target = function.Target;
        var findings = assessment
            .UnacceptedFindings.Where(f => f is { Level: >= FindingLevel.Warning, IsAboutFailure: false })
            .Where(f => (f.TargetId ?? target.Id) == target.Id);
        _function = function;
        _serversByLine = IndexServersByLine();
        _serversByClientId = IndexServersByClientId();
        _code = new(assessment.System.Projects);
        _programsByProjectId = target
            .Components.SelectMany(_code.GetProjects, (program, project) => (project.Id, Program: program))
            .ToLookup(pair => pair.Id, pair => pair.Program);
        var keys = findings
            .OrderByDescending(f => (f.Level, f.CallPath?.EntryCount))
            .Select(f => (Finding: f, Key: FindKey(f)))
            .ToList();

        // A DbContext has a finding for each of its providers and registrations, but not all of them lead to a server.
        var keysByContext = keys.Where(pair => pair is { Key: not null, Finding.RuleId: RuleIds.DatabaseWithoutRetry })
            .ToLookup(pair => (pair.Finding.RuleId, pair.Finding.NodeId), pair => pair.Key);
        _findingsByKey = keys.ToLookup(
            pair => pair.Key ?? keysByContext[(pair.Finding.RuleId, pair.Finding.NodeId)].FirstOrDefault(),
            pair => pair.Finding
        );
    }

    /// <summary>The keys of <see cref="PrimaryFunction.Uses"/> that have findings.</summary>
    public IEnumerable<string> Keys => _function.Uses.Keys.Where(_findingsByKey.Contains);

    /// <summary>Gets the findings of a component or an unresolved address, first those that fail the most routes.</summary>
    public IEnumerable<Finding> this[string key] => _findingsByKey[key];

    public static bool IsAboutClient(string ruleId) => ClientRuleIds.Contains(ruleId);

    /// <summary>Returns true for a finding about data that one instance of a program keeps to itself.</summary>
    public static bool IsAboutState(Finding finding) =>
        finding.RuleId is RuleIds.StateBlocksScaleOut or RuleIds.LocalDatabaseFile
        || (RuleIds.IsStateRule(finding.RuleId) && finding.RuleId is not (RuleIds.JobWithoutLeader or RuleIds.UnlockedMigration));

    private static IEnumerable<SourcePosition> GetCodeLines(IEnumerable<Evidence> evidence) =>
        evidence.Where(item => item.Layer == EvidenceLayer.Code).Select(item => item.At with { Column = 1 });

    private static string GetProjectId(Finding finding) => finding.Properties.ProjectId ?? "";

    private ILookup<SourcePosition, string> IndexServersByLine()
    {
        var linked =
            from call in _function.Target.Dependencies
            from line in GetCodeLines(call.Evidence)
            from id in call.Targets
            select (Line: line, Key: _function.Services.GetOwnerId(id));
        var unlinked =
            from endpoint in _function.Target.Unlinked
            from line in GetCodeLines(endpoint.Evidence)
            select (Line: line, Key: _function.GetKey(endpoint));
        return linked.Concat(unlinked).Distinct().ToLookup(call => call.Line, call => call.Key);
    }

    private ILookup<string, string> IndexServersByClientId()
    {
        var linked =
            from call in _function.Target.Dependencies
            from clientId in call.CodeDependencyIds
            from id in call.Targets
            select (ClientId: clientId, Key: _function.Services.GetOwnerId(id));
        var unlinked =
            from endpoint in _function.Target.Unlinked
            from clientId in endpoint.CodeDependencyIds ?? []
            select (ClientId: clientId, Key: _function.GetKey(endpoint));
        return linked.Concat(unlinked).Distinct().ToLookup(call => call.ClientId, call => call.Key);
    }

    private string? FindKey(Finding finding) =>
        finding switch
        {
            { RuleId: RuleIds.MissingTimeout, Witness: [_, .., var server] } => _function.Services.GetOwnerId(server),
            { RuleId: RuleIds.SlowRecovery, Witness: [var server, _, ..] } => _function.Services.GetOwnerId(server),
            { RuleId: RuleIds.SingleCloudZone or RuleIds.StateBlocksScaleOut or RuleIds.UnreplicatedStore } => finding.NodeId,
            _ when IsAboutClient(finding.RuleId) => FindServer(finding),
            _ when IsAboutState(finding) => FindProgram(finding),
            _ => null,
        };

    /// <summary>Returns the server of a client. Of several, it is the one that the most routes require.</summary>
    private string? FindServer(Finding finding)
    {
        if (_function.Uses.ContainsKey(finding.NodeId))
        {
            return finding.NodeId;
        }

        var projectId = GetProjectId(finding);
        var clients = _programsByProjectId[projectId]
            .SelectMany(_code.GetProjects)
            .DistinctBy(p => p.Id)
            .SelectMany(p => p.Dependencies)
            .ToList();
        var clientIds = CodeWitnesses.FindClientIds(clients, projectId, finding.Chain.FirstOrDefault()?.At, finding.Properties);
        var servers = clientIds.SelectMany(id => _serversByClientId[id]).ToList();
        if (servers.Count == 0 && finding.Properties.ClientName is null)
        {
            // A finding about a call or an address names no client.
            servers.AddRange(GetCodeLines(finding.Chain.Take(1)).SelectMany(line => _serversByLine[line]));
        }

        return servers
            .Where(_function.Uses.ContainsKey)
            .MaxBy(key => _function.Uses[key].Count(use => use.Value == DependencyKind.Required));
    }

    /// <summary>Returns null for a library of several programs, because not all of them may run its code.</summary>
    private string? FindProgram(Finding finding)
    {
        var programs = _programsByProjectId[GetProjectId(finding)];
        return programs.Select(program => program.Id).Distinct().ToList() is [var only] ? only : null;
    }
}
