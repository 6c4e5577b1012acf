using System.Text.RegularExpressions;
using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>Reads the default replication of queues and topics from a message broker's configuration.</summary>
internal static partial class BrokerDefaults
{
    /// <summary>The default number of members of a new RabbitMQ quorum queue.</summary>
    public const int QuorumSize = 3;

    /// <summary>Reads the defaults from a container's Kafka environment variables and RabbitMQ configuration files.</summary>
    public static IEnumerable<DestinationCopies> OfContainer(ContainerView container)
    {
        return OfKafka(GetKafkaSetting).Concat(container.Files.SelectMany(file => OfRabbit(file.Text, file.Origin)));

        (string Text, Evidence At)? GetKafkaSetting(string key)
        {
            var name = key.Replace('.', '_').ToUpperInvariant();
            var variable = container.Variable("KAFKA_" + name) ?? container.Variable("KAFKA_CFG_" + name);
            return variable is null ? null : (variable.Text, variable.At);
        }
    }

    /// <summary>Reads the topics that a container's command creates with the <c>kafka-topics</c> script.</summary>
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

    /// <summary>Reads the default replication from Kafka broker settings.</summary>
    /// <param name="setting">A function that returns the value and evidence of a setting, or null if it is not set.</param>
    public static IEnumerable<DestinationCopies> OfKafka(Func<string, (string Text, Evidence At)?> setting)
    {
        if (Number("default.replication.factor") is { } copies)
        {
            yield return new(null, copies.Value, null, copies.At);
        }
        else if (setting("default.replication.factor") is null && setting("auto.create.topics.enable") is ("true", var at))
        {
            // Automatically created topics get Kafka's default replication factor of 1.
            yield return new(null, 1, null, at);
        }

        if (Number("min.insync.replicas") is { } inSync)
        {
            yield return new(null, null, inSync.Value, inSync.At);
        }

        if (Number("offsets.topic.replication.factor") is { } offsets)
        {
            yield return new(DestinationCopies.ConsumerOffsets, offsets.Value, null, offsets.At);
        }

        (int Value, Evidence At)? Number(string key) =>
            setting(key) is var (text, place) && int.TryParse(text, out var number) ? (number, place) : null;
    }

    /// <summary>Reads whether RabbitMQ replicates queues by default.</summary>
    /// <param name="text">The content of <c>rabbitmq.conf</c> or of a definitions file.</param>
    /// <param name="at">The position of the text.</param>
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
