using Spof.Shared;

namespace Spof.Analysis.Findings;

/// <summary>Adds the other side to a code finding that defeats a property of its server, such as a standby.</summary>
internal sealed class Contradictions(Assessment assessment)
{
    /// <summary>The largest share of the primary function for which a server counts as optional.</summary>
    private const double MaxOptionalShare = 0.5;

    private readonly ILookup<string, FailureModeRow> _rowsByWeakness = assessment
        .FailureModes.Rows.SelectMany(row => row.Weaknesses, (row, fingerprint) => (Row: row, Fingerprint: fingerprint))
        .ToLookup(pair => pair.Fingerprint, pair => pair.Row);

    /// <summary>Returns the finding with the contradiction in its statement and evidence, or unchanged if there is none.</summary>
    public Finding Add(Finding finding)
    {
        if (_rowsByWeakness[finding.Fingerprint].FirstOrDefault() is not { } row)
        {
            return finding;
        }

        return finding.RuleId switch
        {
            RuleIds.RedisBlocksStartup => AddOptionalUse(finding, row),
            RuleIds.DatabaseWithoutRetry or RuleIds.DatabaseWithoutFailover or RuleIds.SingleMongoServer => AddStandby(
                finding,
                row
            ),
            _ => finding,
        };
    }

    private static Finding AddOptionalUse(Finding finding, FailureModeRow row)
    {
        var use = row.Loss switch
        {
            { BlocksRestart: false } or { Share: > MaxOptionalShare } => null,
            { Certain: null } => "No route is known to require",
            { Certain: { Routes: > 0 and var count, Services: 0 } } =>
                $"Only {Phrases.FormatCount(count, "route is", "routes are")} known to require",
            _ => null,
        };
        if (use is null)
        {
            return finding;
        }

        var problem = DiagnosticMessageFormatter.GetProblem(finding.Statement);
        return finding with { Statement = $"{use} '{row.Name}', but the service cannot start without it. {problem}" };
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
