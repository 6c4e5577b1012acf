using Spof.Analysis.Calls;

namespace Spof.Analysis.Findings;

/// <summary>SPOF7021: a component may still wait, and try again, when its caller has given up.</summary>
internal sealed class LateAnswers(CallFindings findings)
{
    private const string Fix =
        "Let the inner call wait less: it needs fewer or shorter attempts, or the outer one more time. Pass the "
        + "request's CancellationToken on, so that work nobody waits for ends. Too short an inner limit turns slow answers into errors.";

    /// <summary>
    /// One for each component in the middle, about the caller that gives up first. Where both times are defaults nobody has decided anything,
    /// and only the assessment tells of it.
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
        var longest = inner.Client!.TotalSeconds is { } total ? $"{CallFindings.Number(total)} s{Attempts(inner)}" : "any time";
        var others = conflict.Inner.Select(h => h.To).Distinct().Count() - 1;
        var defaults = new[] { outer.Client!.DefaultLimit, inner.Client.DefaultLimit }
            .OfType<string>()
            .Select(d => $" ({d} is left at its default.)");
        return findings.Make(
            "SPOF7021",
            conflict.IsStated ? FindingLevel.Warning : FindingLevel.Note,
            outer.To,
            "timeouts",
            entryPoints,
            $"'{findings.NameOf(outer.From)}' waits {seconds} s for '{name}', which may wait {longest} for '{findings.NameOf(inner.To)}'"
                + $"{(others == 0 ? "" : $" and too long for {others} more")}: what it does after {seconds} s answers nobody.{string.Concat(defaults)}",
            Fix,
            [outer, inner]
        );
    }

    private static string Attempts(ComponentCall hop) =>
        hop.Repeats && hop.Client!.TimeoutSeconds is { } each && each < hop.Client.TotalSeconds
            ? $" ({hop.Attempts} attempts of {CallFindings.Number(each)} s)"
            : "";
}
