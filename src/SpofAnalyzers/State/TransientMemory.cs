namespace SpofAnalyzers.State;

/// <summary>Recognizes long-lived memory whose content belongs to one request, worker or connection.</summary>
internal sealed class TransientMemory(LongLivedMemory memory, FactContext context, CancellationToken cancellationToken)
{
    /// <summary>The library types whose instances are valid only in the process that created them.</summary>
    private static readonly HashSet<string> LiveTypeNames =
    [
        "WebSocket",
        "Socket",
        "TcpClient",
        "StreamWriter",
        "PipeWriter",
        "HttpResponse",
        "HttpContext",
        "HubCallerContext",
        "IClientProxy",
        "ISingleClientProxy",
        "IServerStreamWriter",
        "Channel",
        "ChannelWriter",
        "IObserver",
        "Task",
        "TaskCompletionSource",
        "CancellationTokenSource",
    ];

    /// <summary>Returns true if the entries are connections, callbacks or tasks. A queue of them is pending work instead.</summary>
    public bool HoldsLiveObjects() => memory.Shape != StateShape.Queue && ContainsLiveObject(memory.ElementType);

    /// <summary>Returns true for a position, such as an offset or a time, that only a worker writes and reads.</summary>
    public bool IsWorkerCursor() =>
        (memory.Shape == StateShape.Scalar || (memory.Shape == StateShape.Map && IsPosition(memory.ElementType)))
        && memory.Writes.All(write =>
            write is { Kind: ContainerOperation.Initialize } or { IsRead: false, Site: not IInvocationOperation }
        )
        && memory
            .Accesses.SelectMany(access => CodeTriggers.FindAll(access.Site, context, cancellationToken))
            .All(trigger => trigger is not (null or CodeTrigger.Request));

    /// <summary>Returns true if every call path to a read has already replaced what an earlier request left there.</summary>
    public bool IsScratchRead(MemoryAccess read)
    {
        var resets = memory.Accesses.Where(access => Resets(access, read)).Select(access => access.Site).ToList();
        if (resets.Count == 0)
        {
            return false;
        }

        resets.AddRange([
            .. resets.Where(reset => read.Key is null && !UnconditionalCode.IsConditional(reset)).SelectMany(FindCallers),
        ]);
        var paths = FlowSearch.CreateAcrossMethods([read.Site], site => FollowsReset(site) ? [] : FindCallers(site));
        return paths.GetLeaves().Select(FollowsReset).Distinct().ToList() is [true] && !paths.IsCutShort;

        bool FollowsReset(IOperation site) => resets.Exists(reset => AlwaysPrecedes(reset, site));
    }

    private static bool IsPosition(ITypeSymbol type) => type.SpecialType == SpecialType.System_Int64 || type.Name == "Offset";

    private static bool IsLive(ITypeSymbol type) =>
        type.TypeKind == TypeKind.Delegate || (type.DeclaringSyntaxReferences.IsEmpty && LiveTypeNames.Contains(type.Name));

    /// <summary>Returns true for an interface of the program whose objects must be disposed, as those of a connection are.</summary>
    private static bool IsResource(ITypeSymbol type) =>
        type is { TypeKind: TypeKind.Interface, DeclaringSyntaxReferences.IsEmpty: false }
        && type.AllInterfaces.Any(contract => contract.Name is "IDisposable" or "IAsyncDisposable");

    /// <summary>Returns true for a live object, a class of the program that wraps one, and a collection of either.</summary>
    private static bool ContainsLiveObject(ITypeSymbol type) =>
        type switch
        {
            _ when IsLive(type) || IsResource(type) => true,
            INamedTypeSymbol { DeclaringSyntaxReferences.IsEmpty: true } library => library.TypeArguments.Any(ContainsLiveObject),
            _ => type.GetMembers().OfType<IFieldSymbol>().Any(field => !field.IsStatic && IsLive(field.Type)),
        };

    private static bool Resets(MemoryAccess access, MemoryAccess read) =>
        access switch
        {
            { Kind: ContainerOperation.Clear } or { Kind: ContainerOperation.Replace, IsRead: false } => true,
            { Kind: ContainerOperation.Insert, Site: IAssignmentOperation, Key: { } key } => SyntaxFactory.AreEquivalent(
                key.Syntax,
                read.Key?.Syntax
            ),
            _ => false,
        };

    private static bool AlwaysPrecedes(IOperation first, IOperation second) =>
        first.GetAncestors().FirstOrDefault(ancestor => ancestor is not IAwaitOperation)
            is IExpressionStatementOperation { Parent: IBlockOperation block }
        && first.GetEnclosingFunction().Syntax == second.GetEnclosingFunction().Syntax
        && block.Syntax.Contains(second.Syntax)
        && first.Syntax.Span.End <= second.Syntax.SpanStart;

    private IEnumerable<IOperation> FindCallers(IOperation site) => CodeTriggers.FindCallers(site, context, cancellationToken);
}
