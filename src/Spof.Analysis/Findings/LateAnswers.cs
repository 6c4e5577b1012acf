using Spof.Analysis.Calls;

namespace Spof.Analysis.Findings;

/// <summary>Reports components that can keep waiting or retrying after their caller has timed out (SPOF7021).</summary>
internal sealed class LateAnswers(CallFindings findings)
{
    private const string Fix =
        "Shorten the inner timeout. Use fewer or shorter attempts, or give the outer call more time. Pass the request's "
        + "CancellationToken on, so that abandoned work stops. An inner timeout that is too short turns slow responses into errors.";

    /// <summary>
    /// Returns one finding for each intermediate component, about the caller that times out first. A conflict between two default
    /// timeouts appears only in the assessment, because the user chose neither value.
    /// </summary>
    public IEnumerable<Finding> FindingsFrom(IReadOnlyList<EntryCalls> entryPoints) =>
        entryPoints
            .SelectMany(e => e.Conflicts.Select(c => (e.EntryPoint, Conflict: c)))
            .Where(c => c.Conflict.Outer.Client!.DefaultLimit is null || c.Conflict.Inner[0].Client!.DefaultLimit is null)
            .GroupBy(c => c.Conflict.Outer.To)
            .Select(g =>
                FindingAbout(
                    [.. g.Select(c => c.EntryPoint)],
                    g.Select(c => c.Conflict)
                        .OrderByDescending(c => c.IsStated)
                        .ThenBy(c => c.Seconds)
                        .ThenBy(c => c.Outer.From)
                        .First()
                )
            );

    private Finding FindingAbout(IReadOnlyList<EntryPoint> entryPoints, TimeoutOrder.Conflict conflict)
    {
        var (outer, inner) = (conflict.Outer, conflict.Inner[0]);
        var name = findings.NameOf(outer.To);
        var seconds = CallFindings.Number(conflict.Seconds);
        var longest = inner.Client!.TotalSeconds is { } total
            ? $"{CallFindings.Number(total)} s{Attempts(inner)}"
            : "indefinitely";
        var others = conflict.Inner.Select(h => h.To).Distinct().Count() - 1;
        var defaults = new[] { outer.Client!.DefaultLimit, inner.Client.DefaultLimit }
            .OfType<string>()
            .Select(d => $" {d} has its default value.");
        var alsoLate =
            others == 0
                ? ""
                : $" The same applies to {Phrases.Count(others, "more dependency", "more dependencies")} of '{name}'.";
        return findings.Make(
            "SPOF7021",
            conflict.IsStated ? FindingLevel.Warning : FindingLevel.Note,
            outer.To,
            "timeouts",
            entryPoints,
            $"'{findings.NameOf(outer.From)}' times out on '{name}' after {seconds} s, but '{name}' can wait {longest} for '{findings.NameOf(inner.To)}'. That work is wasted.",
            Fix + alsoLate + string.Concat(defaults),
            [outer, inner]
        );
    }

    private static string Attempts(ComponentCall hop) =>
        hop.Repeats && hop.Client!.TimeoutSeconds is { } each && each < hop.Client.TotalSeconds
            ? $" ({hop.Attempts} attempts of {CallFindings.Number(each)} s)"
            : "";
}
