using System.Text.RegularExpressions;
using Spof.Shared;

namespace Spof.Reporting;

/// <summary>Groups the open errors and warnings by their cause.</summary>
internal sealed partial class RiskList
{
    /// <summary>The number of risks that the first screen and the comment describe.</summary>
    public const int MaxShown = 10;

    public RiskList(Assessment assessment)
    {
        var describer = new RiskDescriber(assessment);
        var findings = assessment.UnacceptedFindings.Where(f => f.Level >= FindingLevel.Warning).OrderBy(f => f.IsInBaseline);
        var groups = findings.GroupBy(f => (GetKind(f), GetVariant(f), f.IsInBaseline)).Select(same => same.ToList()).ToList();
        if (groups.Count > MaxShown)
        {
            groups = [.. findings.GroupBy(f => (GetKind(f), f.IsInBaseline)).Select(same => same.ToList())];
        }

        All = groups.ConvertAll(describer.Describe);
    }

    /// <summary>
    /// The risks in the order of the ranking. Those that a baseline contains come last. If there would be more than
    /// <see cref="MaxShown"/>, each kind of cause has only one.
    /// </summary>
    public List<Risk> All { get; }

    /// <summary>Returns up to <see cref="MaxShown"/> risks in their order. New risks and errors are the last to be cut.</summary>
    public List<Risk> SelectShown() =>
        [.. All.Intersect(All.OrderByDescending(risk => (!risk.IsInBaseline, risk.Level)).Take(MaxShown))];

    /// <summary>Returns a sentence that names the risks that are not shown, without a period; null if there are none.</summary>
    public string? DescribeOmitted(List<Risk> shown)
    {
        var omitted = All.Except(shown).ToList();
        var titles = omitted.Select(risk =>
            $"{RuleBook.Find(risk.RuleId)?.Title ?? risk.RuleId} ({Phrases.FormatList(risk.Names, maxShown: 2)})"
        );
        return omitted.Count == 0
            ? null
            : $"{Phrases.FormatCount(omitted.Count, "more risk", "more risks")}: {string.Join("; ", titles)}";
    }

    /// <summary>Returns true if nothing but its one instance makes a component a single point of failure.</summary>
    public static bool IsSingleInstance(Finding finding) =>
        finding is { RuleId: RuleIds.SinglePointOfFailure, Class: FailureClass.Instance, IsCertainSingleFailure: true }
        && finding.Properties is { Instances: "1", Cause: null, Cluster: null };

    private static Cause GetKind(Finding finding) =>
        new(
            finding.RuleId,
            finding.Class,
            finding.Properties.Cause,
            IsSingleInstance(finding),
            BlocksOnlyStartup: finding.Modes is [OperationMode.Start]
        );

    /// <summary>
    /// Returns what else must be equal for findings to share a block: the kind of a store, the consequence
    /// of a code finding, or the fix of a setting.
    /// </summary>
    private static string? GetVariant(Finding finding) =>
        finding switch
        {
            { IsAboutFailure: true, Properties.ComponentKind: { } kind } when kind.IsStore() => kind.ToString(),
            { IsAboutFailure: true } => null,
            { TargetId: null } => GetNameOrNumberRegex()
                .Replace(DiagnosticMessageFormatter.GetConsequence(finding.Statement), ""),
            _ => finding.Remedy.GetAction(),
        };

    [GeneratedRegex(@"(?<!\w)'[^']*'|\d+")]
    private static partial Regex GetNameOrNumberRegex();

    private sealed record Cause(
        string RuleId,
        FailureClass? Class,
        string? Setting,
        bool IsSingleInstance,
        bool BlocksOnlyStartup
    );
}
