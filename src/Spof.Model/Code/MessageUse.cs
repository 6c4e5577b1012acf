using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>A location where a program sends messages to a broker or receives them from one.</summary>
/// <param name="IsSent">True where it sends them.</param>
/// <param name="Names">The queue, topic or type of message, and the exchanges that the queue is bound to; empty where the code does not show it.</param>
/// <param name="At">Where it stands.</param>
public sealed record MessageUse(bool IsSent, ImmutableArray<string> Names, Evidence At)
{
    /// <summary>True if a message bus declares the consumer's queue automatically.</summary>
    public bool IsDeclaredByBus { get; init; }

    /// <summary>True if the queue may be deleted when its connection closes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsTemporary { get; init; }

    /// <summary>The setting that holds the name; null where there is none.</summary>
    public string? Key { get; init; }
}
