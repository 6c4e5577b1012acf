using Spof.Libraries;

namespace Spof.Linking;

/// <summary>
/// A cluster of brokers survives the loss of a node; a queue or topic does only if it has copies enough. One that has not is a component of its own, which
/// all need who name it.
/// </summary>
/// <param name="graph">The target, with the edges of its code.</param>
/// <param name="clusterByMember">Clusters of several workloads.</param>
internal sealed class DestinationEdges(TargetGraph graph, IReadOnlyDictionary<string, string> clusterByMember)
{
    private static readonly Remedy TopicFix = new(
        "Set the replication factor to 3 and 'min.insync.replicas' to 2.",
        "For an existing topic, you must reassign the partitions."
    );

    /// <param name="singleCopies">What code rules found to be made with one copy, by the component whose code makes it.</param>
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

            // Code that makes its topics says how many copies they have.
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
                        // Which routes use which of several destinations is not followed.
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

    /// <summary>Where nobody asks for another type, the queues are classic ones, unless somebody has made them by hand. A bus makes its own.</summary>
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

    /// <summary>A declared queue that no code names is reached through an exchange, or by a name that was not read.</summary>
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

    /// <summary>The destinations that a program names or makes, and whether it sends to them.</summary>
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

        // A queue that names no type has that of its broker.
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

        // A topic that no file declares may have been made with other numbers than the defaults.
        return (
            copies with
            {
                Name = name,
                At = layers[0].Name is null ? copies.At with { How = Certainty.Inferred } : copies.At,
            },
            isQueue
                ? ClassicQueue(broker)
                : new(
                    WeaknessKind.TooFewCopies,
                    count == 1
                        ? $"Each partition of the topic is stored on only one node of '{broker.Name}'."
                        : $"The topic accepts messages only while all {count} replicas are in sync.",
                    TopicFix
                )
        );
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
