using Spof.Analysis.Calls;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports components that can keep waiting or retrying after their caller has timed out (SPOF7021).</summary>
internal sealed class TimeoutConflictRule(CallFindingFactory findings) : ISystemRule
{
    private const string Fix =
        "Shorten the inner timeout. Use fewer or shorter attempts, or give the outer call more time. Pass the request's "
        + "CancellationToken on, so that abandoned work stops. An inner timeout that is too short turns slow responses into errors.";

    /// <summary>
    /// Returns one finding for each intermediate component, about the caller that times out first. A conflict between two default
    /// timeouts appears only in the assessment, because the user chose neither value.
    /// </summary>
    public IEnumerable<SystemViolation> FindAll() =>
        findings
            .CallAnalyses.SelectMany(e => e.TimeoutConflicts.Select(c => (e.EntryPoint, Conflict: c)))
            .Where(c => HasAnyExplicitTimeout(c.Conflict))
            .GroupBy(c => c.Conflict.OuterCall.To)
            .Select(g => CreateViolation([.. g.Select(c => c.EntryPoint)], SelectConflictToReport(g.Select(c => c.Conflict))));

    private static bool HasAnyExplicitTimeout(TimeoutConflictFinder.TimeoutConflict conflict) =>
        conflict.OuterCall.ClientResilience!.DefaultLimit is null
        || conflict.InnerCalls[0].ClientResilience!.DefaultLimit is null;

    private static TimeoutConflictFinder.TimeoutConflict SelectConflictToReport(
        IEnumerable<TimeoutConflictFinder.TimeoutConflict> conflicts
    ) =>
        conflicts
            .OrderByDescending(c => c.HasExplicitTimeouts)
            .ThenBy(c => c.OuterTimeoutSeconds)
            .ThenBy(c => c.OuterCall.From)
            .First();

    private SystemViolation CreateViolation(IReadOnlyList<EntryPoint> entryPoints, TimeoutConflictFinder.TimeoutConflict conflict)
    {
        var (outer, inner) = (conflict.OuterCall, conflict.InnerCalls[0]);
        var name = findings.GetServiceName(outer.To);
        var seconds = CallFindingFactory.FormatNumber(conflict.OuterTimeoutSeconds);
        var longestWait = inner.ClientResilience!.TotalSeconds is { } total
            ? $"{CallFindingFactory.FormatNumber(total)} s{DescribeAttempts(inner)}"
            : "indefinitely";
        var otherCalleeCount = conflict.InnerCalls.Select(h => h.To).Distinct().Count() - 1;
        var defaultValueNotes = new[] { outer.ClientResilience!.DefaultLimit, inner.ClientResilience.DefaultLimit }
            .OfType<string>()
            .Select(d => $" {d} has its default value.");
        var otherCalleesNote =
            otherCalleeCount == 0
                ? ""
                : $" The same applies to {Phrases.FormatCount(otherCalleeCount, "more dependency", "more dependencies")} of '{name}'.";
        return findings.CreateViolation(
            RuleIds.TimeoutConflict,
            isProven: conflict.HasExplicitTimeouts,
            outer.To,
            "timeouts",
            entryPoints,
            $"'{findings.GetServiceName(outer.From)}' times out on '{name}' after {seconds} s, but '{name}' can wait {longestWait} for '{findings.GetServiceName(inner.To)}'. That work is wasted.",
            Fix + otherCalleesNote + string.Concat(defaultValueNotes),
            [outer, inner]
        );
    }

    private static string DescribeAttempts(ComponentCall hop)
    {
        if (!hop.HasRetries || hop.ClientResilience!.TimeoutSeconds is not { } attemptSeconds)
        {
            return "";
        }

        var delays = hop.ClientResilience.RetryDelaySeconds > 0 ? ", with delays" : "";
        return attemptSeconds < hop.ClientResilience.TotalSeconds
            ? $" ({hop.Attempts} attempts of {CallFindingFactory.FormatNumber(attemptSeconds)} s{delays})"
            : "";
    }
}
