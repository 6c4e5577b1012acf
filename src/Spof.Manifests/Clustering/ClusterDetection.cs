using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>Represents the membership of a workload in a cluster.</summary>
/// <param name="Replication">The replication style and the member workloads.</param>
/// <param name="Unknown">The unresolved question about data replication, or null if there is none.</param>
internal sealed record ClusterMembership(ReplicationDeclaration Replication, Unknown? Unknown)
{
    /// <summary>Returns a copy of a workload with this membership's replication and unknown added.</summary>
    public WorkloadDeclaration Complete(WorkloadDeclaration workload) =>
        workload with
        {
            Replication = Replication,
            Unknowns = Unknown is null ? workload.Unknowns : workload.Unknowns.Add(Unknown),
        };
}

/// <summary>
/// Detects clusters from the configuration of their members. A cluster consists of the instances of one workload or of several
/// workloads, each of which then lists all members.
/// </summary>
internal sealed class ClusterDetection
{
    /// <summary>The maximum number of evidence locations per cluster. More would be redundant.</summary>
    private const int MaxEvidence = 8;

    private readonly IReadOnlyList<ContainerView> _marked;
    private readonly ILookup<string, ContainerView> _byWorkload;
    private readonly HostNames _hosts;
    private readonly List<ContainerView> _sentinels;
    private readonly IEnumerable<DestinationCopies> _topics;

    private ClusterDetection(IReadOnlyList<ContainerView> containers, HostNames hosts)
    {
        _marked = [.. containers.Where(c => Array.Exists(ClusterMark.All, mark => ToldBy.Find(mark, c) is not null))];
        _byWorkload = containers.ToLookup(c => c.WorkloadId, StringComparer.Ordinal);
        _hosts = hosts;
        _topics = containers.SelectMany(BrokerDefaults.OfCommand);
        _sentinels = [.. containers.Where(Sentinels.IsSentinel)];
    }

    /// <summary>Finds the cluster membership of each workload in a target.</summary>
    /// <param name="containers">The long-running containers of the target.</param>
    /// <param name="hosts">The host names of the target.</param>
    /// <returns>The memberships by workload ID.</returns>
    public static Dictionary<string, ClusterMembership> Find(IReadOnlyList<ContainerView> containers, HostNames hosts)
    {
        var detection = new ClusterDetection(containers, hosts);
        var found = new Dictionary<string, ClusterMembership>(StringComparer.Ordinal);
        foreach (var (id, membership) in PatroniClusters.Find(containers).Concat(ClusterMark.All.SelectMany(detection.Find)))
        {
            found.TryAdd(id, membership);
        }

        return found;
    }

    private IEnumerable<(string Id, ClusterMembership Membership)> Find(ClusterMark mark)
    {
        var told = _marked
            .Select(c => ToldBy.Find(mark, c))
            .OfType<ToldBy>()
            .Where(t => mark.Meaning != MarkMeaning.Primary || !_sentinels.Contains(t.Container))
            .ToList();
        if (told.Count == 0)
        {
            yield break;
        }

        foreach (var members in MemberSets(mark, told))
        {
            var ids = members.ToImmutableArray();
            var evidence = told.Where(t => members.Contains(t.Container.WorkloadId)).ToList();
            var isPartedOnly = evidence.Exists(e => mark.ReplicaVariables.Any(v => e.Container.ValueOf(v) == "0"));
            var style = isPartedOnly ? ReplicationStyle.Sharded : mark.Style;
            var failover = isPartedOnly ? Failover.None : mark.Failover;
            var replication = new ReplicationDeclaration
            {
                Style = style,
                Failover = failover,
                Members = ids,
                Destinations =
                [
                    .. mark.Products.Contains("kafka") ? _topics : [],
                    .. evidence.Take(1).SelectMany(e => BrokerDefaults.OfContainer(e.Container)),
                ],
                ClusterName = evidence
                    .SelectMany(e => mark.NameVariables.Select(e.Container.ValueOf))
                    .FirstOrDefault(n => n is { Length: > 0 }),
                CoordinatorHosts = [.. Coordinators.HostsOfCoordinators(evidence.Select(e => e.Container))],
            };
            if (mark.Meaning == MarkMeaning.Primary && Watching(evidence, members) is { Length: > 0 } sentinels)
            {
                replication = replication with { Failover = Failover.Automatic, CoordinatorHosts = [.. sentinels.Except(ids)] };
            }

            foreach (var id in ids)
            {
                ImmutableArray<Evidence> at =
                [
                    .. evidence
                        .OrderByDescending(e => e.Container.WorkloadId == id)
                        .Select(e => e.At)
                        .Distinct()
                        .Take(MaxEvidence),
                ];
                var unknown = mark.DataUnknown is { } reason ? new Unknown("replication", reason, at[0].At) : null;
                yield return (id, new ClusterMembership(replication with { Evidence = at }, unknown));
            }
        }
    }

