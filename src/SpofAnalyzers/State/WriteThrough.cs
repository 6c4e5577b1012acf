namespace SpofAnalyzers.State;

/// <summary>
/// Detects writes to a store, file or broker. A container that is filled alongside such a write is only a copy.
/// </summary>
internal static class WriteThrough
{
    /// <summary>Method name prefixes that indicate persistence on any receiver.</summary>
    private static readonly string[] Persisting =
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
    private static readonly string[] Writing =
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

    private static readonly string[] Stores =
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
    private static readonly string[] Means =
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

    /// <summary>Returns true if the operation contains a call that persists data.</summary>
    public static bool IsIn(IOperation scope) => scope.Descendants().OfType<IInvocationOperation>().Any(Persists);

    /// <summary>Returns true if the call writes to a store, a file or a broker.</summary>
    public static bool Persists(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        if (CallVerbs.StartsWithWord(method.Name, Persisting))
        {
            return true;
        }

        if (call.Receiver() is not { } receiver)
        {
            return method is { IsStatic: true, ContainingType: { Name: "File", ContainingNamespace.Name: "IO" } }
                && CallVerbs.StartsWithWord(method.Name, Writing);
        }

        return CallVerbs.StartsWithWord(method.Name, Writing)
            && !CallVerbs.StartsWithWord(method.Name, Means)
            && receiver.Unwrapped() is var target
            && target is not IInstanceReferenceOperation
            && target.Type is { } type
            && !IsInMemory(type)
            && IsStore(type);
    }

    /// <summary>Returns true for in-memory types such as BCL collections, channels, memory caches and the HTTP session.</summary>
    private static bool IsInMemory(ITypeSymbol type) =>
        (ContainerOperations.IsBaseClassLibrary(type) && type.ContainingNamespace?.Name is not ("IO" or "Data" or "Common"))
        || type is { Name: "ISession", ContainingNamespace.Name: "Http" } or { Name: "IMemoryCache" }
        || ContainerOperations.IsReceiver(type);

    private static bool IsStore(ITypeSymbol type)
    {
        for (var t = type; t is not null; t = t.BaseType)
        {
            if (Stores.Any(s => t.Name.EndsWith(s, StringComparison.Ordinal)))
            {
                return true;
            }
        }

        return false;
    }
}
