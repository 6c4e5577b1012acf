namespace SpofAnalyzers.State;

/// <summary>Describes a mutable collection type.</summary>
/// <param name="Shape">The kind of collection: map, queue or list.</param>
/// <param name="Key">The key type of a map, or null for other collections.</param>
/// <param name="Element">The value type of a map, or the item type of another collection.</param>
internal sealed record StateContainer(StateShape Shape, ITypeSymbol? Key, ITypeSymbol Element)
{
    private const string Generic = "System.Collections.Generic";
    private const string Concurrent = "System.Collections.Concurrent";

    /// <summary>The mutable .NET collections by simple name. <c>Element</c> is the index of the element type argument.</summary>
    private static readonly Dictionary<string, (string Namespace, int Arity, StateShape Shape, int Element)> Known = new(
        StringComparer.Ordinal
    )
    {
        ["Dictionary"] = (Generic, 2, StateShape.Map, 1),
        ["IDictionary"] = (Generic, 2, StateShape.Map, 1),
        ["SortedDictionary"] = (Generic, 2, StateShape.Map, 1),
        ["SortedList"] = (Generic, 2, StateShape.Map, 1),
        ["OrderedDictionary"] = (Generic, 2, StateShape.Map, 1),
        ["ConcurrentDictionary"] = (Concurrent, 2, StateShape.Map, 1),
        ["List"] = (Generic, 1, StateShape.List, 0),
        ["IList"] = (Generic, 1, StateShape.List, 0),
        ["ICollection"] = (Generic, 1, StateShape.List, 0),
        ["HashSet"] = (Generic, 1, StateShape.List, 0),
        ["SortedSet"] = (Generic, 1, StateShape.List, 0),
        ["ISet"] = (Generic, 1, StateShape.List, 0),
        ["LinkedList"] = (Generic, 1, StateShape.List, 0),
        ["Queue"] = (Generic, 1, StateShape.Queue, 0),
        ["Stack"] = (Generic, 1, StateShape.Queue, 0),
        ["PriorityQueue"] = (Generic, 2, StateShape.Queue, 0),
        ["ConcurrentQueue"] = (Concurrent, 1, StateShape.Queue, 0),
        ["ConcurrentStack"] = (Concurrent, 1, StateShape.Queue, 0),
        ["ConcurrentBag"] = (Concurrent, 1, StateShape.Queue, 0),
        ["BlockingCollection"] = (Concurrent, 1, StateShape.Queue, 0),
        ["IProducerConsumerCollection"] = (Concurrent, 1, StateShape.Queue, 0),
        ["Channel"] = ("System.Threading.Channels", 1, StateShape.Queue, 0),
    };

    /// <summary>Returns true if a generic type with this simple name may be a mutable collection and is worth binding.</summary>
    public static bool IsKnownName(string simpleName) => Known.ContainsKey(simpleName);

    /// <summary>
    /// Describes a mutable collection type. Returns null for other types, including immutable and read-only ones.
    /// </summary>
    public static StateContainer? ContainerOfType(ITypeSymbol type) =>
        type switch
        {
            IArrayTypeSymbol { Rank: 1 } array => new(StateShape.List, null, array.ElementType),
            INamedTypeSymbol { IsGenericType: true } named
                when Known.TryGetValue(named.Name, out var known)
                    && known.Arity == named.Arity
                    && named.ContainingType is null
                    && IsNamespace(named.ContainingNamespace, known.Namespace) => new(
                known.Shape,
                known.Shape == StateShape.Map ? named.TypeArguments[0] : null,
                named.TypeArguments[known.Element]
            ),
            _ => null,
        };

    private static bool IsNamespace(INamespaceSymbol? symbol, string name)
    {
        var end = name.Length;
        for (; symbol is { IsGlobalNamespace: false }; symbol = symbol.ContainingNamespace)
        {
            var start = end - symbol.Name.Length;
            if (
                start < 0
                || string.CompareOrdinal(name, start, symbol.Name, 0, symbol.Name.Length) != 0
                || (start > 0 && name[start - 1] != '.')
            )
            {
                return false;
            }

            end = start - 1;
        }

        return end == -1;
    }
}
