namespace SpofAnalyzers.Interpreter;

// Calls that the compiler adds, but that the control-flow graph does not show.
internal sealed partial class BodyInterpreter
{
    /// <summary>Calls a method or accessor that the compiler has selected, if it is declared in source.</summary>
    private Value CallImplicitly(IOperation operation, ISymbol? member, Value receiver)
    {
        var method = (member as IPropertySymbol)?.GetMethod ?? member as IMethodSymbol;
        if (method is null || method.DeclaringSyntaxReferences.IsEmpty)
        {
            return Value.Unknown;
        }

        var call = CreateCall(operation, method.ReducedFrom ?? method, instance: null);
        var hasReceiver = !method.IsStatic || method.IsExtensionMethod;
        return Dispatch(
            operation,
            call with
            {
                Receiver = hasReceiver ? receiver : null,
                ResultType = CloseType(method.ReturnType),
            }
        );
    }

    private Value EvaluateAwait(IAwaitOperation await)
    {
        var task = Evaluate(await.Operation);
        if (await is not { Syntax: AwaitExpressionSyntax syntax, Operation.Type: { } type } || IsLibraryAwaitable(type))
        {
            return EvaluateAwait(task);
        }

        var pattern = _body.Model.GetAwaitExpressionInfo(syntax);
        if (pattern.GetAwaiterMethod is not { DeclaringSyntaxReferences.IsEmpty: false })
        {
            return EvaluateAwait(task);
        }

        var awaiter = EvaluateAwait(CallImplicitly(await, pattern.GetAwaiterMethod, task));
        CallImplicitly(await, pattern.IsCompletedProperty, awaiter);
        return pattern.GetResultMethod is { DeclaringSyntaxReferences.IsEmpty: false }
            ? CallImplicitly(await, pattern.GetResultMethod, awaiter)
            : awaiter;
    }

    private static bool IsLibraryAwaitable(ITypeSymbol type) =>
        type.DeclaringSyntaxReferences.IsEmpty && !type.OriginalDefinition.GetMembers(WellKnownMemberNames.GetAwaiter).IsEmpty;

    private void CallDeconstruct(IOperation assignment, Value value)
    {
        if (assignment.Syntax is AssignmentExpressionSyntax syntax)
        {
            CallDeconstruct(assignment, _body.Model.GetDeconstructionInfo(syntax), value);
        }
        else if (assignment.Syntax.FirstAncestorOrSelf<ForEachVariableStatementSyntax>() is { } loop)
        {
            CallDeconstruct(assignment, _body.Model.GetDeconstructionInfo(loop), value);
        }
    }

    private void CallDeconstruct(IOperation assignment, DeconstructionInfo step, Value value)
    {
        CallImplicitly(assignment, step.Method ?? step.Conversion?.MethodSymbol, value);
        foreach (var nested in step.Nested)
        {
            CallDeconstruct(assignment, nested, Value.Unknown);
        }
    }

    /// <summary>Evaluates an index from the end, or a range, on a type without an indexer for it.</summary>
    private Value EvaluateImplicitIndexer(IImplicitIndexerReferenceOperation reference, ISymbol? accessor)
    {
        var receiver = Evaluate(reference.Instance);
        Evaluate(reference.Argument);
        CallImplicitly(reference, reference.LengthSymbol, receiver);
        return CallImplicitly(reference, accessor, receiver);
    }

    private SymbolicBoolean MatchList(Value list, IListPatternOperation pattern)
    {
        MatchDeclaration(pattern.DeclaredSymbol, list, type: null);
        CallImplicitly(pattern, pattern.LengthSymbol, list);
        foreach (var item in pattern.Patterns)
        {
            if (item is ISlicePatternOperation { Pattern: { } inner } slice)
            {
                MatchPattern(CallImplicitly(item, slice.SliceSymbol, list), inner);
            }
            else if (item is not (ISlicePatternOperation or IDiscardPatternOperation))
            {
                MatchPattern(CallImplicitly(item, pattern.IndexerSymbol, list), item);
            }
        }

        return SymbolicBoolean.Undecided;
    }

