using Spof.Libraries;

namespace Spof.Linking;

/// <summary>
/// Adds dependencies on under-replicated destinations, that is, queues and topics. A broker cluster survives the failure of a
/// node, but a destination survives it only if it has enough replicas. A destination with too few is modeled as a separate
/// component that its producers and consumers depend on.
/// </summary>
/// <param name="graph">The graph of the deployment target, which already contains the edges found in code.</param>
/// <param name="clusterByMember">The cluster id of each workload that is a member of a multi-workload cluster.</param>
internal sealed class DestinationEdges(TargetGraph graph, IReadOnlyDictionary<string, string> clusterByMember)
{
    private static readonly Remedy TopicFix = new(
        "Set the replication factor to 3 and 'min.insync.replicas' to 2.",
        "For an existing topic, you must reassign the partitions."
    );

    /// <summary>Adds an edge from each broker client to each under-replicated destination that it uses.</summary>
    /// <param name="singleReplicaFindings">
    /// The findings about destinations that code creates with one replica, by component id.
    /// </param>
    public void AddDestinationEdges(ILookup<string, CodeFinding> singleReplicaFindings)
    {
        var clientEdgesByClusterId = graph
            .Dependencies.Where(d => !d.CodeDependencyIds.IsEmpty && d.Phase != UsagePhases.Startup)
            .ToLookup(d => GetClusterId(d.Targets[0]), StringComparer.Ordinal);
        var clusters = graph
            .Declaration.Workloads.Where(w => w.Replication is { } r && (r.Members.Length > 1 || w.Instances.Min > 1))
            .DistinctBy(w => GetClusterId(w.Id));
        foreach (var workload in clusters.Where(w => graph.FindComponent(w.Id)?.Kind == ComponentKind.Broker))
        {
            var broker = graph.FindComponent(GetClusterId(workload.Id))!;
            var creationFindings = clientEdgesByClusterId[broker.Id]
                .SelectMany(e => singleReplicaFindings[e.From])
                .Where(f => Server.FindByName(f.Properties["server"])?.Product == broker.Technology)
                .ToArray();
            if (
                broker.Technology == Server.RabbitMq.Product
                && creationFindings.Length == 0
                && workload.Replication!.Destinations.IsEmpty
            )
            {
                AddAssumedClassicQueueEdges(
                    broker,
                    [.. clientEdgesByClusterId[broker.Id].Where(e => e.Strength != DependencyStrength.Soft)]
                );
            }

            if (broker.Technology == Server.RabbitMq.Product)
            {
                var usedDestinationNames = clientEdgesByClusterId[broker.Id]
                    .SelectMany(e => GetUsedDestinations(e.From, singleReplicaFindings[e.From], broker).Keys)
                    .ToHashSet();
                var unreferencedQueues = workload.Replication!.Destinations.Where(d =>
                    d is { Name: { } name, ReplicationFactor: 1 } && !usedDestinationNames.Contains(name)
                );
                AddUnreferencedQueueEdges(broker, unreferencedQueues, clientEdgesByClusterId[broker.Id]);
            }

            // Code that creates its own destinations overrides the broker's default replica count.
            var isDecidedInCode = clientEdgesByClusterId[broker.Id]
                .Any(e => graph.GetProgram(graph.FindComponent(e.From)!) is { UsesQuorumQueues: true });
            var declaredDestinations = workload.Replication!.Destinations.RemoveAll(d =>
                isDecidedInCode && d is { Name: null, ReplicationFactor: 1 }
            );
            foreach (var edge in clientEdgesByClusterId[broker.Id])
            {
                var used = GetUsedDestinations(edge.From, singleReplicaFindings[edge.From], broker);
                foreach (var (name, isSent) in used)
                {
                    var creationFinding = Array.Find(creationFindings, f => f.Properties.Destination == name);
                    var underReplicated = FindUnderReplicatedDestination(
                        broker,
                        name,
                        isSent,
                        declaredDestinations,
                        creationFinding
                    );
                    if (underReplicated is var (replication, weakness))
                    {
                        // The analysis does not track which route uses which of several destinations.
                        var evidence = replication.At.MarkAsGuess(used.Count > 1);
                        var destinationId = GetOrAddDestinationComponent(broker, replication with { At = evidence });
                        graph.AddDependency(edge with { Targets = [destinationId], Weakness = weakness });
                    }
                }
            }
        }
    }

    /// <summary>
    /// Adds a dependency on a classic queue if no client requests quorum queues. Its strength is unknown, because the queues may
    /// have been created manually, unless a message bus library declares them.
    /// </summary>
    private void AddAssumedClassicQueueEdges(Component broker, Dependency[] clients)
    {
        if (Array.Exists(clients, e => graph.GetProgram(graph.FindComponent(e.From)!) is { UsesQuorumQueues: true }))
        {
            return;
        }

        var weakness = CreateClassicQueueWeakness(broker);
        var unknown = new UnknownFact(
            UnknownFact.StrengthSubject,
            "neither the code nor the broker's configuration shows the queue type",
            broker.Evidence[0].At
        );
        foreach (var edge in clients)
        {
            var consumer = graph.GetProgram(graph.FindComponent(edge.From)!)?.Messages.FirstOrDefault(m => m.IsDeclaredByBus);
            var inferredEvidence = broker.Evidence[0].MarkAsGuess();
            var assumedQueue = new DestinationReplication(
                "a queue",
                ReplicationFactor: 1,
                MinInSyncReplicas: null,
                inferredEvidence
            );
            var queueEdge = edge with { Targets = [GetOrAddDestinationComponent(broker, assumedQueue)], Weakness = weakness };
            graph.AddDependency(
                consumer is null ? queueEdge with { Strength = DependencyStrength.Unknown, Unknowns = [unknown] } : queueEdge
            );
        }
    }

