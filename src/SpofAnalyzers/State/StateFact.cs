namespace SpofAnalyzers.State;

/// <summary>The kind of data structure that holds in-process state.</summary>
internal enum StateShape
{
    /// <summary>A dictionary, or entries of a memory cache.</summary>
    Map,

    /// <summary>A queue, stack, channel or bag.</summary>
    Queue,

    /// <summary>A list, set or array.</summary>
    List,

    /// <summary>A single value.</summary>
    Scalar,
}

/// <summary>Specifies the harm that follows from keeping data only in one process, the most severe last.</summary>
internal enum StateHarm
{
    /// <summary>At most one request fails, which the user can repeat.</summary>
    None,

    /// <summary>A request evicts a long-lived copy in its own instance, and the others keep the old value.</summary>
    EvictedCopy,

    /// <summary>One route gives out a key, and another fails if it runs on another instance.</summary>
    HandOver,

    /// <summary>A restart lifts a refusal, or resets a count that leads to an action.</summary>
    Barrier,

    /// <summary>A restart loses data that a user stored.</summary>
    Record,
}

/// <summary>Shows why memory is critical state.</summary>
/// <param name="Write">An operation that stores data which nothing rebuilds.</param>
/// <param name="Read">An operation that depends on that data.</param>
/// <param name="IsCertain">False if the callers of the write are unknown, so that it may run only at startup.</param>
internal sealed record StateEvidence(IOperation Write, IOperation Read, bool IsCertain)
{
    /// <summary>What the reader does without the data, such as "repeats numbers"; null if it only misses the data.</summary>
    public string? MissEffect { get; init; }

    /// <summary>True for connections, callbacks and tasks, which cannot be moved to a store.</summary>
    public bool IsLive { get; init; }

    public StateHarm Harm { get; init; }

    /// <summary>The reason why the data does no harm, as a clause; null if it does.</summary>
    public string? HarmlessReason { get; init; }

    /// <summary>True if the data is a count that decides something.</summary>
    public bool IsCount { get; init; }

    /// <summary>True if only a worker of the same process goes through the data, so that no other replica needs it.</summary>
    public bool IsOnlyForWorker { get; init; }
}

/// <summary>Describes state that exists only in the memory of the process.</summary>
/// <param name="Owner">The type that declares, registers or first writes the memory.</param>
/// <param name="Memory">The variable, collection or cache entries.</param>
/// <param name="Evidence">The operations that make the memory critical.</param>
internal sealed record StateFact(INamedTypeSymbol Owner, LongLivedMemory Memory, StateEvidence Evidence)
{
    /// <summary>
    /// The names of other assemblies that register the owner as a singleton. Empty if its own project registers it, or if the
    /// memory is not an instance member.
    /// </summary>
    public IReadOnlyList<string> RegisteringAssemblies { get; init; } = [];

    /// <summary>True if a condition can select another class instead of the owner. Only a scan can decide that.</summary>
    public bool IsAlternative { get; init; }

    /// <summary>The name of a route or handler that writes the state.</summary>
    public required string Writer { get; init; }

    /// <summary>The name of a route or handler that reads the state, if possible another than the writer.</summary>
    public required string Reader { get; init; }

    /// <summary>True for a queue whose items are taken out to be processed.</summary>
    public bool IsPendingWork =>
        Memory.Shape == StateShape.Queue
        && Memory.Accesses.Any(access => access.Kind == ContainerOperation.Remove || access.Site.Type?.Name == "ChannelReader");
}
