using System.Globalization;
using Spof.Analysis.Availability;
using Spof.Analysis.CutSets;

namespace Spof.Analysis.Findings;

/// <summary>
/// Reports entry points that miss their declared SLO (SPOF7030), and hard dependencies that are not one nine more available than
/// that SLO (SPOF7031). Entry points without an SLO are skipped.
/// </summary>
internal sealed class AvailabilityFindings(TargetAnalysis analysis)
{
    private const string Missed = "SPOF7030";
    private const string ExtraNine = "SPOF7031";

    /// <summary>The largest share of an entry point's error budget that one hard dependency should use.</summary>
    private const double ShareOfOne = 0.1;

    private readonly DeploymentTarget _target = analysis.Index.Target;

    public IEnumerable<Finding> All() => MissedTargets().Concat(MissingNines());

    private IEnumerable<Finding> MissedTargets()
    {
        var estimates = analysis.Assessment.Availability?.EntryPoints.ToLookup(e => e.EntryPointId, StringComparer.Ordinal);
        foreach (var entryPoint in _target.EntryPoints)
        {
            EntryPointAvailability[] missed =
            [
                .. estimates?[entryPoint.Id].Where(e => Known(e) < entryPoint.TargetOf(e.Mode)) ?? [],
            ];
            if (missed.Length > 0)
            {
                yield return OfMissed(entryPoint, missed);
            }
        }
    }

    /// <summary>Returns the estimated availability in percent, or its upper bound if there is no estimate.</summary>
    private static double? Known(EntryPointAvailability estimate) => estimate.Percent ?? estimate.HighestPercent;

    private Finding OfMissed(EntryPoint entryPoint, EntryPointAvailability[] missed)
    {
        // Only measured figures prove a miss; default figures and SLAs do not.
        var isProven = missed.Any(e => e.AtMostPercent < entryPoint.TargetOf(e.Mode));
        var worst = missed.MinBy(e => (isProven ? e.AtMostPercent ?? 100 : Known(e)) - entryPoint.TargetOf(e.Mode))!;
        var (percent, wanted) = ((isProven ? worst.AtMostPercent : Known(worst))!.Value, entryPoint.TargetOf(worst.Mode)!.Value);
        var mode = missed.Length == 1 ? $" for {worst.Mode.ToString().ToLowerInvariant()}s" : "";
        var verb = isProven ? "misses" : "is estimated to miss";
        var (down, allowed) = (EntryPointAvailability.MinutesPerYear(percent), EntryPointAvailability.MinutesPerYear(wanted));

        // Close to the SLO, rounded values would look equal.
        var isExact = isProven || worst.IsStated || down < 2 * allowed;
        var cause = worst.Shares.IsEmpty ? "" : $" The main cause is '{NameOf(worst.Shares[0].NodeId)}'.";
        var level = isProven
            ? JudgedLevel.Warning("measured figures show it")
            : JudgedLevel.Note("it is an estimate without measured figures");
        var (confidence, verdict) = isProven ? (Confidence.High, Verdict.Certain) : (Confidence.Medium, Verdict.Possible);
        return new FindingDraft
        {
            RuleId = Missed,
            Level = level,
            Message =
                $"'{entryPoint.Name}' {verb} its SLO of {Percent(wanted)}{mode}: {Downtime.Text(down, isExact)} of downtime a year, {Downtime.Exact(allowed)} allowed.{cause}",
            NodeId = entryPoint.Id,
            NodeName = entryPoint.Name,
            Modes = [.. missed.Select(e => e.Mode)],
            Chain = [.. entryPoint.Evidence.Take(1), .. worst.Shares.Take(1).SelectMany(s => EvidenceOf(s.NodeId))],
            EntryPoints = [entryPoint],
            Stops = false,
            Confidence = confidence,
            Verdict = verdict,
            Fix = Fixes.MissedTarget.ToString(),
        }.In(analysis);
    }

    private IEnumerable<Finding> MissingNines() =>
        from impact in Impact.All(analysis, 1)
        let lost = impact.Cut.Events[0]
        let entryPoint = _target.EntryPoints[impact.EntryPoint]
        where
            impact.Cut.Verdict == Verdict.Certain
            && lost.Class <= FailureClass.ThirdParty
            && entryPoint.TargetOf(impact.Mode) is not null
        let component = analysis.Index.Components[analysis.Index.IndexOf(lost.NodeId)]
        let figure = ComponentFigure.ForComponent(component, AvailabilityFigures.Default)
        let allowed = ShareOfOne * (100 - entryPoint.TargetOf(impact.Mode)!.Value) / 100
        where figure.IsItsOwn && figure.Unavailability.Expected > allowed * (1 + 1e-9)
        group (impact.Mode, EntryPoint: entryPoint, Allowed: allowed) by (Component: component, Figure: figure) into needs
        select OfMissingNine(needs.Key.Component, needs.Key.Figure, [.. needs]);

    private Finding OfMissingNine(
        Component component,
        ComponentFigure figure,
        (Mode Mode, EntryPoint EntryPoint, double Allowed)[] needs
    )
    {
        var strictest = needs.MinBy(n => n.Allowed);
        return new FindingDraft
        {
            RuleId = ExtraNine,
            Level = JudgedLevel.Note("a missing margin causes no outage by itself"),
            Message =
                $"'{component.Name}' has {Percent(figure.Told.Percent)} availability. '{strictest.EntryPoint.Name}' requires it and needs "
                + $"{Percent(100 * (1 - strictest.Allowed))} for its SLO of {Percent(strictest.EntryPoint.TargetOf(strictest.Mode)!.Value)}.",
            NodeId = component.Id,
            NodeName = component.Name,
            Modes = [.. needs.Select(n => n.Mode).Distinct().Order()],
            EntryPoints = [.. needs.Select(n => n.EntryPoint).DistinctBy(e => e.Id)],
            Chain = [.. strictest.EntryPoint.Evidence.Take(1), .. EvidenceOf(component.Id)],
            Confidence = Confidence.Medium,
            Verdict = Verdict.Possible,
            Fix = Fixes.MissingNine.ToString(),
            Properties = ImmutableSortedDictionary<string, string>.Empty.Add("source", figure.Told.Source),
        }.In(analysis);
    }

    private IEnumerable<Evidence> EvidenceOf(string nodeId) =>
        analysis.Index.IndexOf(nodeId) is >= 0 and var c ? analysis.Index.Components[c].Evidence.Take(1) : [];

    private string NameOf(string nodeId) =>
        analysis.Index.IndexOf(nodeId) is >= 0 and var c
            ? analysis.Index.Components[c].Name
            : _target.Domains.FirstOrDefault(d => d.Id == nodeId)?.Name ?? nodeId;

    private static string Percent(double percent) => percent.ToString("0.#####", CultureInfo.InvariantCulture) + "%";
}
