using Spof.Text;

namespace Spof.Linking;

/// <summary>Represents a program that runs in one container of one deployment target.</summary>
/// <param name="Graph">The graph of the target.</param>
/// <param name="Workload">The workload that runs the program.</param>
/// <param name="Projects">The program's project, followed by all projects that it references.</param>
/// <param name="Configuration">The effective configuration in the container.</param>
internal sealed record RunningProgram(
    TargetGraph Graph,
    WorkloadDeclaration Workload,
    IReadOnlyList<CodeProject> Projects,
    EffectiveConfiguration Configuration
);

/// <summary>
/// Re-evaluates the findings of code rules with facts from the analyzed deployments: connection strings, active configuration
/// branches and instance counts.
/// </summary>
internal static class DeploymentFindingRefiner
{
    /// <summary>Returns the refined findings. Findings in code that no analyzed deployment runs are unchanged.</summary>
    public static IEnumerable<CodeFinding> RefineFindings(
        CodeModel code,
        IEnumerable<RunningProgram> running,
        IEnumerable<DeploymentTarget> targets
    )
    {
        // Skip a development deployment that is analyzed only because the production one could not be read. Its settings do
        // not apply to production.
        var analyzedTargetIds = targets
            .Where(t => t is { Role: TargetRole.Analyzed, StandsInFor: null })
            .Select(t => t.Id)
            .ToHashSet(StringComparer.Ordinal);
        var programsByProjectId = running
            .Where(r => analyzedTargetIds.Contains(r.Graph.Declaration.Id))
            .SelectMany(r => r.Projects, (r, p) => (p.Id, Run: r))
            .ToLookup(r => r.Id, r => r.Run, StringComparer.Ordinal);
        var deferredFindings = code
            .OpenFindings.Where(deferred => programsByProjectId.Contains(deferred.Finding.ProjectId))
            .ToLookup(deferred => GetFindingKey(deferred.Finding));
        var reportedFindings = code.Findings.ToLookup(GetFindingKey);
        var refined = deferredFindings
            .SelectMany(group => group)
            .SelectMany(deferred =>
                programsByProjectId[deferred.Finding.ProjectId]
                    .Select(program =>
                        RefineFinding(deferred, reportedFindings[GetFindingKey(deferred.Finding)].FirstOrDefault(), program)
                    )
            )
            .OfType<CodeFinding>();
        var findingsFromCodeAlone = code
            .Findings.Where(f =>
                !deferredFindings.Contains(GetFindingKey(f)) && !IsReplicatedQueue(f, programsByProjectId[f.ProjectId])
            )
            .Select(f => MarkIfNoHealthProbes(f, programsByProjectId[f.ProjectId]));

        // A finding is refined once for each deployed program. Keep only its worst result.
        var worstRefinedFindings = refined
            .OrderByDescending(f => f.IsReplicated)
            .ThenByDescending(f => f.Level)
            .DistinctBy(GetFindingKey);
        return findingsFromCodeAlone.Concat(worstRefinedFindings);
    }

    /// <summary>Returns the target with the <see cref="Component.ScaleOutBlockers"/> of its programs.</summary>
    public static DeploymentTarget AddScaleOutBlockers(
        DeploymentTarget target,
        CodeModel code,
        IEnumerable<RunningProgram> running
    )
    {
        var deferredFindings = code
            .OpenFindings.Where(o => o is { WithSeveralInstances: not null, Finding.Stated: null })
            .ToLookup(o => o.Finding.ProjectId, StringComparer.Ordinal);
        if (deferredFindings.Count == 0)
        {
            return target;
        }

        var reported = code.Findings.ToLookup(GetFindingKey);
        var blockers =
            from run in running
            where run.Graph.Declaration.Id == target.Id
            from finding in run.Projects.SelectMany(p => deferredFindings[p.Id])
            where BlocksScaleOut(finding, run)
            select (run.Graph.FindComponent(run.Workload.Id)!.Id, Blocker: DescribeBlocker(finding.Finding, run));
        var blockersById = blockers
            .DistinctBy(b => (b.Id, b.Blocker.Name))
            .ToLookup(b => b.Id, b => b.Blocker, StringComparer.Ordinal);
        return target with { Components = [.. target.Components.Select(AddBlockers)] };

        bool BlocksScaleOut(DeferredFinding finding, RunningProgram run)
        {
            var reportedFinding = reported[GetFindingKey(finding.Finding)].FirstOrDefault();
            return RefineFinding(finding, reportedFinding, run, minInstances: 2) is { IsReplicated: true };
        }

        Component AddBlockers(Component component) =>
            blockersById.Contains(component.Id)
                ? component with
                {
                    ScaleOutBlockers = [.. blockersById[component.Id]],
                }
                : component;
    }

