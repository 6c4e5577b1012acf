namespace Spof.Linking;

/// <summary>Detects redundant workloads behind one name, proxy or cluster that may be scheduled on the same host.</summary>
internal static class SharedHosts
{
    /// <summary>Adds a host placement to each name, route or cluster that the failure of a shared host could take down.</summary>
    public static void PlaceAlternatives(TargetGraph graph)
    {
        var alternatives = graph
            .Dependencies.Where(d =>
                d.Strength == Strength.Hard && d.Needed < d.Targets.Length && graph.Find(d.From) is { CanFail: false }
            )
            .ToList();
        var workloads = graph
            .Declaration.Workloads.Where(_ => alternatives.Count > 0)
            .ToLookup(w => graph.Find(w.Id)!.Id, StringComparer.Ordinal);
        foreach (var need in alternatives)
        {
            var members = need
                .Targets.Select(graph.Find)
                .OfType<Component>()
                .Where(FitsOneUnnamedHost)
                .SelectMany(c => workloads[c.Id])
                .ToList();
            var together = members
                .Select(first => LargestGroup(first, members))
                .FirstOrDefault(g => g.Count > need.Targets.Length - need.Needed);
            if (together is not null)
            {
                var reason =
                    $"no placement rule prevents {string.Join(" and ", together.Take(3).Select(w => $"'{w.Name}'"))} from sharing one host";
                graph.Replace(
                    graph.Find(need.From)! with
                    {
                        Placements =
                        [
                            new()
                            {
                                Kind = DomainKind.Host,
                                IsOfMembers = true,
                                Together = Count.Between(1, together.Count, reason),
                            },
                        ],
                    }
                );
            }
        }
    }

    private static bool FitsOneUnnamedHost(Component member) =>
        member.Cloud is null
        && member.Placements.Any(p =>
            p is { Kind: DomainKind.Host, Shares.IsEmpty: true } && p.Together.Max >= member.Instances.Min
        );

    private static List<WorkloadDeclaration> LargestGroup(WorkloadDeclaration first, List<WorkloadDeclaration> members)
    {
        List<WorkloadDeclaration> group = [first];
        foreach (var member in members.Where(m => m.Id != first.Id && !group.Exists(g => AreApart(g, m))))
        {
            group.Add(member);
        }

        return group;
    }

    private static bool AreApart(WorkloadDeclaration one, WorkloadDeclaration other) =>
        one.Placement.ApartFrom.Contains(other.Id)
        || other.Placement.ApartFrom.Contains(one.Id)
        || (
            one.Placement.Zones is [_, ..] zones
            && !other.Placement.Zones.IsEmpty
            && !zones.Intersect(other.Placement.Zones).Any()
        );
}
