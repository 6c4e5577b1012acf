namespace Spof.Analysis.Findings;

/// <summary>Adds the other side to a finding that defeats a property of a server, such as a standby or its minor use.</summary>
internal sealed class Contradictions(Assessment assessment)
{
    /// <summary>The largest share of the primary function for which a server counts as optional.</summary>
    private const double MaxOptionalShare = 0.5;

    private readonly ILookup<string, FailureModeRow> _rowsByFinding = assessment
        .FailureModes.Rows.SelectMany(row => row.GetFingerprints(), (row, fingerprint) => (Row: row, Fingerprint: fingerprint))
        .ToLookup(pair => pair.Fingerprint, pair => pair.Row);

    /// <summary>Returns the finding with the contradiction in its statement and evidence, or unchanged if there is none.</summary>
    public Finding Add(Finding finding)
    {
        if (_rowsByFinding[finding.Fingerprint].FirstOrDefault() is not { } row)
        {
            return finding;
        }

        return finding switch
        {
            { Rule.Use: RequiredUse.Startup } => AddOptionalUse(finding, row, "the service"),
            { IsCertainSingleFailure: true, CannotRestart.Services: [var service], MayBeDown.IsEmpty: true }
                when row.Loss.Certain is not null && IsOnlyCaller(service, finding) => AddOptionalUse(finding, row, service),
            { Rule.Subject: RuleSubject.Client, Properties.IsDatabase: true } => AddStandby(finding, row),
            _ => finding,
        };
    }

    /// <summary>The clients of an identity provider start without it, so its few routes contradict nothing.</summary>
    private static bool IsOnlyCaller(string service, Finding finding) =>
        !finding.Properties.ContainsKey(SingleFailureDescription.IdentityProviderProperty)
        && finding.Services.All(s => s.Backends is not null || s.ServiceId == finding.NodeId || s.Name == service);

    private static Finding AddOptionalUse(Finding finding, FailureModeRow row, string service)
    {
        var use = row.Loss switch
        {
            { BlocksRestart: false } or { Share: > MaxOptionalShare } => null,
            { Certain: null } => "No route is known to require",
            { Certain: { Routes: > 0 and var count, Services: 0, Jobs: 0 } } =>
                $"Only {Phrases.FormatCount(count, "route is", "routes are")} known to require",
            _ => null,
        };
        if (use is null)
        {
            return finding;
        }

        return finding with
        {
            Statement = $"{use} '{row.Name}', but {service} cannot start without it. {finding.Problem}",
        };
    }

    private Finding AddStandby(Finding finding, FailureModeRow row)
    {
        var components = assessment.System.Targets.First(target => target.Id == row.TargetId).Components;
        if (
            row.Loss.Kind != LossKind.Failover
            || components.FirstOrDefault(c => c.Id == row.NodeId) is not { Evidence: [var declaration, ..] } server
        )
        {
            return finding;
        }

        return finding with
        {
            Statement = $"'{server.Name}' has a standby, but a client is not prepared for its failover. {finding.Statement}",
            Chain = [.. finding.Chain.Union([declaration])],
            KeyEvidence = [finding.Chain[0], declaration],
        };
    }
}
