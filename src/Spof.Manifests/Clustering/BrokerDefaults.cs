using System.Text.RegularExpressions;
using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>What the configuration of a broker says about the copies of queues and topics that say nothing themselves.</summary>
internal static partial class BrokerDefaults
{
    /// <summary>Members that a new quorum queue of RabbitMQ has.</summary>
    public const int QuorumSize = 3;

    /// <summary>Of a container: the images of Kafka take each setting as a variable.</summary>
    public static IEnumerable<DestinationCopies> OfContainer(ContainerView container) =>
        OfKafka(key =>
                key.Replace('.', '_').ToUpperInvariant() is var name
                && (container.Variable("KAFKA_" + name) ?? container.Variable("KAFKA_CFG_" + name)) is { } variable
                    ? (variable.Text, variable.At)
                    : null
            )
            .Concat(container.Files.SelectMany(file => OfRabbit(file.Text, file.Origin)));

    /// <summary>Topics that the command of a container makes with the script of Kafka.</summary>
    public static IEnumerable<DestinationCopies> OfCommand(ContainerView container) =>
        from command in string.Join(' ', container.Arguments.Select(a => a.Text)).Split("kafka-topics").Skip(1)
        let one = container with
        {
            Arguments = [container.Arguments[0] with { Text = command }],
        }
        let name = one.Option("--topic")?.Value
        let copies = int.TryParse(one.Option("--replication-factor")?.Value, out var stated) ? stated : 0
        where name is not null && copies > 0
        select new DestinationCopies(
            name,
            copies,
            null,
            new Evidence(EvidenceLayer.Manifest, container.Arguments[0].At, $"--replication-factor {copies}")
        );

    /// <param name="setting">The value that a setting of the broker has, and where it stands; null where it has none.</param>
    public static IEnumerable<DestinationCopies> OfKafka(Func<string, (string Text, Evidence At)?> setting)
    {
        if (Number("default.replication.factor") is { } copies)
        {
            yield return new(null, copies.Number, null, copies.At);
        }
        else if (setting("default.replication.factor") is null && setting("auto.create.topics.enable") is ("true", var at))
        {
            // Who asks for topics to be made at their first use gets Kafka's own default.
            yield return new(null, 1, null, at);
        }

        if (Number("min.insync.replicas") is { } inSync)
        {
            yield return new(null, null, inSync.Number, inSync.At);
        }

        if (Number("offsets.topic.replication.factor") is { } offsets)
        {
            yield return new(DestinationCopies.ConsumerOffsets, offsets.Number, null, offsets.At);
        }

        (int Number, Evidence At)? Number(string key) =>
            setting(key) is var (text, place) && int.TryParse(text, out var number) ? (number, place) : null;
    }

    /// <param name="text">Lines of <c>rabbitmq.conf</c>, or definitions.</param>
    /// <param name="at">Where they stand.</param>
    public static IEnumerable<DestinationCopies> OfRabbit(string text, SourcePosition at) =>
        ReplicatedQueues().IsMatch(text)
            ? [new(null, QuorumSize, null, new Evidence(EvidenceLayer.Manifest, at, "queues are replicated"))]
            : [];

    [GeneratedRegex(
        """(?:^[ \t]*default_queue_type[ \t]*=|"default_queue_type":)[ \t"]*quorum|"ha-mode["]""",
        RegexOptions.Multiline
    )]
    private static partial Regex ReplicatedQueues();
}
