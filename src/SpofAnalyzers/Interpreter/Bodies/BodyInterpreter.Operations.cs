using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis.FlowAnalysis;

namespace SpofAnalyzers.Interpreter;

// Expressions and assignments.
internal sealed partial class BodyInterpreter
{
    /// <summary>The key of the pseudo-variable that holds the value of an initializer.</summary>
    private static readonly object ResultKey = new();

    /// <summary>
    /// The operation kind of collection expressions, or null if the running compiler has none. It is looked up by name, because
    /// the analyzers are compiled against Roslyn 4.8, which does not declare it.
    /// </summary>
    private static readonly OperationKind? CollectionExpressionKind = Enum.TryParse(
        "CollectionExpression",
        out OperationKind kind
    )
        ? kind
        : null;

    private readonly List<Element> _yieldedElements = [];

    private static IOperation? RemoveImplicitConversions(IOperation? operation) =>
        operation is IConversionOperation { IsImplicit: true } conversion
            ? RemoveImplicitConversions(conversion.Operand)
            : operation;

    private ClosedType? CloseType(ITypeSymbol? type) => _graph.Types.Close(type, _context.Types);

    /// <summary>Returns the type of an expression before implicit conversions.</summary>
    private ClosedType? GetStaticType(IOperation? operation) =>
        RemoveImplicitConversions(operation) switch
        {
            IFlowCaptureReferenceOperation capture
                when _body.GetCaptureSource(capture.Id) is IConversionOperation { IsImplicit: true } source => GetStaticType(
                source
            ) ?? CloseType(capture.Type),
            var operand => CloseType(operand?.Type),
        };

    private Value Evaluate(IOperation? operation)
    {
        if (operation is null || _thrown is not null || !_graph.TrySpendSteps(1))
        {
            return Value.Unknown;
        }

        if (operation.ConstantValue.HasValue)
        {
            var constantType = RemoveImplicitConversions(operation)!.Type is { TypeKind: TypeKind.Enum } enumType
                ? enumType
                : operation.Type;
            return ValueOperators.CreateConstant(operation.ConstantValue.Value, constantType);
        }

        RuntimeHelpers.EnsureSufficientExecutionStack();
        return operation switch
        {
            IFlowCaptureReferenceOperation capture => _state[capture.Id],
            IFlowCaptureOperation capture => Store(capture.Id, Evaluate(capture.Value)),
            ILocalReferenceOperation local => _state[local.Local],
            IParameterReferenceOperation parameter => ReadParameter(parameter),
            IInstanceReferenceOperation => _context.This,
            IExpressionStatementOperation statement => EvaluateStatement(statement),
            IInvocationOperation invocation => EvaluateInvocation(invocation),
            IObjectCreationOperation creation => EvaluateCreation(creation),
            ITypeParameterObjectCreationOperation => Dispatch(operation, CreateConstruction(operation, null, [])),
            IMethodReferenceOperation reference => CreateDelegate(reference),
            IMemberReferenceOperation reference => Dispatch(reference, CreateReadCall(reference)),
            IArrayElementReferenceOperation element => Dispatch(element, CreateReadCall(element)),
            IConversionOperation conversion => EvaluateConversion(conversion),
            IAwaitOperation await => EvaluateAwait(await),
            IAssignmentOperation assignment => EvaluateAssignment(assignment),
            IIncrementOrDecrementOperation step => Assign(step.Target, EvaluateIncrementOrDecrement(step)),
            IEventAssignmentOperation subscription => EvaluateSubscription(subscription),
            IBinaryOperation binary => EvaluateBinary(binary),
            IUnaryOperation unary => EvaluateUnary(unary),
            IIsNullOperation test => ValueOperators.TestNull(Evaluate(test.Operand)).Simplify(),
            IIsTypeOperation test => TestType(OpenUnions(Evaluate(test.ValueOperand)), test.TypeOperand).Simplify(),
            IIsPatternOperation test => MatchPattern(Evaluate(test.Value), test.Pattern).Simplify(),
            IInterpolatedStringOperation text => TextIntrinsics.Concat([.. text.Parts.Select(EvaluateTextPart)]),
            IFlowAnonymousFunctionOperation lambda => CreateClosure(_body.GetLambda(lambda)),
            IDelegateCreationOperation creation => Evaluate(creation.Target),
            ITypeOfOperation typeOf => CloseType(typeOf.TypeOperand) is { } named ? new TypeValue(named) : Value.Unknown,
            IArrayCreationOperation { Initializer: { } initializer } => CreateCollection(operation, initializer.ElementValues),
            ITupleOperation tuple => CreateObject(
                tuple,
                tuple.Elements.Select((element, index) => ($"Item{index + 1}", element))
            ),
            IAnonymousObjectCreationOperation anonymous => CreateObject(
                anonymous,
                anonymous.Initializers.OfType<IAssignmentOperation>().Select(GetAnonymousMember)
            ),
            IReturnOperation yield => RecordYield(Evaluate(yield.ReturnedValue)),
            ICaughtExceptionOperation => _state[CaughtExceptionKey],
            IDefaultValueOperation => operation.Type is { IsValueType: true, Name: not nameof(Nullable) }
                ? Value.Unknown
                : Value.Null,
            ITranslatedQueryOperation query => Evaluate(query.Operation),
            IParenthesizedOperation parenthesized => Evaluate(parenthesized.Operand),
            IImplicitIndexerReferenceOperation reference => EvaluateImplicitIndexer(reference, reference.IndexerSymbol),
            ITupleBinaryOperation comparison => EvaluateTupleComparison(comparison),
            IAddressOfOperation address => Evaluate(address.Reference),
            IFunctionPointerInvocationOperation invocation => EvaluateFunctionPointerCall(invocation),
            _ when operation.Kind == CollectionExpressionKind => EvaluateCollectionExpression(operation),
            _ when IsUnbound(operation) => EvaluateUnbound(operation),
            _ => EvaluateOther(operation),
        };
    }

