using System.Text.RegularExpressions;
using Spof.Manifests.Containers;

namespace Spof.Manifests.Clustering;

/// <summary>Reads the default replication of queues and topics from a message broker's configuration.</summary>
internal static partial class BrokerReplicationDefaults
{
    /// <summary>The default number of members of a new RabbitMQ quorum queue.</summary>
    public const int DefaultQuorumQueueSize = 3;

    /// <summary>Reads the defaults from a container's Kafka environment variables and RabbitMQ configuration files.</summary>
    public static IEnumerable<DestinationReplication> ReadFromContainer(ContainerView container)
    {
        return ReadFromKafkaSettings(GetKafkaSetting)
            .Concat(container.Files.SelectMany(file => ReadFromRabbitMqConfig(file.Text, file.Origin)));

        (string Text, Evidence At)? GetKafkaSetting(string key)
        {
            var name = key.Replace('.', '_').ToUpperInvariant();
            var variable = container.FindVariable("KAFKA_" + name) ?? container.FindVariable("KAFKA_CFG_" + name);
            return variable is null ? null : (variable.Text, variable.At);
        }
    }

    /// <summary>Reads the topics that a container's command creates with the <c>kafka-topics</c> script.</summary>
    public static IEnumerable<DestinationReplication> ReadFromKafkaTopicsCommand(ContainerView container)
    {
        var commandLine = string.Join(' ', container.Arguments.Select(a => a.Text));
        foreach (var command in commandLine.Split("kafka-topics").Skip(1))
        {
            var commandView = container with { Arguments = [container.Arguments[0] with { Text = command }] };
            var name = commandView.FindOption("--topic")?.Value;
            var copies = int.TryParse(commandView.FindOption("--replication-factor")?.Value, out var factor) ? factor : 0;
            if (name is not null && copies > 0)
            {
                var evidence = new Evidence(EvidenceLayer.Manifest, container.Arguments[0].At, $"--replication-factor {copies}");
                yield return new DestinationReplication(name, copies, MinInSyncReplicas: null, evidence);
            }
        }
    }

    /// <summary>Reads the default replication from Kafka broker settings.</summary>
    /// <param name="getSetting">A function that returns the value and evidence of a setting, or null if it is not set.</param>
    public static IEnumerable<DestinationReplication> ReadFromKafkaSettings(Func<string, (string Text, Evidence At)?> getSetting)
    {
        if (GetIntegerSetting("default.replication.factor") is { } copies)
        {
            yield return new(Name: null, copies.Value, MinInSyncReplicas: null, copies.At);
        }
        else if (getSetting("default.replication.factor") is null && getSetting("auto.create.topics.enable") is ("true", var at))
        {
            // Automatically created topics get Kafka's default replication factor of 1.
            yield return new(null, 1, null, at);
        }

        if (GetIntegerSetting("min.insync.replicas") is { } inSync)
        {
            yield return new(null, null, inSync.Value, inSync.At);
        }

        if (GetIntegerSetting("offsets.topic.replication.factor") is { } offsets)
        {
            yield return new(DestinationReplication.ConsumerOffsetsTopic, offsets.Value, null, offsets.At);
        }

        (int Value, Evidence At)? GetIntegerSetting(string key) =>
            getSetting(key) is var (text, evidence) && int.TryParse(text, out var number) ? (number, evidence) : null;
    }

    /// <summary>Reads whether RabbitMQ replicates queues by default.</summary>
    /// <param name="text">The content of <c>rabbitmq.conf</c> or of a definitions file.</param>
    /// <param name="at">The position of the text.</param>
    public static IEnumerable<DestinationReplication> ReadFromRabbitMqConfig(string text, SourcePosition at) =>
        GetReplicatedQueuesRegex().IsMatch(text)
            ? [new(null, DefaultQuorumQueueSize, null, new Evidence(EvidenceLayer.Manifest, at, "queues are replicated"))]
            : [];

    [GeneratedRegex(
        """(?:^[ \t]*default_queue_type[ \t]*=|"default_queue_type":)[ \t"]*quorum|"ha-mode["]""",
        RegexOptions.Multiline
    )]
    private static partial Regex GetReplicatedQueuesRegex();
}