    private static ScaleOutBlocker DescribeBlocker(CodeFinding finding, RunningProgram program)
    {
        var type = NodeNameResolver.GetLastSegment(finding.NodeId);
        ScaleOutBlocker blocker = finding.RuleId switch
        {
            RuleIds.LocalDatabaseFile => new("the database file"),
            RuleIds.InMemorySession => new("the in-memory cache"),
            RuleIds.LocalDataProtectionKeys => new("the Data Protection keys"),
            RuleIds.MissingBackplane => new("the SignalR messages"),
            RuleIds.InMemoryJobStore => new("the job schedule"),
            RuleIds.JobWithoutLeader => new(type, IsTimer: true),
            RuleIds.LocalFileStorage => new("the local files"),
            _ => new(program.Projects.SelectMany(p => p.State).FirstOrDefault(s => s.Id == finding.NodeId)?.Name ?? type),
        };
        return blocker with { At = finding.Evidence.FirstOrDefault()?.At, RuleId = finding.RuleId };
    }

    /// <summary>Returns true for a queue without an explicit type if every RabbitMQ broker replicates it.</summary>
    private static bool IsReplicatedQueue(CodeFinding finding, IEnumerable<RunningProgram> programs)
    {
        if (finding.RuleId != RuleIds.NonDurableQueue || finding.Properties.ContainsKey("queueType"))
        {
            return false;
        }

        var brokers = programs
            .SelectMany(program =>
                program.Graph.Declaration.Workloads.Where(w =>
                    program.Graph.FindComponent(w.Id)?.Technology == Spof.Libraries.Server.RabbitMq.Product
                )
            )
            .ToList();
        return brokers.Count > 0 && brokers.TrueForAll(IsReplicatedBy);

        bool IsReplicatedBy(WorkloadDeclaration broker)
        {
            // A declaration for this queue takes precedence over the default for all queues.
            var destination = broker
                .Replication?.Destinations.Where(d => d.Name is null || d.Name == finding.Properties["destination"])
                .MinBy(d => d.Name is null);
            return destination?.ReplicationFactor > 1;
        }
    }

    private static CodeFinding MarkIfNoHealthProbes(CodeFinding finding, IEnumerable<RunningProgram> programs) =>
        finding with
        {
            HasNoHttpProbe =
                programs.Any()
                && programs.All(program =>
                    program.Graph.Declaration.Kind.DeclaresAllProbes && program.Workload.Containers.All(c => c.Probes.IsEmpty)
                ),
        };

    private static (string RuleId, SourcePosition? At, string NodeId) GetFindingKey(CodeFinding finding) =>
        (finding.RuleId, finding.Evidence.FirstOrDefault()?.At, finding.NodeId);

    /// <summary>Returns the finding that applies to one deployment of the code, or null if none does.</summary>
    /// <param name="deferred">The finding whose result depends on the deployment.</param>
    /// <param name="reportedFinding">The finding that the rule reported from the code alone, or null.</param>
    /// <param name="program">The deployed program.</param>
    /// <param name="minInstances">The number of instances to assume when fewer are deployed.</param>
    private static CodeFinding? RefineFinding(
        DeferredFinding deferred,
        CodeFinding? reportedFinding,
        RunningProgram program,
        int minInstances = 0
    )
    {
        if (AreKeysSharedByPlatform(deferred.Finding, program))
        {
            return null;
        }

        var isActive = EvaluateConditionChain(deferred.When, program);
        if (isActive != true)
        {
            return isActive is null ? reportedFinding : null;
        }

        var path = deferred.SharedPath;
        if (
            deferred.Connection is { } connection
            && program.Configuration.FindAddressSetting(program.Configuration.SelectConfiguredAddress(connection.Address))
                is { } setting
            && IsSettingUnseenByRule(deferred.Finding, setting, program)
        )
        {
            // The connection string is not in the scanned files, so keep the result from the code alone.
            if (setting.RawConnectionString is not { } text)
            {
                return reportedFinding;
            }

            reportedFinding = AnalyzeConnectionString(deferred, connection, text, setting);
            path = path is null ? null : ConnectionKeywords.Parse(text)?.GetFirstValue("datasource", "filename") ?? path;
        }

        if (reportedFinding is not null)
        {
            reportedFinding = reportedFinding with { Mitigation = FindMitigation(reportedFinding, path, program) };
        }

        if (deferred.WithSeveralInstances is not { } consequence)
        {
            return reportedFinding;
        }

        var finding = deferred.Connection is null ? deferred.Finding : reportedFinding;
        if (finding is null || program.Graph.FindComponent(program.Workload.Id) is not { } component)
        {
            return reportedFinding;
        }

        var peers = GetPeerComponents(component, program, finding);
        var instances = Math.Max(minInstances, peers.Sum(c => (long)(c.Instances.Min ?? 0)));
        if (instances <= 1 || (path is not null && CanShareVolume(path, peers, program)))
        {
            return reportedFinding;
        }

        return finding with
        {
            IsReplicated = true,
            Message = DiagnosticMessageFormatter.ReplaceConsequence(
                finding.Message,
                $"'{component.Name}' runs {instances} replicas: {consequence}."
            ),
            Evidence = finding.Evidence.Add(component.Evidence[0]),
        };
    }