    private static (string, IOperation) GetAnonymousMember(IAssignmentOperation initializer) =>
        ((initializer.Target as IMemberReferenceOperation)?.Member.Name ?? "", initializer.Value);

    private Value EvaluateChildren(IOperation operation)
    {
        foreach (var child in operation.ChildOperations)
        {
            Evaluate(child);
        }

        return Value.Unknown;
    }

    private Value EvaluateStatement(IExpressionStatementOperation statement)
    {
        var value = Evaluate(statement.Operation);
        if (statement.Operation is not IAssignmentOperation)
        {
            RecordDiscardedTask(value);
        }

        return Value.Unknown;
    }

    private Value Store(object variable, Value value)
    {
        if (variable is ISymbol symbol && _body.Captured.IsReassignedAfterCapture(symbol))
        {
            _graph.Dispatcher.Delegates.Add(symbol.Name, value);
        }
        else if (_thrown is null)
        {
            _state = _state.Set(variable, value);
        }

        return value;
    }

    private Value RecordYield(Value value)
    {
        RecordStoredTask(value);
        _yieldedElements.Add(new(value, _state.Condition));
        return Value.Unknown;
    }

    private Value ReadParameter(IParameterReferenceOperation reference)
    {
        var parameter = reference.Parameter;
        if (_state[parameter] is { IsUnknown: false } value)
        {
            return value;
        }

        return parameter.ContainingSymbol switch
        {
            // The receiver of an extension block (C# 14).
            ITypeSymbol => _context.This,
            IMethodSymbol { MethodKind: MethodKind.Constructor } => AbstractHeap.ReadPrimaryConstructorParameter(
                _context.This,
                parameter
            ),
            _ => Value.Unknown,
        };
    }

    private Value EvaluateAssignment(IAssignmentOperation assignment)
    {
        if (assignment is ICompoundAssignmentOperation compound)
        {
            return Assign(compound.Target, EvaluateCompoundValue(compound));
        }

        var value = Evaluate(assignment.Value);
        if (assignment is IDeconstructionAssignmentOperation)
        {
            CallDeconstruct(assignment, value);
        }

        // The Razor expression "@Fragment" is translated to a discard, and renders the fragment.
        if (assignment is { Target: IDiscardOperation, Value.Type.Name: "RenderFragment" } && EvaluatedCall.IsFunction(value))
        {
            Dispatch(assignment, new(CallKind.Method, nameof(Action.Invoke), assignment.Syntax) { Receiver = value });
        }

        return _body.Method is null && assignment.Syntax == _body.Syntax
            ? Store(ResultKey, value)
            : Assign(assignment.Target, value);
    }

