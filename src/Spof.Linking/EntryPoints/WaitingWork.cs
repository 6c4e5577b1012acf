using Spof.Libraries;

namespace Spof.Linking;

/// <summary>Finds the consumers whose work is not lost while they are away, only late.</summary>
internal static class WaitingWork
{
    /// <summary>MQTT and NATS keep nothing for who is not connected, unless they are told to.</summary>
    private static readonly Server[] Keeping =
    [
        Server.RabbitMq,
        Server.Kafka,
        Server.ServiceBus,
        Server.EventHubs,
        Server.Sqs,
        Server.Pulsar,
    ];

    public static ImmutableArray<EntryPoint> Mark(TargetGraph graph, ImmutableArray<EntryPoint> entryPoints) =>
        [
            .. entryPoints.Select(e =>
                e.Kind == EntryPointKind.Consumer && graph.Find(e.ComponentId) is { } part
                    ? e with
                    {
                        WaitsIn = QueueOf(graph, graph.Find(part.PartOf ?? part.Id)!),
                    }
                    : e
            ),
        ];

    private static string? QueueOf(TargetGraph graph, Component worker)
    {
        if (
            graph.ProgramOf(worker) is not { } program
            || program.Entries.Any(ServesCallers)
            || program.Messages.Any(m => m.IsTemporary)
            || !program.Entries.Any(e => TakesMessages(e, program))
        )
        {
            return null;
        }

        var topics = graph
            .DaprApps.Where(app => graph.Find(app.Id)!.Id == worker.Id)
            .SelectMany(app => app.Dapr!.Components)
            .Where(c =>
                c.Type.StartsWith("pubsub.", StringComparison.Ordinal)
                && program.Dependencies.Any(d => DaprEdges.IsCall(d) && d.Name == c.Name)
            )
            .Select(c => (c.Name, Keeps: c.KeepsMessages));
        var brokers = graph
            .DependenciesOf(worker.Id)
            .Where(d => d.Phase != Phase.Startup)
            .SelectMany(d => d.Targets)
            .Select(graph.Find)
            .OfType<Component>()
            .Where(c => c.Kind == ComponentKind.Broker)
            .Select(c => (c.Name, Keeps: Array.Exists(Keeping, server => server.Product == c.Technology)));
        return brokers.Concat(topics).ToList() is [var first, ..] sources && sources.TrueForAll(s => s.Keeps) ? first.Name : null;
    }

    /// <summary>The page at the root that needs nothing is what a template leaves behind.</summary>
    private static bool ServesCallers(ProgramEntry entry) =>
        entry
            is { Kind: EntryKind.Route or EntryKind.GrpcMethod or EntryKind.HubMethod }
                and not { Name: "GET /", Needs.IsEmpty: true };

    /// <summary>A library may hold code that takes messages and that this program never runs.</summary>
    private static bool TakesMessages(ProgramEntry entry, CodeProject program) =>
        entry.Kind == EntryKind.Consumer || entry.Needs.Any(need => WorkBesideRequests.PassesConsumer(need, program));
}
