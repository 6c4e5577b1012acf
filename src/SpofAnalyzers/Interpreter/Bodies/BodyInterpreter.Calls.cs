namespace SpofAnalyzers.Interpreter;

// Turns operations into calls.
internal sealed partial class BodyInterpreter
{
    private CallScope CreateScope(IOperation operation, List<CallEdge>? edges)
    {
        var (condition, startupCondition) = _scenario is null
            ? (_state.Condition, _context.StartupCondition)
            : (Condition.True, null);
        return new(_graph, _node, operation.Syntax)
        {
            Edges = edges,
            Condition = condition,
            StartupCondition = startupCondition,
            IsConditional = _body.IsConditional(_block),
            Iteration = _hasFailed ? CallScope.AfterFailureIteration : _iteration,
            Point = new(_block, _blockEntryState, operation),
        };
    }

    private Value Dispatch(IOperation operation, EvaluatedCall call)
    {
        if (_thrown is not null)
        {
            return Value.Unknown;
        }

        if (_hasFailed && IsNullDereference(call))
        {
            _thrown = new(new([_graph.Types.GetByName("System.NullReferenceException")]), IsOutage: false);
            return Value.Unknown;
        }

        if (_hasFailed && PassesNullToFramework(call))
        {
            return ApplyEffect(
                new ThrownException(new([_graph.Types.GetByName("System.ArgumentNullException")]), IsOutage: false)
            );
        }

        if (_hasFailed && call.Name == nameof(CancellationToken.IsCancellationRequested) && IsHandlingOutage(_state, _block))
        {
            return Value.False;
        }

        if (_hasFailed)
        {
            RecordIndirectFailure(operation, call);
        }

        if ((EvaluateAfterFailure(call) ?? EvaluateCallWithFailedTask(call)) is { } resultAfterFailure)
        {
            return resultAfterFailure;
        }

        if (operation == _scenario?.Start.Operation && (!_hasFailed || _scenario.IsPersistent))
        {
            _hasFailed = true;
            return ApplyAbort(ApplyEffect(_scenario.Effect));
        }

        if (_hasFailed && ErrorPages.ShowsOtherPage(call, _body) && IsHandlingOutage(_state, _block))
        {
            // The other page may do the work in another way.
            if (call.Name != "View" && !ResultIntrinsics.IsErrorViewOrRedirect(call))
            {
                _scenario!.UnknownReason = "its handler shows a page that may only report the error";
            }

            var error = new ErrorValue(IsCausedByOutage: true);
            return call.Method is { ReturnsVoid: true } ? ApplyAbort(new AbortedResult(error)) : error;
        }

        if (_hasFailed && ResultIntrinsics.EndsProcess(call) && IsHandlingOutage(_state, _block))
        {
            _scenario!.CanEndProcess = true;
        }

        var edges = _scenario is null ? _node.Edges : [];
        var scope = CreateScope(operation, edges);
        _graph.OnBeforeCall?.Invoke(scope.Point!);
        if (call is { Kind: CallKind.Get, Member: IEventSymbol })
        {
            _graph.Dispatcher.Delegates.AddEventRead(call, scope);
        }

        var result = _graph.Dispatcher.Dispatch(call, scope);
        if (LibraryCalls.IsSuccessCall(call))
        {
            _node.HasSuccessCall = true;
            Store(SuccessCallKey, Value.True);
        }

        return ApplyAbort(_scenario is null ? result : ApplyFailure(edges, result));
    }

    /// <summary>Returns true if a method of .NET receives null for a string that is not nullable.</summary>
    private static bool PassesNullToFramework(EvaluatedCall call) =>
        call.DeclaringType is { IsSystem: true }
        && Array.Exists(call.Arguments, argument =>
            argument.Value == Value.Null
            && (argument.Operation?.Parent as IArgumentOperation)?.Parameter?.OriginalDefinition
                is {
                    RefKind: RefKind.None,
                    Type.SpecialType: SpecialType.System_String,
                    NullableAnnotation: NullableAnnotation.NotAnnotated
                }
        );