    /// <summary>Returns the value that a compound assignment, such as <c>x += y</c>, stores in its target.</summary>
    private Value EvaluateCompoundValue(ICompoundAssignmentOperation compound)
    {
        var oldValue = Evaluate(compound.Target);
        var operand = Evaluate(compound.Value);
        CallOperator(compound, compound.InConversion.MethodSymbol, [oldValue]);
        CallOperator(compound, compound.OutConversion.MethodSymbol, [Value.Unknown]);
        if (compound.OperatorKind == BinaryOperatorKind.Add)
        {
            if (_hasFailed && operand is Constant { Content: > 0 })
            {
                return FailureCounts.Positive;
            }

            if (compound.Type?.SpecialType == SpecialType.System_String)
            {
                return TextIntrinsics.Concat([oldValue, operand]);
            }

            if (EvaluatedCall.IsFunction(operand))
            {
                return Subscribe(compound, compound.Target, oldValue, operand);
            }
        }

        return CallOperator(compound, compound.OperatorMethod, [oldValue, operand]) ?? Value.Unknown;
    }

    private Value Assign(IOperation? target, Value value)
    {
        switch (target)
        {
            case ILocalReferenceOperation local:
                return Store(local.Local, value);
            case IParameterReferenceOperation parameter:
                if (parameter.Parameter.RefKind != RefKind.None)
                {
                    RecordStoredTask(value);
                }

                return Store(parameter.Parameter, value);
            case IDeclarationExpressionOperation declaration:
                return Assign(declaration.Expression, value);
            case IFlowCaptureReferenceOperation capture:
                return Assign(_body.GetCaptureSource(capture.Id), Store(capture.Id, value));
            case ITupleOperation tuple:
                for (var index = 0; index < tuple.Elements.Length; index++)
                {
                    var name = $"Item{index + 1}";
                    Assign(tuple.Elements[index], value.Map(option => (option as Instance)?.FindMember(name) ?? Value.Unknown));
                }

                return value;
            case IInvocationOperation or IPropertyReferenceOperation { Property.ReturnsByRef: true }:
                Evaluate(target);
                return value;
            case IMemberReferenceOperation reference:
                return WriteMember(target, CreateReadCall(reference), value);
            case IArrayElementReferenceOperation element:
                return WriteMember(target, CreateReadCall(element), value);
            case IImplicitIndexerReferenceOperation reference:
                EvaluateImplicitIndexer(reference, (reference.IndexerSymbol as IPropertySymbol)?.SetMethod);
                return value;
            case not null when IsUnbound(target) && CreateUnboundAccess(target) is { } access:
                return WriteMember(target, access, value);
            default:
                Evaluate(target);
                RecordDiscardedTask(value);
                return value;
        }
    }

    private Value WriteMember(IOperation target, EvaluatedCall access, Value value)
    {
        RecordStoredTask(value);
        var isInitializer = target.Syntax.Parent?.Parent is InitializerExpressionSyntax;
        if (
            _hasFailed
            && !isInitializer
            && _body.Method?.MethodKind != MethodKind.Constructor
            && ResultIntrinsics.IsErrorMember(access.Name, value)
        )
        {
            ApplyAbort(new AbortedResult(new ErrorValue(IsCausedByOutage: false)));
        }
        else if (_hasFailed && !isInitializer && IsHandlingOutage(_state, _block))
        {
            RecordWriteInHandler(target, access, value);
        }

        var call = access with
        {
            Kind = CallKind.Set,
            Method = (access.Member as IPropertySymbol)?.SetMethod,
            Arguments = [.. access.Arguments, new(value is FaultedResult ? Value.Unknown : value, access.Arguments.Length)],
        };
        Dispatch(target, call);
        return value;
    }

    private Value EvaluateConversion(IConversionOperation conversion)
    {
        var kind = conversion.Conversion;
        var value = kind.IsIdentity ? Evaluate(conversion.Operand) : EvaluateOperand(conversion.Operand);
        if (kind.MethodSymbol is { MethodKind: MethodKind.Constructor } constructor)
        {
            // The conversion to a union (C# 15). A failure stays one inside it.
            var union = Dispatch(conversion, CreateConstruction(conversion, constructor, EvaluatedCall.CreateArguments([value])));
            return value is ErrorValue or ThrownException ? value : union;
        }

        if (kind.MethodSymbol is { } method && CallOperator(conversion, method, [value]) is { } converted)
        {
            return converted;
        }

        if (conversion.IsTryCast)
        {
            return value.Map(option => TestType(option, conversion.Type).WhenTrue.IsFalse ? Value.Null : option);
        }

        if (value is EnumMember member && conversion.Type?.SpecialType == SpecialType.System_Int32)
        {
            return member.Number is { } number ? new Constant(number) : Value.Unknown;
        }

        return kind.IsNumeric ? Value.Unknown : value;
    }

