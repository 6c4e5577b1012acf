namespace Spof.Model;

/// <summary>The replication settings of a broker's queue, topic or stream.</summary>
/// <param name="Name">The name of the queue, topic or stream; null for the broker's defaults.</param>
/// <param name="Copies">The replication factor; null if this declaration does not specify it.</param>
/// <param name="InSync">The in-sync replicas required to accept messages; null if this declaration does not specify it.</param>
/// <param name="At">The location of the declaration.</param>
public sealed record DestinationCopies(string? Name, int? Copies, int? InSync, Evidence At)
{
    /// <summary>The topic in which Kafka stores the offsets of consumer groups.</summary>
    public const string ConsumerOffsets = "__consumer_offsets";
}
