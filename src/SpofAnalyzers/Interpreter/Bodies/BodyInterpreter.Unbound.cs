namespace SpofAnalyzers.Interpreter;

// Code that the compiler could not bind, because it is dynamic, a package is missing, or it has errors.
internal sealed partial class BodyInterpreter
{
    /// <summary>
    /// The collections that this body has created, by initializer. An unbound <c>Add</c> has no receiver operand.
    /// </summary>
    private Dictionary<SyntaxNode, Value>? _initializedCollections;

    private static bool IsUnbound(IOperation operation) =>
        operation.Kind
            is OperationKind.Invalid
                or OperationKind.None
                or OperationKind.DynamicInvocation
                or OperationKind.DynamicMemberReference
                or OperationKind.DynamicIndexerAccess
                or OperationKind.DynamicObjectCreation;

    private static SimpleNameSyntax? GetMemberName(SyntaxNode syntax) =>
        syntax switch
        {
            MemberAccessExpressionSyntax access => access.Name,
            MemberBindingExpressionSyntax binding => binding.Name,
            _ => syntax as SimpleNameSyntax,
        };

    private static bool IsInvoked(SyntaxNode syntax) =>
        syntax.Parent is InvocationExpressionSyntax call && call.Expression == syntax;

    private static bool IsPassedOrAssigned(SyntaxNode syntax) =>
        syntax.Parent is ArgumentSyntax || (syntax.Parent is AssignmentExpressionSyntax assignment && assignment.Right == syntax);

    private void RecordInitializedCollection(SyntaxNode creation, Value created)
    {
        if (
            creation is BaseObjectCreationExpressionSyntax { Initializer: { } initializer }
            && created is Instance { Elements: not null }
        )
        {
            _initializedCollections ??= [];
            _initializedCollections[initializer] = created;
        }
    }

    /// <summary>Returns the collection if the operation is the implicit <c>Add</c> of its initializer; otherwise null.</summary>
    private Value? FindInitializedCollection(IOperation operation) =>
        operation is { IsImplicit: true, Type.SpecialType: SpecialType.System_Void, Syntax.Parent: { } initializer }
        && _initializedCollections?.TryGetValue(initializer, out var collection) == true
            ? collection
            : null;

    private Value EvaluateUnbound(IOperation operation)
    {
        var syntax = operation.Syntax;
        if (syntax.Parent is EqualsValueClauseSyntax { Parent.Parent.Parent: FixedStatementSyntax })
        {
            AddPossibleCalls(operation, GetStaticType(operation.ChildOperations.FirstOrDefault()), method =>
                method.Name == "GetPinnableReference"
            );
        }

        if (FindInitializedCollection(operation) is { } collection && operation.ChildOperations.ToList() is [var element])
        {
            var add = new EvaluatedCall(CallKind.Method, "Add", syntax)
            {
                Receiver = collection,
                Arguments = [CreateArgument(element, 0, null)],
            };
            return Dispatch(operation, add);
        }

        if (
            operation.ChildOperations.Count == 1
            && operation.ChildOperations.First() is var onlyChild
            && onlyChild.Syntax == syntax
            && !onlyChild.IsImplicit
        )
        {
            return Evaluate(onlyChild);
        }

        if (syntax is InvocationExpressionSyntax invocation && !operation.IsImplicit)
        {
            return EvaluateUnboundInvocation(operation, invocation);
        }

        if (syntax is BaseObjectCreationExpressionSyntax creation && !operation.IsImplicit)
        {
            var arguments = EvaluateUnboundArguments(operation, creation.ArgumentList);
            return Dispatch(operation, CreateConstruction(operation, null, arguments));
        }

        var baseArguments = (syntax as ConstructorInitializerSyntax)?.ArgumentList
            ?? (syntax as PrimaryConstructorBaseTypeSyntax)?.ArgumentList;
        if (baseArguments is not null && _context.This is Instance derived)
        {
            var arguments = EvaluateUnboundArguments(operation, baseArguments);
            _graph.Framework.OnCallingLibraryBase(
                derived,
                new(CallKind.Method, WellKnownMemberNames.InstanceConstructorName, syntax) { Arguments = arguments }
            );
            return Value.Unknown;
        }

        if (IsInvoked(syntax) && GetMemberName(syntax) is not null)
        {
            // The method group evaluates to its receiver.
            return Evaluate(operation.ChildOperations.FirstOrDefault());
        }

        if (syntax is CollectionExpressionSyntax)
        {
            return CreateCollection(operation, operation.ChildOperations);
        }

        if (IsPassedOrAssigned(syntax) && GetMemberName(syntax) is not null && GetCandidateMethods(syntax) is [var method, ..])
        {
            return CreateDelegate(operation, method, method.IsStatic ? null : operation.ChildOperations.FirstOrDefault());
        }

        return CreateUnboundAccess(operation) is { } access ? Dispatch(operation, access) : EvaluateInvalidWrapper(operation);
    }