    private Value EvaluateBinary(IBinaryOperation binary)
    {
        var left = EvaluateOperand(binary.LeftOperand);
        var right = EvaluateOperand(binary.RightOperand);
        if (_hasFailed && FailureCounts.Compare(left, binary.OperatorKind, right) is { } decided)
        {
            return Value.FromBoolean(decided);
        }

        var result = CallOperator(binary, binary.OperatorMethod, [left, right]);
        return binary.OperatorKind switch
        {
            BinaryOperatorKind.Equals => ValueOperators.TestOrdinalEqual(left, right, _graph).Simplify(),
            BinaryOperatorKind.NotEquals => ValueOperators.TestOrdinalEqual(left, right, _graph).Not().Simplify(),
            BinaryOperatorKind.Add when binary.Type?.SpecialType == SpecialType.System_String => TextIntrinsics.Concat([
                FormatPart(left, binary.LeftOperand),
                FormatPart(right, binary.RightOperand),
            ]),
            BinaryOperatorKind.And when binary.Type?.SpecialType == SpecialType.System_Boolean => SymbolicBoolean
                .From(left)
                .And(SymbolicBoolean.From(right))
                .Simplify(),
            BinaryOperatorKind.Or when binary.Type?.SpecialType == SpecialType.System_Boolean => SymbolicBoolean
                .From(left)
                .Or(SymbolicBoolean.From(right))
                .Simplify(),
            _ => result ?? Value.Unknown,
        };
    }

    private Value EvaluateUnary(IUnaryOperation unary)
    {
        var operand = EvaluateOperand(unary.Operand);
        return CallOperator(unary, unary.OperatorMethod, [operand])
            ?? (unary.OperatorKind == UnaryOperatorKind.Not ? SymbolicBoolean.From(operand).Not().Simplify() : Value.Unknown);
    }

    private Value EvaluateTextPart(IInterpolatedStringContentOperation part) =>
        part switch
        {
            IInterpolatedStringTextOperation text => Evaluate(text.Text),
            IInterpolationOperation hole => FormatPart(Evaluate(hole.Expression), hole.Expression),
            _ => EvaluateChildren(part),
        };

    /// <summary>Converts an operand to a part of a string, which calls <c>ToString</c> on an object.</summary>
    private Value FormatPart(Value value, IOperation operand)
    {
        AddPossibleCalls(operand, (value as Instance)?.Type ?? GetStaticType(operand), method =>
            method.Name is nameof(ToString) or "TryFormat"
        );
        if (value is Instance { Type: { IsSource: true } type } && MemberLookup.FindByName(type, nameof(ToString)).Any())
        {
            value = Dispatch(operand, new(CallKind.Method, nameof(ToString), operand.Syntax) { Receiver = value });
        }

        return TextIntrinsics.ToStringPart(value, operand.Syntax);
    }

    private Instance Allocate(IOperation operation) =>
        CreateScope(operation, edges: null)
            .Allocate(new(CallKind.Construction, "", operation.Syntax), CloseType(operation.Type), isExact: true);

    private Instance CreateObject(IOperation operation, IEnumerable<(string Name, IOperation Value)> members)
    {
        var instance = Allocate(operation);
        foreach (var (name, value) in members)
        {
            instance.Members[name] = Evaluate(value);
        }

        return instance;
    }

    private Instance CreateCollection(IOperation operation, IEnumerable<IOperation> items)
    {
        var elements = new List<Element>();
        foreach (var item in items)
        {
            if (item is IArgumentOperation argument)
            {
                // The arguments of "[with(...)]" are no elements. That of a collection builder stands for the elements.
                if (argument.Value.Syntax != operation.Syntax)
                {
                    Evaluate(argument.Value);
                }
            }
            else if (item.Syntax is SpreadElementSyntax && item.ChildOperations.FirstOrDefault() is { } source)
            {
                AddPossibleCalls(item, GetStaticType(source), method =>
                    method.Name.EndsWith("GetEnumerator", StringComparison.Ordinal)
                );
                var copy = new EvaluatedCall(CallKind.Method, "ToList", item.Syntax)
                {
                    Receiver = Evaluate(source),
                    ReceiverType = GetStaticType(source),
                };
                elements.AddRange(CollectionIntrinsics.GetElements(Dispatch(item, copy), CreateScope(item, edges: null)));
            }
            else
            {
                elements.Add(new(Evaluate(item), Condition.True));
            }
        }

        var collection = Allocate(operation);
        collection.Elements = elements;
        return collection;
    }

