namespace Spof.Model;

/// <summary>How many nodes of a broker hold a queue, topic or stream.</summary>
/// <param name="Name">Its name; null for what holds where one says nothing itself.</param>
/// <param name="Copies">The replication factor; null where it is not stated here.</param>
/// <param name="InSync">Copies without which it takes no messages; null where it is not stated here.</param>
/// <param name="At">Where it stands.</param>
public sealed record DestinationCopies(string? Name, int? Copies, int? InSync, Evidence At)
{
    /// <summary>The topic in which Kafka keeps what each group of consumers has read.</summary>
    public const string ConsumerOffsets = "__consumer_offsets";
}
