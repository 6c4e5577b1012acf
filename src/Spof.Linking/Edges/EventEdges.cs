namespace Spof.Linking;

/// <summary>Links message consumers to their producers by matching the names of queues, topics and message types.</summary>
internal static class EventEdges
{
    /// <summary>
    /// Adds an edge from each consumer to its producers, any one of which is sufficient. Adds no edge if one of the consumed
    /// messages has no known producer.
    /// </summary>
    /// <param name="graph">The graph of the deployment target.</param>
    /// <param name="entryPoints">The entry points of the target.</param>
    /// <param name="getMessages">Returns the messages that a component sends and receives.</param>
    /// <param name="mayShareBroker">
    /// Takes a consumer id and a producer id, and returns false if they use different brokers.
    /// </param>
    public static void AddEventEdges(
        TargetGraph graph,
        IEnumerable<EntryPoint> entryPoints,
        Func<Component, ImmutableArray<MessageUse>> getMessages,
        Func<string, string, bool> mayShareBroker
    )
    {
        var sentMessages =
            from component in graph.Components
            from message in getMessages(component)
            where message is { IsSent: true, Names.IsEmpty: false }
            select (component.Id, Message: message);
        var sentMessagesByName = sentMessages.ToLookup(s => s.Message.Names[0], StringComparer.Ordinal);
        var consumers = entryPoints
            .Where(e => e.Kind == EntryPointKind.Consumer)
            .Select(e => graph.FindComponent(e.ComponentId))
            .OfType<Component>();
        foreach (var consumer in consumers)
        {
            var received = getMessages(consumer).RemoveAll(m => m.IsSent);
            var senders = received
                .Select(m =>
                    m.Names.SelectMany(name => sentMessagesByName[name]).Where(s => mayShareBroker(consumer.Id, s.Id)).ToArray()
                )
                .ToArray();
            if (senders.Length > 0 && senders.All(s => s.Length > 0))
            {
                graph.AddDependency(
                    new Dependency
                    {
                        From = consumer.Id,
                        Targets = [.. senders.SelectMany(s => s).Select(s => s.Id).Distinct().Order(StringComparer.Ordinal)],
                        Strength = DependencyStrength.Hard,
                        Phase = UsagePhases.Background,
                        Evidence = [received[0].At, senders[0][0].Message.At.MarkAsGuess()],
                    }
                );
            }
        }
    }
}
