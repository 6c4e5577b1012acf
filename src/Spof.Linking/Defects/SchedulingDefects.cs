namespace Spof.Linking;

/// <summary>Finds the placement rules and update limits that leave instances waiting for a place.</summary>
internal sealed class SchedulingDefects(WorkloadDeclaration workload)
{
    /// <summary>The number of zones that most cloud regions have.</summary>
    private const int UsualZoneCount = 3;

    private static readonly Premise UsualZones = new(
        PremiseKind.Behavior,
        $"the cluster has only {UsualZoneCount} zones",
        PremiseBasis.Unknown
    )
    {
        Id = PremiseCode.FewZones.FormatId(),
    };

    private static readonly Remedy MakeRoom = new(
        "Use a spread constraint that allows several pods in each, or run fewer replicas.",
        "Required anti-affinity allows one pod in each host or zone. So does 'maxSkew: 1' if there are fewer than 'minDomains'."
    );

    private static readonly Remedy RemoveOldInstanceFirst = new(
        "Set 'maxUnavailable: 1'.",
        "The update then removes an old pod before it adds a new one. The default of 25% is rounded down, to 0 for up to 3 replicas."
    );

    private static readonly Remedy WidenUpdateLimits = new("Raise the maximum percent to 200.");

    private static readonly Remedy ReleaseVolumeFirst = new("Use the strategy Recreate, or move the data off the volume.");

    private static readonly Remedy IgnoreFailedZones = new(
        "Set 'nodeTaintsPolicy: Honor' and 'minDomains: 2'.",
        "The scheduler then ignores a zone whose nodes have failed. Keep 'minDomains: 3' only for the members of a quorum."
    );

    private readonly PlacementDeclaration _placement = workload.Placement;

    /// <summary>The rules that the scheduler enforces. A cloud provider places the instances of its own resources.</summary>
    private IEnumerable<SpreadDeclaration> HardRules => _placement.Spread.Where(rule => rule.IsHard && workload.Cloud is null);

    public IEnumerable<DeploymentDefect> FindAll()
    {
        var firstDefect = FindInstancesWithoutRoom() ?? FindBlockedRollout() ?? FindBlockedReplacement();
        return workload.Role == WorkloadRole.Service && firstDefect is not null ? [firstDefect] : [];
    }

    /// <summary>Returns the instances that can be placed. The members of a cluster are all counted, because its quorum is.</summary>
    public Count CountPlaceableInstances()
    {
        var declared = workload.Instances;
        if (workload.Rollout is null || FindTightestRule() is not var (_, room) || !(declared.Min > room))
        {
            return declared;
        }

        return Count.FromExact(room);
    }

    private static string FormatKind(SpreadDeclaration rule) => rule.Kind.ToString().ToLowerInvariant();

    /// <summary>Returns the rule that has room for the fewest instances; null if no rule is known to limit their number.</summary>
    private (SpreadDeclaration Rule, int Room)? FindTightestRule()
    {
        var limits = from rule in HardRules let room = CountRoom(rule) where room > 0 orderby room select (rule, room.Value);
        return limits.ToList() is [var tightest, ..] ? tightest : null;
    }

    private int? CountRoom(SpreadDeclaration rule)
    {
        var domains = CountDomains(rule.Kind);
        if (rule.MaxSkew is not { } skew)
        {
            return domains;
        }

        // With fewer than minDomains, the scheduler measures the skew against an empty domain.
        return domains < rule.MinDomains ? domains * skew : null;
    }

    private int? CountDomains(FailureDomainKind kind) =>
        kind switch
        {
            FailureDomainKind.Host when _placement.SingleHostVolume is not null => 1,
            FailureDomainKind.Host => _placement.NamedHostCount,
            FailureDomainKind.Zone when !_placement.Zones.IsEmpty => _placement.Zones.Length,
            _ => null,
        };

    private SpreadDeclaration? FindAntiAffinityOverUnknownZones() =>
        HardRules.FirstOrDefault(rule => rule is { Kind: FailureDomainKind.Zone, MaxSkew: null } && _placement.Zones.IsEmpty);