    private static bool AreKeysSharedByPlatform(CodeFinding finding, RunningProgram program) =>
        finding.Properties.ContainsKey("defaultKeys") && program.Workload.Cloud is { SharesDataProtectionKeys: true };

    /// <summary>Returns the reason why the deployment removes the risk of a finding, or null.</summary>
    private static string? FindMitigation(CodeFinding finding, string? path, RunningProgram program)
    {
        if (path is null)
        {
            var isSingleHub =
                finding.RuleId == RuleIds.MissingBackplane
                && program.Graph.FindComponent(program.Workload.Id)?.Instances.Max == 1;
            return isSingleHub ? "a single instance needs no backplane" : null;
        }

        var candidates = FindSharedVolumeNames(path, program.Workload).ToList();
        var isRooted = path.StartsWith('/') || path.StartsWith('~');
        var volume = program
            .Workload.Volumes.Where(v => candidates.Contains(v.Name))
            .FirstOrDefault(v => v.MountPath is { } mount && (isRooted || EndsWithFolderOf(mount, path)));
        return volume is null ? null : $"the files are on the persistent volume at {volume.MountPath}";
    }

    /// <summary>
    /// Returns true if a mount path ends with the leading folders of a relative path, as <c>/app/data</c> does for
    /// <c>data/shop.db</c>.
    /// </summary>
    private static bool EndsWithFolderOf(string mount, string relativePath)
    {
        var segments = relativePath.Split('/', '\\').Where(segment => segment is not ("" or ".")).ToArray();
        return Enumerable
            .Range(1, segments.Length)
            .Any(count => mount.TrimEnd('/').EndsWith("/" + string.Join('/', segments[..count]), StringComparison.Ordinal));
    }

    /// <summary>Returns true if a volume that all peer instances share may contain the path.</summary>
    private static bool CanShareVolume(string path, Component[] peers, RunningProgram program)
    {
        var peerWorkloads = program.Graph.Declaration.Workloads.Where(w =>
            peers.Any(peer => peer.Id == program.Graph.FindComponent(w.Id)?.Id)
        );
        var commonVolumeNames = FindSharedVolumeNames(path, program.Workload);
        foreach (var peerWorkload in peerWorkloads)
        {
            commonVolumeNames = commonVolumeNames.Intersect(FindSharedVolumeNames(path, peerWorkload));
        }

        return commonVolumeNames.Any();
    }

    /// <summary>
    /// Returns the names of the volumes that all instances of a workload share and that may contain the path. <c>~</c> expands to
    /// the home folder of root or of the <c>app</c> user of the .NET images.
    /// </summary>
    private static IEnumerable<string> FindSharedVolumeNames(string path, WorkloadDeclaration workload)
    {
        string[] candidatePaths = path.StartsWith('~') ? ["/root" + path[1..], "/home/app" + path[1..]] : [path];
        return workload
            .Volumes.Where(v => v is { Kind: VolumeKind.Claim or VolumeKind.Host, MountPath: not "" })
            .Where(v => !v.IsPerInstance || (v.Kind == VolumeKind.Host && workload.Placement.Host is not null))
            .Where(v => v.MountPath is not { } mount || candidatePaths.Any(p => MayContain(mount, p)))
            .Select(v => v.Name);

        static bool MayContain(string mount, string candidate) =>
            !candidate.StartsWith('/') || $"{candidate}/".StartsWith(mount.TrimEnd('/') + "/", StringComparison.Ordinal);
    }

