using Spof.Text;

namespace Spof.Linking;

/// <summary>A program in one container of one target.</summary>
/// <param name="Graph">The target.</param>
/// <param name="Workload">What runs it.</param>
/// <param name="Projects">The program and all that it references.</param>
/// <param name="Configuration">What it sees there.</param>
internal sealed record RunningProgram(
    TargetGraph Graph,
    WorkloadDeclaration Workload,
    IReadOnlyList<CodeProject> Projects,
    EffectiveConfiguration Configuration
);

/// <summary>Has the code rules judge again, by what the judged deployments show: the text of each connection, the branch that is taken, the number of instances.</summary>
internal static class DeployedFindings
{
    /// <summary>All findings of code rules; those about code that no judged target runs stay as they are.</summary>
    public static IEnumerable<CodeFinding> Judge(
        CodeModel code,
        IEnumerable<RunningProgram> running,
        IEnumerable<DeploymentTarget> targets
    )
    {
        // What a developer's form sets says nothing of the production that it stands in for.
        var judged = targets
            .Where(t => t is { Role: TargetRole.Judged, StandsInFor: null })
            .Select(t => t.Id)
            .ToHashSet(StringComparer.Ordinal);
        var runs = running
            .Where(r => judged.Contains(r.Graph.Declaration.Id))
            .SelectMany(r => r.Projects, (r, p) => (p.Id, Run: r))
            .ToLookup(r => r.Id, r => r.Run, StringComparer.Ordinal);
        var open = code.OpenFindings.Where(o => runs.Contains(o.Finding.ProjectId)).ToLookup(o => PlaceOf(o.Finding));
        var said = code.Findings.ToLookup(PlaceOf);
        var decided = open.SelectMany(same => same)
            .SelectMany(o => runs[o.Finding.ProjectId].Select(run => Decide(o, said[PlaceOf(o.Finding)].FirstOrDefault(), run)))
            .OfType<CodeFinding>();
        return code
            .Findings.Where(f => !open.Contains(PlaceOf(f)) && !IsReplicatedQueue(f, runs[f.ProjectId]))
            .Select(f => Unprobed(f, runs[f.ProjectId]))
            .Concat(decided.OrderByDescending(f => f.IsReplicated).ThenByDescending(f => f.Level).DistinctBy(PlaceOf));
    }

    /// <summary>Returns the target with the <see cref="Component.ScaleOutBlockers"/> of its programs.</summary>
    public static DeploymentTarget AddScaleOutBlockers(
        DeploymentTarget target,
        CodeModel code,
        IEnumerable<RunningProgram> running
    )
    {
        var open = code
            .OpenFindings.Where(o => o is { WithSeveralInstances: not null, Finding.Stated: null })
            .ToLookup(o => o.Finding.ProjectId, StringComparer.Ordinal);
        if (open.Count == 0)
        {
            return target;
        }

        var reported = code.Findings.ToLookup(PlaceOf);
        var blockers = (
            from run in running
            where run.Graph.Declaration.Id == target.Id
            from finding in run.Projects.SelectMany(p => open[p.Id])
            where
                Decide(finding, reported[PlaceOf(finding.Finding)].FirstOrDefault(), run, leastInstances: 2)
                    is { IsReplicated: true }
            select (run.Graph.Find(run.Workload.Id)!.Id, Blocker: DescribeBlocker(finding.Finding, run))
        )
            .Distinct()
            .ToLookup(b => b.Id, b => b.Blocker, StringComparer.Ordinal);
        return target with
        {
            Components =
            [
                .. target.Components.Select(c => blockers.Contains(c.Id) ? c with { ScaleOutBlockers = [.. blockers[c.Id]] } : c),
            ],
        };
    }

    private static ScaleOutBlocker DescribeBlocker(CodeFinding finding, RunningProgram run)
    {
        var type = NodeNames.Tail(finding.NodeId);
        return finding.RuleId switch
        {
            "SPOF2005" => new("the database file"),
            "SPOF4003" => new("the in-memory cache"),
            "SPOF4004" => new("the Data Protection keys"),
            "SPOF4005" => new("the SignalR messages"),
            "SPOF4006" => new("the job schedule"),
            "SPOF4009" => new(type, IsTimer: true),
            "SPOF4011" => new("the local files"),
            _ => new(run.Projects.SelectMany(p => p.State).FirstOrDefault(s => s.Id == finding.NodeId)?.Name ?? type),
        };
    }

