using Spof.Analysis.Calls;

namespace Spof.Analysis.Findings;

/// <summary>SPOF7020: several calls on one path repeat what fails, so that an outage is met with the product of their attempts.</summary>
internal sealed class MultipliedRetries(CallFindings findings)
{
    private const string Fix =
        "Let one layer retry and the others pass the error on: the one next to what fails, or the outermost that still has time. Where several must, "
        + "put a circuit breaker or a retry budget around the inner one. Without retries in between, a lost packet costs a try of the outer layer.";

    /// <summary>One for each component whose own retries stand inside those of its callers; where they go on below, only the last of them.</summary>
    public IEnumerable<Finding> FindingsFrom(IReadOnlyList<EntryCalls> entryPoints)
    {
        var found = entryPoints.SelectMany(e => e.Multiplied.Select(p => (e.EntryPoint, Path: p))).ToList();
        var inner = found.SelectMany(f => f.Path.Hops.SkipLast(1)).ToHashSet();
        return found
            .Where(f => !inner.Contains(f.Path.Hops[^1]))
            .GroupBy(f => f.Path.Hops[^1].From)
            .Select(g => FindingAbout(g.Key, [.. g]));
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
        var message =
            $"When '{target}' fails, one request of '{entryPoint.Name}' can become {CallFindings.Number(worst.Factor)} calls of it: "
            + string.Join(" × ", repeated.Select(h => $"{h.Attempts} by '{findings.NameOf(h.From)}'"))
            + "."
            + (
                others == 0
                    ? ""
                    : $" {others} more {(others == 1 ? "dependency" : "dependencies")} of '{findings.NameOf(caller)}' can be hit in the same way."
            )
            + (
                worst.IsSustained ? ""
                : worst.Hops.Any(h => h.Client?.HasCircuitBreaker == true) ? " A circuit breaker ends it after some failures."
                : " Whether a circuit breaker ends it is not known."
            );
        var finding = findings.Make(
            "SPOF7020",
            worst.IsSustained ? FindingLevel.Warning : FindingLevel.Note,
            caller,
            "retries",
            concerned,
            message,
            Fix,
            worst.Hops
        );
        return finding with
        {
            Chain = [.. repeated.Select(h => CallFindings.EvidenceOf(h).FirstOrDefault()).OfType<Evidence>().Distinct()], // What repeats a call is said first, its times later.
            Properties = finding.Properties.Add("factor", CallFindings.Number(worst.Factor)),
        };
    }
}