    private DeploymentDefect? FindInstancesWithoutRoom()
    {
        var instances = workload.Instances;
        if (FindTightestRule() is var (rule, room) && instances.Max > room)
        {
            var problem =
                $"'{workload.Name}' asks for {instances} replicas, but its {FormatKind(rule)}s have room for only {room}. The others stay Pending.";
            return new(DefectKind.NoRoom, problem, MakeRoom, GetEvidence(rule))
            {
                Mitigation = instances.Min > room ? null : "only the instances that the autoscaler adds are affected",
            };
        }

        if (FindAntiAffinityOverUnknownZones() is { } antiAffinity && instances.Max > UsualZoneCount)
        {
            var problem =
                $"'{workload.Name}' asks for {instances} replicas, one in each zone. With {UsualZoneCount} zones, the others stay Pending.";
            return new(DefectKind.NoRoom, problem, MakeRoom, GetEvidence(antiAffinity)) { Premise = UsualZones };
        }

        return null;
    }

    private DeploymentDefect? FindBlockedRollout()
    {
        if (workload.Rollout is not { MaxUnavailable: 0 } rollout)
        {
            return null;
        }

        var subject = $"An update of '{workload.Name}'";
        if (rollout.MaxSurge == 0)
        {
            var problem = $"{subject} hangs, because its percentages allow neither an extra instance nor a missing one.";
            return new(DefectKind.BlockedRollout, problem, WidenUpdateLimits, [workload.InstancesAt])
            {
                Premise = workload.Instances.IsExact
                    ? null
                    : new(
                        PremiseKind.Behavior,
                        $"'{workload.Name}' is updated while it runs its fewest instances",
                        PremiseBasis.Unknown
                    )
                    {
                        Id = PremiseCode.UpdatedAtMinimum.FormatId(workload.Name),
                    },
            };
        }

        if (FindTightestRule() is ({ IsPerRevision: false } rule, var room) && workload.Instances.Min == room)
        {
            var problem =
                $"{subject} hangs: every {FormatKind(rule)} is full, so the new pod stays Pending, and no old pod may stop first.";
            return new(DefectKind.BlockedRollout, problem, RemoveOldInstanceFirst, GetEvidence(rule));
        }

        if (
            FindAntiAffinityOverUnknownZones() is { IsPerRevision: false } antiAffinity
            && workload.Instances.Min == UsualZoneCount
        )
        {
            var problem =
                $"{subject} hangs if there are only {UsualZoneCount} zones: the new pod stays Pending, and no old pod may stop first.";
            return new(DefectKind.BlockedRollout, problem, RemoveOldInstanceFirst, GetEvidence(antiAffinity))
            {
                Premise = UsualZones,
            };
        }

        if (_placement is { SingleHostVolume: { } volume, Host: null, SingleHostConstraint: null })
        {
            var problem = $"{subject} hangs if the new pod gets another host, because the old pod keeps the volume attached.";
            return new(DefectKind.BlockedRollout, problem, ReleaseVolumeFirst, [volume, workload.At])
            {
                Premise = new(PremiseKind.Behavior, $"a new pod of '{workload.Name}' can get another host", PremiseBasis.Unknown)
                {
                    Id = PremiseCode.ChangesHost.FormatId(workload.Name),
                },
            };
        }

        return null;
    }

    /// <summary>Finds a zone spread that still counts a failed zone. With two zones, no setting keeps both the spread and the room.</summary>
    private DeploymentDefect? FindBlockedReplacement()
    {
        var rule = HardRules.FirstOrDefault(rule => rule is { Kind: FailureDomainKind.Zone, MaxSkew: not null });
        var zones = CountDomains(FailureDomainKind.Zone) ?? UsualZoneCount;
        if (rule is null || workload.Rollout is null || zones < UsualZoneCount)
        {
            return null;
        }

        var needsFailedZone = !rule.IgnoresFailedHosts || rule.MinDomains >= zones;
        var roomInOtherZones = (zones - 1L) * rule.MaxSkew;
        if (!needsFailedZone || !(workload.Instances.Max > roomInOtherZones))
        {
            return null;
        }

        var problem =
            $"After a zone fails, new pods of '{workload.Name}' stay Pending, because its spread constraint still counts that zone.";
        return new(DefectKind.NoReplacement, problem, IgnoreFailedZones, [rule.At, workload.InstancesAt])
        {
            Mitigation = "the pods in the other zones keep running",
        };
    }

    private ImmutableArray<Evidence> GetEvidence(SpreadDeclaration rule)
    {
        var restrictions = _placement.Restrictions.Where(restriction => restriction.Kind == rule.Kind).Select(r => r.At);
        Evidence[] volume = rule.Kind == FailureDomainKind.Host && _placement.SingleHostVolume is { } claim ? [claim] : [];
        return [rule.At, .. restrictions, .. volume, workload.InstancesAt];
    }
}