    /// <summary>
    /// Adds edges of unknown strength to declared queues that no code names. They may be used through an exchange or an
    /// unresolved name.
    /// </summary>
    private void AddUnreferencedQueueEdges(
        Component broker,
        IEnumerable<DestinationReplication> queues,
        IEnumerable<Dependency> clients
    )
    {
        var requiredEdges = clients.Where(e => e.Strength != DependencyStrength.Soft);
        var queueAndEdgePairs = queues.SelectMany(_ => requiredEdges, (queue, edge) => (queue, edge));
        foreach (var (queue, edge) in queueAndEdgePairs)
        {
            var unknown = new UnknownFact(
                UnknownFact.StrengthSubject,
                $"no producer or consumer of the queue '{queue.Name}' was found",
                queue.At.At
            );
            graph.AddDependency(
                edge with
                {
                    Targets = [GetOrAddDestinationComponent(broker, queue)],
                    Weakness = CreateClassicQueueWeakness(broker),
                    Strength = DependencyStrength.Unknown,
                    Unknowns = [unknown],
                }
            );
        }
    }

    private static Weakness CreateClassicQueueWeakness(Component broker) =>
        new(
            WeaknessKind.TooFewCopies,
            $"A classic queue is stored on only one node of '{broker.Name}'.",
            new(
                "Declare the queues as quorum queues, or set 'default_queue_type = quorum' for the broker.",
                "You cannot change the type of an existing queue in place."
            )
        );

    private string GetClusterId(string id) => clusterByMember.GetValueOrDefault(id, id);

    /// <summary>
    /// Returns the destinations that a program names or creates, each mapped to whether the program sends to it.
    /// </summary>
    private Dictionary<string, bool> GetUsedDestinations(
        string program,
        IEnumerable<CodeFinding> creationFindings,
        Component broker
    )
    {
        var messages = graph.GetProgram(graph.FindComponent(program)!)?.Messages ?? [];
        var used = messages
            .Where(m => !m.Names.IsEmpty)
            .GroupBy(m => m.Names[0])
            .ToDictionary(g => g.Key, g => g.Any(m => m.IsSent));
        string[] offsets =
            broker.Technology == Server.Kafka.Product && messages.Any(m => !m.IsSent)
                ? [DestinationReplication.ConsumerOffsetsTopic]
                : [];
        foreach (var name in creationFindings.Select(f => f.Properties.Destination!).Concat(offsets))
        {
            used.TryAdd(name, false);
        }

        return used;
    }

    private static (DestinationReplication Copies, Weakness Weakness)? FindUnderReplicatedDestination(
        Component broker,
        string name,
        bool isSent,
        ImmutableArray<DestinationReplication> declaredDestinations,
        CodeFinding? creationFinding
    )
    {
        DestinationReplication[] applicableDeclarations =
        [
            .. declaredDestinations.Where(d => d.Name == name),
            .. declaredDestinations.Where(d => d.Name is null && name != DestinationReplication.ConsumerOffsetsTopic),
        ];
        var replication = Array.Find(applicableDeclarations, d => d.ReplicationFactor is not null);
        var isQueue = broker.Technology == Server.RabbitMq.Product;

        // A queue without an explicit type uses the broker's default type.
        if (
            creationFinding is not null
            && (
                replication is null
                || (replication.Name is null && (!isQueue || creationFinding.Properties.QueueType is not null))
            )
        )
        {
            var reason = $"This {(isQueue ? "classic queue" : "topic or stream")} is stored on only one node of '{broker.Name}'.";
            var creationEvidence = creationFinding.Evidence[0].MarkAsGuess(isQueue);
            var singleReplica = new DestinationReplication(name, ReplicationFactor: 1, MinInSyncReplicas: null, creationEvidence);
            return (singleReplica, new(WeaknessKind.TooFewCopies, reason, new(creationFinding.Fix)));
        }

        if (replication is not { ReplicationFactor: > 0 and { } count })
        {
            return null;
        }

        // Several replicas survive a node failure, unless the program sends messages and all replicas must be in sync for that.
        var minInSyncReplicas = Array.Find(applicableDeclarations, d => d.MinInSyncReplicas is not null)?.MinInSyncReplicas;
        var requiresAllReplicas = isSent && minInSyncReplicas >= count;
        if (count > 1 && !requiresAllReplicas)
        {
            return null;
        }

        // A topic that no file declares may have been created with settings other than the defaults.
        var evidence = replication.At.MarkAsGuess(applicableDeclarations[0].Name is null);
        var destination = replication with { Name = name, At = evidence };
        if (isQueue)
        {
            return (destination, CreateClassicQueueWeakness(broker));
        }

        var description =
            count == 1
                ? $"Each partition of the topic is stored on only one node of '{broker.Name}'."
                : $"The topic accepts messages only while all {count} replicas are in sync.";
        return (destination, new(WeaknessKind.TooFewCopies, description, TopicFix));
    }

    private string GetOrAddDestinationComponent(Component broker, DestinationReplication replication)
    {
        var id = ChildId.Format(broker.Id, replication.Name ?? "");
        if (graph.FindComponent(id) is null)
        {
            var replicaCount = Count.FromExact(replication.ReplicationFactor!.Value);
            graph.AddComponent(
                ComponentFactory.CreatePod(broker, id, $"{replication.Name} on {broker.Name}") with
                {
                    CanFail = true,
                    Instances = replicaCount,
                    Required = replicaCount,
                    Evidence = [replication.At],
                }
            );
        }

        return id;
    }
}
