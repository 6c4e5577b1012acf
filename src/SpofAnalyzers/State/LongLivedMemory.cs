namespace SpofAnalyzers.State;

/// <summary>Represents memory that outlives a request: a variable, a registered collection, or related cache entries.</summary>
/// <param name="Name">The name for messages, such as <c>CartStore._carts</c>.</param>
/// <param name="Type">The type of the variable, collection or cache.</param>
/// <param name="Location">The declaration or registration, or the first write of a cache entry.</param>
/// <param name="Accesses">The operations that read or change the memory.</param>
internal sealed record LongLivedMemory(string Name, ITypeSymbol Type, Location Location, IReadOnlyList<MemoryAccess> Accesses)
{
    public StateShape Shape { get; init; } = StateContainer.FromType(Type)?.Shape ?? StateShape.Scalar;

    /// <summary>The type of the items or map values, or of a scalar itself.</summary>
    public ITypeSymbol ElementType { get; init; } = StateContainer.FromType(Type)?.ElementType ?? Type;

    /// <summary>The field or property, or null for other memory.</summary>
    public ISymbol? Member { get; init; }

    /// <summary>True for entries of a memory cache.</summary>
    public bool CanExpire { get; init; }

    /// <summary>True if the entries must be disposed, as clients and connections must.</summary>
    public bool HoldsResources => ElementType.AllInterfaces.Any(type => type.Name is "IDisposable" or "IAsyncDisposable");

    /// <summary>The calls that get the collection as an argument.</summary>
    public HashSet<SyntaxNode> ReceivingCalls { get; init; } = [];

    public IEnumerable<MemoryAccess> Reads => Accesses.Where(access => access.IsRead);

    public IEnumerable<MemoryAccess> Writes => Accesses.Where(access => access.IsWrite);
}
