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

    /// <summary>Assigns the variable.</summary>
    Replace,

    /// <summary>Gives the variable its first value.</summary>
    Initialize,
}

/// <summary>Classifies collection methods.</summary>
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
            or "Post"
            or "SendAsync"
            or "CreateEntry"
            or "Set":
                return ContainerOperation.Insert;
            case "GetOrAdd" or "GetOrCreate" or "GetOrCreateAsync":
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
            or "Receive"
            or "ReceiveAsync"
            or "TryReceive"
            or "ReadAllAsync"
            or "WaitToReadAsync":
                return ContainerOperation.Remove;
            case "Clear":
                return ContainerOperation.Clear;
            default:
                return ContainerOperation.None;
        }
    }

    /// <summary>Returns how a call changes a collection, channel or memory cache. Other calls change nothing.</summary>
    public static ContainerOperation Classify(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        var isCollectionMethod =
            (IsContainerOrChannelEnd(call.GetReceiver()?.UnwrapConversions().Type) && method.ContainingType.Name != "Enumerable")
            || MemoryCacheEntries.IsCacheMethod(method);
        return isCollectionMethod ? ClassifyMethod(method.Name) : ContainerOperation.None;
    }

    public static bool IsDequeue(IInvocationOperation call) =>
        IsQueue(call.Instance?.Type) && Classify(call) == ContainerOperation.Remove;

    public static bool IsQueue(ITypeSymbol? type) =>
        type is not null && (StateContainer.FromType(type)?.Shape == StateShape.Queue || IsChannelReaderOrWriter(type));

    /// <summary>
    /// Returns true for a mutable collection, channel reader or channel writer, whose methods can be classified.
    /// </summary>
    public static bool IsContainerOrChannelEnd(ITypeSymbol? type) =>
        type is not null && (StateContainer.FromType(type) is not null || IsChannelReaderOrWriter(type));

    public static bool IsChannelReaderOrWriter(ITypeSymbol type) =>
        type.Name is "ChannelWriter" or "ChannelReader" && IsBaseClassLibraryType(type);

    public static bool IsBaseClassLibraryType(ITypeSymbol type) => type.IsInNamespace("System");
}
