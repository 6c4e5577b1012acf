namespace Spof.Libraries;

/// <summary>The calls and interfaces by which code names what it sends through a broker, and what it takes from one.</summary>
internal static class MessageCalls
{
    /// <summary>Methods, also with "Async", and their first parameters, of which the first that is not empty names the destination.</summary>
    public static (string Method, bool IsSent, string[] Parameters)[] ByName { get; } =
    [
        ("BasicPublish", true, ["exchange", "routingKey"]), ("BasicConsume", false, ["queue"]),
        ("Produce", true, ["topic"]), ("Subscribe", false, ["topic"]), ("Publish", true, ["subject"]),
        ("CreateSender", true, ["queueOrTopicName"]), ("CreateProcessor", false, ["queueName"]), ("CreateReceiver", false, ["queueName"]),
    ];

    /// <summary>Words by which code asks RabbitMQ for queues with several copies.</summary>
    public static string[] QuorumWords { get; } = ["quorum", "Quorum", "SetQuorumQueue", "UseQuorumQueues"];

    /// <summary>Interfaces of consumers whose type argument is the message.</summary>
    public static string[] Consumers { get; } = ["IConsumer", "IHandleMessages"];
}
