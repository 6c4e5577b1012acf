using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;

namespace Spof.Analysis.Rules;

/// <summary>Lists the system rules.</summary>
internal static class SystemRuleCatalog
{
    /// <summary>Creates all rules for one target.</summary>
    public static ISystemRule[] CreateRules(TargetAnalysis target, ScaleOutObstacles state)
    {
        var evidence = new EvidenceChainBuilder(target.Index);
        var calls = new CallFindingFactory(target);
        var singleFailures = new SingleFailureRule(target, evidence, state);
        return
        [
            new ResourceCheckRule(target, singleFailures.FindAll()),
            singleFailures,
            new AllAtOnceRolloutRule(target),
            new HarmfulScalingRule(target, singleFailures.FindAll()),
            new UnschedulableInstancesRule(target),
            new FailingProbeRule(target),
            new BlockedDrainRule(target),
            new GlobalProxyRule(target),
            new UnreplicatedStoreRule(target),
            new WeakHealthCheckRule(target),
            new StartupCycleRule(target),
            new OverloadRule(target, evidence, new(target.Index, state)),
            new MissedSloRule(target),
            new RetryAmplificationRule(calls),
            new TimeoutConflictRule(calls),
            new MissingTimeoutRule(calls),
            new LateFallbackRule(calls),
            new SlowRecoveryRule(target),
        ];
    }
}
