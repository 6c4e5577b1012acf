namespace SpofAnalyzers.State;

/// <summary>The kind of data structure that holds in-process state.</summary>
internal enum StateShape
{
    /// <summary>A dictionary whose values are domain objects.</summary>
    Map,

    /// <summary>A dictionary that keeps a count per key.</summary>
    Counter,

    /// <summary>A queue, stack, channel or bag from which items are later removed.</summary>
    Queue,

    /// <summary>A list, set or array.</summary>
    List,

    /// <summary>A single static value.</summary>
    Scalar,
}

/// <summary>Describes a field or property that holds state which exists only in the memory of the process.</summary>
internal sealed record StateFact
{
    public required ISymbol Member { get; init; }

    public required StateTier Tier { get; init; }

    /// <summary>True for a collection whose name and uses do not indicate that it caches data stored elsewhere.</summary>
    public bool IsSourceOfTruth { get; init; }

    public StateShape Shape { get; init; }

    /// <summary>The container type and element type, formatted for display.</summary>
    public required string Description { get; init; }

    /// <summary>A display name for the stored items, by default the element type, map value type or scalar type.</summary>
    public string ElementDescription { get; init; } = "";

    /// <summary>The location of the member's declaration.</summary>
    public required Location Location { get; init; }

    public Location? InsertionLocation { get; init; }

    public Location? RemovalLocation { get; init; }

    /// <summary>
    /// The names of other assemblies that register the containing type as a singleton. Empty if the type's own project registers
    /// it, or if the member is static.
    /// </summary>
    public IReadOnlyList<string> RegisteringAssemblies { get; init; } = [];

    /// <summary>
    /// True if a hosted service in the same compilation removes the items, which means that they are pending work.
    /// </summary>
    public bool IsDrainedByHostedService { get; init; }

    /// <summary>True if the containing type implements an outbox, saga or message persistence contract.</summary>
    public bool IsMessagingPersistence { get; init; }
}
