using Spof.Analysis.Graphs;

namespace Spof.Analysis.Capacities;

/// <summary>
/// Performs the N-1 capacity check for one component. At utilization u, losing m of n equal instances raises the utilization of
/// the others to u · n ÷ (n − m). Losing one of n zones raises it to u · n ÷ (n − 1).
/// </summary>
internal static class SurvivorLoadCalculator
{
    private const int RatioDecimalPlaces = 4;

    /// <summary>Returns the load of a component before and after the failure of an instance, a host and a zone.</summary>
    /// <param name="index">The deployment to analyze.</param>
    /// <param name="componentIndex">The index of the component.</param>
    public static ComponentLoad AnalyzeComponentLoad(TargetIndex index, int componentIndex)
    {
        var component = index.Components[componentIndex];
        var instances = Redundancy.IsThirdParty(component) ? 1 : component.Instances.Min;
        if (
            component is not { CanFail: true, Capacity: { } capacity }
            || instances is not { } instanceCount
            || instanceCount == 0
        )
        {
            return new ComponentLoad
            {
                ComponentId = component.Id,
                Instances = instances ?? 0,
                UnknownReason = DescribeUnknownLoad(component),
            };
        }

        var load = capacity.GetTotalLoad(instanceCount);
        SurvivorLoad[] loadsAfterFailure =
        [
            .. EnumerateFailures(index, componentIndex, instanceCount)
                .Select(l => ComputeLoadAfterFailure(component, capacity, instanceCount, l)),
        ];
        return new ComponentLoad
        {
            ComponentId = component.Id,
            Instances = instanceCount,
            Load = load,
            Unit = capacity.Unit,
            Utilisation = Math.Round(
                load / (CountServingInstances(component, instanceCount) * capacity.Assured),
                RatioDecimalPlaces
            ),
            Needed = Redundancy.IsLoadShared(component) ? capacity.GetRequiredInstances(load) : 1,
            Losses = [.. loadsAfterFailure],
            Verdict = GetWorstResult([
                .. loadsAfterFailure.Select(l => l.Verdict),
                AnalyzeLoad(component, capacity, instanceCount, CountServingInstances(component, instanceCount)).Verdict,
            ]),
            Margin = loadsAfterFailure.Min(l => l.Margin),
        };
    }

    /// <summary>Returns the load on the survivors after the given number of instances fail, or null if it is unknown.</summary>
    public static SurvivorLoad? ComputeLoadAfterFailure(Component component, int failedInstances)
    {
        if (
            component is not { CanFail: true, Capacity: { } capacity, Instances.Min: > 0 and var instances }
            || Redundancy.IsThirdParty(component)
        )
        {
            return null;
        }

        var failed = Math.Min(failedInstances, instances);
        return ComputeLoadAfterFailure(
            component,
            capacity,
            instances,
            new InstanceLossRange(FailureClass.Instance, failed, failed, null)
        );
    }

    /// <summary>Returns how many of the running instances serve load: all of them, or one if the others are standbys.</summary>
    public static int CountServingInstances(Component component, int runningInstances) =>
        Redundancy.IsLoadShared(component) ? runningInstances : Math.Min(runningInstances, 1);

    /// <summary>
    /// Returns the worst result. The last element is the result without any failure. A failure that leaves no instance is not a
    /// capacity problem, so it is returned only when no failure leaves an instance.
    /// </summary>
    private static LoadOutcome GetWorstResult(LoadOutcome[] outcomes)
    {
        if (outcomes.Contains(LoadOutcome.Overloaded))
        {
            return LoadOutcome.Overloaded;
        }

        if (outcomes.Contains(LoadOutcome.Unknown))
        {
            return LoadOutcome.Unknown;
        }

        return outcomes[..^1].Contains(LoadOutcome.Carried) ? LoadOutcome.Carried : LoadOutcome.NoSurvivors;
    }

