using Spof.Model;

namespace Spof.Analysis.Tests.Oracle;

/// <summary>
/// A reference implementation of "down" that iterates over the model's records to a fixed point. It shares no code with the
/// analysis.
/// </summary>
internal sealed class ReferenceFailureModel
{
    private readonly Dictionary<string, FailureDomain> _domains = [];
    private readonly Dictionary<string, int> _numbers = [];
    private readonly Dictionary<(OperationMode, bool), Requirement[]> _needs = [];
    private HashSet<(string Component, bool IsPrimary)> _immune = [];

    public ReferenceFailureModel(DeploymentTarget target)
    {
        // A component that is only a scheduled job starts anew on each run and cannot fail.
        target = target with
        {
            Components =
            [
                .. target.Components.Select(c =>
                    target.EntryPoints.Where(e => e.ComponentId == c.Id).Select(e => e.Kind).Distinct().ToArray()
                        is [EntryPointKind.ScheduledJob]
                        ? c with
                        {
                            CanFail = false,
                        }
                        : c
                ),
            ],
        };
        Target = target;
        foreach (var component in target.Components)
        {
            _numbers.Add(component.Id, Components.Count);
            Components.Add(component.Id, component);
        }

        foreach (var domain in target.Domains)
        {
            _domains.Add(domain.Id, domain);
        }
    }

    public DeploymentTarget Target { get; }

    public Dictionary<string, Component> Components { get; } = [];

    /// <summary>Returns a copy in which the given instances or primaries cannot fail.</summary>
    public ReferenceFailureModel WithImmuneInstances(IEnumerable<(string Component, bool IsPrimary)> immune) =>
        new(Target) { _immune = [.. immune] };

    /// <summary>Returns true if the failures take down the entry point.</summary>
    public bool IsDown(EntryPoint entryPoint, OperationMode mode, FailureEvent[] lost, bool favourable) =>
        IsDown(entryPoint, mode, GetFailedMask(lost, favourable), favourable);

    /// <summary>Returns true if the entry point is down when the given components and primaries have failed.</summary>
    public bool IsDown(
        EntryPoint entryPoint,
        OperationMode mode,
        HashSet<(string Component, bool IsPrimary)> down,
        bool favourable
    ) => IsDown(entryPoint, mode, down.Aggregate(0UL, (all, d) => all | GetBit(d.Component, d.IsPrimary)), favourable);

    /// <summary>
    /// Returns true if the entry point is down, given the failed components and primaries as a bit mask from <see cref="GetFailedMask"/>.
    /// </summary>
    public bool IsDown(EntryPoint entryPoint, OperationMode mode, ulong down, bool favourable)
    {
        if (!_needs.TryGetValue((mode, favourable), out var needs))
        {
            needs =
            [
                .. Target
                    .Dependencies.Where(d =>
                        Components.TryGetValue(d.From, out var from) && IsRelevant(d, from, mode, favourable)
                    )
                    .Select(d => CreateRequirement(d, mode)),
            ];
            _needs.Add((mode, favourable), needs);
        }

        ulong before;
        do
        {
            before = down;
            foreach (var need in needs)
            {
                if (need.IsUnsatisfied(down))
                {
                    down |= need.From;
                }
            }
        } while (down != before);
        return (down & GetBit(entryPoint.ComponentId, mode != OperationMode.Read)) != 0;
    }

    /// <summary>Returns a bit for each component and each primary that the failures take down directly.</summary>
    public ulong GetFailedMask(FailureEvent[] lost, bool favourable)
    {
        var down = 0UL;
        foreach (var component in Target.Components)
        {
            down |= HasFailed(component, false, lost, favourable) ? GetBit(component.Id, false) : 0;
            down |= HasFailed(component, true, lost, favourable) ? GetBit(component.Id, true) : 0;
        }

        return down;
    }

    private ulong GetBit(string component, bool isPrimary) =>
        _numbers.TryGetValue(component, out var number) ? 1UL << ((2 * number) + (isPrimary ? 1 : 0)) : 0;

    private Requirement CreateRequirement(Dependency dependency, OperationMode mode) =>
        new(
            GetBit(dependency.From, false) | GetBit(dependency.From, true),
            [.. dependency.Targets.Select(t => GetBit(t, RequiresPrimary(dependency, mode)))],
            Math.Min(dependency.Needed, dependency.Targets.Length)
        );

    /// <summary>Represents a dependency as bit masks. A target outside the system has no bit and is always up.</summary>
    private sealed record Requirement(ulong From, ulong[] Targets, int Needed)
    {
        public bool IsUnsatisfied(ulong down)
        {
            var up = 0;
            foreach (var target in Targets)
            {
                up += (down & target) == 0 ? 1 : 0;
            }

            return up < Needed;
        }
    }

    public bool IsUnnamed(FailureEvent e) => e.Class > FailureClass.ThirdParty && Components.ContainsKey(e.NodeId);

    private bool IsRelevant(Dependency dependency, Component from, OperationMode mode, bool favourable)
    {
        if (dependency.Strength == DependencyStrength.Soft || (dependency.Strength == DependencyStrength.Unknown && favourable))
        {
            return false;
        }

        if (mode == OperationMode.Start)
        {
            return dependency.Phase.HasFlag(UsagePhases.Startup) || dependency.Phase.HasFlag(UsagePhases.Request);
        }

        if (!dependency.Access.HasFlag(mode == OperationMode.Read ? AccessModes.Read : AccessModes.Write))
        {
            return false;
        }

        if (dependency.Phase.HasFlag(UsagePhases.Request))
        {
            return true;
        }

        var kinds = Target.EntryPoints.Where(e => e.ComponentId == from.Id).Select(e => e.Kind).ToArray();
        return dependency.Phase.HasFlag(UsagePhases.Background)
            && (
                kinds.Any(k => k is EntryPointKind.Consumer or EntryPointKind.ScheduledJob or EntryPointKind.Root)
                || (kinds.Contains(EntryPointKind.Declared) && !favourable)
            );
    }

