namespace SpofAnalyzers.State;

/// <summary>Specifies how a method changes a collection.</summary>
internal enum ContainerOperation
{
    None,

    /// <summary>Adds an item, or overwrites the value of a key.</summary>
    Insert,

    /// <summary>Adds a value only if its key is missing.</summary>
    GetOrAdd,

    /// <summary>Replaces the value of a key with one that is derived from it.</summary>
    Update,

    /// <summary>Removes or consumes individual items.</summary>
    Remove,

    /// <summary>Removes all items.</summary>
    Clear,
}

/// <summary>Classifies collection methods by name. The caller must check that the receiver is a collection.</summary>
internal static class ContainerOperations
{
    public static ContainerOperation ClassifyMethod(string methodName)
    {
        switch (methodName)
        {
            case "Add"
            or "TryAdd"
            or "AddRange"
            or "AddFirst"
            or "AddLast"
            or "AddAfter"
            or "AddBefore"
            or "Append"
            or "Insert"
            or "InsertRange"
            or "Enqueue"
            or "EnqueueRange"
            or "EnqueueDequeue"
            or "Push"
            or "PushRange"
            or "UnionWith"
            or "SymmetricExceptWith"
            or "TryWrite"
            or "WriteAsync"
            or "SetValue":
                return ContainerOperation.Insert;
            case "GetOrAdd" or "GetOrAddAsync":
                return ContainerOperation.GetOrAdd;
            case "AddOrUpdate" or "TryUpdate":
                return ContainerOperation.Update;
            case "Remove"
            or "TryRemove"
            or "RemoveAll"
            or "RemoveAt"
            or "RemoveWhere"
            or "RemoveRange"
            or "RemoveFirst"
            or "RemoveLast"
            or "Dequeue"
            or "TryDequeue"
            or "Pop"
            or "TryPop"
            or "TryPopRange"
            or "Take"
            or "TryTake"
            or "ExceptWith"
            or "GetConsumingEnumerable"
            or "ReadAsync"
            or "TryRead"
            or "ReadAllAsync"
            or "WaitToReadAsync":
                return ContainerOperation.Remove;
            case "Clear":
                return ContainerOperation.Clear;
            default:
                return ContainerOperation.None;
        }
    }

    /// <summary>Returns true if the method reads the current value of a key or tests whether it is present.</summary>
    public static bool IsLookupMethod(string methodName) =>
        methodName is "TryGetValue" or "ContainsKey" or "GetValueOrDefault" or "Contains";

    /// <summary>
    /// Returns true for a mutable collection, channel reader or channel writer, whose methods can be classified.
    /// </summary>
    public static bool IsContainerOrChannelEnd(ITypeSymbol? type) =>
        type is not null && (StateContainer.FromType(type) is not null || IsChannelReaderOrWriter(type));

    public static bool IsChannelReaderOrWriter(ITypeSymbol type) =>
        type.Name is "ChannelWriter" or "ChannelReader" && IsBaseClassLibraryType(type);

    public static bool IsBaseClassLibraryType(ITypeSymbol type) => type.IsInNamespace("System");

    /// <summary>Returns true if the type configures a channel to drop items when full, so losing items is intended.</summary>
    public static bool UsesDroppingChannel(INamedTypeSymbol owner, CancellationToken cancellationToken) =>
        owner.DeclaringSyntaxReferences.Any(r => MentionsDropMode(r.GetSyntax(cancellationToken)));

    public static bool MentionsDropMode(SyntaxNode node) =>
        node.DescendantNodes()
            .OfType<IdentifierNameSyntax>()
            .Any(n => n.Identifier.ValueText is "DropOldest" or "DropNewest" or "DropWrite");
}