    /// <summary>
    /// Returns the workload IDs of each cluster. One workload is a cluster only if it may have several instances.
    /// </summary>
    private IEnumerable<SortedSet<string>> MemberSets(ClusterMark mark, List<ToldBy> told)
    {
        var sets = new Dictionary<string, SortedSet<string>>(StringComparer.Ordinal);
        var byValue = new Dictionary<(string, string, string), string>();
        foreach (var (container, value, _) in told)
        {
            Join(container.WorkloadId, container.WorkloadId);
            if (value is null)
            {
                continue;
            }

            if (mark.Meaning != MarkMeaning.Shared)
            {
                var hosts = HostList.Hosts(value).Take(mark.Meaning == MarkMeaning.Primary ? 1 : int.MaxValue);
                var peerIds = hosts
                    .Select(host => _hosts.Workload(container.Scope, host))
                    .OfType<string>()
                    .Where(id => _byWorkload[id].Any(container.SharesImageWith));
                foreach (var member in peerIds)
                {
                    Join(container.WorkloadId, member);
                }
            }

            if (mark.IsOf(container) && !byValue.TryAdd((container.Scope, container.ImageName, value), container.WorkloadId))
            {
                Join(byValue[(container.Scope, container.ImageName, value)], container.WorkloadId);
            }
        }

        return sets
            .Values.Distinct()
            .Where(s => s.Count > 1 || _byWorkload[s.Min!].Any(c => mark.IsOf(c) && !(c.Instances is { IsExact: true, Max: 1 })));

        void Join(string a, string b)
        {
            var joined = sets.GetValueOrDefault(a) ?? [a];
            joined.UnionWith(sets.GetValueOrDefault(b) ?? [b]);
            foreach (var id in joined)
            {
                sets[id] = joined;
            }
        }
    }

    private string[] Watching(List<ToldBy> followers, SortedSet<string> members) =>
        [
            .. _sentinels
                .Where(s =>
                    Sentinels.Watched(s) is not { } host || (_hosts.Workload(s.Scope, host) is { } id && members.Contains(id))
                )
                .Where(s => followers.Exists(f => f.Container.Scope == s.Scope))
                .Select(s => s.WorkloadId)
                .Distinct(),
        ];

    /// <summary>Represents a cluster indicator that was found in a container.</summary>
    /// <param name="Container">The container.</param>
    /// <param name="Value">The value of the variable or option, or null if it is unknown.</param>
    /// <param name="At">The location of the indicator.</param>
    private sealed record ToldBy(ContainerView Container, string? Value, Evidence At)
    {
        public static ToldBy? Find(ClusterMark mark, ContainerView container)
        {
            foreach (var name in mark.Variables)
            {
                if (container.Variable(name) is { } variable && variable is not { IsKnown: true, Text: "" })
                {
                    return new ToldBy(container, variable.IsKnown ? variable.Text : null, variable.At);
                }
            }

            foreach (var name in mark.Options)
            {
                if (container.Option(name) is var (value, at) && value != "no")
                {
                    return new ToldBy(container, value, new Evidence(EvidenceLayer.Manifest, at, name));
                }
            }

            return
                mark.FileText is { } text
                && container.Files.FirstOrDefault(f => f.Text.Contains(text, StringComparison.Ordinal)) is { } file
                ? new ToldBy(container, null, new Evidence(EvidenceLayer.Manifest, file.Origin, file.FileName))
                : null;
        }
    }
}
