using Spof.Analysis.Calls;

namespace Spof.Analysis.Findings;

/// <summary>Reports paths on which several layers retry, so that their attempts multiply during an outage (SPOF7020).</summary>
internal sealed class MultipliedRetries(CallFindings findings)
{
    private const int LongestLayers = 70;

    private const string Fix =
        "Retry in one layer only. Choose the layer next to the failing dependency, or the outermost one that has enough time. If "
        + "several layers must retry, add a circuit breaker or a retry budget to the inner one.";

    /// <summary>Returns one finding for the innermost component of each path on which retries are nested.</summary>
    public IEnumerable<Finding> FindingsFrom(IReadOnlyList<EntryCalls> entryPoints)
    {
        var found = entryPoints.SelectMany(e => e.Multiplied.Select(p => (e.EntryPoint, Path: p))).ToList();
        var inner = found.SelectMany(f => f.Path.Hops.SkipLast(1)).ToHashSet();
        return found
            .Where(f => !inner.Contains(f.Path.Hops[^1]))
            .GroupBy(f => f.Path.Hops[^1].From)
            .Select(g => FindingAbout(g.Key, [.. g]));
    }

    private static string DescribeBreaker(MultipliedPath path)
    {
        if (path.IsSustained)
        {
            return "";
        }

        return path.Hops.Any(h => h.Client?.HasCircuitBreaker == true)
            ? " A circuit breaker on this path stops the retries after some failures."
            : " It is unknown whether a circuit breaker stops the retries.";
    }

    private Finding FindingAbout(int caller, IReadOnlyList<(EntryPoint EntryPoint, MultipliedPath Path)> found)
    {
        var (entryPoint, worst) = found
            .OrderByDescending(f => f.Path.IsSustained)
            .ThenByDescending(f => f.Path.Factor)
            .ThenBy(f => f.Path.Hops[^1].To)
            .First();
        EntryPoint[] concerned = [.. found.Select(f => f.EntryPoint).Distinct()];
        var repeated = worst.Hops.Where(h => h.Repeats).ToArray();
        var target = findings.NameOf(worst.Hops[^1].To);
        var others = found.Select(f => f.Path.Hops[^1].To).Distinct().Count(t => t != worst.Hops[^1].To);
        var layers = string.Join(" × ", repeated.Select(h => $"{h.Attempts} by '{findings.NameOf(h.From)}'"));
        var factors = layers.Length <= LongestLayers ? layers : string.Join(" × ", repeated.Select(h => h.Attempts));
        var message =
            $"Retries multiply ({factors}). If '{target}' fails, one request to '{findings.NameOf(entryPoint)}' can cause {CallFindings.Number(worst.Factor)} calls to it.";
        var alsoHit =
            others == 0
                ? ""
                : $" The same applies to {Phrases.Count(others, "more dependency", "more dependencies")} of '{findings.NameOf(caller)}'.";
        var finding = findings.Make(
            "SPOF7020",
            worst.IsSustained ? FindingLevel.Warning : FindingLevel.Note,
            caller,
            "retries",
            concerned,
            message,
            Fix + alsoHit + DescribeBreaker(worst),
            worst.Hops
        );
        return finding with
        {
            // The first evidence of a call is its retry setting; the timeouts follow it.
            Chain = [.. repeated.Select(h => CallFindings.EvidenceOf(h).FirstOrDefault()).OfType<Evidence>().Distinct()],
            Properties = finding.Properties.Add("factor", CallFindings.Number(worst.Factor)),
        };
    }
}
