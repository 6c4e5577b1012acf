using Spof.Analysis.Graphs;

namespace Spof.Analysis.Findings;

/// <summary>
/// Creates fixes that add instances to a component, including all prerequisite and follow-up steps. Without those steps, a second
/// instance would cause new findings, such as unshared state, a shared zone, or an update that stops both instances.
/// </summary>
internal sealed class RedundancyFixes(TargetIndex index, ProcessState state)
{
    private readonly Lazy<Needs> _needs = new(() => new Needs(index));

    /// <summary>Returns true for a cache that holds the only copy of its data.</summary>
    public bool IsOnlyCopy(Component component) => _needs.Value.AreForOnlyCopy(index.IndexOf(component.Id));

    /// <summary>
    /// Returns the kind of the smallest domain that would also hold a second instance; null when there is none.
    /// </summary>
    public DomainKind? FindSharedDomain(Component component)
    {
        if (index.Target.RunsAs == TargetKind.Compose && IsPinned(component, DomainKind.Host))
        {
            return DomainKind.Host;
        }

        return IsPinned(component, DomainKind.Zone) ? DomainKind.Zone : null;
    }

    /// <summary>Returns the kind of the smallest domain that holds all backends of a proxy; null when there is none.</summary>
    public DomainKind? FindSharedDomain(IReadOnlyList<Component> backends)
    {
        var kind = FindSharedDomain(backends[0]);
        var domains = backends.Select(c =>
            c.Placements.FirstOrDefault(p => p.Kind == kind) is { Shares: [var only] } ? only.DomainId : null
        );
        return domains.Distinct().Count() == 1 ? kind : null;
    }

    /// <summary>Returns the step that takes the backends of a proxy out of the host or zone that they share.</summary>
    public static string DescribeSeparation(DomainKind kind) =>
        kind == DomainKind.Host
            ? "Then move the backends to separate hosts with Kubernetes or Docker Swarm, because Compose uses one host."
            : "Then spread the backends over zones.";

    /// <summary>Returns the fix for a component that runs one instance.</summary>
    public Remedy Describe(Component component) => AddSteps(component, component.InstanceFix ?? GetUsualFix(component));

    /// <summary>Adds the steps that must precede and follow a fix that adds instances.</summary>
    public Remedy AddSteps(Component component, Remedy fix)
    {
        var change = fix.Change;
        if (GetFirstStep(component) is { } first)
        {
            change = $"{first}, then {Phrases.Uncapitalize(change)}";
        }

        if (FindSharedDomain(component) == DomainKind.Host)
        {
            change = $"{change.TrimEnd('.')}, and use separate hosts.";
        }

        var blockers = state.GetBlockers(component);
        var list = blockers.Length > 1 ? $"The first step applies to {Phrases.List(blockers.Select(b => b.Name))}." : null;
        string?[] cautions = [list, blockers.Any(b => !b.IsTimer) ? ProcessState.Caution : null, fix.Caution];
        var caution = string.Join(' ', cautions.OfType<string>());
        return new(string.Join(' ', GetLaterSteps(component, fix).Prepend(change)), caution.Length > 0 ? caution : null);
    }

    private static bool IsPinned(Component component, DomainKind kind) =>
        component.Placements.Any(p => p.Kind == kind && p.Shares.Length == 1);

    private Remedy GetUsualFix(Component component) =>
        component switch
        {
            { Kind: ComponentKind.ThirdParty, StoreBehind: not null } => Fixes.ManagedStandby,
            { Kind: ComponentKind.Cache } => IsOnlyCopy(component) ? Fixes.OnlyCopy : Fixes.Standby,
            { Kind: ComponentKind.Workload, Instances: { Min: 1, Max: > 1 } } => Fixes.LowerBound,
            { Kind: ComponentKind.Workload or ComponentKind.Gateway or ComponentKind.LoadBalancer }
                when FindSharedDomain(component) == DomainKind.Zone => Fixes.ReplicasOverZones,
            { Kind: ComponentKind.Workload or ComponentKind.Gateway or ComponentKind.LoadBalancer }
                when index.Target.RunsAs == TargetKind.Compose => Fixes.GetSingleInstanceFix(component.Kind) with
            {
                Change = "Run two instances.",
            },
            _ => Fixes.GetSingleInstanceFix(component.Kind),
        };

    private string? GetFirstStep(Component component) =>
        component.LosesItsData() && component.InstanceFix is null
            ? "Add a persistent volume"
            : state.DescribeFirstStep(component);

    private IEnumerable<string> GetLaterSteps(Component component, Remedy fix)
    {
        var domain = FindSharedDomain(component);
        if (domain == DomainKind.Host)
        {
            yield return "Compose uses one host, so this needs Kubernetes or Docker Swarm.";
        }
        else if (component.Cloud?.ZoneFix is { } zones && (domain is not null || HasZoneCheck(component)))
        {
            yield return $"Then {Phrases.Uncapitalize(zones.Change)}";
        }
        else if (domain == DomainKind.Zone && fix != Fixes.ReplicasOverZones)
        {
            yield return "Then spread the instances over zones.";
        }

        if (component is { Update: UpdateStyle.AllAtOnce, UpdateAt: not null })
        {
            yield return "Then switch to a rolling update.";
        }
    }

    private static bool HasZoneCheck(Component component) =>
        component.Checks.Any(check => ResourceFindings.OfRedundancy.AsSpan(1).Contains(check.RuleId));
}
