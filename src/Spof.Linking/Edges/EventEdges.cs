namespace Spof.Linking;

/// <summary>A consumer has no work without those who send it some. Only the names of queues, topics and messages show who they are.</summary>
internal static class EventEdges
{
    /// <summary>One sender is enough; where anything that it takes comes from nobody who is known, none is needed.</summary>
    /// <param name="graph">The target.</param>
    /// <param name="entryPoints">Its entry points.</param>
    /// <param name="messagesOf">What a component sends and takes.</param>
    /// <param name="canMeet">False for a consumer and a sender, by their ids, that are known to use different brokers.</param>
    public static void AddEventEdges(
        TargetGraph graph,
        IEnumerable<EntryPoint> entryPoints,
        Func<Component, ImmutableArray<MessageUse>> messagesOf,
        Func<string, string, bool> canMeet
    )
    {
        var sent = (
            from component in graph.Components
            from message in messagesOf(component)
            where message is { IsSent: true, Names.IsEmpty: false }
            select (component.Id, Message: message)
        ).ToLookup(s => s.Message.Names[0], StringComparer.Ordinal);
        foreach (
            var consumer in entryPoints
                .Where(e => e.Kind == EntryPointKind.Consumer)
                .Select(e => graph.Find(e.ComponentId))
                .OfType<Component>()
        )
        {
            var taken = messagesOf(consumer).RemoveAll(m => m.IsSent);
            var senders = taken
                .Select(m => m.Names.SelectMany(name => sent[name]).Where(s => canMeet(consumer.Id, s.Id)).ToArray())
                .ToArray();
            if (senders.Length > 0 && senders.All(s => s.Length > 0))
            {
                graph.AddDependency(
                    new Dependency
                    {
                        From = consumer.Id,
                        Targets = [.. senders.SelectMany(s => s).Select(s => s.Id).Distinct().Order(StringComparer.Ordinal)],
                        Strength = Strength.Hard,
                        Phase = Phase.Background,
                        Evidence = [taken[0].At, senders[0][0].Message.At with { How = Certainty.Inferred }],
                    }
                );
            }
        }
    }
}
