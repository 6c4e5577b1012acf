namespace SpofAnalyzers.State;

/// <summary>Describes a mutable collection type.</summary>
/// <param name="Shape">The kind of collection: map, queue or list.</param>
/// <param name="KeyType">The key type of a map, or null for other collections.</param>
/// <param name="ElementType">The value type of a map, or the item type of another collection.</param>
internal sealed record StateContainer(StateShape Shape, ITypeSymbol? KeyType, ITypeSymbol ElementType)
{
    private const string GenericCollectionsNamespace = "System.Collections.Generic";
    private const string ConcurrentCollectionsNamespace = "System.Collections.Concurrent";

    /// <summary>The mutable .NET collections by simple name. <c>ElementIndex</c> is the index of the element type argument.</summary>
    private static readonly Dictionary<
        string,
        (string Namespace, int Arity, StateShape Shape, int ElementIndex)
    > KnownCollections = new(StringComparer.Ordinal)
    {
        ["Dictionary"] = (GenericCollectionsNamespace, 2, StateShape.Map, 1),
        ["IDictionary"] = (GenericCollectionsNamespace, 2, StateShape.Map, 1),
        ["SortedDictionary"] = (GenericCollectionsNamespace, 2, StateShape.Map, 1),
        ["SortedList"] = (GenericCollectionsNamespace, 2, StateShape.Map, 1),
        ["OrderedDictionary"] = (GenericCollectionsNamespace, 2, StateShape.Map, 1),
        ["ConcurrentDictionary"] = (ConcurrentCollectionsNamespace, 2, StateShape.Map, 1),
        ["List"] = (GenericCollectionsNamespace, 1, StateShape.List, 0),
        ["IList"] = (GenericCollectionsNamespace, 1, StateShape.List, 0),
        ["ICollection"] = (GenericCollectionsNamespace, 1, StateShape.List, 0),
        ["HashSet"] = (GenericCollectionsNamespace, 1, StateShape.List, 0),
        ["SortedSet"] = (GenericCollectionsNamespace, 1, StateShape.List, 0),
        ["ISet"] = (GenericCollectionsNamespace, 1, StateShape.List, 0),
        ["LinkedList"] = (GenericCollectionsNamespace, 1, StateShape.List, 0),
        ["Queue"] = (GenericCollectionsNamespace, 1, StateShape.Queue, 0),
        ["Stack"] = (GenericCollectionsNamespace, 1, StateShape.Queue, 0),
        ["PriorityQueue"] = (GenericCollectionsNamespace, 2, StateShape.Queue, 0),
        ["ConcurrentQueue"] = (ConcurrentCollectionsNamespace, 1, StateShape.Queue, 0),
        ["ConcurrentStack"] = (ConcurrentCollectionsNamespace, 1, StateShape.Queue, 0),
        ["ConcurrentBag"] = (ConcurrentCollectionsNamespace, 1, StateShape.Queue, 0),
        ["BlockingCollection"] = (ConcurrentCollectionsNamespace, 1, StateShape.Queue, 0),
        ["IProducerConsumerCollection"] = (ConcurrentCollectionsNamespace, 1, StateShape.Queue, 0),
        ["ActionBlock"] = ("System.Threading.Tasks.Dataflow", 1, StateShape.Queue, 0),
        ["BufferBlock"] = ("System.Threading.Tasks.Dataflow", 1, StateShape.Queue, 0),
        ["Channel"] = ("System.Threading.Channels", 1, StateShape.Queue, 0),
    };

    /// <summary>
    /// Describes a mutable collection type. Returns null for other types, including immutable and read-only ones.
    /// </summary>
    public static StateContainer? FromType(ITypeSymbol type) =>
        type switch
        {
            IArrayTypeSymbol { Rank: 1 } array => new(StateShape.List, KeyType: null, array.ElementType),
            INamedTypeSymbol { IsGenericType: true } named => FromGenericType(named),
            _ => null,
        };

    private static StateContainer? FromGenericType(INamedTypeSymbol type)
    {
        if (!KnownCollections.TryGetValue(type.Name, out var collection) || collection.Arity != type.Arity)
        {
            return null;
        }

        if (type.ContainingType is not null || !type.IsInNamespace(collection.Namespace))
        {
            return null;
        }

        var keyType = collection.Shape == StateShape.Map ? type.TypeArguments[0] : null;
        return new(collection.Shape, keyType, type.TypeArguments[collection.ElementIndex]);
    }
}
