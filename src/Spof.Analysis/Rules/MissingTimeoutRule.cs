using Spof.Analysis.Calls;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports calls for which neither the call nor any of its callers has a timeout (SPOF7022).</summary>
internal sealed class MissingTimeoutRule(CallFindingFactory findings) : ISystemRule
{
    private const string Fix =
        "Set a timeout on the call. A request timeout where requests arrive also limits every call behind it. A timeout below the "
        + "slowest successful response causes an outage of its own.";

    /// <summary>Returns one finding for each pair of caller and callee.</summary>
    public IEnumerable<SystemViolation> FindAll() =>
        findings
            .CallAnalyses.SelectMany(e => e.CallsWithoutTimeout.Select(h => (e.EntryPoint, Hop: h)))
            .GroupBy(c => (c.Hop.From, c.Hop.To))
            .Select(g => CreateViolation([.. g.Select(c => c.EntryPoint).Distinct()], g.First().Hop));

    private SystemViolation CreateViolation(IReadOnlyList<EntryPoint> entryPoints, ComponentCall hop) =>
        findings.CreateViolation(
            RuleIds.MissingTimeout,
            isProven: hop.IsFailurePropagated && findings.GetKind(hop.To) != ComponentKind.Broker,
            hop.From,
            discriminator: "endless/" + findings.GetComponentId(hop.To), // "endless" marks a missing timeout in the fingerprint.
            entryPoints,
            $"'{findings.GetServiceName(hop.From)}' calls '{findings.GetServiceName(hop.To)}' without a timeout, and no caller has one. If it hangs, requests to '{findings.GetServiceName(entryPoints[0])}' hang too.",
            Fix,
            [hop]
        ) with
        {
            Rule = new(RuleSubject.Client, Cause: "no timeout", Action: "set a timeout"),
            SubjectIds = [findings.GetComponentId(hop.To)],
        };
}
