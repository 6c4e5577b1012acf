using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>A location where a program sends messages to a broker or receives them from one.</summary>
/// <param name="IsSent">True if the program sends the messages; false if it receives them.</param>
/// <param name="Names">
/// The queue, topic or message type, and the exchanges that the queue is bound to; empty if the code does not show them.
/// </param>
/// <param name="At">The location in code.</param>
public sealed record MessageUse(bool IsSent, ImmutableArray<string> Names, Evidence At)
{
    /// <summary>True if a message bus declares the consumer's queue automatically.</summary>
    public bool IsDeclaredByBus { get; init; }

    /// <summary>True if the queue may be deleted when its connection closes.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsTemporary { get; init; }

    /// <summary>The configuration key that holds the queue or topic name; null if there is none.</summary>
    public string? Key { get; init; }
}