    /// <summary>Evaluates an invalid conversion, enumeration or query to the value of its first operand.</summary>
    private Value EvaluateInvalidWrapper(IOperation operation)
    {
        var values = operation.ChildOperations.Select(Evaluate).ToList();
        var isOperator = operation.Syntax is BinaryExpressionSyntax or PrefixUnaryExpressionSyntax or IsPatternExpressionSyntax;
        var first = values.FirstOrDefault();
        return !isOperator && first is Instance or Function or FaultedResult or ErrorValue ? first! : Value.Unknown;
    }

    private List<IMethodSymbol> GetCandidateMethods(SyntaxNode syntax)
    {
        var info = _body.Model.GetSymbolInfo(syntax, _graph.Program.CancellationToken);
        return [.. info.CandidateSymbols.Prepend(info.Symbol).OfType<IMethodSymbol>()];
    }

    private ClosedType? GetTypeFromSyntax(ExpressionSyntax? syntax)
    {
        if (syntax is null)
        {
            return null;
        }

        var type = CloseType(_body.Model.GetTypeInfo(syntax, _graph.Program.CancellationToken).Type);
        if (type is null && syntax is IdentifierNameSyntax name && _body.Model.GetSymbolInfo(name).Symbol is null)
        {
            // A static member of a missing type, or a property of a missing base class.
            return _graph.Types.GetByName(name.Identifier.ValueText);
        }

        return type;
    }

    private EvaluatedCall? CreateUnboundAccess(IOperation operation)
    {
        var children = operation.ChildOperations.ToList();
        if (operation.Syntax is ElementAccessExpressionSyntax element && children.Count > 0)
        {
            var target = children.Find(child => !element.ArgumentList.Span.Contains(child.Syntax.Span));
            return new(CallKind.Get, EvaluatedCall.IndexerName, element)
            {
                Receiver = Evaluate(target),
                ReceiverType = GetStaticType(target),
                Arguments = EvaluateUnboundArguments(operation, element.ArgumentList),
            };
        }

        if (GetMemberName(operation.Syntax) is not { } name)
        {
            return null;
        }

        var receiver = children.FirstOrDefault();
        return new(CallKind.Get, name.Identifier.ValueText, operation.Syntax)
        {
            Receiver = receiver is null && operation.Syntax is SimpleNameSyntax ? _context.This : Evaluate(receiver),
            ReceiverType = GetStaticType(receiver)
                ?? GetTypeFromSyntax((operation.Syntax as MemberAccessExpressionSyntax)?.Expression),
        };
    }

    private EvaluatedArgument[] EvaluateUnboundArguments(IOperation operation, BaseArgumentListSyntax? list)
    {
        var arguments = new List<EvaluatedArgument>();
        foreach (var child in operation.ChildOperations.Where(child => list?.Span.Contains(child.Syntax.Span) == true))
        {
            var position = list!.Arguments.IndexOf(argument => argument.Span.Contains(child.Syntax.Span));
            if (position >= 0)
            {
                var syntax = list.Arguments[position];
                arguments.Add(CreateArgument(child, position, syntax.NameColon?.Name.Identifier.ValueText));
                if (!syntax.RefKindKeyword.IsKind(SyntaxKind.None))
                {
                    Assign(child, Value.Unknown);
                }
            }
        }

        return [.. arguments];
    }