    /// <summary>
    /// Returns the component and those that run the same program behind the same proxy or name. For timers (SPOF4009), which
    /// run without a request, identically configured workloads are included too.
    /// </summary>
    private static Component[] GetPeerComponents(Component component, RunningProgram program, CodeFinding finding)
    {
        var alternativeIds = program.Graph.Dependencies.Where(d => d.Targets.Contains(component.Id)).SelectMany(d => d.Targets);
        var identicalWorkloadIds = program
            .Graph.Declaration.Workloads.Where(w =>
                finding.RuleId == RuleIds.JobWithoutLeader && AreIdenticallyConfigured(w, program.Workload)
            )
            .Select(w => w.Id);
        var candidates = alternativeIds
            .Concat(identicalWorkloadIds)
            .Append(component.Id)
            .Select(program.Graph.FindComponent)
            .OfType<Component>();
        return [.. candidates.Where(c => c.Projects.SequenceEqual(component.Projects)).DistinctBy(c => c.Id)];
    }

    /// <summary>
    /// Returns true if two workloads have the same arguments and variables. Any difference or unknown value may indicate a
    /// different role or tenant.
    /// </summary>
    private static bool AreIdenticallyConfigured(WorkloadDeclaration one, WorkloadDeclaration other)
    {
        if (one.Scope != other.Scope || !one.Unknowns.IsEmpty || !other.Unknowns.IsEmpty)
        {
            return false;
        }

        return one.Containers.Length == other.Containers.Length
            && one.Containers.Zip(other.Containers).All(pair => AreIdenticallyConfigured(pair.First, pair.Second));
    }

    private static bool AreIdenticallyConfigured(ContainerDeclaration one, ContainerDeclaration other)
    {
        if (!one.Arguments.SequenceEqual(other.Arguments) || one.Environment.Any(v => v.UnknownReason is not null))
        {
            return false;
        }

        var variables = one.Environment.Select(ToKeyValuePair).ToHashSet();
        return variables.SetEquals(other.Environment.Select(ToKeyValuePair));
    }

    private static (string Key, string Value) ToKeyValuePair(Setting variable) =>
        (variable.Key, variable.RawConnectionString ?? variable.Display);

    /// <summary>
    /// Returns true if the code rule could not see the value of a setting when it analyzed the project. That is the case if the
    /// deployment supplies the value. It is also the case for a finding in a library, if the program that references the library
    /// configures a host other than localhost or a placeholder.
    /// </summary>
    private static bool IsSettingUnseenByRule(CodeFinding finding, Setting setting, RunningProgram program) =>
        program.Configuration.IsSetByDeployment(setting)
        || (
            finding.ProjectId != program.Projects[0].Id
            && setting.Endpoints.Any(e => !SingleHostChecks.IsLocalOrPlaceholder(e.Host))
        );

    /// <summary>
    /// Evaluates all terms of a condition. Returns null if the result is unknown. An empty setting is usually a placeholder for
    /// a value that is supplied later, so it is trusted to stay empty only if all variables of the container could be read.
    /// </summary>
    private static bool? EvaluateConditionChain(SettingCondition? condition, RunningProgram program) =>
        condition is null ? true : EvaluateSingleCondition(condition, program) & EvaluateConditionChain(condition.And, program);

    private static bool? EvaluateSingleCondition(SettingCondition condition, RunningProgram program)
    {
        var staysEmpty =
            program.Configuration.Find(condition.Key) is { NonSecretValue.Length: 0, UnknownReason: null }
            && program.Workload.Unknowns.IsEmpty;
        return staysEmpty && condition.Values.Contains("") == condition.IsOneOf
            ? true
            : ConfiguredPrograms.EvaluateCondition(condition, program.Configuration);
    }

    private static CodeFinding? AnalyzeConnectionString(
        DeferredFinding deferred,
        DeferredConnection connection,
        string connectionString,
        Setting setting
    )
    {
        var finding = deferred.Finding;
        var use = new ConnectionUse(
            Enum.Parse<ConnectionDriver>(connection.Driver),
            connection.Name,
            connection.Address.Key,
            connection.Options,
            connection.ExemptHosts
        );
        if (use.Analyze(finding.RuleId, connectionString, setting.Key) is not { } result)
        {
            return null;
        }

        var defaultSeverity = result.IsWarning ? FindingLevel.Warning : FindingLevel.Note;
        var severity = finding.Properties.ContainsKey(CodeFinding.ConfiguredSeverityProperty) ? finding.Level : defaultSeverity;
        var nodeId = result.Host is null ? finding.NodeId : "host:" + result.Host;
        return finding with
        {
            Level = severity,
            Message = DiagnosticMessageFormatter.Format(connection.MessageFormat, result.Arguments),
            Fix = result.Fix,
            NodeId = nodeId,
            Evidence = [.. setting.Evidence.Reverse(), .. finding.Evidence.Where(e => e.Layer == EvidenceLayer.Code)],
            Properties = result.Host is null ? finding.Properties : finding.Properties.SetItem("host", result.Host),
        };
    }
}
