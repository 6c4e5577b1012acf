namespace Spof.Linking;

/// <summary>Detects redundant workloads behind one name, proxy or cluster that may be scheduled on the same host.</summary>
internal static class SharedHostAnalysis
{
    /// <summary>Adds a host placement to each name, route or cluster that the failure of a shared host could take down.</summary>
    public static void AddPlacementsForAlternatives(TargetGraph graph)
    {
        var redundantDependencies = graph
            .Dependencies.Where(d =>
                d.Strength == DependencyStrength.Hard
                && d.Needed < d.Targets.Length
                && graph.FindComponent(d.From) is { CanFail: false }
            )
            .ToList();
        var workloads = graph
            .Declaration.Workloads.Where(_ => redundantDependencies.Count > 0)
            .ToLookup(w => graph.FindComponent(w.Id)!.Id, StringComparer.Ordinal);
        foreach (var dependency in redundantDependencies)
        {
            var members = dependency
                .Targets.Select(graph.FindComponent)
                .OfType<Component>()
                .Where(CanRunOnOneUnnamedHost)
                .SelectMany(c => workloads[c.Id])
                .ToList();
            var colocated = members
                .Select(first => FindColocatableGroup(first, members))
                .FirstOrDefault(g => g.Count > dependency.Targets.Length - dependency.Needed);
            if (colocated is not null)
            {
                var names = string.Join(" and ", colocated.Take(3).Select(w => $"'{w.Name}'"));
                var reason = $"no placement rule prevents {names} from sharing one host";
                var placement = new Placement
                {
                    Kind = FailureDomainKind.Host,
                    IsOfMembers = true,
                    Together = Count.FromRange(1, colocated.Count, reason),
                };
                graph.ReplaceComponent(graph.FindComponent(dependency.From)! with { Placements = [placement] });
            }
        }
    }

    /// <summary>Returns true if the component is not pinned to a host, and all its instances may be scheduled on one.</summary>
    private static bool CanRunOnOneUnnamedHost(Component member) =>
        member.Cloud is null
        && member.Placements.Any(p =>
            p is { Kind: FailureDomainKind.Host, Shares.IsEmpty: true } && p.Together.Max >= member.Instances.Min
        );

    private static List<WorkloadDeclaration> FindColocatableGroup(WorkloadDeclaration first, List<WorkloadDeclaration> members)
    {
        List<WorkloadDeclaration> group = [first];
        foreach (var member in members.Where(m => m.Id != first.Id && !group.Exists(g => AreKeptApart(g, m))))
        {
            group.Add(member);
        }

        return group;
    }

    private static bool AreKeptApart(WorkloadDeclaration one, WorkloadDeclaration other)
    {
        if (one.Placement.AntiAffinityWorkloadIds.Contains(other.Id) || other.Placement.AntiAffinityWorkloadIds.Contains(one.Id))
        {
            return true;
        }

        var bothHaveZones = !one.Placement.Zones.IsEmpty && !other.Placement.Zones.IsEmpty;
        return bothHaveZones && !one.Placement.Zones.Intersect(other.Placement.Zones).Any();
    }
}
