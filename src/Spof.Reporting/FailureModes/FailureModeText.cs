namespace Spof.Reporting;

/// <summary>Describes the causes and the fix of a failure mode in the few words that fit into a cell.</summary>
internal sealed class FailureModeText(Assessment assessment)
{
    private const string NotInFiles = "not in these files";
    private const string UnknownReplicas = "replicas unknown";
    private const string UnknownZones = "zones unknown";
    private const int MaxCellLength = 26;
    private const int MaxCauses = 3;

    private readonly TargetNames _targetNames = new(assessment.System);
    private readonly ILookup<string, FailureModeRow> _rowsByName = assessment.FailureModes.Rows.ToLookup(row => row.Name);
    private readonly ILookup<string?, Finding> _findings = assessment.Findings.ToLookup(f => (string?)f.Fingerprint);
    private readonly ILookup<(string TargetId, string? Id), Component> _components = assessment
        .System.AnalyzedTargets.SelectMany(t => t.Components, (t, c) => (TargetId: t.Id, Component: c))
        .ToLookup(pair => (pair.TargetId, (string?)pair.Component.Id), pair => pair.Component);

    public FailureModeCells Describe(FailureModeRow row)
    {
        var failure = _findings[row.Failure].FirstOrDefault();
        var risks = row.GetFingerprints()
            .SelectMany(fingerprint => _findings[fingerprint].Take(1))
            .Where(f => f is { Level: >= FindingLevel.Warning, IsAccepted: false })
            .OrderBy(f => f.IsInBaseline)
            .ToList();
        var hasNamesake = _rowsByName[row.Name].Any(other => other.TargetId != row.TargetId);
        var name = hasNamesake ? $"{row.Name} in {_targetNames.GetShortName(row.TargetId)}" : row.Name;
        var fix = (risks, row.Status) switch
        {
            ([var first, ..], _) => DescribeFix(first, row),
            (_, FailureModeStatus.Accepted) => "accepted",
            (_, FailureModeStatus.Note) when failure is not null => DescribeFix(failure, row),
            _ => "",
        };
        return new(row, name, DescribeCauses(row, failure, risks), fix, risks);
    }

    private string DescribeCauses(FailureModeRow row, Finding? failure, List<Finding> risks)
    {
        var server = DescribeServer(row, failure);
        var causes = risks
            .Where(f => !f.IsAboutFailure)
            .GroupBy(f => f.Rule.Cause!)
            .Take(MaxCauses - 1)
            .Select(cause => HasOwnCondition(cause, row) ? $"maybe {cause.Key}" : DescribeCause(cause, row))
            .ToList();
        var clients = string.Join(", ", causes);
        return row switch
        {
            _ when causes.Count == 0 => server,
            { Loss.Kind: LossKind.Failover or LossKind.State } => clients,
            _ when risks.Exists(f => f.Rule.Subject == RuleSubject.Zones) => clients,
            _ => server switch
            {
                UnknownReplicas => $"{clients}; replicas?",
                UnknownZones => $"{clients}; zones?",
                NotInFiles => row.Kind?.IsStore() == true ? $"{clients}; standby?" : $"{clients}; failover?",
                _ => string.Join(", ", causes.Prepend(server).Distinct()),
            },
        };
    }

    private static bool HasOwnCondition(IEnumerable<Finding> cause, FailureModeRow row) =>
        cause.All(finding => finding.Condition is not null && finding.Condition != row.Condition);

    private static bool HasNoRetries(Finding finding) =>
        finding.Properties.ContainsKey(Finding.NoRetriesProperty)
        && !finding.Premises.Any(premise => premise is { Kind: PremiseKind.Protection, IsOpen: true });

    /// <summary>Names the client that does not retry if most routes may use another one.</summary>
    private static string DescribeCause(IGrouping<string, Finding> cause, FailureModeRow row) =>
        cause.First() is { Rule.Use: RequiredUse.FailingCall } client
        && row.Loss is { Certain: not null, Kind: not LossKind.Failover }
        && !row.IsMostlyLostThrough(cause)
            ? $"{cause.Key} in {client.NodeName}"
            : cause.Key;

