using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Changes;

/// <summary>Finds the changes to a component that break requests or lose data, although no ordinary warning is new.</summary>
/// <param name="diff">The result and its baseline.</param>
/// <param name="changes">The changes in the ordinary findings.</param>
internal sealed class ActivatedHarmFindings(SystemDiff diff, IReadOnlyCollection<FindingChange> changes)
{
    private readonly ScaleOutObstacles _state = new(diff.System);

    public IEnumerable<ChangeFinding> FindAll() =>
        from current in diff.Components
        where current.Component is { CanFail: true, PartOf: null, HostedBy: null }
        let earlier = diff.FindBaselineComponent(current)
        where earlier is not null
        from finding in new[]
        {
            FindSecondInstance(earlier, current),
            FindLostVolume(earlier, current),
            FindLostRestart(earlier, current),
            FindLostRollingUpdate(current),
        }
        where finding is not null
        select finding with
        {
            IsMinor = current.Facts.Usage == ComponentUsage.Optional,
        };

    private static ChangeFinding? FindLostVolume(BaselineComponent earlier, ComponentState current) =>
        earlier is { HasPersistentVolume: true }
        && current.Facts.Kind.IsStore()
        && (current.Facts.HasPersistentVolume == false || HasOnlyOtherVolumes(earlier, current.Facts))
            ? Create(
                RuleIds.ChangeRemovesRedundancy,
                current,
                "volume",
                "no longer has a persistent volume, so its data is lost with its container",
                "Restore the volume, or accept the risk."
            )
            : null;

    /// <summary>Returns true if both have volumes, but none is mounted in, at or above an earlier path.</summary>
    private static bool HasOnlyOtherVolumes(BaselineComponent earlier, BaselineComponent current)
    {
        var overlaps =
            from before in earlier.VolumePaths
            from now in current.VolumePaths
            select $"{before}/".StartsWith($"{now}/", StringComparison.Ordinal)
                || now.StartsWith($"{before}/", StringComparison.Ordinal);
        return !overlaps.DefaultIfEmpty(true).Contains(true);
    }

    private static ChangeFinding? FindLostRestart(BaselineComponent earlier, ComponentState current) =>
        earlier is { IsRestarted: true } && current.Facts.IsRestarted == false
            ? Create(
                RuleIds.ChangeRemovesRedundancy,
                current,
                "restart",
                "is no longer restarted after it exits",
                "Restore its restart policy, or accept the risk."
            )
            : null;

    private static ChangeFinding Create(string ruleId, ComponentState current, string cause, string predicate, string fix) =>
        ChangeFinding.Create(ruleId, current, $"'{current.Facts.Name}' {predicate}.", fix, current.Component.Evidence) with
        {
            FingerprintDiscriminator = cause,
        };

    /// <summary>For one instance, SPOF7007 is a note beside the finding about that instance, which the change did not add.</summary>
    private ChangeFinding? FindLostRollingUpdate(ComponentState current) =>
        current.Facts.Instances == 1
        && changes.Any(change =>
            change is { Kind: FindingChangeKind.New, Now: { RuleId: RuleIds.AllAtOnceRollout, Level: FindingLevel.Note } note }
            && note.NodeId == current.Facts.Id
        )
            ? Create(
                RuleIds.ChangeRemovesRedundancy,
                current,
                "update",
                "now stops before its new version starts, so each deployment is an outage",
                "Restore the rolling update, or accept the risk."
            )
            : null;

    /// <summary>A baseline that does not record the largest count shows only a raised minimum.</summary>
    private ChangeFinding? FindSecondInstance(BaselineComponent earlier, ComponentState current)
    {
        var isScaledOut = earlier.MaxInstances is { } maximum
            ? maximum == 1 && (current.Facts.MaxInstances ?? current.Facts.Instances) > 1
            : earlier.Instances == 1 && current.Facts.Instances > 1;
        var blockers = isScaledOut ? Array.FindAll(_state.GetBlockers(current.Component), BreaksSecondInstance) : [];
        if (blockers.Length == 0)
        {
            return null;
        }

        var names = Phrases.FormatList([.. blockers.Select(blocker => blocker.Name).Distinct()], maxShown: 2);
        var finding = Create(
            RuleIds.ChangeCausesOutage,
            current,
            "instances",
            $"now runs {current.Component.Instances} instances, which do not share {names}",
            $"{ScaleOutSteps.Describe(_state.GetBlockers(current.Component))} first, or keep one instance."
        );
        var code = blockers.Select(blocker => new Evidence(EvidenceLayer.Code, blocker.At!, blocker.Name));
        return finding with { EvidenceChain = [.. finding.EvidenceChain.Take(1), .. code] };

        // A migration collides only if two instances start at once, and a volume has no place in the code.
        static bool BreaksSecondInstance(ScaleOutBlocker blocker) =>
            blocker is { Kind: not ScaleOutBlockerKind.Migration, UnknownReason: null, At: not null };
    }
}
