namespace Spof.Linking;

/// <summary>A consumer has no work without those who send it some. Only the names of queues, topics and messages show who they are.</summary>
internal static class EventEdges
{
    /// <summary>One sender is enough; where anything that it takes comes from nobody who is known, none is needed.</summary>
    public static void AddEventEdges(TargetGraph graph, IEnumerable<EntryPoint> entryPoints)
    {
        var sent = (from component in graph.Components
                    from message in graph.ProgramOf(component)?.Messages ?? []
                    where message is { IsSent: true, Names.IsEmpty: false }
                    select (component.Id, Message: message)).ToLookup(s => s.Message.Names[0], StringComparer.Ordinal);
        foreach (var consumer in entryPoints.Where(e => e.Kind == EntryPointKind.Consumer).Select(e => graph.Find(e.ComponentId)).OfType<Component>())
        {
            var taken = graph.ProgramOf(consumer)?.Messages.RemoveAll(m => m.IsSent) ?? [];
            var senders = taken.SelectMany(m => m.Names).SelectMany(name => sent[name]).ToArray();
            if (senders.Length > 0 && taken.All(m => m.Names.Any(sent.Contains)))
            {
                graph.AddDependency(new Dependency
                {
                    From = consumer.Id,
                    Targets = [.. senders.Select(s => s.Id).Distinct().Order(StringComparer.Ordinal)],
                    Strength = Strength.Hard,
                    Phase = Phase.Background,
                    Evidence = [taken[0].At, senders[0].Message.At with { How = Certainty.Inferred }],
                });
            }
        }
    }
}
