namespace SpofAnalyzers.State;

/// <summary>Represents one read or write of a member that may hold state.</summary>
/// <param name="Kind">The operation on the container, or <see cref="ContainerOperation.None"/> for a read.</param>
/// <param name="Site">The call, assignment or reference.</param>
/// <param name="Body">The code body that contains the use.</param>
internal sealed record StateUse(ContainerOperation Kind, IOperation Site, CodeBody Body)
{
    /// <summary>The dictionary key or array index that the use accesses, or null if it has none.</summary>
    public IOperation? Key { get; init; }

    /// <summary>The values that the use stores.</summary>
    public IReadOnlyList<IOperation> Values { get; init; } = [];

    /// <summary>True if the use modifies an item that is already stored, as in <c>_carts[id].Items.Add(item)</c>.</summary>
    public bool IsItemMutation { get; init; }

    /// <summary>True if the new value depends on the previous one, as with <c>+=</c> or <c>AddOrUpdate</c>.</summary>
    public bool IsReadModifyWrite { get; init; }

    /// <summary>True if the use assigns the member itself and not one of its items.</summary>
    public bool IsAssignment { get; init; }

    /// <summary>True if the use looks up the current value of a key.</summary>
    public bool IsLookup { get; init; }

    /// <summary>True if the use is part of a condition.</summary>
    public bool IsCondition { get; init; }

    /// <summary>True if the retrieved value is compared, modified or otherwise used, and not only returned.</summary>
    public bool IsRetrievedValueUsed { get; init; }

    /// <summary>True if the use is in a method that disposes or stops the containing object.</summary>
    public bool IsInShutdown =>
        Body.Owner.Name is "Dispose" or "DisposeAsync" or "StopAsync" or "StoppingAsync" or "StoppedAsync";

    public Location Location => Site.Syntax.GetLocation();

    /// <summary>The innermost enclosing lambda that runs as a separate callback, or the whole body if there is none.</summary>
    public IOperation Scope { get; } = Callbacks.GetEnclosingExecutionUnit(Site);
}

/// <summary>Finds and classifies the uses of a state member in a code body.</summary>
internal static class StateUseFinder
{
    public static IEnumerable<StateUse> FindUses(CodeBody body, StateMember member, LocalDataFlow flow)
    {
        foreach (var root in body.Operations)
        {
            foreach (var operation in root.DescendantsAndSelf())
            {
                if (operation is IMemberReferenceOperation reference && IsReferenceTo(reference, member.Symbol))
                {
                    foreach (var use in Classify(reference, body, member, flow))
                    {
                        yield return use;
                    }
                }
            }
        }
    }

    private static bool IsReferenceTo(IMemberReferenceOperation reference, ISymbol member)
    {
        var referencedMember = reference.Member.OriginalDefinition;
        var expectedMember = member.OriginalDefinition;
        return SymbolEqualityComparer.Default.Equals(referencedMember, expectedMember)
            || (
                referencedMember is IFieldSymbol { AssociatedSymbol: { } property }
                && SymbolEqualityComparer.Default.Equals(property.OriginalDefinition, expectedMember)
            );
    }

    private static IEnumerable<StateUse> Classify(IOperation reference, CodeBody body, StateMember member, LocalDataFlow flow)
    {
        var current = GetOutermostEquivalentExpression(reference);
        switch (current.Parent)
        {
            case IInvocationOperation call when call.Instance == current:
                return ClassifyCall(call, call.Arguments, body, member, flow);

            case IArgumentOperation { Parent: IInvocationOperation call } argument
                when call.TargetMethod.IsExtensionMethod && call.Arguments[0] == argument:
                return ClassifyCall(call, call.Arguments.Skip(1).ToArray(), body, member, flow);

            case IArgumentOperation
            {
                Parent: IInvocationOperation { TargetMethod.Name: "GetValueRefOrAddDefault", Arguments.Length: > 1 } call
            }:
                return
                [
                    new StateUse(ContainerOperation.Update, call, body)
                    {
                        Key = call.Arguments[1].Value,
                        IsReadModifyWrite = true,
                    },
                ];

            case IArgumentOperation
            {
                Parent: IInvocationOperation
                {
                    TargetMethod: { Name: "Exchange" or "CompareExchange", ContainingType.Name: "Interlocked" },
                    Arguments.Length: > 1
                } call
            } when member.Container is null:
                return
                [
                    new StateUse(ContainerOperation.Insert, call, body)
                    {
                        Values = [call.Arguments[1].Value],
                        IsAssignment = true,
                    },
                ];

            case IConditionalAccessOperation { WhenNotNull: IInvocationOperation call }:
                return ClassifyCall(call, call.Arguments, body, member, flow);

            case IPropertyReferenceOperation { Property.IsIndexer: true, Arguments.Length: > 0 } element
                when element.Instance == current:
                return ClassifyElementAccess(element, element.Arguments[0].Value, body, member, flow);

            case IArrayElementReferenceOperation { Indices.Length: > 0 } element when element.ArrayReference == current:
                return ClassifyElementAccess(element, element.Indices[0], body, member, flow);

            case ISimpleAssignmentOperation assignment when assignment.Target == current:
                return
                [
                    new StateUse(ContainerOperation.Insert, assignment, body)
                    {
                        Values = [assignment.Value],
                        IsAssignment = true,
                    },
                ];

            default:
                return [new StateUse(ContainerOperation.None, reference, body) { IsCondition = IsInCondition(reference) }];
        }
    }

