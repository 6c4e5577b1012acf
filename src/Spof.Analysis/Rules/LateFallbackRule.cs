using Spof.Analysis.Calls;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports fallbacks that start too late, or not at all, if a server hangs (SPOF7023).</summary>
internal sealed class LateFallbackRule(CallFindingFactory findings) : ISystemRule
{
    private const string SetTimeout =
        "Set a timeout of a few seconds on the call. The fallback works if the server refuses connections, but not if it hangs.";

    private const string CatchTimeout =
        "Also catch TaskCanceledException, or TimeoutRejectedException with a resilience handler. The timeout should be a few seconds.";

    /// <summary>Returns one finding for each pair of caller and callee.</summary>
    public IEnumerable<SystemViolation> FindAll() =>
        findings
            .CallAnalyses.Where(e => !e.EntryPoint.IsBackground)
            .SelectMany(e => e.LateFallbacks.Select(call => (e.EntryPoint, Call: call)))
            .GroupBy(c => (c.Call.From, c.Call.To))
            .Select(g => CreateViolation([.. g.Select(c => c.EntryPoint).Distinct()], g.First().Call));

    private static string DescribeEffect(ComponentCall call) =>
        call.ClientResilience!.FailsOnTimeout
            ? "fails, because its fallback does not catch the timeout"
            : $"waits {CallFindingFactory.FormatNumber(call.MaxWaitSeconds!.Value)} s before it uses its fallback";

    private SystemViolation CreateViolation(IReadOnlyList<EntryPoint> entryPoints, ComponentCall call) =>
        findings.CreateViolation(
            RuleIds.LateFallback,
            isProven: false,
            call.From,
            discriminator: findings.GetComponentId(call.To),
            entryPoints,
            $"If '{findings.GetServiceName(call.To)}' hangs, '{findings.GetServiceName(call.From)}' {DescribeEffect(call)}.",
            call.ClientResilience!.FailsOnTimeout ? CatchTimeout : SetTimeout,
            [call]
        );
}
