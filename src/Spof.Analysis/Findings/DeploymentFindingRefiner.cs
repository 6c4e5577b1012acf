using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>
/// Re-evaluates the findings of code rules with facts from the analyzed deployments: connection strings, active configuration
/// branches and instance counts.
/// </summary>
internal static class DeploymentFindingRefiner
{
    private const string UnknownProtectionReason = "the code prevents this under a condition whose value is unknown";

    /// <summary>Returns the system with refined code findings and with the <see cref="Component.ScaleOutBlockers"/> of its programs.</summary>
    /// <param name="system">The linked system.</param>
    /// <param name="isTurnedOff">Returns true for the ID of a rule that the user has turned off.</param>
    public static SystemModel Refine(SystemModel system, Predicate<string> isTurnedOff)
    {
        if (system.ProgramDeployments.IsEmpty)
        {
            return system;
        }

        var uses = new UseIndex(system);
        return system with
        {
            Targets = [.. system.Targets.Select(target => AddScaleOutBlockers(target, system, uses, isTurnedOff))],
            CodeFindings = [.. RefineFindings(system, uses)],
            ProgramDeployments = [],
        };
    }

    /// <summary>Only findings about replicas depend on which program runs their code.</summary>
    private static Reachability GetReachability(ConfiguredFinding configured, ProgramDeployment program, UseIndex uses) =>
        configured.Deferred is { WithSeveralInstances: not null, Connection: null, Finding: var finding }
            ? uses.GetReachability(finding, program.Projects[0].Id)
            : Reachability.Reached;

    /// <summary>Returns the refined findings. Findings in code that no analyzed deployment runs are unchanged.</summary>
    private static IEnumerable<CodeFinding> RefineFindings(SystemModel system, UseIndex uses)
    {
        // Skip a development deployment that is analyzed only because the production one could not be read. Its settings do
        // not apply to production.
        var targetIds = system
            .AnalyzedTargets.Where(t => t.UnreadProductionFormat is null)
            .Select(t => t.Id)
            .ToHashSet(StringComparer.Ordinal);
        var programs = system.ProgramDeployments.Where(program => targetIds.Contains(program.Target.Id)).ToList();
        var programsByProjectId = programs
            .SelectMany(program => program.Projects, (program, project) => (project.Id, program))
            .ToLookup(pair => pair.Id, pair => pair.program, StringComparer.Ordinal);
        var deferred = (
            from program in programs
            from configured in program.Findings
            where GetReachability(configured, program, uses) == Reachability.Reached
            select (Program: program, Configured: configured, Key: GetFindingKey(configured.Deferred.Finding))
        ).ToList();
        var deferredKeys = deferred.Select(item => item.Key).ToHashSet();
        var findingsFromCodeAlone = system
            .CodeFindings.Where(f =>
                !deferredKeys.Contains(GetFindingKey(f)) && !IsReplicatedQueue(f, programsByProjectId[f.ProjectId])
            )
            .Select(f => MarkIfNoHealthProbes(f, programsByProjectId[f.ProjectId]));

        // A finding is refined once for each deployed program. Keep only its worst result.
        var reported = system.CodeFindings.ToLookup(GetFindingKey);
        var refined =
            from item in deferred
            let finding = RefineFinding(item.Configured, reported[item.Key].FirstOrDefault(), item.Program)
            where finding is not null
            orderby finding.IsReplicated descending, finding.Level descending
            select finding;
        return findingsFromCodeAlone.Concat(refined.DistinctBy(GetFindingKey));
    }

