using System.Text.Json.Serialization;

namespace Spof.Model;

/// <summary>A place where a program sends messages through a broker, or takes them from one.</summary>
/// <param name="IsSent">True where it sends them.</param>
/// <param name="Names">The queue, topic or type of message, and the exchanges that the queue is bound to; empty where the code does not show it.</param>
/// <param name="At">Where it stands.</param>
public sealed record MessageUse(bool IsSent, ImmutableArray<string> Names, Evidence At)
{
    /// <summary>True where a bus declares the queue for a consumer by itself.</summary>
    public bool IsDeclaredByBus { get; init; }

    /// <summary>True where it takes them from a queue that may go with its connection.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsTemporary { get; init; }

    /// <summary>The setting that holds the name; null where there is none.</summary>
    public string? Key { get; init; }
}