    private static IEnumerable<StateUse> ClassifyCall(
        IInvocationOperation call,
        IReadOnlyList<IArgumentOperation> arguments,
        CodeBody body,
        StateMember member,
        LocalDataFlow flow
    )
    {
        var name = call.TargetMethod.Name;
        var kind = ContainerOperations.ClassifyMethod(name);
        var isMap = member.Container?.Shape == StateShape.Map;
        var key = isMap && arguments.Count > 0 ? arguments[0].Value : null;
        if (member.Container is null || kind == ContainerOperation.None)
        {
            yield return new StateUse(ContainerOperation.None, call, body)
            {
                Key = key,
                IsLookup = ContainerOperations.IsLookupMethod(name),
                IsCondition = IsInCondition(call),
                IsRetrievedValueUsed = GetReceivingLocals(call).Any(l => IsUsedBeyondReturn(l, body)),
            };
        }
        else
        {
            var keyArgumentCount = isMap && arguments.Count > 1 ? 1 : 0;
            var maxValueCount = name == "TryUpdate" ? 1 : int.MaxValue;
            var values = arguments.Skip(keyArgumentCount).Take(maxValueCount).Select(a => a.Value);
            yield return new StateUse(kind, call, body)
            {
                Key = key,
                Values = [.. values],
                IsReadModifyWrite = kind == ContainerOperation.Update,
            };
        }

        if (isMap && (kind == ContainerOperation.GetOrAdd || name is "TryGetValue" or "GetValueOrDefault"))
        {
            foreach (var use in FindItemMutations(call, key, body, flow))
            {
                yield return use;
            }
        }
    }

    private static IEnumerable<StateUse> ClassifyElementAccess(
        IOperation element,
        IOperation key,
        CodeBody body,
        StateMember member,
        LocalDataFlow flow
    )
    {
        var current = GetOutermostEquivalentExpression(element);
        switch (current.Parent)
        {
            case ISimpleAssignmentOperation assignment when assignment.Target == current:
                yield return new StateUse(ContainerOperation.Insert, assignment, body)
                {
                    Key = key,
                    Values = [assignment.Value],
                    IsReadModifyWrite = DependsOnMember(assignment.Value, member.Symbol, flow),
                };
                yield break;

            case ICompoundAssignmentOperation
            or IIncrementOrDecrementOperation:
                yield return new StateUse(ContainerOperation.Update, current.Parent, body)
                {
                    Key = key,
                    IsReadModifyWrite = true,
                };
                yield break;
        }

        yield return new StateUse(ContainerOperation.None, element, body)
        {
            Key = key,
            IsLookup = true,
            IsRetrievedValueUsed = true,
        };
        foreach (var use in FindItemMutations(element, key, body, flow))
        {
            yield return use;
        }
    }

    /// <summary>Returns true if the value is computed from the member, directly or through a local.</summary>
    private static bool DependsOnMember(IOperation value, ISymbol member, LocalDataFlow flow)
    {
        var sources = new FlowSearch<IOperation>([value], GetSources);
        return sources.Any(source => source is IMemberReferenceOperation reference && IsReferenceTo(reference, member)) == true;

        IEnumerable<IOperation> GetSources(IOperation operation) =>
            operation is ILocalReferenceOperation local ? flow.GetAssignedValues(local.Local) : operation.ChildOperations;
    }