    private static DeploymentTarget AddScaleOutBlockers(
        DeploymentTarget target,
        SystemModel system,
        UseIndex uses,
        Predicate<string> isTurnedOff
    )
    {
        var reported = system.CodeFindings.ToLookup(GetFindingKey);
        var premises = new CodePremises(system);
        var blockers =
            from program in system.ProgramDeployments
            where program.Target.Id == target.Id
            from configured in program.Findings
            where configured.Deferred is { WithSeveralInstances: not null, Finding.Stated: null }
            let finding = configured.Deferred.Finding
            where !isTurnedOff(finding.RuleId) && uses.Find(finding) is not { IsRefuted: true }
            where
                RefineFinding(configured, reported[GetFindingKey(finding)].FirstOrDefault(), program, minInstances: 2)
                    is { IsReplicated: true }
            let reachability = GetReachability(configured, program, uses)
            let blocker = premises.CreateBlocker(finding) with
            {
                UnknownReason = FindUnknownKeySharingReason(finding, program),
            }
            select (program.Component!.Id, Reachability: reachability, Blocker: blocker);
        var blockersById = blockers
            .DistinctBy(b => (b.Id, b.Reachability, b.Blocker.Key))
            .ToLookup(b => (b.Id, b.Reachability), b => b.Blocker);
        var programsById = system
            .ProgramDeployments.Where(program => program.Target.Id == target.Id)
            .ToLookup(program => program.Component?.Id);
        return target with { Components = [.. target.Components.Select(AddBlockers)] };

        Component AddBlockers(Component component) =>
            component with
            {
                ScaleOutBlockers = [.. component.ScaleOutBlockers, .. blockersById[(component.Id, Reachability.Reached)]],
                PossibleScaleOutBlockers = [.. blockersById[(component.Id, Reachability.Unknown)]],
                UncheckedParts = [.. programsById[component.Id].SelectMany(DescribeUncheckedParts)],
            };
    }

    private static IEnumerable<string> DescribeUncheckedParts(ProgramDeployment program)
    {
        if (program.IsInDevelopment)
        {
            yield return $"'{program.Workload.Name}' runs in the Development environment. Check the code that runs only there, which was not analyzed.";
        }

        if (program.Workload.Containers.Where(c => !c.IsInitContainer).Select(c => c.Name).ToArray() is [_, _, ..] names)
        {
            yield return $"Each instance has its own containers {Phrases.FormatAll(names)}. Check that none of them holds data or repeats work.";
        }
    }

    /// <summary>Returns true for a queue without an explicit type if every RabbitMQ broker replicates it.</summary>
    private static bool IsReplicatedQueue(CodeFinding finding, IEnumerable<ProgramDeployment> programs)
    {
        if (!finding.Properties.HasDefaultQueueType)
        {
            return false;
        }

        var brokers = programs
            .SelectMany(program => program.AllWorkloads)
            .Where(w => w.Component.Technology == Libraries.Server.RabbitMq.Product)
            .Select(w => w.Workload)
            .ToList();
        return brokers.Count > 0 && brokers.TrueForAll(IsReplicatedBy);

        bool IsReplicatedBy(WorkloadDeclaration broker)
        {
            // A declaration for this queue takes precedence over the default for all queues.
            var destination = broker
                .Replication?.Destinations.Where(d => d.Name is null || d.Name == finding.Properties.Destination)
                .MinBy(d => d.Name is null);
            return destination?.ReplicationFactor > 1;
        }
    }

    private static CodeFinding MarkIfNoHealthProbes(CodeFinding finding, IEnumerable<ProgramDeployment> programs)
    {
        var hasNoProbe =
            finding.Rule.Use == RequiredUse.Probe
            && programs.Any()
            && programs.All(program =>
                program.Target.Kind.DeclaresAllProbes && program.Workload.Containers.All(c => c.Probes.IsEmpty)
            );
        return hasNoProbe ? finding with { Mitigation = "the deployment has no HTTP probe" } : finding;
    }

    private static (string RuleId, SourcePosition? At, string NodeId) GetFindingKey(CodeFinding finding) =>
        (finding.RuleId, finding.Evidence.FirstOrDefault()?.At, finding.NodeId);

