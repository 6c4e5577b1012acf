using Spof.Proving.Planning;
using Spof.Shared;

namespace Spof.Proving.Running;

/// <summary>Finds the accepted finding that explains a failed test.</summary>
/// <param name="plan">The plan of the run.</param>
/// <param name="findings">The findings of the scan, with the user's acceptances.</param>
internal sealed class AcceptedFaults(ProofPlan plan, IEnumerable<Finding> findings)
{
    private readonly List<Finding> _accepted = [.. findings.Where(finding => finding.IsAccepted)];

    /// <summary>Returns the acceptance that covers a claim; null if there is none, or it has expired.</summary>
    public Acceptance? Find(Claim claim)
    {
        var program = plan.Programs.First(candidate => candidate.Name == claim.Program);
        return _accepted
            .Find(finding =>
                claim.IsAboutInstances ? CoversInstances(finding, claim, program) : CoversOutage(finding, claim, program)
            )
            ?.Acceptance;
    }

    /// <summary>A program whose single instance is accepted has no second one. It is still restarted.</summary>
    private static bool CoversInstances(Finding finding, Claim claim, PlannedProgram program) =>
        (finding.RuleId == claim.Cause?.RuleId && HasLine(finding, claim.Cause.At))
        || (claim.Phase == ProofPhase.SecondInstance && IsSinglePoint(finding, [program.ComponentId]));

    private static bool IsSinglePoint(Finding finding, ImmutableArray<string> componentIds) =>
        finding.RuleId == RuleIds.SinglePointOfFailure && componentIds.Contains(finding.NodeId);

    private static bool HasLine(Finding finding, SourcePosition? at) =>
        finding.Chain.Select(ScanPredictions.GetLine).Any(line => line == (at?.Path, at?.Line));

    /// <summary>An accepted outage of a dependency covers the routes that fail with it, but no crash and no missing recovery.</summary>
    private bool CoversOutage(Finding finding, Claim claim, PlannedProgram program)
    {
        var dependency = plan.Dependencies.First(candidate => candidate.Name == claim.Dependency);
        var calls = from entry in program.Project.Entries from need in entry.Needs where IsClient(need.Dependency) select need;
        return claim switch
        {
            { Phase: ProofPhase.ShortOutage } => IsSinglePoint(finding, dependency.ComponentIds)
                || (finding.Rule.Use == RequiredUse.FailingCall && finding.SubjectIds.Any(IsClient)),
            { Outcome.HasExited: true } => finding.RuleId == RuleIds.WorkerStopsHost
                && calls.SelectMany(call => call.Chain).Any(step => HasLine(finding, step.At)),
            { Subject: Claim.ProcessSubject } => finding.RuleId == RuleIds.SlowRecovery && HasLine(finding, claim.At),
            _ => finding.RuleId is RuleIds.BackgroundWorkEnds or RuleIds.WorkerStopsHost && HasLine(finding, claim.At),
        };

        bool IsClient(string id) => program.DependenciesByClient.GetValueOrDefault(id) == dependency;
    }
}