    private static bool IsNullDereference(EvaluatedCall call) =>
        call.Receiver == Value.Null
        && call.Method is { IsStatic: false, ContainingType: { IsValueType: false, Name.Length: > 0 } };

    /// <summary>Calls a user-defined operator. Returns null if it is not declared in source.</summary>
    private Value? CallOperator(IOperation operation, IMethodSymbol? method, Value[] operands)
    {
        if (method is null)
        {
            return null;
        }

        var constrainedType = CloseType(GetConstrainedType(operation));
        if (
            constrainedType is not { IsSource: true }
            && !method.ContainingType.IsRecord
            && _graph.Program.GetBody(method) is null
        )
        {
            return null;
        }

        // A compound assignment operator (C# 14) is an instance method of its first operand.
        var call = CreateCall(operation, method, null) with
        {
            Receiver = method.IsStatic ? null : operands[0],
            Arguments = EvaluatedCall.CreateArguments(operands.Skip(method.IsStatic ? 0 : 1)),
        };
        return Dispatch(operation, call with { ReceiverType = constrainedType ?? call.ReceiverType });
    }

    /// <summary>Returns the type parameter through which a static abstract operator is called, or null.</summary>
    private static ITypeSymbol? GetConstrainedType(IOperation operation) =>
        operation switch
        {
            IBinaryOperation binary => binary.ConstrainedToType,
            IUnaryOperation unary => unary.ConstrainedToType,
            IConversionOperation conversion => conversion.ConstrainedToType,
            ICompoundAssignmentOperation compound => compound.ConstrainedToType,
            IIncrementOrDecrementOperation step => step.ConstrainedToType,
            _ => null,
        };

    private static bool IsCopyConstructor(IMethodSymbol method) =>
        method is { MethodKind: MethodKind.Constructor, Parameters: [var original] }
        && SymbolEqualityComparer.Default.Equals(original.Type, method.ContainingType);

    private EvaluatedCall CreateCall(IOperation operation, IMethodSymbol method, IOperation? instance) =>
        EvaluateOperands(DescribeCall(operation, method, instance), instance is null ? null : Evaluate(instance));

    /// <summary>Returns a call without its operands.</summary>
    private EvaluatedCall DescribeCall(IOperation operation, IMethodSymbol method, IOperation? instance)
    {
        var declaringType = CloseType(method.ContainingType);
        return new(CallKind.Method, method.Name, operation.Syntax)
        {
            Method = method,
            DeclaringType = declaringType,
            ReceiverType = instance is null ? declaringType : GetStaticType(instance),
            IsVirtual = instance?.Syntax is not BaseExpressionSyntax && method.MethodKind != MethodKind.Constructor,
            TypeArguments = CloseTypes(method.TypeArguments),
            ResultType = CloseType(operation.Type),
        };
    }

    private ClosedType[] CloseTypes(ImmutableArray<ITypeSymbol> types) =>
        types.IsEmpty
            ? []
            : Array.ConvertAll(types.ToArray(), type => CloseType(type) ?? CloseType(_graph.Program.UnknownTypeParameter)!);

    private EvaluatedArgument CreateArgument(IOperation operation, int position, string? name) =>
        new(Evaluate(operation), position)
        {
            Name = name,
            Type = GetStaticType(operation),
            Operation = operation,
        };

    private EvaluatedArgument[] DescribeArguments(ImmutableArray<IArgumentOperation> arguments, int offset = 0)
    {
        var described = new List<EvaluatedArgument>(arguments.Length);
        foreach (var argument in arguments)
        {
            if (
                argument is { ArgumentKind: not ArgumentKind.DefaultValue, Parameter: { } parameter }
                && parameter.Ordinal >= offset
            )
            {
                described.Add(
                    new(Value.Unknown, parameter.Ordinal - offset)
                    {
                        Name = parameter.Name,
                        Type = GetStaticType(argument.Value),
                        Operation = argument.Value,
                    }
                );
            }
        }

        return [.. described];
    }

