using System.Globalization;
using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>Reports entry points whose estimated availability is below their SLO.</summary>
internal sealed class MissedSloRule(TargetAnalysis analysis) : ISystemRule
{
    private readonly DeploymentTarget _target = analysis.Index.Target;

    public IEnumerable<SystemViolation> FindAll()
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
                yield return CreateViolation(entryPoint, missed);
            }
        }
    }

    /// <summary>Returns the estimated availability in percent, or its upper bound if there is no estimate.</summary>
    private static double? GetPercentOrUpperBound(EntryPointAvailability estimate) => estimate.Percent ?? estimate.HighestPercent;

    private SystemViolation CreateViolation(EntryPoint entryPoint, EntryPointAvailability[] missed)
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
        return new SystemViolation(analysis)
        {
            RuleId = RuleIds.MissedSlo,
            Severity = new(FindingEffect.Malfunction),
            Unknowns = isProven ? [] : [new("availability", "it is an estimate without measured figures")],
            Problem =
                $"'{entryPoint.Name}' {verb} its SLO of {FormatPercent(sloPercent)}{mode}: {downtime} of downtime a year, {allowed} allowed.{cause}",
            NodeId = entryPoint.Id,
            NodeName = entryPoint.Name,
            Modes = [.. missed.Select(e => e.Mode)],
            Chain = [.. entryPoint.Evidence.Take(1), .. worst.Shares.Take(1).SelectMany(s => GetDeclarationEvidence(s.NodeId))],
            EntryPoints = [entryPoint],
            AreEntryPointsDown = false,
            Basis = PremiseBasis.Read,
            Verdict = isProven ? OutageCertainty.Certain : OutageCertainty.Possible,
            Fix = Fixes.ReduceMainDowntimeCause,
        };
    }

    private IEnumerable<Evidence> GetDeclarationEvidence(string nodeId) =>
        analysis.Index.IndexOf(nodeId) is >= 0 and var c ? analysis.Index.Components[c].Evidence.Take(1) : [];

    private string GetNodeName(string nodeId) =>
        analysis.Index.IndexOf(nodeId) is >= 0 and var c
            ? analysis.Index.Components[c].Name
            : _target.Domains.FirstOrDefault(d => d.Id == nodeId)?.Name ?? nodeId;

    private static string FormatPercent(double percent) => percent.ToString("0.#####", CultureInfo.InvariantCulture) + "%";
}
