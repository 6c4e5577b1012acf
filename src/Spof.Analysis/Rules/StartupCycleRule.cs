using Spof.Analysis.CutSets;
using Spof.Analysis.Findings;
using Spof.Shared;

namespace Spof.Analysis.Rules;

/// <summary>
/// Reports cycles of startup dependencies (SPOF7050). Such a cycle is harmless while its components run, but none of them can
/// start after a full shutdown.
/// </summary>
internal sealed class StartupCycleRule : ISystemRule
{
    private readonly TargetAnalysis _analysis;
    private readonly DeploymentTarget _target;
    private readonly ILookup<int, Dependency> _startupDependencies;
    private readonly OutageFinder _outages;

    public StartupCycleRule(TargetAnalysis analysis)
    {
        _analysis = analysis;
        _target = analysis.Index.Target;
        _startupDependencies = _target
            .Dependencies.Where(d =>
                d.Strength == DependencyStrength.Hard && ((d.Phase & UsagePhases.Startup) != 0 || IsForwarding(d))
            )
            .ToLookup(d => analysis.Index.IndexOf(d.From));
        _outages = new OutageFinder(analysis);
    }

    public IEnumerable<SystemViolation> FindAll()
    {
        var blocked = FindBlockedComponents();
        var reported = new HashSet<int>();
        foreach (var component in blocked.Order())
        {
            // Keep only mutually reachable components, which excludes those that merely wait for the cycle.
            var cycle = FindReachableComponents(component, blocked);
            cycle.RemoveWhere(other => !FindReachableComponents(other, blocked).Contains(component));
            if (cycle.Contains(component) && _analysis.Index.Components[component].CanFail && !reported.Overlaps(cycle))
            {
                reported.UnionWith(cycle);
                yield return CreateViolation([.. cycle.Order()]);
            }
        }
    }

    /// <summary>Returns true if a route passes requests on to the proxy, backend or program that handles them.</summary>
    private bool IsForwarding(Dependency dependency) =>
        _analysis.Index.IndexOf(dependency.From) is >= 0 and var from
        && _analysis.Index.Components[from] is { Kind: ComponentKind.Route } route
        && (route.PartOf is null || dependency.Targets.Contains(route.PartOf));

    /// <summary>Returns the components that remain after repeatedly removing those whose dependencies can start.</summary>
    private HashSet<int> FindBlockedComponents()
    {
        var blocked = _startupDependencies.Select(w => w.Key).Where(c => c >= 0).ToHashSet();
        while (blocked.RemoveWhere(CanStart) > 0)
        {
            // Removing a component may unblock those that wait for it.
        }

        return blocked;

        bool CanStart(int component) => _startupDependencies[component].All(d => d.Targets.Count(IsUnblocked) >= d.Needed);

        bool IsUnblocked(string id) => !blocked.Contains(_analysis.Index.IndexOf(id));
    }

    private HashSet<int> FindReachableComponents(int start, HashSet<int> blocked)
    {
        var reached = new HashSet<int>();
        var pending = new Stack<int>([start]);
        while (pending.TryPop(out var component))
        {
            foreach (var target in _startupDependencies[component].SelectMany(d => d.Targets).Select(_analysis.Index.IndexOf))
            {
                if (blocked.Contains(target) && reached.Add(target))
                {
                    pending.Push(target);
                }
            }
        }

        return reached;
    }

    private SystemViolation CreateViolation(int[] cycle)
    {
        var components = cycle.Select(c => _analysis.Index.Components[c]).Where(c => c.CanFail).ToArray();
        EntryPoint[] blockedEntryPoints =
        [
            .. _outages
                .FindDownEntryPoints(cycle, OutageCertainty.Certain, OperationMode.Start)
                .EntryPoints.Select(e => _target.EntryPoints[e]),
        ];
        var edges = cycle
            .SelectMany(c => _startupDependencies[c])
            .Where(d => d.Targets.Any(t => cycle.Contains(_analysis.Index.IndexOf(t))))
            .ToList();
        ImmutableArray<Evidence> chain =
        [
            .. edges.OrderBy(IsForwarding).SelectMany(d => d.Evidence).Distinct().OrderBy(e => e.Layer),
        ];
        var basis = chain.GetBasis();
        return new SystemViolation(_analysis)
        {
            RuleId = RuleIds.StartupCycle,
            Severity = new(FindingEffect.BlockedStartup),
            Problem = DescribeCycle([.. components.Select(c => $"'{c.Name}'")]),
            NodeId = string.Join('+', components.Select(c => c.Id)),
            NodeName = string.Join(" and ", components.Select(c => c.Name)),
            Modes = [OperationMode.Start],
            Nodes = [.. components.Select(c => c.Id)],
            EntryPoints = blockedEntryPoints,
            PossiblyDownEntryPoints = _outages
                .FindDownEntryPoints(cycle, OutageCertainty.Possible, OperationMode.Start)
                .EntryPoints,
            Chain = chain,
            Witness = [components[0].Id],
            Basis = basis,
            Fix = ChooseFix(edges),
        };
    }

    private static string DescribeCycle(string[] names) =>
        names is [var only]
            ? $"{only} requires itself at startup. After its last instance stops, no new one can start."
            : $"{Messages.FormatNames(names)} require each other at startup. After a full shutdown, none of them can start.";

    private static Remedy ChooseFix(List<Dependency> edges)
    {
        if (edges.Exists(edge => edge.Mechanism == PlatformMechanism.AdmissionWebhook))
        {
            return Fixes.ExemptFromWebhook;
        }

        return edges.Exists(edge => edge.Mechanism == PlatformMechanism.ImageRegistry)
            ? Fixes.PullFromOutside
            : Fixes.BreakStartupCycle;
    }
}