    /// <summary>
    /// Adds possible calls to the source methods of a type that match a filter, for a construct whose methods Roslyn does not
    /// expose.
    /// </summary>
    private void AddPossibleCalls(IOperation operation, ClosedType? type, Func<IMethodSymbol, bool> isCandidate)
    {
        if (type is not { IsSource: true } || _scenario is not null)
        {
            return;
        }

        var scope = CreateScope(operation, _node.Edges)
            .WithCallbackMode()
            .WithMaxStrength(CallDependencyStrength.Unknown, "the compiler may add this call");
        foreach (var candidate in MemberLookup.GetMethods(type).Where(candidate => isCandidate(candidate.Method)))
        {
            scope.CallMethod(type.GetPlaceholder(isExact: false), candidate);
        }
    }

    /// <summary>Adds the operators that a dynamic operand, or the elements of a tuple, may select.</summary>
    private void AddPossibleOperatorCalls(IOperation operation, ClosedType? type)
    {
        AddPossibleCalls(operation, type, method => method.MethodKind is MethodKind.UserDefinedOperator or MethodKind.Conversion);
        foreach (var element in type is { Symbol.IsTupleType: true } ? type.Arguments : [])
        {
            AddPossibleOperatorCalls(operation, element);
        }
    }

    private Value EvaluateOperand(IOperation operand)
    {
        var value = Evaluate(operand);
        if (operand.Type is { TypeKind: TypeKind.Dynamic } or { IsTupleType: true })
        {
            AddPossibleOperatorCalls(operand, (value as Instance)?.Type ?? CloseType(operand.Type));
        }

        return value;
    }

    private Value EvaluateTupleComparison(ITupleBinaryOperation comparison)
    {
        EvaluateOperand(comparison.LeftOperand);
        EvaluateOperand(comparison.RightOperand);
        return Value.Unknown;
    }

    private Instance EvaluateCollectionExpression(IOperation operation)
    {
        var type = CloseType(operation.Type);
        AddPossibleCalls(operation, type, method =>
            method is { Name: "Add" } or { MethodKind: MethodKind.Constructor, Parameters.IsEmpty: true }
        );
        var builder = type is { IsSource: true }
            ? type.Symbol.GetAttributes().FirstOrDefault(attribute => attribute.IsOrDerivesFrom("CollectionBuilder"))
            : null;
        if (builder?.ConstructorArguments is [{ Value: ITypeSymbol builderType }, { Value: string name }])
        {
            AddPossibleCalls(operation, CloseType(builderType), method => method.Name == name);
        }

        return CreateCollection(operation, operation.ChildOperations);
    }

    private void AddAsyncBuilderCalls(IInvocationOperation invocation)
    {
        if (
            invocation.TargetMethod is { IsAsync: true, ReturnType: { DeclaringSyntaxReferences.IsEmpty: false } task }
            && task.GetAttributes().FirstOrDefault(attribute => attribute.IsOrDerivesFrom("AsyncMethodBuilder"))
                is { ConstructorArguments: [{ Value: ITypeSymbol builder }] }
        )
        {
            AddPossibleCalls(invocation, CloseType(builder.OriginalDefinition), _ => true);
        }
    }

    private Value EvaluateFunctionPointerCall(IFunctionPointerInvocationOperation invocation) =>
        Dispatch(
            invocation,
            new(CallKind.Method, nameof(Action.Invoke), invocation.Syntax)
            {
                Receiver = Evaluate(invocation.Target),
                Arguments = EvaluateArguments(DescribeArguments(invocation.Arguments)),
            }
        );

    /// <summary>
    /// Evaluates the operands of an operation. Unless its kind is known to call nothing, its effect is unknown.
    /// </summary>
    private Value EvaluateOther(IOperation operation)
    {
        if (!OperationKinds.MakesNoCall(operation.Kind))
        {
            AddUnresolvedCall(operation, $"the C# construct '{operation.Kind}' is not analyzed");
        }

        return EvaluateChildren(operation);
    }

    private void AddUnresolvedCall(IOperation operation, string reason)
    {
        if (_scenario is null)
        {
            CreateScope(operation, _node.Edges).AddUnresolvedCall(reason);
        }
    }
}