    private SymbolicBoolean TestType(Value value, ITypeSymbol? type) => ValueOperators.TestType(value, CloseType(type), _graph);

    /// <summary>Returns true for an exception with several possible types if a pattern matches each of them.</summary>
    private bool MatchesEachExceptionType(Value value, IPatternOperation pattern) =>
        value is ThrownException { Types.Count: > 1 } thrown
        && thrown.Types.All(type => MatchPattern(thrown with { Types = new([type]) }, pattern).WhenFalse.IsFalse);

    /// <summary>A pattern tests the content of a union (C# 15), which is not tracked, instead of the union itself.</summary>
    private static Value OpenUnions(Value value) =>
        value.Map(option => option is Instance { Type.IsUnion: true } ? Value.Unknown : option);

    private SymbolicBoolean MatchPattern(Value value, IPatternOperation pattern)
    {
        value = OpenUnions(value);
        switch (pattern)
        {
            case IDiscardPatternOperation:
                return SymbolicBoolean.From(Value.True);
            case IConstantPatternOperation constant:
                return ValueOperators.TestOrdinalEqual(value, Evaluate(constant.Value), _graph);
            case IRelationalPatternOperation relation when _hasFailed:
                return SymbolicBoolean.From(
                    Value.FromBoolean(FailureCounts.Compare(value, relation.OperatorKind, Evaluate(relation.Value)))
                );
            case INegatedPatternOperation negated:
                return MatchPattern(value, negated.Pattern).Not();
            case IBinaryPatternOperation { OperatorKind: BinaryOperatorKind.Or } when MatchesEachExceptionType(value, pattern):
                return SymbolicBoolean.From(Value.True);
            case IBinaryPatternOperation binary:
                var left = MatchPattern(value, binary.LeftPattern);
                var right = MatchPattern(value, binary.RightPattern);
                return binary.OperatorKind == BinaryOperatorKind.Or ? left.Or(right) : left.And(right);
            case ITypePatternOperation type:
                return TestType(value, type.MatchedType);
            case IDeclarationPatternOperation declaration:
                return MatchDeclaration(
                    declaration.DeclaredSymbol,
                    value,
                    declaration.MatchesNull ? null : declaration.MatchedType
                );
            case IRecursivePatternOperation recursive:
                return MatchRecursive(value, recursive);
            case IListPatternOperation list:
                return MatchList(value, list);
            case IRelationalPatternOperation:
                return SymbolicBoolean.Undecided;
            default:
                AddUnresolvedCall(pattern, $"the C# pattern '{pattern.Kind}' is not analyzed");
                return SymbolicBoolean.Undecided;
        }
    }

    private SymbolicBoolean MatchDeclaration(ISymbol? variable, Value value, ITypeSymbol? type)
    {
        if (variable is not null)
        {
            var matchingOptions = value
                .GetAlternatives()
                .Where(option => type is null || !TestType(option.Value, type).WhenTrue.IsFalse);
            Store(variable, Union.Create(matchingOptions));
        }

        return type is null ? SymbolicBoolean.From(Value.True) : TestType(value, type);
    }

    private SymbolicBoolean MatchRecursive(Value value, IRecursivePatternOperation pattern)
    {
        var test = MatchDeclaration(pattern.DeclaredSymbol, value, pattern.MatchedType);
        if (test.WhenTrue.IsFalse)
        {
            return test;
        }

        foreach (var property in pattern.PropertySubpatterns)
        {
            var member = property.Member is IMemberReferenceOperation reference
                ? Dispatch(reference, CreateReadCall(reference, value))
                : Value.Unknown;
            test = test.And(MatchPattern(member, property.Pattern));
        }

        CallImplicitly(pattern, pattern.DeconstructSymbol, value);
        if (pattern.DeconstructSymbol is ITypeSymbol)
        {
            // The pattern reads the properties of ITuple.
            AddPossibleCalls(pattern, (value as Instance)?.Type, method => method.MethodKind == MethodKind.PropertyGet);
        }

        for (var index = 0; index < pattern.DeconstructionSubpatterns.Length; index++)
        {
            var item = (value as Instance)?.FindMember($"Item{index + 1}") ?? Value.Unknown;
            test = test.And(MatchPattern(item, pattern.DeconstructionSubpatterns[index]));
        }

        return test;
    }
}