    private string DescribeServer(FailureModeRow row, Finding? failure)
    {
        var component = _components[(row.TargetId, row.NodeId)].FirstOrDefault();
        var isDevelopment = assessment.System.Targets.Any(target => target.Id == row.TargetId && target.IsDevelopmentSetup);
        var isUnknown = row.Status == FailureModeStatus.Question && (isDevelopment || component?.Instances.Min is null);
        return (component, failure) switch
        {
            (_, { Nodes.IsEmpty: false }) => "runs "
                + Phrases.FormatList(
                    failure.Nodes.SelectMany(id => _components[(row.TargetId, id)]).Select(c => c.Name),
                    maxShown: 3
                ),
            ({ Instances.Min: > 1 }, _) when row is { IsQuestion: true, Failure: null, Condition: not null } && !isDevelopment =>
                "1 instance",
            _ when !row.Candidates.IsEmpty => DescribeCandidates(row.Candidates),
            ({ Kind: ComponentKind.Workload, IsExternal: false }, _) when isUnknown => UnknownReplicas,
            ({ Kind: not ComponentKind.ThirdParty }, _) when isUnknown => NotInFiles,
            _ => DescribeRedundancy(component, failure),
        };
    }

    private static string DescribeCandidates(ImmutableArray<string> names) =>
        names.Sum(name => name.Length) <= MaxCellLength ? $"may be {Phrases.FormatChoice([.. names])}" : "server unknown";

    private static string DescribeRedundancy(Component? component, Finding? finding) =>
        (component, finding) switch
        {
            (_, { Rule.Cause: { } cause }) => cause,
            ({ Cloud.IsGlobal: true }, { Class: FailureClass.Region }) => "only ingress",
            ({ Cloud: not null }, { Class: FailureClass.Zone, Verdict: OutageCertainty.Possible }) => component.IsInOneZone()
                ? "one zone"
                : UnknownZones,
            (_, { Class: > FailureClass.ThirdParty and var domain, Verdict: OutageCertainty.Possible }) => "may share a "
                + DisplayText.Describe(domain),
            (_, { Class: > FailureClass.ThirdParty and var domain }) => "one " + DisplayText.Describe(domain),
            ({ Kind: ComponentKind.ThirdParty }, { Verdict: OutageCertainty.Certain }) => HasNoRetries(finding)
                ? "no retries or fallback"
                : "no fallback",
            ({ Kind: ComponentKind.ThirdParty }, not null) => "third party",
            (null or { Instances.Min: null }, _) => NotInFiles,
            ({ Instances.Max: 1, IsExternal: true, IsRedundancyStated: true }, _) => "no failover",
            ({ Instances.Max: 1 }, _) => "1 instance",
            ({ Instances.Min: <= 1 }, _) => "scales to 1",
            (_, { Verdict: OutageCertainty.Possible }) => "failover unknown",
            (_, not null) => "no failover",
            _ => DescribeInstances(component),
        };

    /// <summary>Returns the action of a finding, or the kind of its advice if the action is too long.</summary>
    private string DescribeFix(Finding finding, FailureModeRow row)
    {
        var action = Phrases.Uncapitalize(finding.Remedy.GetShortAction().TrimEnd('.'));
        if (!finding.IsAboutFailure)
        {
            return finding.Rule.Action ?? action;
        }

        var advice = assessment
            .Targets.Where(t => t.TargetId == row.TargetId)
            .SelectMany(t => t.Advice)
            .FirstOrDefault(a => a.Id == finding.Advice);
        return advice?.Kind switch
        {
            _ when finding.Class == FailureClass.ThirdParty && row.Loss.Kind == LossKind.SignIn => "add a second provider",
            FixKind.Fallback when HasNoRetries(finding) => "add retries, a fallback",
            _ when action.Length <= MaxCellLength => action,
            _ when finding.Class > FailureClass.ThirdParty => $"use a second {DisplayText.Describe(finding.Class.Value)}",
            FixKind.Replica when advice.MovesState => "share state, scale out",
            FixKind.Replica => "add an instance",
            FixKind.Standby => "add a standby",
            FixKind.Quorum => "run three members",
            FixKind.AutomaticFailover => "automate the failover",
            FixKind.Fallback => "add a fallback",
            FixKind.SecondProvider => "add a second provider",
            FixKind.WholeCluster => "connect to all members",
            FixKind.StartWithout => "start without it",
            _ => action,
        };
    }

    private static string DescribeInstances(Component component)
    {
        if (component.Cloud is { IsManaged: true })
        {
            return "managed failover";
        }

        var zoneCount = component.Placements.FirstOrDefault(p => p.Kind == FailureDomainKind.Zone)?.Shares.Length;
        return zoneCount > 1 ? $"{component.Instances.Min} in {zoneCount} zones" : $"{component.Instances.Min} instances";
    }
}