    /// <summary>Returns the finding that applies to one deployment of the code, or null if none does.</summary>
    /// <param name="configured">The finding whose result depends on the deployment.</param>
    /// <param name="reportedFinding">The finding that the rule reported from the code alone, or null.</param>
    /// <param name="program">The deployed program.</param>
    /// <param name="minInstances">The number of instances to assume when fewer are deployed.</param>
    private static CodeFinding? RefineFinding(
        ConfiguredFinding configured,
        CodeFinding? reportedFinding,
        ProgramDeployment program,
        int minInstances = 0
    )
    {
        var (deferred, isActive, setting) = configured;
        if (deferred.IsPreventedByCode)
        {
            // The code alone gives no finding. It applies where the condition of its protection is false.
            isActive = !isActive;
            reportedFinding = isActive is null
                ? deferred.Finding with
                {
                    Mitigation = UnknownProtectionReason,
                }
                : deferred.Finding;
        }

        if (AreKeysSharedByPlatform(deferred.Finding, program))
        {
            // The platform of a missing module is inferred from its name. CodePremises makes the finding a note.
            return program.Workload.At.IsGuess ? reportedFinding : null;
        }

        // Work whose condition is unknown is not reported, but it still keeps a second instance from being added.
        var isWork = deferred.Finding.Rule.IsAboutWork;
        if (minInstances > 1 && isWork)
        {
            isActive ??= true;
        }

        if (isActive != true)
        {
            return isActive is null ? reportedFinding : null;
        }

        // Keys that the platform may share are a note, but they also keep a second instance from being added.
        if (minInstances <= 1 && FindUnknownKeySharingReason(deferred.Finding, program) is { } reason)
        {
            return (reportedFinding ?? deferred.Finding) with
            {
                Mitigation = $"it is unknown whether the platform shares the keys: {reason}",
            };
        }

        var path = deferred.SharedPath;
        if (deferred.Connection is { } connection && setting is not null)
        {
            // The connection string is not in the scanned files. What the code shows still holds, but not a settings file's default.
            if (setting.RawConnectionString is not { } text)
            {
                var isAboutDefault =
                    connection.Driver != nameof(ConnectionDriver.Embedded)
                    && deferred.Finding.Evidence.Any(step => step.Layer == EvidenceLayer.Config);
                if (setting.UnknownReason is not null && isAboutDefault)
                {
                    return null;
                }
                return path is null ? reportedFinding : AddMitigation(reportedFinding, path: "", program);
            }

            reportedFinding = AnalyzeConnectionString(deferred, connection, text, setting);
            path = path is null ? null : ConnectionKeywords.Parse(text)?.GetFirstValue("datasource", "filename") ?? path;
        }

        reportedFinding = AddMitigation(reportedFinding, path, program);
        if (deferred.WithSeveralInstances is not { } consequence || (configured.IsInUnknownBranch && !isWork))
        {
            return reportedFinding;
        }

        var finding = deferred.Connection is null ? deferred.Finding : reportedFinding;
        if (finding is null || program.Component is not { } component)
        {
            return reportedFinding;
        }

        var peers = GetPeerComponents(component, program, finding);
        var instances = Math.Max(minInstances, peers.Sum(c => (long)(c.Instances.Min ?? 0)));
        if (finding.Rule.Subject == RuleSubject.Files && path is { Length: > 0 })
        {
            // The advice to move the files applies to the same folder as the warning about them.
            path = GetFullPath(path);
        }

        if (instances <= 1 || (path is not null && CanShareVolume(path, peers, program)))
        {
            return reportedFinding;
        }

        var replicated = finding with { IsReplicated = true, Evidence = finding.Evidence.Add(component.Evidence[0]) };
        return replicated.WithText(
            new(finding.Problem, $"'{component.Name}' runs {instances} replicas: {consequence}.", finding.Action)
        );
    }

    private static bool AreKeysSharedByPlatform(CodeFinding finding, ProgramDeployment program) =>
        finding.Properties.UsesDefaultKeys && program.Workload.Cloud is { SharesDataProtectionKeys: true };

    private static string? FindUnknownKeySharingReason(CodeFinding finding, ProgramDeployment program) =>
        finding.Properties.UsesDefaultKeys ? program.Workload.Cloud?.UnknownKeySharingReason : null;

    private static CodeFinding? AddMitigation(CodeFinding? finding, string? path, ProgramDeployment program)
    {
        if (finding is null)
        {
            return null;
        }

        var mitigation = FindMitigation(finding, path, program);
        return finding with
        {
            Mitigation = mitigation,
            IsOnSharedVolume = path is not null && mitigation is not null && !finding.Properties.IsDatabase,
        };
    }

