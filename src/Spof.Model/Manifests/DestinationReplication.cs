namespace Spof.Model;

/// <summary>The replication settings of a broker's queue, topic or stream.</summary>
/// <param name="Name">The name of the queue, topic or stream; null for the broker's defaults.</param>
/// <param name="ReplicationFactor">The replication factor; null if this declaration does not specify it.</param>
/// <param name="MinInSyncReplicas">
/// The number of in-sync replicas required to accept messages; null if this declaration does not specify it.
/// </param>
/// <param name="At">The location of the declaration.</param>
public sealed record DestinationReplication(string? Name, int? ReplicationFactor, int? MinInSyncReplicas, Evidence At)
{
    /// <summary>The topic in which Kafka stores the offsets of consumer groups.</summary>
    public const string ConsumerOffsetsTopic = "__consumer_offsets";
}