    private static SurvivorLoad ComputeLoadAfterFailure(
        Component component,
        Capacity capacity,
        int instances,
        InstanceLossRange failure
    )
    {
        var servingInstances = CountServingInstances(component, instances - failure.MinFailedInstances);
        if (servingInstances == 0)
        {
            return new SurvivorLoad(failure.Class, failure.MinFailedInstances, null, null, LoadOutcome.NoSurvivors);
        }

        var load = capacity.GetTotalLoad(instances);
        var totalCapacity = servingInstances * capacity.Assured;
        var (outcome, reason) = AnalyzeLoad(component, capacity, instances, servingInstances);
        if (failure.MaxFailedInstances > failure.MinFailedInstances && outcome == LoadOutcome.Carried)
        {
            var (worst, _) = AnalyzeLoad(
                component,
                capacity,
                instances,
                CountServingInstances(component, instances - failure.MaxFailedInstances)
            );
            (outcome, reason) = worst == LoadOutcome.Carried ? (outcome, reason) : (LoadOutcome.Unknown, failure.Reason);
        }

        return new SurvivorLoad(
            failure.Class,
            failure.MinFailedInstances,
            Math.Round(load / totalCapacity, RatioDecimalPlaces),
            load == 0 ? null : Math.Round((totalCapacity * capacity.MaxUtilisation / load) - 1, RatioDecimalPlaces),
            outcome,
            reason
        );
    }

    private static (LoadOutcome Verdict, string? Reason) AnalyzeLoad(
        Component component,
        Capacity capacity,
        int instances,
        int servingInstances
    )
    {
        var load = capacity.GetTotalLoad(instances);
        if (servingInstances == 0)
        {
            return (LoadOutcome.NoSurvivors, null);
        }

        if (load <= servingInstances * capacity.Assured * capacity.MaxUtilisation)
        {
            return (LoadOutcome.Carried, null);
        }

        if (capacity.Most is not { } most || load <= servingInstances * most * capacity.MaxUtilisation)
        {
            return (LoadOutcome.Unknown, "the load exceeds the CPU request, so it depends on the spare capacity of the hosts");
        }

        // At peak load, an autoscaler runs more instances than its minimum.
        var mayScaleOut =
            capacity.Source == LoadSource.Declared
            && !component.Instances.IsExact
            && (component.Instances.Max is not { } max || capacity.GetRequiredInstances(load) <= max);
        return mayScaleOut
            ? (LoadOutcome.Unknown, "the replica count at this load is not declared")
            : (LoadOutcome.Overloaded, null);
    }

    private static IEnumerable<InstanceLossRange> EnumerateFailures(TargetIndex index, int componentIndex, int instances)
    {
        yield return new InstanceLossRange(FailureClass.Instance, 1, 1, null);
        (FailureDomainKind, FailureClass)[] domainFailures =
        [
            (FailureDomainKind.Host, FailureClass.Host),
            (FailureDomainKind.Zone, FailureClass.Zone),
        ];
        foreach (var (kind, failureClass) in domainFailures)
        {
            var maxInNamedDomain = 0;
            foreach (var layout in index.Distributions[componentIndex].GetLayouts(kind))
            {
                maxInNamedDomain = Math.Max(
                    maxInNamedDomain,
                    Enumerable.Range(0, layout.Domains.Length).Max(i => layout.CountInstancesAt(i, i))
                );
            }

            var countInUnnamedDomain = index
                .Components[componentIndex]
                .Placements.FirstOrDefault(p => p.Kind == kind && p.Shares.IsEmpty)
                ?.Together;
            if (maxInNamedDomain == 0 && countInUnnamedDomain is null)
            {
                continue;
            }

            var minFailed = Math.Clamp(
                Math.Max(maxInNamedDomain, countInUnnamedDomain is null ? 0 : countInUnnamedDomain.Min ?? 1),
                1,
                instances
            );
            yield return new InstanceLossRange(
                failureClass,
                minFailed,
                countInUnnamedDomain is null
                    ? minFailed
                    : Math.Clamp(countInUnnamedDomain.Max ?? instances, minFailed, instances),
                countInUnnamedDomain?.Reason
            );
        }
    }

    /// <summary>Returns the reason why the load of a component cannot be analyzed.</summary>
    public static string DescribeUnknownLoad(Component component)
    {
        if (component.Unknowns.FirstOrDefault(u => u.What == UnknownFact.LoadSubject)?.Reason is { } reason)
        {
            return reason;
        }

        if (component.Capacity is null)
        {
            return "no load is declared, and no autoscaler has a target";
        }

        if (!component.CanFail)
        {
            return "it has no instances of its own; set the capacity of its members";
        }

        return component.Instances.Reason ?? "no instance runs";
    }

    /// <summary>The range of the number of a component's instances that one failure takes down.</summary>
    /// <param name="Class">The kind of failure.</param>
    /// <param name="MinFailedInstances">The number of instances that certainly fail.</param>
    /// <param name="MaxFailedInstances">The number of instances that may fail.</param>
    /// <param name="Reason">The reason why the two numbers differ.</param>
    private readonly record struct InstanceLossRange(
        FailureClass Class,
        int MinFailedInstances,
        int MaxFailedInstances,
        string? Reason
    );
}