    /// <summary>Returns the description of a call, which is created once for all contexts.</summary>
    private EvaluatedCall GetTemplate(IOperation operation)
    {
        var site = new CallSite(operation, _context.Types);
        if (!_usage.CallTemplates.TryGetValue(site, out var template))
        {
            _usage.CallTemplates[site] = template = operation switch
            {
                IInvocationOperation invocation => DescribeInvocation(invocation),
                IObjectCreationOperation creation => CreateConstruction(
                    creation,
                    creation.Constructor,
                    DescribeArguments(creation.Arguments)
                ),
                _ => DescribeRead((IMemberReferenceOperation)operation),
            };
        }

        return template;
    }

    private EvaluatedCall EvaluateOperands(EvaluatedCall template, Value? receiver) =>
        template with
        {
            Receiver = receiver,
            Arguments = EvaluateArguments(template.Arguments),
        };

    private EvaluatedArgument[] EvaluateArguments(EvaluatedArgument[] described)
    {
        var arguments = described.IsEmpty ? [] : new EvaluatedArgument[described.Length];
        for (var index = 0; index < arguments.Length; index++)
        {
            var value = Evaluate(described[index].Operation);
            arguments[index] = value.IsUnknown ? described[index] : described[index] with { Value = value };
        }

        return arguments;
    }

    private static IOperation? GetExtensionReceiver(IInvocationOperation invocation) =>
        invocation.TargetMethod.IsExtensionMethod
            ? invocation.Arguments.FirstOrDefault(a => a.Parameter?.Ordinal == 0)?.Value
            : null;

    private EvaluatedCall DescribeInvocation(IInvocationOperation invocation)
    {
        var extensionReceiver = GetExtensionReceiver(invocation);
        var call = DescribeCall(invocation, invocation.TargetMethod, invocation.Instance ?? extensionReceiver);
        var arguments = DescribeArguments(invocation.Arguments, extensionReceiver is null ? 0 : 1);
        return call with { Arguments = arguments, ReceiverType = CloseType(invocation.ConstrainedToType) ?? call.ReceiverType };
    }

    private Value EvaluateInvocation(IInvocationOperation invocation)
    {
        var method = invocation.TargetMethod;
        var instance = invocation.Instance ?? GetExtensionReceiver(invocation);
        var call = EvaluateOperands(GetTemplate(invocation), instance is null ? null : Evaluate(instance));
        if (method.MethodKind == MethodKind.LocalFunction && _body.GetLocalFunction(method) is { } function)
        {
            call = call with { Receiver = CreateClosure(function), Name = nameof(Action.Invoke) };
        }

        AddAsyncBuilderCalls(invocation);
        if (method.Name == "<Clone>$")
        {
            AddPossibleCalls(invocation, call.ReceiverType, IsCopyConstructor);
        }

        var result = Dispatch(invocation, call);
        AssignOutArguments(call, invocation.Arguments);
        return result;
    }

    private void AssignOutArguments(EvaluatedCall call, ImmutableArray<IArgumentOperation> arguments)
    {
        foreach (var argument in arguments)
        {
            if (argument.Parameter is { RefKind: RefKind.Out or RefKind.Ref } parameter)
            {
                Assign(argument.Value, _graph.Dispatcher.GetOutValue(call, parameter));
            }
        }
    }

    private EvaluatedCall CreateConstruction(IOperation operation, IMethodSymbol? constructor, EvaluatedArgument[] arguments)
    {
        var type = CloseType(operation.Type);
        return new(CallKind.Construction, type?.Name ?? "", operation.Syntax)
        {
            Method = constructor,
            DeclaringType = type,
            TypeArguments = type?.Arguments ?? [],
            ResultType = type,
            Arguments = arguments,
        };
    }

    private Value EvaluateCreation(IObjectCreationOperation creation)
    {
        var created = Dispatch(creation, EvaluateOperands(GetTemplate(creation), receiver: null));
        RecordInitializedCollection(creation.Syntax, created);
        return created;
    }

    /// <summary>Describes the read of a member as a call, so that it is dispatched like any other call.</summary>
    /// <param name="reference">A field, property or event.</param>
    /// <param name="input">The value that a property pattern tests. If it is not null, it is used as the receiver.</param>
    private EvaluatedCall CreateReadCall(IMemberReferenceOperation reference, Value? input = null) =>
        EvaluateOperands(GetTemplate(reference), reference.Instance is null ? null : input ?? Evaluate(reference.Instance));