    /// <summary>
    /// Returns the modifications of an item that was retrieved from the container, directly or through a local.
    /// </summary>
    private static IEnumerable<StateUse> FindItemMutations(
        IOperation retrieval,
        IOperation? key,
        CodeBody body,
        LocalDataFlow flow
    )
    {
        var locals = new HashSet<ILocalSymbol>(GetReceivingLocals(retrieval), SymbolEqualityComparer.Default);
        foreach (var operation in body.Operations.SelectMany(o => o.DescendantsAndSelf()))
        {
            if (LocalDataFlow.GetMutation(operation) is not { } mutation)
            {
                continue;
            }

            var targetsRetrievedItem = LocalDataFlow.FindRootLocal(mutation.Target) is { } local
                ? locals.Contains(local)
                : IsMemberChainRootedAt(mutation.Target, retrieval);
            if (targetsRetrievedItem && mutation.Values.ToArray() is { Length: > 0 } values)
            {
                yield return new StateUse(ContainerOperation.Update, operation, body)
                {
                    Key = key,
                    Values = values,
                    IsItemMutation = true,
                    IsReadModifyWrite = true,
                };
            }
        }
    }

    private static bool IsMemberChainRootedAt(IOperation target, IOperation retrieval)
    {
        while (true)
        {
            target = target.UnwrapConversions();
            if (target == retrieval)
            {
                return true;
            }

            if (target is not IMemberReferenceOperation { Instance: { } instance })
            {
                return false;
            }

            target = instance;
        }
    }

    /// <summary>Returns the locals that receive the retrieved value through an out argument, initializer or assignment.</summary>
    private static IEnumerable<ILocalSymbol> GetReceivingLocals(IOperation retrieval)
    {
        if (retrieval is IInvocationOperation call)
        {
            foreach (var argument in call.Arguments)
            {
                if (
                    argument.Parameter?.RefKind == RefKind.Out
                    && argument.Value.DescendantsAndSelf().OfType<ILocalReferenceOperation>().FirstOrDefault() is { } local
                )
                {
                    yield return local.Local;
                }
            }
        }

        switch (GetOutermostEquivalentExpression(retrieval).Parent)
        {
            case IVariableInitializerOperation { Parent: IVariableDeclaratorOperation declarator }:
                yield return declarator.Symbol;
                break;
            case ISimpleAssignmentOperation { Target: ILocalReferenceOperation target }:
                yield return target.Local;
                break;
        }
    }

    private static bool IsUsedBeyondReturn(ILocalSymbol local, CodeBody body)
    {
        var references = body.Operations.SelectMany(o => o.DescendantsAndSelf()).OfType<ILocalReferenceOperation>();
        var uses = references.Where(r => SymbolEqualityComparer.Default.Equals(r.Local, local) && !r.IsDeclaration);
        return uses.Any(use =>
            GetOutermostEquivalentExpression(use).Parent
                is IPropertyReferenceOperation
                    or IFieldReferenceOperation
                    or IBinaryOperation
                    or IWithOperation
                    or IInvocationOperation
        );
    }

    private static bool IsInCondition(IOperation operation)
    {
        for (var (child, parent) = (operation, operation.Parent); parent is not null; (child, parent) = (parent, parent.Parent))
        {
            switch (parent)
            {
                case IConditionalOperation choice:
                    return choice.Condition == child;
                case IWhileLoopOperation loop:
                    return loop.Condition == child;
                case ISwitchOperation choice:
                    return choice.Value == child;
                case ISwitchExpressionOperation choice:
                    return choice.Value == child;
                case IConditionalAccessOperation access when access.Operation == child:
                    return true;
                case IBlockOperation or IArgumentOperation { Parent: IObjectCreationOperation }:
                    return false;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the outermost expression that refers to the same container. Skips conversions, a channel's <c>Reader</c> and
    /// <c>Writer</c>, and <c>_items ??= []</c>.
    /// </summary>
    private static IOperation GetOutermostEquivalentExpression(IOperation operation)
    {
        while (operation.Parent is { } parent && RefersToSameContainer(parent, operation))
        {
            operation = parent;
        }

        return operation;
    }

    private static bool RefersToSameContainer(IOperation parent, IOperation child) =>
        parent switch
        {
            IConversionOperation => true,
            ICoalesceAssignmentOperation lazyInitialization => lazyInitialization.Target == child,
            IPropertyReferenceOperation { Property.Name: "Writer" or "Reader", Type: { } type } channelEnd => channelEnd.Instance
                == child
                && ContainerOperations.IsChannelReaderOrWriter(type),
            _ => false,
        };
}
