using Spof.Analysis.Calls;
using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports clients that keep failing after their server is available again (SPOF7024).</summary>
internal sealed class SlowRecoveryRule(TargetAnalysis analysis) : ISystemRule
{
    public IEnumerable<SystemViolation> FindAll() => analysis.Index.SlowRecoveries.Select(CreateViolation);

    private SystemViolation CreateViolation(SlowRecovery recovery)
    {
        var (index, delay) = (analysis.Index, recovery.Delay);
        var caller = index.Services.GetName(recovery.CallerId);
        var trigger = delay.DescribeTrigger($"'{recovery.Server.Name}'");
        var affected = index
            .Target.EntryPoints.Where(e => recovery.DownComponents.Contains(index.IndexOf(e.ComponentId)))
            .ToList();
        var basis = recovery.Dependency.Evidence.GetBasis();
        return new SystemViolation(analysis)
        {
            RuleId = RuleIds.SlowRecovery,
            Rule = new(RuleSubject.Client, Cause: "slow recovery", Action: "make it reconnect"),
            SubjectIds = [recovery.Server.Id],
            Severity = GetSeverityFacts(recovery, affected),
            Problem = $"After {trigger}, '{caller}' {delay.Effect} {delay.DescribeDuration()}.",
            NodeId = recovery.CallerId,
            NodeName = caller,
            EntryPoints = affected,
            AreEntryPointsDown = false,
            Chain = delay.At is { } use
                ? [use, .. recovery.Dependency.Evidence.Where(e => e.At != use.At)]
                : recovery.Dependency.Evidence,
            Witness = [recovery.Server.Id, recovery.CallerId],
            Basis = basis,
            Premise =
                delay.After == RecoveryTrigger.RoleChange
                    ? new(
                        PremiseKind.Behavior,
                        $"'{caller}' stays connected during a failover of '{recovery.Server.Name}'",
                        PremiseBasis.Unknown
                    )
                    {
                        Id = PremiseCode.StaysConnected.FormatId(caller, recovery.Server.Name),
                    }
                    : null,
            Unknowns = delay.MayBePrevented
                ? [new("connection string", "it is not in the scanned files, and may prevent this")]
                : [],
            Verdict = delay.MayBePrevented ? OutageCertainty.Possible : OutageCertainty.Certain,
            Fix = new(delay.Fix, $"Source: {delay.Source}.") { ConnectionOption = delay.ConnectionOption },
            Discriminator = $"{recovery.Server.Id}/{delay.After}",
        };
    }

    private static SeverityFacts GetSeverityFacts(SlowRecovery recovery, List<EntryPoint> affected) =>
        new(FindingEffect.SpreadingFailure)
        {
            Mitigation = recovery switch
            {
                { Delay.Seconds: not null } when affected.Count == 0 => "no entry point is known to require the client",
                { Delay.After: RecoveryTrigger.Disconnect or RecoveryTrigger.RoleChange } => null,
                { Delay.After: RecoveryTrigger.HostLoss, Server.Instances.Min: > 1 } => null,
                _ => "it prolongs an outage that the server would have anyway",
            },
        };
}