    private Value EvaluateUnboundInvocation(IOperation operation, InvocationExpressionSyntax invocation)
    {
        var target = operation.ChildOperations.FirstOrDefault(child => !invocation.ArgumentList.Span.Contains(child.Syntax.Span));
        var receiver = Evaluate(target);
        var name = GetMemberName(invocation.Expression);
        var isDelegate =
            name is null || (target is { IsImplicit: false } && target.Syntax == invocation.Expression && !IsUnbound(target));
        var isOnThis = !isDelegate && invocation.Expression is SimpleNameSyntax;
        var receiverSyntax = (invocation.Expression as MemberAccessExpressionSyntax)?.Expression;
        var methodName = isDelegate ? nameof(Action.Invoke) : name!.Identifier.ValueText;
        var receiverType = isOnThis
            ? CloseType(_body.Method?.ContainingType)
            : GetTypeFromSyntax(receiverSyntax) ?? GetReceiverType(target) ?? (receiver as Instance)?.Type;
        var call = new EvaluatedCall(CallKind.Method, methodName, invocation)
        {
            Receiver = isOnThis ? _context.This : receiver,
            ReceiverType = receiverType,
            IsVirtual = receiverSyntax is not BaseExpressionSyntax,
            TypeArguments = CloseTypes(GetTypeArgumentsFromSyntax(name).ToImmutableArray()),
            Arguments = EvaluateUnboundArguments(operation, invocation.ArgumentList),
            IsDynamic = operation.Kind == OperationKind.DynamicInvocation,
        };
        return Dispatch(operation, isDelegate ? call : BindCandidate(call, invocation));
    }

    private ClosedType? GetReceiverType(IOperation? target) =>
        target is not null && IsUnbound(target) ? GetStaticType(target.ChildOperations.FirstOrDefault()) : GetStaticType(target);

    private IEnumerable<ITypeSymbol> GetTypeArgumentsFromSyntax(SimpleNameSyntax? name) =>
        ((name as GenericNameSyntax)?.TypeArgumentList.Arguments ?? default).Select(argument =>
            _body.Model.GetTypeInfo(argument).Type ?? _graph.Program.UnknownTypeParameter
        );

    /// <summary>Selects a source method after overload resolution has failed, typically because a type is missing.</summary>
    private EvaluatedCall BindCandidate(EvaluatedCall call, InvocationExpressionSyntax invocation)
    {
        var candidates = call.IsDynamic ? [] : GetCandidateMethods(invocation);
        var sourceMethods = candidates
            .Where(method => method.Locations.Any(location => location.IsInSource))
            .Select(m => m.ReducedFrom ?? m);
        if (candidates.Count == 0 && invocation.Expression is not SimpleNameSyntax)
        {
            sourceMethods = _graph
                .Program.GetExtensionMethods(call.Name)
                .Where(method => Overloads.MayExtend(method, call, _graph.Types));
        }

        if (Overloads.FindApplicable(sourceMethods, call, _graph.Types).FirstOrDefault() is not { } selected)
        {
            var resultTypes = candidates.Select(method => CloseType(method.ReturnType)).Distinct().ToList();
            return call with { ResultType = resultTypes is [{ IsTypeParameter: false } only] ? only : null };
        }

        if (selected.MethodKind == MethodKind.LocalFunction && _body.GetLocalFunction(selected) is { } function)
        {
            return call with { Receiver = CreateClosure(function), Name = nameof(Action.Invoke) };
        }

        var receiver = selected.IsStatic && !selected.IsExtensionMethod ? null : call.Receiver;
        return call with
        {
            Method = selected,
            DeclaringType = CloseType(selected.ContainingType),
            Receiver = receiver,
            TypeArguments = call.TypeArguments.IsEmpty
                ? Overloads.InferTypeArguments(selected, call, _graph.Types)
                : call.TypeArguments,
        };
    }
}