    private EvaluatedCall DescribeRead(IMemberReferenceOperation reference)
    {
        var member = (reference.Member as IFieldSymbol)?.CorrespondingTupleField ?? reference.Member;
        var declaringType = CloseType(member.ContainingType);
        return new(CallKind.Get, member.Name, reference.Syntax)
        {
            Member = member,
            Method = (member as IPropertySymbol)?.GetMethod,
            DeclaringType = declaringType,
            ReceiverType = GetStaticType(reference.Instance) ?? CloseType(reference.ConstrainedToType) ?? declaringType,
            IsVirtual = reference.Instance?.Syntax is not BaseExpressionSyntax,
            Arguments = reference is IPropertyReferenceOperation property ? DescribeArguments(property.Arguments) : [],
            ResultType = CloseType(reference.Type),
        };
    }

    private EvaluatedCall CreateReadCall(IArrayElementReferenceOperation element) =>
        new(CallKind.Get, EvaluatedCall.IndexerName, element.Syntax)
        {
            Receiver = Evaluate(element.ArrayReference),
            ReceiverType = GetStaticType(element.ArrayReference),
            Arguments = EvaluatedCall.CreateArguments(element.Indices.Select(Evaluate)),
            ResultType = CloseType(element.Type),
        };

    private Value EvaluateSubscription(IEventAssignmentOperation subscription)
    {
        var handler = Evaluate(subscription.HandlerValue);
        if (subscription.EventReference is IEventReferenceOperation { Event: var member, Instance: var owner })
        {
            CallImplicitly(subscription, subscription.Adds ? member.AddMethod : member.RemoveMethod, Evaluate(owner));
        }

        return subscription.Adds ? Subscribe(subscription, subscription.EventReference, Value.Unknown, handler) : Value.Unknown;
    }

    /// <summary>Adds a handler to an event or delegate. Returns the combined delegate.</summary>
    private Value Subscribe(IOperation operation, IOperation target, Value existingHandlers, Value handler)
    {
        var name = target.Syntax.GetLastToken().ValueText;
        Dispatch(
            operation,
            new(CallKind.Subscription, name, operation.Syntax) { Arguments = EvaluatedCall.CreateArguments([handler]) }
        );
        return Union.Create(existingHandlers, handler);
    }

    private Closure CreateClosure(MethodBody function)
    {
        var captures = function
            .UsedCaptures.Select(variable => (variable, value: _state[variable]))
            .Where(capture => !capture.value.IsUnknown);
        var receiver = _context.IsFilter ? _context.This : ContextWidening.RemoveUnusedReceiver(function, _context.This);
        return new(function, receiver, _context.Types, new(captures));
    }

    private Value CreateDelegate(IMethodReferenceOperation reference)
    {
        if (reference is not { Instance: null, Method.IsExtensionMethod: true })
        {
            return CreateDelegate(reference, reference.Method, reference.Instance);
        }

        // The control-flow graph omits the receiver of "client.Extension", so it is taken from the original operation.
        var original = _body.Model.GetOperation(reference.Syntax, _graph.Program.CancellationToken);
        var receiver = (original as IMethodReferenceOperation)?.Instance;
        if (receiver.DescendantsAndSelf().Any(RequiresControlFlowGraph))
        {
            AddUnresolvedCall(reference, "the receiver of an extension method group is not analyzed");
            return Value.Unknown;
        }

        return CreateDelegate(reference, reference.Method, receiver);

        static bool RequiresControlFlowGraph(IOperation operation) =>
            operation is IAnonymousFunctionOperation or IObjectOrCollectionInitializerOperation;
    }

    private Value CreateDelegate(IOperation operation, IMethodSymbol method, IOperation? instance)
    {
        if (method.MethodKind == MethodKind.LocalFunction)
        {
            return _body.GetLocalFunction(method) is { } function ? CreateClosure(function) : Value.Unknown;
        }

        var call = CreateCall(operation, method, instance);
        return new MethodGroup(call with { Method = method.ReducedFrom ?? method, ResultType = CloseType(method.ReturnType) });
    }
}
