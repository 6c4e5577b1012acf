using Spof.Libraries;
using Spof.Shared;

namespace Spof.Linking;

/// <summary>Determines which servers of a store a client requires for reads, for writes and for locks.</summary>
/// <remarks>
/// Measured with StackExchange.Redis 3.4.35 and Valkey 9.1.0, and with MongoDB.Driver 3.14.0 and MongoDB 8.3.7.
/// </remarks>
internal sealed class StoreFailover(TargetGraph graph)
{
    /// <summary>Returns the edges that the writes of a client add to its dependency.</summary>
    public IEnumerable<Dependency> GetWriteEdges(LinkedDependency linked)
    {
        if (linked.Edge is not { Strength: DependencyStrength.Hard } edge)
        {
            return [];
        }

        var writes = edge with { Access = AccessModes.Write, Client = null };
        if (linked.Code.WaitsForMajority || linked.Setting?.Options.Contains(FailoverOptionParser.MajorityWrites) == true)
        {
            return GetAcknowledgmentEdges(writes, requiredCount: null);
        }

        if (linked.Setting?.Options.Select(FailoverOptionParser.ParseAcknowledgmentCount).Max() is > 1 and var count)
        {
            return GetAcknowledgmentEdges(writes, count);
        }

        if (linked.Code.MayWaitForMajority)
        {
            return GetAcknowledgmentEdges(
                MarkAsUnknown(writes, "the write concern is not a constant, and may be 'majority'"),
                requiredCount: null
            );
        }

        if (!HasUnknownPromotion(linked, edge))
        {
            return [];
        }

        const string Reason = "the scanned files do not show that another listed server is promoted to accept writes";
        return [MarkAsUnknown(writes with { Targets = [edge.Targets[0]] }, Reason)];
    }

    /// <summary>Adjusts the edge of a route to what its calls do.</summary>
    public Dependency ApplyOperations(Dependency edge, ProgramEntryDependency[] uses)
    {
        if (uses.All(use => use.Access == AccessModes.Read))
        {
            if (edge.Access == AccessModes.Write)
            {
                return edge with { Strength = DependencyStrength.Soft };
            }

            return graph.FindComponent(edge.Targets[0]) is { Failover.Kind: FailoverKind.Manual }
                ? edge with
                {
                    Access = AccessModes.Read,
                }
                : edge;
        }

        if (
            !uses.Any(use => use.TakesLock)
            || !IsHostList(edge)
            || graph.FindComponent(edge.Targets[0]) is not { IsExternal: false } first
        )
        {
            return edge;
        }

        var reason = $"The other listed servers do not replicate '{first.Name}', so they grant its locks again.";
        return edge with
        {
            Targets = [first.Id],
            Weakness = new(
                WeaknessKind.UnusableAlternative,
                reason,
                new("Take the lock on a majority of three servers, or in the database.")
            ),
        };
    }

    private static Dependency MarkAsUnknown(Dependency edge, string reason) =>
        edge with
        {
            Strength = DependencyStrength.Unknown,
            Unknowns = [new(UnknownFact.StrengthSubject, reason, edge.Evidence.FirstOrDefault()?.At)],
        };

    /// <summary>Returns true for servers that are not known to form a cluster. A list of sentinels is not one.</summary>
    private static bool IsHostList(Dependency edge) =>
        edge is { Targets.Length: > 1, Needed: 1 }
        && edge.AddressSetting?.Options.Any(option => option.StartsWith("serviceName", StringComparison.Ordinal)) != true;

    private bool HasUnknownPromotion(LinkedDependency linked, Dependency edge)
    {
        if (
            !IsHostList(edge)
            || Server.FindByName(linked.Code.Technology) is not { Driver.HostList: not HostListSupport.OnlyAfterRefusal } server
        )
        {
            return false;
        }

        // Independent servers are enough for a cache. A client that may not move has its own unknown edges.
        var first = graph.FindComponent(edge.Targets[0])!;
        return server.IsRelational ? first.Kind != ComponentKind.LoadBalancer : server == Server.Redis && first.IsExternal;
    }

    /// <summary>Returns an edge to each data member of a replica set that has none of them to spare.</summary>
    /// <param name="writes">The edge of the writes.</param>
    /// <param name="requiredCount">The number of members that must acknowledge a write; null for a majority.</param>
    private IEnumerable<Dependency> GetAcknowledgmentEdges(Dependency writes, int? requiredCount)
    {
        var store = graph.FindComponent(writes.Targets[0])!;
        var memberId = store.CanFail ? store.HostedBy ?? store.Id : graph.GetDependencies(store.Id).FirstOrDefault()?.Targets[0];
        var members = graph.Declaration.Workloads.Where(w => w.Replication?.Members.Contains(memberId!) == true).ToList();
        var dataMembers = members.FindAll(w => !w.Replication!.IsArbiter);
        var dataCount = dataMembers.Sum(w => w.Instances.Min);
        var voteCount = members.Sum(w => w.Instances.Min + w.Replication!.ArbiterCount);
        var hasArbiter = voteCount > dataCount;
        if (
            (!hasArbiter && requiredCount is null)
            || dataCount > (requiredCount ?? (voteCount / 2) + 1)
            || members.Exists(w => w.Instances.Min is null)
        )
        {
            return [];
        }

        var (cause, fix) = hasArbiter
            ? ("an arbiter holds no data", "Replace the arbiter with a data member.")
            : ($"they wait for {requiredCount} acknowledgments", "Set 'w=majority', with at least three data members.");
        var weakness = new Weakness(
            WeaknessKind.RequiredStandby,
            $"Writes to '{store.Name}' require every data member, because {cause}.",
            new(fix)
        );
        return dataMembers.Select(member =>
            writes with
            {
                Targets = [GetOneInstance(graph.FindComponent(member.Id)!)],
                Weakness = weakness,
            }
        );
    }

    private string GetOneInstance(Component workload)
    {
        var id = workload.Instances.Min == 1 ? workload.Id : ChildId.Format(workload.Id, "data member");
        if (graph.FindComponent(id) is null)
        {
            graph.AddComponent(ComponentFactory.CreatePod(workload, id, $"{workload.Name} data member"));
        }

        return id;
    }
}
