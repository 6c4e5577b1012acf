using Spof.Analysis.Graphs;

namespace Spof.Analysis.Capacities;

/// <summary>
/// Performs the N-1 capacity check for one component. At utilization u, losing m of n equal instances raises the utilization of
/// the others to u · n ÷ (n − m). Losing one of n zones raises it to u · n ÷ (n − 1).
/// </summary>
internal static class SurvivorLoads
{
    private const int Digits = 4;

    /// <summary>Returns the load of a component before and after the failure of an instance, a host and a zone.</summary>
    /// <param name="index">The target.</param>
    /// <param name="number">The index of the component.</param>
    public static GroupLoad LoadOfGroup(TargetIndex index, int number)
    {
        var component = index.Components[number];
        var instances = Redundancy.IsThirdParty(component) ? 1 : component.Instances.Min;
        if (component is not { CanFail: true, Capacity: { } capacity } || instances is not { } n || n == 0)
        {
            return new GroupLoad
            {
                ComponentId = component.Id,
                Instances = instances ?? 0,
                UnknownReason = WhyNotKnown(component),
            };
        }

        var load = capacity.LoadOf(n);
        SurvivorLoad[] losses = [.. Losses(index, number, n).Select(l => After(component, capacity, n, l))];
        return new GroupLoad
        {
            ComponentId = component.Id,
            Instances = n,
            Load = load,
            Unit = capacity.Unit,
            Utilisation = Math.Round(load / (Carriers(component, n) * capacity.Assured), Digits),
            Needed = Redundancy.SharesLoad(component) ? capacity.NeededFor(load) : 1,
            Losses = [.. losses],
            Verdict = Worst([
                .. losses.Select(l => l.Verdict),
                JudgeLoad(component, capacity, n, Carriers(component, n)).Verdict,
            ]),
            Margin = losses.Min(l => l.Margin),
        };
    }

    /// <summary>Returns the load on the survivors after the given number of instances fail, or null if it is unknown.</summary>
    public static SurvivorLoad? After(Component component, int lost)
    {
        if (
            component is not { CanFail: true, Capacity: { } capacity, Instances.Min: > 0 and var instances }
            || Redundancy.IsThirdParty(component)
        )
        {
            return null;
        }

        var failed = Math.Min(lost, instances);
        return After(component, capacity, instances, new Loss(FailureClass.Instance, failed, failed, null));
    }

    /// <summary>Returns how many of the running instances serve load: all of them, or one if the others are standbys.</summary>
    public static int Carriers(Component component, int up) => Redundancy.SharesLoad(component) ? up : Math.Min(up, 1);

    /// <summary>
    /// Returns the worst result. The last element is the result without any failure. A failure that leaves no instance is not a
    /// capacity problem, so it is returned only when no failure leaves an instance.
    /// </summary>
    private static LoadVerdict Worst(LoadVerdict[] verdicts)
    {
        if (verdicts.Contains(LoadVerdict.Overloaded))
        {
            return LoadVerdict.Overloaded;
        }

        if (verdicts.Contains(LoadVerdict.Unknown))
        {
            return LoadVerdict.Unknown;
        }

        return verdicts[..^1].Contains(LoadVerdict.Carried) ? LoadVerdict.Carried : LoadVerdict.NoneLeft;
    }

    private static SurvivorLoad After(Component component, Capacity capacity, int n, Loss loss)
    {
        var carriers = Carriers(component, n - loss.Least);
        if (carriers == 0)
        {
            return new SurvivorLoad(loss.Class, loss.Least, null, null, LoadVerdict.NoneLeft);
        }

        var load = capacity.LoadOf(n);
        var room = carriers * capacity.Assured;
        var (verdict, reason) = JudgeLoad(component, capacity, n, carriers);
        if (loss.Most > loss.Least && verdict == LoadVerdict.Carried)
        {
            var (worst, _) = JudgeLoad(component, capacity, n, Carriers(component, n - loss.Most));
            (verdict, reason) = worst == LoadVerdict.Carried ? (verdict, reason) : (LoadVerdict.Unknown, loss.Reason);
        }

        return new SurvivorLoad(
            loss.Class,
            loss.Least,
            Math.Round(load / room, Digits),
            load == 0 ? null : Math.Round((room * capacity.MaxUtilisation / load) - 1, Digits),
            verdict,
            reason
        );
    }

    private static (LoadVerdict Verdict, string? Reason) JudgeLoad(Component component, Capacity capacity, int n, int carriers)
    {
        var load = capacity.LoadOf(n);
        if (carriers == 0)
        {
            return (LoadVerdict.NoneLeft, null);
        }

        if (load <= carriers * capacity.Assured * capacity.MaxUtilisation)
        {
            return (LoadVerdict.Carried, null);
        }

        if (capacity.Most is not { } most || load <= carriers * most * capacity.MaxUtilisation)
        {
            return (LoadVerdict.Unknown, "the load exceeds the CPU request, so it depends on the spare capacity of the hosts");
        }

        // At peak load, an autoscaler runs more instances than its minimum.
        var mayScaleOut =
            capacity.Source == LoadSource.Declared
            && !component.Instances.IsExact
            && (component.Instances.Max is not { } max || capacity.NeededFor(load) <= max);
        return mayScaleOut
            ? (LoadVerdict.Unknown, "the replica count at this load is not declared")
            : (LoadVerdict.Overloaded, null);
    }

    private static IEnumerable<Loss> Losses(TargetIndex index, int number, int n)
    {
        yield return new Loss(FailureClass.Instance, 1, 1, null);
        foreach (var (kind, failureClass) in new[] { (DomainKind.Host, FailureClass.Host), (DomainKind.Zone, FailureClass.Zone) })
        {
            var named = 0;
            foreach (var layout in index.Shares[number].Layouts(kind))
            {
                named = Math.Max(named, Enumerable.Range(0, layout.Domains.Length).Max(i => layout.Lost(i, i)));
            }

            var unnamed = index.Components[number].Placements.FirstOrDefault(p => p.Kind == kind && p.Shares.IsEmpty)?.Together;
            if (named == 0 && unnamed is null)
            {
                continue;
            }

            var least = Math.Clamp(Math.Max(named, unnamed is null ? 0 : unnamed.Min ?? 1), 1, n);
            yield return new Loss(
                failureClass,
                least,
                unnamed is null ? least : Math.Clamp(unnamed.Max ?? n, least, n),
                unnamed?.Reason
            );
        }
    }

    /// <summary>Returns the reason why the load of a component cannot be analyzed.</summary>
    public static string WhyNotKnown(Component component)
    {
        if (component.Unknowns.FirstOrDefault(u => u.What == Unknown.Load)?.Reason is { } reason)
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

    /// <param name="Class">The kind of failure.</param>
    /// <param name="Least">The number of instances that certainly fail.</param>
    /// <param name="Most">The number of instances that may fail.</param>
    /// <param name="Reason">The reason why the two numbers differ.</param>
    private readonly record struct Loss(FailureClass Class, int Least, int Most, string? Reason);
}