    /// <summary>Returns the reason why the deployment removes the risk of a finding, or null.</summary>
    private static string? FindMitigation(CodeFinding finding, string? path, ProgramDeployment program)
    {
        if (path is null)
        {
            var isSingleHub = finding.Properties.HoldsConnections && program.Component?.Instances.Max == 1;
            return isSingleHub ? "a single instance needs no backplane" : null;
        }

        // An empty path is unknown, and can be on any volume.
        var fullPath = path.Length == 0 ? path : GetFullPath(path);
        var verb = path.Length == 0 || HasUnknownSubfolder(path) ? "may be" : "are";
        var candidates = FindSharedVolumeNames(fullPath, program.Workload).ToList();
        var volume = program.Workload.Volumes.FirstOrDefault(v => v.MountPath is not null && candidates.Contains(v.Name));
        return volume is null ? null : $"the files {verb} on the persistent volume at {volume.MountPath}";
    }

    /// <summary>Resolves a relative path against <c>/app</c>, the working directory of the SDK's images and Dockerfile templates.</summary>
    private static string GetFullPath(string path)
    {
        var segments = path.Split('/', '\\').Where(segment => segment is not ("" or "."));
        return path switch
        {
            ['/', ..] => path,
            ['~', ..] => string.Join('/', segments),
            _ => "/app/" + string.Join('/', segments),
        };
    }

    /// <summary>Returns true if a volume that all peer instances share may contain the path.</summary>
    private static bool CanShareVolume(string path, Component[] peers, ProgramDeployment program)
    {
        var peerWorkloads = program.AllWorkloads.Where(w => peers.Any(peer => peer.Id == w.Component.Id)).Select(w => w.Workload);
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
            !candidate.StartsWith('/')
            || $"{candidate}/".StartsWith(mount.TrimEnd('/') + "/", StringComparison.Ordinal)
            || (HasUnknownSubfolder(candidate) && mount.StartsWith(candidate.TrimEnd('*'), StringComparison.Ordinal));
    }

    private static bool HasUnknownSubfolder(string path) =>
        path.EndsWith(DeferredFinding.UnknownSubfolder, StringComparison.Ordinal);

    /// <summary>
    /// Returns the component and those that run the same program behind the same proxy or name. For timers (SPOF4009), which
    /// run without a request, identically configured workloads are included too.
    /// </summary>
    private static Component[] GetPeerComponents(Component component, ProgramDeployment program, CodeFinding finding)
    {
        var identical = program
            .AllWorkloads.Where(w =>
                finding.Rule.Subject == RuleSubject.Timer && AreIdenticallyConfigured(w.Workload, program.Workload)
            )
            .Select(w => w.Component);
        var candidates = program.Alternatives.Concat(identical).Append(component);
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

    private static CodeFinding? AnalyzeConnectionString(
        DeferredFinding deferred,
        DeferredConnection connection,
        string connectionString,
        Setting setting
    )
    {
        var finding = deferred.Finding;
        var use = new ConnectionUse(
            Enum.Parse<ConnectionCheck>(connection.Check),
            Enum.Parse<ConnectionDriver>(connection.Driver),
            connection.Name,
            connection.Address.Key,
            connection.Options,
            connection.ExemptHosts
        );
        if (use.Analyze(connectionString, setting.Key) is not { } result)
        {
            return null;
        }

        var nodeId = result.Host is null ? finding.NodeId : NodeId.FormatHost(result.Host);
        var caveat =
            use.Check == ConnectionCheck.SingleRedisHost ? "the system rules rate the servers of a deployment" : result.Caveat;
        var deployed = SeverityPolicy.ApplyCaveat(finding, caveat) with
        {
            Fix = result.Fix,
            NodeId = nodeId,
            Evidence = [.. setting.Evidence.Reverse(), .. finding.Evidence.Where(e => e.Layer == EvidenceLayer.Code)],
            Properties = result.Host is null ? finding.Properties : finding.Properties.SetItem(FindingKeys.Host, result.Host),
        };
        return deployed.WithText(RuleMessage.Create(connection.MessageFormat, result.Arguments));
    }
}
