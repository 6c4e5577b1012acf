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

/// <summary>Shows why memory is critical state.</summary>
/// <param name="Write">An operation that stores data which nothing rebuilds.</param>
/// <param name="Read">An operation that depends on that data.</param>
/// <param name="IsCertain">False if the callers of the write are unknown, so that it may run only at startup.</param>
internal sealed record StateEvidence(IOperation Write, IOperation Read, bool IsCertain)
{
    /// <summary>A description of the content for messages, or null if its type describes it.</summary>
    public string? Content { get; init; }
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

    /// <summary>True for a queue whose items are taken out to be processed.</summary>
    public bool IsPendingWork =>
        Memory.Shape == StateShape.Queue
        && Memory.Accesses.Any(access => access.Kind == ContainerOperation.Remove || access.Site.Type?.Name == "ChannelReader");

    /// <summary>The stored items, formatted for messages.</summary>
    public string Content =>
        Evidence.Content
        ?? Memory
            .ElementType.WithNullableAnnotation(NullableAnnotation.None)
            .ToDisplayString(SymbolDisplayFormat.MinimallyQualifiedFormat);
}
