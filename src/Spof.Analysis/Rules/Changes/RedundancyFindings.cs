using Spof.Shared;

namespace Spof.Analysis.Changes;

/// <summary>SPOF7072: a change takes redundancy away from a component that an entry point may require.</summary>
/// <param name="diff">The result and its baseline.</param>
/// <param name="changes">The changes in the ordinary findings.</param>
internal sealed class RedundancyFindings(SystemDiff diff, IEnumerable<FindingChange> changes)
{
    private const string RestoreRedundancyFix = "Restore the redundancy, or accept the risk.";

    /// <summary>The new, worse and newly accepted failure findings, by failing component.</summary>
    private readonly ILookup<(string? TargetId, string NodeId), FindingChange> _failureChangesByComponent = changes
        .Where(c => c is { Kind: <= FindingChangeKind.Accepted, Now: { IsAboutFailure: true } })
        .SelectMany(
            c => c.Now!.Witness.Take(1).Append(c.NodeId).Distinct(),
            (change, id) => (Key: (change.Now!.TargetId, id), change)
        )
        .ToLookup(p => p.Key, p => p.change);

    public IEnumerable<ChangeFinding> FindAll() =>
        diff
            .Components.Where(c =>
                c.Component.CanFail && c.Facts is { IsRedundancyKnown: true, Usage: not ComponentUsage.Optional }
            )
            .Select(FindLostRedundancy)
            .OfType<ChangeFinding>();

    /// <summary>
    /// Describes the lost redundancy as a sentence predicate, and indicates whether it concerns placement. Returns null if none
    /// is lost.
    /// </summary>
    private static (string Text, bool IsPlacement)? DescribeLostRedundancy(
        BaselineComponent earlier,
        BaselineComponent current,
        FindingChange[] warnings,
        bool isPlacementKnown
    )
    {
        // If a standby that was a separate workload is deleted, only the new finding about the primary shows it.
        var hasLostStandby =
            earlier.Usage == ComponentUsage.Required
            && Array.Exists(warnings, c => c is { Before: null, Now.Class: FailureClass.Instance });
        FailureClass[] noLongerSurvived = [.. earlier.Survives.Except(current.Survives)];
        if (hasLostStandby || noLongerSurvived.Contains(FailureClass.Instance))
        {
            return ("no longer survives the failure of an instance", IsPlacement: false);
        }

        if (
            earlier.Survives.Contains(FailureClass.Instance)
            && current.ConfinedTo.Except(earlier.ConfinedTo).ToArray() is [var confined, ..]
        )
        {
            return ($"now depends on a single {confined.ToString().ToLowerInvariant()}", IsPlacement: true);
        }

        if (noLongerSurvived is [var domain, ..] && isPlacementKnown)
        {
            return (
                $"is no longer guaranteed to survive the failure of a {domain.ToString().ToLowerInvariant()}",
                IsPlacement: true
            );
        }

        return warnings.Length > 0 && current.Instances < earlier.Instances
            ? ("has less spare capacity for a failure", IsPlacement: false)
            : null;
    }

    private ChangeFinding? FindLostRedundancy(ComponentState current)
    {
        var failures = _failureChangesByComponent[(current.Facts.TargetId, current.Facts.Id)];

        // Skip the component if another finding about it is already an error, or if the user has accepted its risk.
        if (
            diff.FindBaselineComponent(current) is not { } earlier
            || failures.Any(c => c.Now is { IsAccepted: true } or { Level: FindingLevel.Error })
        )
        {
            return null;
        }

        // A replica count that only spof.yml declares has no placement.
        FindingChange[] warnings = [.. failures.Where(c => c.Now!.Level == FindingLevel.Warning)];
        if (
            DescribeLostRedundancy(earlier, current.Facts, warnings, isPlacementKnown: !current.Component.Placements.IsEmpty)
            is not var (loss, isPlacement)
        )
        {
            return null;
        }

        var counts =
            current.Facts.Instances < earlier.Instances
                ? $" It runs {Phrases.FormatCount(current.Facts.Instances.Value, "instance", "instances")} instead of {earlier.Instances}."
                : "";
        var placements = isPlacement ? current.Component.Placements.SelectMany(p => p.Evidence) : [];
        var chain = placements.Concat(current.Component.Evidence).Distinct();
        return ChangeFinding.Create(
            RuleIds.ChangeRemovesRedundancy,
            current,
            $"'{current.Facts.Name}' {loss}.{counts}",
            RestoreRedundancyFix,
            chain
        );
    }
}
