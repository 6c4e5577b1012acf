using Spof.Libraries;

namespace Spof.Linking;

/// <summary>
/// Adds dependencies on under-replicated queues and topics. A broker cluster survives the failure of a node, but a destination
/// does only if it has enough replicas. One that does not becomes a separate component that its users depend on.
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
    /// <param name="singleCopies">The findings about destinations that code creates with one replica, by component id.</param>
    public void AddDestinationEdges(ILookup<string, CodeFinding> singleCopies)
    {
        var clients = graph
            .Dependencies.Where(d => !d.Code.IsEmpty && d.Phase != Phase.Startup)
            .ToLookup(d => ClusterOf(d.Targets[0]), StringComparer.Ordinal);
        var clusters = graph
            .Declaration.Workloads.Where(w => w.Replication is { } r && (r.Members.Length > 1 || w.Instances.Min > 1))
            .DistinctBy(w => ClusterOf(w.Id));
        foreach (var workload in clusters.Where(w => graph.Find(w.Id)?.Kind == ComponentKind.Broker))
        {
            var broker = graph.Find(ClusterOf(workload.Id))!;
            var made = clients[broker.Id]
                .SelectMany(e => singleCopies[e.From])
                .Where(f => Server.Named(f.Properties["server"])?.Product == broker.Technology)
                .ToArray();
            if (broker.Technology == Server.RabbitMq.Product && made.Length == 0 && workload.Replication!.Destinations.IsEmpty)
            {
                DoubtQueues(broker, [.. clients[broker.Id].Where(e => e.Strength != Strength.Soft)]);
            }

            if (broker.Technology == Server.RabbitMq.Product)
            {
                var named = clients[broker.Id].SelectMany(e => UsedBy(e.From, singleCopies[e.From], broker).Keys).ToHashSet();
                DoubtUsers(
                    broker,
                    workload.Replication!.Destinations.Where(d => d is { Name: { } name, Copies: 1 } && !named.Contains(name)),
                    clients[broker.Id]
                );
            }

            // Code that creates its own destinations overrides the broker's default replica count.
            var isDecidedInCode = clients[broker.Id]
                .Any(e => graph.ProgramOf(graph.Find(e.From)!) is { AsksForQuorumQueues: true });
            var stated = workload.Replication!.Destinations.RemoveAll(d => isDecidedInCode && d is { Name: null, Copies: 1 });
            foreach (var edge in clients[broker.Id])
            {
                var used = UsedBy(edge.From, singleCopies[edge.From], broker);
                foreach (var (name, isSent) in used)
                {
                    if (
                        TooFewCopies(broker, name, isSent, stated, Array.Find(made, f => f.Properties["destination"] == name))
                        is var (copies, weakness)
                    )
                    {
                        // The analysis does not track which route uses which of several destinations.
                        var at = used.Count > 1 ? copies.At with { How = Certainty.Inferred } : copies.At;
                        graph.AddDependency(
                            edge with
                            {
                                Targets = [ComponentOf(broker, copies with { At = at })],
                                Weakness = weakness,
                            }
                        );
                    }
                }
            }
        }
    }

    /// <summary>
    /// Adds a dependency on a classic queue if no client requests quorum queues. Its strength is unknown, because the queues may
    /// have been created manually, unless a message bus library declares them.
    /// </summary>
    private void DoubtQueues(Component broker, Dependency[] clients)
    {
        if (Array.Exists(clients, e => graph.ProgramOf(graph.Find(e.From)!) is { AsksForQuorumQueues: true }))
        {
            return;
        }

        var weakness = ClassicQueue(broker);
        var doubt = new Unknown(
            Unknown.Strength,
            "neither the code nor the broker's configuration shows the queue type",
            broker.Evidence[0].At
        );
        foreach (var edge in clients)
        {
            var consumer = graph.ProgramOf(graph.Find(edge.From)!)?.Messages.FirstOrDefault(m => m.IsDeclaredByBus);
            var need = edge with
            {
                Targets = [ComponentOf(broker, new("a queue", 1, null, broker.Evidence[0] with { How = Certainty.Inferred }))],
                Weakness = weakness,
            };
            graph.AddDependency(consumer is null ? need with { Strength = Strength.Unknown, Unknowns = [doubt] } : need);
        }
    }

    /// <summary>
    /// Adds edges of unknown strength to declared queues that no code names. They may be used through an exchange or an
    /// unresolved name.
    /// </summary>
    private void DoubtUsers(Component broker, IEnumerable<DestinationCopies> queues, IEnumerable<Dependency> clients)
    {
        foreach (
            var (queue, edge) in queues.SelectMany(
                _ => clients.Where(e => e.Strength != Strength.Soft),
                (queue, edge) => (queue, edge)
            )
        )
        {
            var doubt = new Unknown(
                Unknown.Strength,
                $"no producer or consumer of the queue '{queue.Name}' was found",
                queue.At.At
            );
            graph.AddDependency(
                edge with
                {
                    Targets = [ComponentOf(broker, queue)],
                    Weakness = ClassicQueue(broker),
                    Strength = Strength.Unknown,
                    Unknowns = [doubt],
                }
            );
        }
    }

    private static Weakness ClassicQueue(Component broker) =>
        new(
            WeaknessKind.TooFewCopies,
            $"A classic queue is stored on only one node of '{broker.Name}'.",
            new(
                "Declare the queues as quorum queues, or set 'default_queue_type = quorum' for the broker.",
                "You cannot change the type of an existing queue in place."
            )
        );

    private string ClusterOf(string id) => clusterByMember.GetValueOrDefault(id, id);

    /// <summary>
    /// Returns the destinations that a program names or creates, each mapped to whether the program sends to it.
    /// </summary>
    private Dictionary<string, bool> UsedBy(string program, IEnumerable<CodeFinding> made, Component broker)
    {
        var messages = graph.ProgramOf(graph.Find(program)!)?.Messages ?? [];
        var used = messages
            .Where(m => !m.Names.IsEmpty)
            .GroupBy(m => m.Names[0])
            .ToDictionary(g => g.Key, g => g.Any(m => m.IsSent));
        string[] offsets =
            broker.Technology == Server.Kafka.Product && messages.Any(m => !m.IsSent) ? [DestinationCopies.ConsumerOffsets] : [];
        foreach (var name in made.Select(f => f.Properties["destination"]).Concat(offsets))
        {
            used.TryAdd(name, false);
        }

        return used;
    }

    private static (DestinationCopies Copies, Weakness Weakness)? TooFewCopies(
        Component broker,
        string name,
        bool isSent,
        ImmutableArray<DestinationCopies> stated,
        CodeFinding? made
    )
    {
        DestinationCopies[] layers =
        [
            .. stated.Where(d => d.Name == name),
            .. stated.Where(d => d.Name is null && name != DestinationCopies.ConsumerOffsets),
        ];
        var copies = Array.Find(layers, d => d.Copies is not null);
        var isQueue = broker.Technology == Server.RabbitMq.Product;

        // A queue without an explicit type uses the broker's default type.
        if (
            made is not null
            && (copies is null || (copies.Name is null && (!isQueue || made.Properties.ContainsKey("queueType"))))
        )
        {
            var reason = $"This {(isQueue ? "classic queue" : "topic or stream")} is stored on only one node of '{broker.Name}'.";
            return (
                new(name, 1, null, made.Evidence[0] with { How = isQueue ? Certainty.Inferred : Certainty.Declared }),
                new(WeaknessKind.TooFewCopies, reason, new(made.Fix))
            );
        }

        if (
            copies is not { Copies: > 0 and { } count }
            || (count > 1 && !(isSent && Array.Find(layers, d => d.InSync is not null)?.InSync >= count))
        )
        {
            return null;
        }

        // A topic that no file declares may have been created with settings other than the defaults.
        var evidence = layers[0].Name is null ? copies.At with { How = Certainty.Inferred } : copies.At;
        var destination = copies with { Name = name, At = evidence };
        if (isQueue)
        {
            return (destination, ClassicQueue(broker));
        }

        var description =
            count == 1
                ? $"Each partition of the topic is stored on only one node of '{broker.Name}'."
                : $"The topic accepts messages only while all {count} replicas are in sync.";
        return (destination, new(WeaknessKind.TooFewCopies, description, TopicFix));
    }

    private string ComponentOf(Component broker, DestinationCopies copies)
    {
        var id = $"{broker.Id}#{copies.Name}";
        if (graph.Find(id) is null)
        {
            var all = Count.Exactly(copies.Copies!.Value);
            graph.AddComponent(
                ComponentFactory.PodOf(broker, id, $"{copies.Name} on {broker.Name}") with
                {
                    CanFail = true,
                    Instances = all,
                    Required = all,
                    Evidence = [copies.At],
                }
            );
        }

        return id;
    }
}
