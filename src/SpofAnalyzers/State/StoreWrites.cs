namespace SpofAnalyzers.State;

/// <summary>
/// Detects writes to a store, file or broker.
/// </summary>
internal static class StoreWrites
{
    /// <summary>Method name prefixes that indicate persistence on any receiver.</summary>
    private static readonly string[] PersistenceMethodPrefixes =
    [
        "SaveChanges",
        "Save",
        "Persist",
        "Upsert",
        "ExecuteUpdate",
        "BulkInsert",
        "SubmitChanges",
    ];

    /// <summary>Method name prefixes that indicate persistence if the receiver is a store.</summary>
    private static readonly string[] WriteMethodPrefixes =
    [
        "Add",
        "Insert",
        "Update",
        "Store",
        "Append",
        "Write",
        "Set",
        "StringSet",
        "HashSet",
        "ListLeftPush",
        "ListRightPush",
        "SortedSetAdd",
        "StreamAdd",
        "StringIncrement",
        "HashIncrement",
        "Replace",
        "Put",
        "Publish",
        "Produce",
        "BasicPublish",
        "SendMessage",
        "Send",
        "Schedule",
        "Execute",
        "ExecuteNonQuery",
        "ExecuteAsync",
        "Create",
        "Upload",
        "Push",
        "Index",
        "Enqueue",
    ];

    private static readonly string[] DeletionMethodPrefixes = ["Delete", "ExecuteDelete", "Remove"];

    private static readonly string[] StoreTypeSuffixes =
    [
        "Repository",
        "Store",
        "Storage",
        "DbContext",
        "DbSet",
        "Database",
        "IDatabase",
        "DistributedCache",
        "HybridCache",
        "Connection",
        "Command",
        "Dao",
        "Collection",
        "Session",
        "Container",
        "TableClient",
        "BlobClient",
        "Bus",
        "Producer",
        "Publisher",
        "PublishEndpoint",
        "SendEndpoint",
        "ServiceBusSender",
        "Outbox",
        "Journal",
        "Channel",
        "SqlMapper",
        "UnitOfWork",
        "QueueClient",
        "EventStore",
    ];

    /// <summary>Method name prefixes that create a client-side object for a store or broker and persist nothing.</summary>
    private static readonly string[] ClientFactoryMethodPrefixes =
    [
        "CreateBatch",
        "CreateChannel",
        "CreateCommand",
        "CreateConnection",
        "CreateConsumer",
        "CreateExecutionStrategy",
        "CreateMessage",
        "CreateModel",
        "CreateProcessor",
        "CreateProducer",
        "CreateQuery",
        "CreateReceiver",
        "CreateRequest",
        "CreateScope",
        "CreateSender",
        "CreateSession",
        "CreateTransaction",
    ];

    /// <summary>Returns true if the call writes to a store, a file or a broker.</summary>
    public static bool IsPersistenceCall(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        if (MethodNameVerbs.StartsWithWord(method.Name, PersistenceMethodPrefixes))
        {
            return true;
        }

        if (call.GetReceiver() is not { } receiver)
        {
            return method is { IsStatic: true, ContainingType: { Name: "File", ContainingNamespace.Name: "IO" } }
                && MethodNameVerbs.StartsWithWord(method.Name, WriteMethodPrefixes);
        }

        if (!IsWriteMethod(method.Name))
        {
            return false;
        }

        var target = receiver.UnwrapConversions();
        if (target is IInstanceReferenceOperation || target.Type is not { } type)
        {
            return false;
        }

        return !IsInMemory(type) && IsStore(type);
    }

    /// <summary>Returns true if the call deletes data from a store or a file.</summary>
    public static bool IsDeletion(IInvocationOperation call) =>
        MethodNameVerbs.StartsWithWord(call.TargetMethod.Name, DeletionMethodPrefixes)
        && (call.GetReceiver()?.UnwrapConversions().Type ?? call.TargetMethod.ContainingType) is var target
        && (
            target.Name is "File" or "IQueryable"
            || (!IsInMemory(target) && IsStore(target) && target.Name.IndexOf("Cache", StringComparison.Ordinal) < 0)
        );

    /// <summary>Returns true if a method of a store or broker with this name writes to it.</summary>
    public static bool IsWriteMethod(string name) =>
        MethodNameVerbs.StartsWithWord(name, PersistenceMethodPrefixes)
        || (
            MethodNameVerbs.StartsWithWord(name, WriteMethodPrefixes)
            && !MethodNameVerbs.StartsWithWord(name, ClientFactoryMethodPrefixes)
        );

    /// <summary>Returns true for in-memory types such as BCL collections, channels, memory caches and the HTTP session.</summary>
    private static bool IsInMemory(ITypeSymbol type) =>
        (ContainerOperations.IsBaseClassLibraryType(type) && type.ContainingNamespace?.Name is not ("IO" or "Data" or "Common"))
        || type is { Name: "ISession", ContainingNamespace.Name: "Http" } or { Name: "IMemoryCache" }
        || ContainerOperations.IsContainerOrChannelEnd(type);

    private static bool IsStore(ITypeSymbol type)
    {
        for (var currentType = type; currentType is not null; currentType = currentType.BaseType)
        {
            if (StoreTypeSuffixes.Any(s => currentType.Name.EndsWith(s, StringComparison.Ordinal)))
            {
                return true;
            }
        }

        return false;
    }
}
