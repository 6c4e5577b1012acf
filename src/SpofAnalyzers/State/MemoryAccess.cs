namespace SpofAnalyzers.State;

/// <summary>Represents one operation that reads or changes long-lived memory.</summary>
/// <param name="Site">The call, assignment or reference.</param>
/// <param name="Kind">The change, or <see cref="ContainerOperation.None"/> for a read.</param>
/// <param name="Key">The key of a map entry, or null.</param>
/// <param name="Values">The stored values, or the factories that create them.</param>
internal sealed record MemoryAccess(IOperation Site, ContainerOperation Kind, IOperation? Key, IReadOnlyList<IOperation> Values)
{
    /// <summary>True if the access changes an object that the memory holds, and not the memory itself.</summary>
    public bool IsInEntry { get; init; }

    public bool IsWrite => Kind is not (ContainerOperation.None or ContainerOperation.Remove or ContainerOperation.Clear);

    /// <summary>True if the access removes entries, or sets a variable to null.</summary>
    public bool IsRemoval =>
        Kind is ContainerOperation.Remove or ContainerOperation.Clear
        || (Kind == ContainerOperation.Replace && Values is [{ ConstantValue: { HasValue: true, Value: null } }]);

    /// <summary>True if the result depends on the content. That includes <c>TryAdd</c> on a map or set.</summary>
    public bool IsRead =>
        Kind switch
        {
            ContainerOperation.Insert => Site is IInvocationOperation { Type.SpecialType: SpecialType.System_Boolean } call
                && !ContainerOperations.IsQueue(call.GetReceiver()?.UnwrapConversions().Type),
            ContainerOperation.Replace => Site is IInvocationOperation,
            _ => Kind is not (ContainerOperation.Clear or ContainerOperation.Initialize),
        };

    /// <summary>Describes what the surrounding expression does with a variable or collection.</summary>
    public static MemoryAccess Create(IOperation reference) =>
        FindAssignment(reference, ContainerOperation.Replace, key: null)
        ?? reference.Parent switch
        {
            IInvocationOperation call => CreateForCall(call),
            IArgumentOperation { Parent: IInvocationOperation call } when call.GetReceiver() == reference => CreateForCall(call),
            IPropertyReferenceOperation { Arguments: [var index] } item => CreateForItem(item, index.Value),
            IArrayElementReferenceOperation { Indices: [var index, ..] } item when item.ArrayReference == reference =>
                CreateForItem(item, index),
            _ => FindUnboundInsertion(reference) ?? new(reference, ContainerOperation.None, Key: null, []),
        };

    /// <summary>Describes a call of a collection or memory cache method.</summary>
    public static MemoryAccess CreateForCall(IInvocationOperation call)
    {
        var key = call.Arguments.FindArgument("key");
        var others = call
            .Arguments.Select(argument => argument.Value)
            .Where(other => other != key && other != call.GetReceiver());
        var value =
            call.TargetMethod.Name == "CreateEntry"
                ? ObjectPropertyValues.FromExpression(call)["Value"]
                : call.Arguments.FindArgument("value");
        var kind = IgnoresOldValue(call) ? ContainerOperation.Insert : ContainerOperations.Classify(call);
        return new(call, kind, key, value is not null ? [value] : [.. others]);
    }

    /// <summary>Returns true for a call such as <c>AddOrUpdate(key, value, (_, _) => value)</c>.</summary>
    private static bool IgnoresOldValue(IInvocationOperation call) =>
        call.Arguments.FindArgument("updateValueFactory") is { } factory
        && ObjectPropertyValues.GetLambda(factory) is { } update
        && !update
            .Descendants()
            .OfType<IParameterReferenceOperation>()
            .Any(use => SymbolEqualityComparer.Default.Equals(use.Parameter, update.Symbol.Parameters[1]));

    /// <summary>Describes an insertion into a map that does not bind, because its value uses a missing package.</summary>
    private static MemoryAccess? FindUnboundInsertion(IOperation map)
    {
        var call = map.GetAncestors().Take(2).FirstOrDefault(outer => outer.Syntax == map.Syntax.Parent?.Parent);
        if (
            call is not IInvalidOperation { Syntax: InvocationExpressionSyntax syntax }
            || call.ChildOperations.ToList() is not [_, var key, var value]
        )
        {
            return null;
        }

        return SyntaxNameIndex.GetSimpleName(syntax) switch
        {
            "GetOrAdd" => new(call, ContainerOperation.GetOrAdd, key, [value]),
            "Add" or "TryAdd" => new(call, ContainerOperation.Insert, key, [value]),
            _ => null,
        };
    }

    private static MemoryAccess CreateForItem(IOperation item, IOperation key) =>
        FindAssignment(item, ContainerOperation.Insert, key) ?? new(item, ContainerOperation.None, key, []);

    private static MemoryAccess? FindAssignment(IOperation target, ContainerOperation kind, IOperation? key) =>
        target.Parent switch
        {
            ISimpleAssignmentOperation assignment when assignment.Target == target => new(
                assignment,
                kind,
                key,
                [assignment.Value]
            ),
            ICoalesceAssignmentOperation assignment when assignment.Target == target => new(
                assignment,
                ContainerOperation.GetOrAdd,
                key,
                [assignment.Value]
            ),
            ICompoundAssignmentOperation assignment when assignment.Target == target => new(
                assignment,
                ContainerOperation.Update,
                key,
                [assignment.Value]
            ),
            IIncrementOrDecrementOperation increment => new(increment, ContainerOperation.Update, key, []),
            IArgumentOperation { Parameter.RefKind: RefKind.Ref, Parent: IInvocationOperation call } => CreateForRefArgument(
                call,
                kind,
                key
            ),
            _ => null,
        };

    /// <summary>Describes a call of <c>Interlocked</c>, <c>Volatile</c>, <c>ImmutableInterlocked</c> or <c>LazyInitializer</c>.</summary>
    private static MemoryAccess CreateForRefArgument(
        IInvocationOperation call,
        ContainerOperation assignmentKind,
        IOperation? key
    )
    {
        var values = call.Arguments.Skip(1).Select(argument => argument.Value);
        return call.TargetMethod.Name switch
        {
            "Read" => new(call, ContainerOperation.None, key, []),
            "Exchange" or "CompareExchange" or "Write" => new(call, assignmentKind, key, [.. values.Take(1)]),
            "EnsureInitialized" or "GetOrAdd" => new(call, ContainerOperation.GetOrAdd, key, [.. values]),
            _ => new(call, ContainerOperation.Update, key, [.. values]),
        };
    }
}