    /// <summary>True for a queue whose code names no type, where each broker that it can meet gives it copies.</summary>
    private static bool IsReplicatedQueue(CodeFinding finding, IEnumerable<RunningProgram> runs) =>
        finding.RuleId == "SPOF2015"
        && !finding.Properties.ContainsKey("queueType")
        && runs.SelectMany(run =>
                run.Graph.Declaration.Workloads.Where(w =>
                    run.Graph.Find(w.Id)?.Technology == Spof.Libraries.Server.RabbitMq.Product
                )
            )
            .ToList()
            is [_, ..] brokers
        && brokers.TrueForAll(broker =>
            broker
                .Replication?.Destinations.Where(d => d.Name is null || d.Name == finding.Properties["destination"])
                .MinBy(d => d.Name is null)
                ?.Copies > 1
        );

    private static CodeFinding Unprobed(CodeFinding finding, IEnumerable<RunningProgram> runs) =>
        finding with
        {
            IsUnprobed =
                runs.Any()
                && runs.All(run =>
                    run.Graph.Declaration.Kind is TargetKind.Aspire or TargetKind.Kubernetes
                    && run.Workload.Containers.All(c => c.Probes.IsEmpty)
                ),
        };

    private static (string RuleId, SourcePosition? At, string NodeId) PlaceOf(CodeFinding finding) =>
        (finding.RuleId, finding.Evidence.FirstOrDefault()?.At, finding.NodeId);

    /// <param name="open">What the rule leaves open.</param>
    /// <param name="said">What it says by the code alone; null for nothing.</param>
    /// <param name="run">Where the code runs.</param>
    /// <param name="leastInstances">The number of instances to assume when fewer are deployed.</param>
    private static CodeFinding? Decide(OpenFinding open, CodeFinding? said, RunningProgram run, int leastInstances = 0)
    {
        if (Runs(open.When, run) is var runs and not true)
        {
            return runs is null ? said : null;
        }

        var path = open.SharedPath;
        if (
            open.Connection is { } connection
            && run.Configuration.SettingOf(run.Configuration.Choose(connection.Address)) is { } setting
            && IsNewTo(open.Finding, setting, run)
        )
        {
            // Of a text that is not in the files nothing is known; what it overrides is said as the code alone has it.
            if (setting.ConnectionText is not { } text)
            {
                return said;
            }

            said = OfText(open, connection, text, setting);
            path = path is null ? null : ConnectionKeywords.Read(text)?.First("datasource", "filename") ?? path;
        }

        if (said is not null)
        {
            said = said with { Mitigation = FindMitigation(said, path, run) };
        }

        return
            open.WithSeveralInstances is { } consequence
            && (open.Connection is null ? open.Finding : said) is { } finding
            && run.Graph.Find(run.Workload.Id) is { } component
            && PeersOf(component, run, finding) is var peers
            && Math.Max(leastInstances, peers.Sum(c => (long)(c.Instances.Min ?? 0))) is > 1 and var instances
            && !(path is not null && MayShare(path, peers, run))
            ? finding with
            {
                IsReplicated = true,
                Message = MessageText.ReplaceConsequence(
                    finding.Message,
                    $"'{component.Name}' runs {instances} replicas: {consequence}."
                ),
                Evidence = finding.Evidence.Add(component.Evidence[0]),
            }
            : said;
    }

    /// <summary>Returns the reason why the deployment removes the risk of a finding, or null.</summary>
    private static string? FindMitigation(CodeFinding finding, string? path, RunningProgram run)
    {
        if (path is null)
        {
            var isSingleHub = finding.RuleId == "SPOF4005" && run.Graph.Find(run.Workload.Id)?.Instances.Max == 1;
            return isSingleHub ? "a single instance needs no backplane" : null;
        }

        var candidates = VolumesAt(path, run.Workload).ToList();
        var volume = run.Workload.Volumes.FirstOrDefault(v =>
            candidates.Contains(v.Name)
            && v.MountPath is { } mount
            && (path.StartsWith('/') || path.StartsWith('~') || EndsWithFolderOf(mount, path))
        );
        return volume is null ? null : $"the files are on the persistent volume at {volume.MountPath}";
    }

    /// <summary>Returns true if a mount path ends with the leading folders of a relative path, as <c>/app/data</c> does for <c>data/shop.db</c>.</summary>
    private static bool EndsWithFolderOf(string mount, string relativePath)
    {
        var segments = relativePath.Split('/', '\\').Where(segment => segment is not ("" or ".")).ToArray();
        return Enumerable
            .Range(1, segments.Length)
            .Any(count => mount.TrimEnd('/').EndsWith("/" + string.Join('/', segments[..count]), StringComparison.Ordinal));
    }

    /// <summary>False where no volume that all instances see can hold the path.</summary>
    private static bool MayShare(string path, Component[] peers, RunningProgram run) =>
        run
            .Graph.Declaration.Workloads.Where(w => peers.Any(peer => peer.Id == run.Graph.Find(w.Id)?.Id))
            .Aggregate(VolumesAt(path, run.Workload), (common, peer) => common.Intersect(VolumesAt(path, peer)))
            .Any();