    private static bool RequiresPrimary(Dependency dependency, OperationMode mode)
    {
        if (dependency.Reaches != AccessModes.Both)
        {
            return dependency.Reaches == AccessModes.Write;
        }

        return mode == OperationMode.Write || (mode == OperationMode.Start && dependency.Access.HasFlag(AccessModes.Write));
    }

    public static bool HasPrimary(Component c) =>
        c.Replication == ReplicationStyle.PrimaryReplica
        && c.Failover.Kind is not (FailoverKind.Automatic or FailoverKind.ActiveActive)
        && (c.Instances.Min ?? c.Instances.Max ?? int.MaxValue) > 1;

    /// <summary>Returns the instance count n and the required count k under the optimistic or pessimistic assumption.</summary>
    public static (long N, long K) GetInstanceCounts(Component c, bool favourable)
    {
        long n,
            k;
        if (favourable)
        {
            n = c.Instances.Min ?? c.Instances.Max ?? 1_000_000;
            k = c.Required.Min ?? 1;
        }
        else
        {
            k = c.Required.Max ?? c.Instances.Min ?? c.Required.Min ?? 1;
            n = c.Instances.Min ?? Math.Max(k, 1);
        }

        if (
            c.Replication is ReplicationStyle.Sharded or ReplicationStyle.Independent
            || (c.Replication == ReplicationStyle.Unknown && !favourable)
        )
        {
            k = n;
        }

        // If the load and the instance count are declared, enough instances to carry the load are required. A standby carries no
        // load.
        if (c.Capacity is { } capacity && c.Instances.IsExact && c.Replication != ReplicationStyle.PrimaryReplica && k > 0)
        {
            while (k * capacity.Assured < capacity.Load)
            {
                k++;
            }
        }

        return (n, Math.Min(k, n));
    }

    private bool HasFailed(Component c, bool primary, FailureEvent[] lost, bool favourable)
    {
        if (!c.CanFail)
        {
            return false;
        }

        if (c.Kind == ComponentKind.ThirdParty)
        {
            return lost.Any(e => e.NodeId == c.Id);
        }

        var (n, k) = GetInstanceCounts(c, favourable);
        var primaryAlone = primary && HasPrimary(c) && (c.Failover.Kind != FailoverKind.Unknown || !favourable);
        if (k <= 0 && !primaryAlone)
        {
            return false;
        }

        if (lost[0].Class == FailureClass.Instance || lost[0].Class == FailureClass.ThirdParty)
        {
            var mine = lost.Where(e => e.NodeId == c.Id).ToArray();
            return primaryAlone ? mine.Any(e => e.Role is not null) : n - mine.Sum(e => e.Count) < k;
        }

        if (IsUnnamed(lost[0]))
        {
            if (lost[0].NodeId != c.Id || primaryAlone || n - 1 < k)
            {
                return false;
            }

            return c
                .Placements.Where(p => p.Kind.ToString() == lost[0].Class.ToString() && p.Shares.IsEmpty)
                .Any(p => n - CountFallibleInstances(c, n, favourable ? p.Together.Min ?? 1 : p.Together.Max ?? n) < k);
        }

        return primaryAlone
            ? !_immune.Contains((c.Id, true)) && HasPrimaryFailed(c, lost, favourable)
            : n - CountFallibleInstances(c, n, CountFailedInDomains(c, lost, favourable)) < k;
    }

    /// <summary>Returns how many of the instances in a domain can fail, excluding immune ones.</summary>
    private long CountFallibleInstances(Component c, long n, long held)
    {
        if (!HasPrimary(c))
        {
            return _immune.Contains((c.Id, false)) ? 0 : held;
        }

        var primary = _immune.Contains((c.Id, true)) ? 0 : 1;
        var others = _immune.Contains((c.Id, false)) ? 0 : n - 1;
        return Math.Min(held, primary + others);
    }

    public bool HasPrimaryFailed(Component c, FailureEvent[] domains, bool favourable)
    {
        var lost = CountFailedInDomains(c, domains, favourable);
        return favourable ? lost >= GetInstanceCounts(c, favourable).N : lost >= 1;
    }

    public long CountFailedInDomains(Component c, FailureEvent[] domains, bool favourable)
    {
        long most = 0;
        foreach (var placement in c.Placements.Where(_ => c.CanFail && c.Kind != ComponentKind.ThirdParty))
        {
            var shares = placement.Shares.Where(s => s.Instances > 0).ToArray();
            var gone = shares.Where(s => domains.Any(d => IsWithinDomain(s.DomainId, d.NodeId))).ToArray();
            var everything = gone.Length > 0 && gone.Length == placement.Shares.Length;
            most = Math.Max(most, everything ? GetInstanceCounts(c, favourable).N : gone.Sum(s => s.Instances));
        }

        return most;
    }

    private bool IsWithinDomain(string? domain, string outer)
    {
        while (domain is not null)
        {
            if (domain == outer)
            {
                return true;
            }

            domain = _domains.TryGetValue(domain, out var d) ? d.ParentId : null;
        }

        return false;
    }
}
