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
    private const string MissedSloRuleId = "SPOF7030";
    private const string ExtraNineRuleId = "SPOF7031";

    /// <summary>The largest share of an entry point's error budget that one hard dependency should use.</summary>
    private const double MaxErrorBudgetShare = 0.1;

    private readonly DeploymentTarget _target = analysis.Index.Target;

    public IEnumerable<Finding> FindAll() => FindMissedSlos().Concat(FindDependenciesWithoutExtraNine());

    private IEnumerable<Finding> FindMissedSlos()
    {
        var estimates = analysis.Assessment.Availability?.EntryPoints.ToLookup(e => e.EntryPointId, StringComparer.Ordinal);
        foreach (var entryPoint in _target.EntryPoints)
        {
            EntryPointAvailability[] missed =
            [
                .. estimates?[entryPoint.Id].Where(e => GetPercentOrUpperBound(e) < entryPoint.GetSlo(e.Mode)) ?? [],
            ];
            if (missed.Length > 0)
            {
                yield return CreateMissedSloFinding(entryPoint, missed);
            }
        }
    }

    /// <summary>Returns the estimated availability in percent, or its upper bound if there is no estimate.</summary>
    private static double? GetPercentOrUpperBound(EntryPointAvailability estimate) => estimate.Percent ?? estimate.HighestPercent;

    private Finding CreateMissedSloFinding(EntryPoint entryPoint, EntryPointAvailability[] missed)
    {
        // Only measured figures prove a miss; default figures and SLAs do not.
        var isProven = missed.Any(e => e.AtMostPercent < entryPoint.GetSlo(e.Mode));
        var worst = missed.MinBy(e =>
            (isProven ? e.AtMostPercent ?? 100 : GetPercentOrUpperBound(e)) - entryPoint.GetSlo(e.Mode)
        )!;
        var percent = (isProven ? worst.AtMostPercent : GetPercentOrUpperBound(worst))!.Value;
        var sloPercent = entryPoint.GetSlo(worst.Mode)!.Value;
        var mode = missed.Length == 1 ? $" for {worst.Mode.ToString().ToLowerInvariant()}s" : "";
        var verb = isProven ? "misses" : "is estimated to miss";
        var downtimeMinutes = EntryPointAvailability.GetDowntimeMinutesPerYear(percent);
        var allowedMinutes = EntryPointAvailability.GetDowntimeMinutesPerYear(sloPercent);

        // Show the exact downtime when it is close to the allowed downtime, because the rounded values would look equal.
        var isExact = isProven || worst.IsStated || downtimeMinutes < 2 * allowedMinutes;
        var downtime = DowntimeFormatter.Format(downtimeMinutes, isExact);
        var allowed = DowntimeFormatter.FormatExact(allowedMinutes);
        var cause = worst.Shares.IsEmpty ? "" : $" The main cause is '{GetNodeName(worst.Shares[0].NodeId)}'.";
        var severity = isProven
            ? SeverityDecision.CreateWarning("measured figures show it")
            : SeverityDecision.CreateNote("it is an estimate without measured figures");
        var (confidence, certainty) = isProven
            ? (Confidence.High, OutageCertainty.Certain)
            : (Confidence.Medium, OutageCertainty.Possible);
        return new FindingDraft
        {
            RuleId = MissedSloRuleId,
            Level = severity,
            Message =
                $"'{entryPoint.Name}' {verb} its SLO of {FormatPercent(sloPercent)}{mode}: {downtime} of downtime a year, {allowed} allowed.{cause}",
            NodeId = entryPoint.Id,
            NodeName = entryPoint.Name,
            Modes = [.. missed.Select(e => e.Mode)],
            Chain = [.. entryPoint.Evidence.Take(1), .. worst.Shares.Take(1).SelectMany(s => GetDeclarationEvidence(s.NodeId))],
            EntryPoints = [entryPoint],
            AreEntryPointsDown = false,
            Confidence = confidence,
            Verdict = certainty,
            Fix = Fixes.ReduceMainDowntimeCause.ToString(),
        }.ToFinding(analysis);
    }

    private IEnumerable<Finding> FindDependenciesWithoutExtraNine() =>
        FindUnmetRequirements()
            .GroupBy(r => (r.Component, r.Figure), r => (r.Mode, r.EntryPoint, r.Allowed))
            .Select(requirements =>
                CreateExtraNineFinding(requirements.Key.Component, requirements.Key.Figure, [.. requirements])
            );

    /// <summary>Returns the required components that use more than their share of an entry point's error budget.</summary>
    private IEnumerable<(
        Component Component,
        ComponentAvailability Figure,
        OperationMode Mode,
        EntryPoint EntryPoint,
        double Allowed
    )> FindUnmetRequirements()
    {
        const double RelativeTolerance = 1e-9;
        foreach (var impact in EntryPointImpact.FindAll(analysis, order: 1))
        {
            var failure = impact.Cut.Events[0];
            var entryPoint = _target.EntryPoints[impact.EntryPoint];
            if (impact.Cut.Verdict != OutageCertainty.Certain || failure.Class > FailureClass.ThirdParty)
            {
                continue;
            }

            if (entryPoint.GetSlo(impact.Mode) is not { } slo)
            {
                continue;
            }

            var component = analysis.Index.Components[analysis.Index.IndexOf(failure.NodeId)];
            var figure = ComponentAvailability.FromComponent(component, AvailabilityDefaults.Default);
            var allowedUnavailability = MaxErrorBudgetShare * (100 - slo) / 100;
            if (figure.IsComponentSpecific && figure.Unavailability.Expected > allowedUnavailability * (1 + RelativeTolerance))
            {
                yield return (component, figure, impact.Mode, entryPoint, allowedUnavailability);
            }
        }
    }

    private Finding CreateExtraNineFinding(
        Component component,
        ComponentAvailability figure,
        (OperationMode Mode, EntryPoint EntryPoint, double Allowed)[] requirements
    )
    {
        var strictest = requirements.MinBy(n => n.Allowed);
        return new FindingDraft
        {
            RuleId = ExtraNineRuleId,
            Level = SeverityDecision.CreateNote("a missing margin causes no outage by itself"),
            Message =
                $"'{component.Name}' has {FormatPercent(figure.ReportedFigure.Percent)} availability. '{strictest.EntryPoint.Name}' requires it and needs "
                + $"{FormatPercent(100 * (1 - strictest.Allowed))} for its SLO of {FormatPercent(strictest.EntryPoint.GetSlo(strictest.Mode)!.Value)}.",
            NodeId = component.Id,
            NodeName = component.Name,
            Modes = [.. requirements.Select(n => n.Mode).Distinct().Order()],
            EntryPoints = [.. requirements.Select(n => n.EntryPoint).DistinctBy(e => e.Id)],
            Chain = [.. strictest.EntryPoint.Evidence.Take(1), .. GetDeclarationEvidence(component.Id)],
            Confidence = Confidence.Medium,
            Verdict = OutageCertainty.Possible,
            Fix = Fixes.AddFallbackOrRedundancy.ToString(),
            Properties = ImmutableSortedDictionary<string, string>.Empty.Add("source", figure.ReportedFigure.Source),
        }.ToFinding(analysis);
    }

    private IEnumerable<Evidence> GetDeclarationEvidence(string nodeId) =>
        analysis.Index.IndexOf(nodeId) is >= 0 and var c ? analysis.Index.Components[c].Evidence.Take(1) : [];

    private string GetNodeName(string nodeId) =>
        analysis.Index.IndexOf(nodeId) is >= 0 and var c
            ? analysis.Index.Components[c].Name
            : _target.Domains.FirstOrDefault(d => d.Id == nodeId)?.Name ?? nodeId;

    private static string FormatPercent(double percent) => percent.ToString("0.#####", CultureInfo.InvariantCulture) + "%";
}