    /// <summary>Names of the volumes that the instances of a workload share and that may hold the path. The home folder is that of root or of the user of the .NET images.</summary>
    private static IEnumerable<string> VolumesAt(string path, WorkloadDeclaration workload)
    {
        string[] meant = path.StartsWith('~') ? ["/root" + path[1..], "/home/app" + path[1..]] : [path];
        return workload
            .Volumes.Where(v =>
                v is { Kind: VolumeKind.Claim or VolumeKind.Host, MountPath: not "" }
                && (!v.IsPerInstance || (v.Kind == VolumeKind.Host && workload.Placement.Host is not null))
            )
            .Where(v =>
                v.MountPath is not { } mount
                || meant.Any(p => !p.StartsWith('/') || $"{p}/".StartsWith(mount.TrimEnd('/') + "/", StringComparison.Ordinal))
            )
            .Select(v => v.Name);
    }

    /// <summary>Itself, and the workloads that run the same program behind the same proxy or name. A round by the clock needs no request, so that each copy does it.</summary>
    private static Component[] PeersOf(Component component, RunningProgram run, CodeFinding finding) =>
        [
            .. run
                .Graph.Dependencies.Where(d => d.Targets.Contains(component.Id))
                .SelectMany(d => d.Targets)
                .Concat(
                    run.Graph.Declaration.Workloads.Where(w => finding.RuleId == "SPOF4009" && AreCopies(w, run.Workload))
                        .Select(w => w.Id)
                )
                .Append(component.Id)
                .Select(run.Graph.Find)
                .OfType<Component>()
                .Where(c => c.Projects.SequenceEqual(component.Projects))
                .DistinctBy(c => c.Id),
        ];

    /// <summary>A role or a tenant of its own shows in the arguments or variables; where one of them is not known, it may lie there.</summary>
    private static bool AreCopies(WorkloadDeclaration one, WorkloadDeclaration other) =>
        one.Scope == other.Scope
        && one.Unknowns.IsEmpty
        && other.Unknowns.IsEmpty
        && one.Containers.Length == other.Containers.Length
        && one.Containers.Zip(other.Containers)
            .All(pair =>
                pair.First.Arguments.SequenceEqual(pair.Second.Arguments)
                && pair.First.Environment.All(v => v.UnknownReason is null)
                && pair.First.Environment.Select(ValueOf).ToHashSet().SetEquals(pair.Second.Environment.Select(ValueOf))
            );

    private static (string Key, string Value) ValueOf(Setting variable) =>
        (variable.Key, variable.ConnectionText ?? variable.Display);

    /// <summary>True for a value that the rule has not seen: one of the deployment, and for a library one of its program, a developer's default aside.</summary>
    private static bool IsNewTo(CodeFinding finding, Setting setting, RunningProgram run) =>
        run.Configuration.IsDeployed(setting)
        || (finding.ProjectId != run.Projects[0].Id && setting.Endpoints.Any(e => !SingleHost.IsLocal(e.Host)));

    /// <summary>Null where it is not known. A value that is written empty stays so where the whole environment of the container is known.</summary>
    private static bool? Runs(SettingCondition? when, RunningProgram run) =>
        when is null ? true : RunsWith(when, run) & Runs(when.And, run);

    private static bool? RunsWith(SettingCondition when, RunningProgram run)
    {
        var staysEmpty =
            run.Configuration.Find(when.Key) is { Plain.Length: 0, UnknownReason: null } && run.Workload.Unknowns.IsEmpty;
        return staysEmpty && when.Values.Contains("") == when.IsOneOf ? true : ConfiguredPrograms.Holds(when, run.Configuration);
    }

    private static CodeFinding? OfText(OpenFinding open, OpenConnection connection, string text, Setting setting)
    {
        var finding = open.Finding;
        var use = new ConnectionUse(
            Enum.Parse<ConnectionDriver>(connection.Driver),
            connection.Name,
            connection.Address.Key,
            connection.Options,
            connection.ExemptHosts
        );
        return use.Judge(finding.RuleId, text, setting.Key) is not { } verdict
            ? null
            : finding with
            {
                Level =
                    finding.Properties.ContainsKey(CodeFinding.LevelStated) ? finding.Level
                    : verdict.IsWarning ? FindingLevel.Warning
                    : FindingLevel.Note,
                Message = MessageText.Format(connection.MessageFormat, verdict.Arguments),
                Fix = verdict.Fix,
                NodeId = verdict.Host is null ? finding.NodeId : "host:" + verdict.Host,
                Evidence = [.. setting.Evidence.Reverse(), .. finding.Evidence.Where(e => e.Layer == EvidenceLayer.Code)],
                Properties = verdict.Host is null ? finding.Properties : finding.Properties.SetItem("host", verdict.Host),
            };
    }
}
