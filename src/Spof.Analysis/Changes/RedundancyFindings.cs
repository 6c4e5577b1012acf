namespace Spof.Analysis.Changes;

/// <summary>SPOF7072: a change takes redundancy away from a component that an entry point may require.</summary>
/// <param name="diff">The result and its baseline.</param>
/// <param name="changes">The changes of the other findings.</param>
internal sealed class RedundancyFindings(SystemDiff diff, IEnumerable<FindingChange> changes)
{
    private const string Fix = "Restore the redundancy, or accept the risk.";

    private readonly ILookup<(string? TargetId, string NodeId), FindingChange> _failures = changes
        .Where(c => c is { Kind: <= ChangeKind.Accepted, Now: { IsAboutFailure: true, Nodes.IsEmpty: true } })
        .SelectMany(
            c => c.Now!.Witness.Take(1).Append(c.NodeId).Distinct(),
            (change, id) => (Key: (change.Now!.TargetId, id), change)
        )
        .ToLookup(p => p.Key, p => p.change);

    public IEnumerable<ChangeFinding> FindAll() =>
        diff
            .Components.Where(c => c.Facts is { IsRedundancyKnown: true, Usage: not ComponentUsage.Optional })
            .Select(Find)
            .OfType<ChangeFinding>();

    private static string DescribeCounts(KnownComponent earlier, KnownComponent current) =>
        current.Instances < earlier.Instances
            ? $" It runs {Phrases.Count(current.Instances.Value, "instance", "instances")} instead of {earlier.Instances}."
            : "";

    private ChangeFinding? Find(ComponentState current)
    {
        var failures = _failures[(current.Facts.TargetId, current.Facts.Id)];

        // An error already fails the gate, and an accepted risk is a decision of the user.
        if (
            diff.FindEarlier(current) is not { } earlier
            || failures.Any(c => c.Now is { IsAccepted: true } or { Level: FindingLevel.Error })
        )
        {
            return null;
        }

        var name = current.Facts.Name;
        var counts = DescribeCounts(earlier, current.Facts);
        FailureClass[] lost = [.. earlier.Survives.Except(current.Facts.Survives)];
        if (lost is [> FailureClass.Instance and var domain, ..])
        {
            var placements = current.Component.Placements.SelectMany(p => p.Evidence);
            var problem =
                $"'{name}' is no longer guaranteed to survive the failure of a {domain.ToString().ToLowerInvariant()}.{counts}";
            return ChangeFinding.Create(
                ChangeRules.LostRedundancy,
                current,
                problem,
                Fix,
                placements.Concat(current.Component.Evidence).Distinct()
            );
        }

        return lost.Length > 0 || failures.Any(c => IsLostRedundancy(c, earlier, current.Facts))
            ? ChangeFinding.Create(ChangeRules.LostRedundancy, current, DescribeLoss(), Fix, current.Component.Evidence)
            : null;

        string DescribeLoss()
        {
            var failure =
                lost.Length > 0
                    ? FailureClass.Instance
                    : failures.First(c => IsLostRedundancy(c, earlier, current.Facts)).Now!.Class;
            return failure switch
            {
                FailureClass.Instance => $"'{name}' no longer survives the failure of an instance.{counts}",
                null => $"'{name}' has less spare capacity for a failure.{counts}",
                _ => $"'{name}' no longer survives the failure of a {failure.Value.ToString().ToLowerInvariant()}.{counts}",
            };
        }
    }

    /// <summary>Recognizes a loss that only a warning shows: fewer instances, a deleted standby, or replicas that are now pinned together.</summary>
    private static bool IsLostRedundancy(FindingChange change, KnownComponent earlier, KnownComponent current)
    {
        if (change.Now!.Level < FindingLevel.Warning)
        {
            return false;
        }

        var isNewOrRaised = change.Before is null || change.Before.Level < change.Now.Level;
        var wasRedundant = change.Now.Class switch
        {
            FailureClass.Instance => change.Before is null,
            FailureClass.Host or FailureClass.Zone => isNewOrRaised && earlier.Survives.Contains(FailureClass.Instance),
            _ => false,
        };
        return current.Instances < earlier.Instances || (wasRedundant && earlier.Usage == ComponentUsage.Required);
    }
}
