using Spof.Analysis.Calls;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports paths on which several layers retry, so that their attempts multiply during an outage (SPOF7020).</summary>
internal sealed class RetryAmplificationRule(CallFindingFactory findings) : ISystemRule
{
    private const int MaxLayerDescriptionLength = 70;

    private const string Fix =
        "Retry in one layer only. Choose the layer next to the failing dependency, or the outermost one that has enough time. If "
        + "several layers must retry, add a circuit breaker or a retry budget to the inner one.";

    /// <summary>Returns one finding for the innermost component of each path on which retries are nested.</summary>
    public IEnumerable<SystemViolation> FindAll()
    {
        var found = findings
            .CallAnalyses.SelectMany(e => e.RetryAmplificationPaths.Select(p => (e.EntryPoint, Path: p)))
            .ToList();
        var nonFinalHops = found.SelectMany(f => f.Path.Hops.SkipLast(1)).ToHashSet();
        return found
            .Where(f => !nonFinalHops.Contains(f.Path.Hops[^1]))
            .GroupBy(f => f.Path.Hops[^1].From)
            .Select(g => CreateViolation(g.Key, [.. g]));
    }

    private static string DescribeCircuitBreaker(RetryAmplificationPath path)
    {
        if (path.IsSustained)
        {
            return "";
        }

        return path.Hops.Any(h => h.ClientResilience?.HasCircuitBreaker == true)
            ? " A circuit breaker on this path stops the retries after some failures."
            : " It is unknown whether a circuit breaker stops the retries.";
    }

    private SystemViolation CreateViolation(int caller, IReadOnlyList<(EntryPoint EntryPoint, RetryAmplificationPath Path)> found)
    {
        var (entryPoint, worst) = found
            .OrderByDescending(f => f.Path.IsSustained)
            .ThenByDescending(f => f.Path.AmplificationFactor)
            .ThenBy(f => f.Path.Hops[^1].To)
            .First();
        EntryPoint[] affected = [.. found.Select(f => f.EntryPoint).Distinct()];
        var retryingHops = worst.Hops.Where(h => h.HasRetries).ToArray();
        var target = findings.GetServiceName(worst.Hops[^1].To);
        var otherCalleeCount = found.Select(f => f.Path.Hops[^1].To).Distinct().Count(t => t != worst.Hops[^1].To);
        var layers = string.Join(" × ", retryingHops.Select(h => $"{h.Attempts} by '{findings.GetServiceName(h.From)}'"));
        var factors =
            layers.Length <= MaxLayerDescriptionLength ? layers : string.Join(" × ", retryingHops.Select(h => h.Attempts));
        var message =
            $"Retries multiply ({factors}). If '{target}' fails, one request to '{findings.GetServiceName(entryPoint)}' can cause {CallFindingFactory.FormatNumber(worst.AmplificationFactor)} calls to it.";
        var otherCalleesNote =
            otherCalleeCount == 0
                ? ""
                : $" The same applies to {Phrases.FormatCount(otherCalleeCount, "more dependency", "more dependencies")} of '{findings.GetServiceName(caller)}'.";
        var violation = findings.CreateViolation(
            RuleIds.RetryAmplification,
            isProven: worst.IsSustained,
            caller,
            "retries",
            affected,
            message,
            Fix + otherCalleesNote + DescribeCircuitBreaker(worst),
            worst.Hops
        );
        return violation with
        {
            // The first evidence of a call is its retry setting; the timeouts follow it.
            Chain =
            [
                .. retryingHops.Select(h => CallFindingFactory.GetCallEvidence(h).FirstOrDefault()).OfType<Evidence>().Distinct(),
            ],
            Properties = violation.Properties.Add("factor", CallFindingFactory.FormatNumber(worst.AmplificationFactor)),
        };
    }
}
