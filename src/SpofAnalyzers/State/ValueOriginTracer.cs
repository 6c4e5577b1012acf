namespace SpofAnalyzers.State;

/// <summary>Traces a value back to the inputs of its function, through locals and the results of methods in source.</summary>
/// <param name="isMemoryRead">Selects the operations that read the analyzed memory.</param>
/// <param name="context">The compilation.</param>
/// <param name="cancellationToken">Stops the search.</param>
internal sealed class ValueOriginTracer(
    Func<IOperation, bool> isMemoryRead,
    FactContext context,
    CancellationToken cancellationToken
)
{
    private readonly Dictionary<IOperation, ValueOrigin> _origins = [];
    private readonly FlowWalk _expressions = FlowWalk.CreateForExpressions();
    private readonly FlowWalk _calls = FlowWalk.CreateForCalls();

    public ValueOrigin Trace(IEnumerable<IOperation> values) => ValueOrigin.Combine(values.Select(Trace));

    public ValueOrigin Trace(IOperation? value)
    {
        if (value is null || value.ConstantValue.HasValue)
        {
            return ValueOrigin.None;
        }

        if (!_origins.TryGetValue(value, out var origin))
        {
            cancellationToken.ThrowIfCancellationRequested();

            // The preliminary entry ends cycles, as in "total = total + 1".
            _origins[value] = ValueOrigin.None;
            _origins[value] = origin = _expressions.Follow(() => TraceOperation(value), ValueOrigin.None);
        }

        return origin;
    }

    /// <summary>Expresses an origin inside a method in terms of one call, assignment or method group that uses the method.</summary>
    public ValueOrigin MapToCaller(ValueOrigin origin, ISymbol method, IOperation use) =>
        origin.Substitute(input =>
            input is IParameterSymbol parameter
            && CrossCompilationSymbolComparer.Instance.Equals(parameter.ContainingSymbol, method)
                ? TraceArgument(use, parameter)
                : ValueOrigin.FromInput(input)
        );

    private ValueOrigin TraceArgument(IOperation use, IParameterSymbol parameter) =>
        use switch
        {
            IMethodReferenceOperation => TraceCallbackParameter(use, parameter),
            IPropertyReferenceOperation { Parent: IAssignmentOperation assignment } => Trace(assignment.Value),
            IInvocationOperation => Trace(Callers.GetArgument(use, parameter)),
            _ => Trace(use.ChildOperations),
        };

    private ValueOrigin TraceOperation(IOperation value) =>
        value switch
        {
            _ when isMemoryRead(value) => ValueOrigin.None.With(ValueSources.Previous),
            _ when LibrarySources.IsRuntimeType(value.Type) => ValueOrigin.None,
            IThrowOperation => ValueOrigin.None,
            IParameterReferenceOperation parameter => TraceParameter(parameter),
            ILocalReferenceOperation local => Trace(FindAssignedValues(local).Concat(FindAddedValues(local))),
            IInvocationOperation
            {
                TargetMethod.MethodKind: MethodKind.DelegateInvoke,
                Instance: IParameterReferenceOperation
                {
                    Parameter.ContainingSymbol: IMethodSymbol { MethodKind: MethodKind.Ordinary }
                } factory
            } => Trace(factory),
            IInvocationOperation call => TraceCall(call),
            IMethodReferenceOperation method => TraceMethodGroup(method),
            IMemberReferenceOperation member => TraceMember(member),
            IAnonymousFunctionOperation lambda => TraceLambda(lambda),
            IConditionalAccessInstanceOperation instance => Trace(instance.GetConditionalAccessReceiver()),
            IConditionalAccessOperation access => Trace(access.WhenNotNull),
            IConditionalOperation choice => Trace(choice.WhenTrue).Union(Trace(choice.WhenFalse)),
            ISimpleAssignmentOperation assignment => Trace(assignment.Value),
            IInvalidOperation { Syntax: InvocationExpressionSyntax call } when IsStaticHelperCall(call, value) => Trace(
                    value.ChildOperations
                )
                .With(ValueSources.Computed),
            IInvalidOperation { Syntax: InvocationExpressionSyntax call } => Trace(value.ChildOperations)
                .ToLoadedData()
                .With(LibrarySources.ClassifyResponse(SyntaxNameIndex.GetSimpleName(call))),
            _ => Trace(value.ChildOperations),
        };

    /// <summary>Returns true for a synchronous call that starts at a missing type. If it resolved, it would count as a computation too.</summary>
    private static bool IsStaticHelperCall(InvocationExpressionSyntax call, IOperation operation) =>
        !call.Ancestors().OfType<AwaitExpressionSyntax>().Any()
        && call.GetFirstToken().Parent is IdentifierNameSyntax { Parent: MemberAccessExpressionSyntax } start
        && operation.SemanticModel!.GetSymbolInfo(start).Symbol is null;

    private ValueOrigin TraceMethodGroup(IMethodReferenceOperation group)
    {
        var arguments = ValueOrigin.Combine(
            group.Method.Parameters.Select(parameter => TraceCallbackParameter(group, parameter))
        );
        return (
            _calls.Follow(() => TraceResult(group.Method, group), null)?.Union(arguments) ?? arguments.ToLoadedData()
        ).OutsideCallback;
    }

    /// <summary>Traces the result of a factory, or the variables that an action captures.</summary>
    private ValueOrigin TraceLambda(IAnonymousFunctionOperation lambda)
    {
        var resultType = lambda.Symbol.ReturnType;
        if (!lambda.Symbol.ReturnsVoid && resultType is not INamedTypeSymbol { Name: "Task" or "ValueTask", Arity: 0 })
        {
            return Trace(SourceOperations.GetReturnedValues(lambda.Body)).OutsideCallback;
        }

        return Trace(lambda.Descendants().Where(operation => IsCapturedBy(lambda, operation)));
    }

    private static bool IsCapturedBy(IOperation lambda, IOperation operation)
    {
        var variable = (ISymbol?)(operation as ILocalReferenceOperation)?.Local
            ?? (operation as IParameterReferenceOperation)?.Parameter;
        return variable is { Locations: [var declaration, ..] } && !lambda.Syntax.Span.Contains(declaration.SourceSpan);
    }

    private ValueOrigin TraceParameter(IParameterReferenceOperation reference)
    {
        var parameter = reference.Parameter;
        if (parameter.RefKind == RefKind.Out)
        {
            var assignments = reference.GetRootOperation().Descendants().OfType<ISimpleAssignmentOperation>();
            return Trace(
                assignments.Where(a => a.Target is IParameterReferenceOperation target && target.Parameter.Name == parameter.Name)
            );
        }

        if (parameter.ContainingSymbol is IMethodSymbol { MethodKind: MethodKind.Constructor })
        {
            return ValueOrigin.None;
        }

        var lambda = reference
            .GetAncestors()
            .OfType<IAnonymousFunctionOperation>()
            .FirstOrDefault(l => SymbolEqualityComparer.Default.Equals(l.Symbol, parameter.ContainingSymbol));
        return lambda is null ? ValueOrigin.FromInput(parameter) : TraceCallbackParameter(lambda, parameter);
    }

    private ValueOrigin TraceCallbackParameter(IOperation callback, IParameterSymbol parameter)
    {
        if (CodeTriggers.FindForCallback(callback) is { } trigger)
        {
            return trigger == CodeTrigger.Request ? ValueOrigin.FromInput(parameter) : ValueOrigin.None;
        }

        var receiver = callback
            .GetAncestors()
            .FirstOrDefault(a => a is not (IDelegateCreationOperation or IConversionOperation or IArgumentOperation));
        if (receiver is IInvocationOperation call && !Callbacks.MayRunLater(callback, call, context, cancellationToken))
        {
            // The parameter receives an item of the collection, or the key.
            var sources = call.Arguments.Select(a => a.Value).Where(value => value.Type?.TypeKind != TypeKind.Delegate);
            return Trace(sources.Take(1)).Union(Trace(call.Instance));
        }

        var sender = receiver switch
        {
            IInvocationOperation subscription => subscription.TargetMethod.ContainingType,
            IObjectCreationOperation creation => creation.Type as INamedTypeSymbol,
            IEventAssignmentOperation { EventReference: IEventReferenceOperation reference } => reference.Event.ContainingType,
            _ => null,
        };
        if (sender.IsInNamespace("System"))
        {
            return ValueOrigin.None;
        }

        return ValueOrigin
            .FromInput(parameter)
            .With(sender is not null && LibrarySources.IsClient(sender, context) ? ValueSources.Message : ValueSources.Event);
    }

    private ValueOrigin TraceMember(IMemberReferenceOperation reference)
    {
        if (LibrarySources.IsRequestData(reference))
        {
            return ValueOrigin.FromInput(reference.Member);
        }

        var source = LibrarySources.ClassifyProperty(reference);
        return source == ValueSources.None ? Trace(reference.ChildOperations) : ValueOrigin.None.With(source);
    }

    private ValueOrigin TraceCall(IInvocationOperation call)
    {
        if (_calls.Follow(() => TraceResult(call.TargetMethod, call), null) is { } result)
        {
            return result.Has(ValueSources.Loaded) ? result : result.Union(Trace(call.Instance));
        }

        var arguments = Trace(call.Arguments.Where(a => a.Parameter?.RefKind != RefKind.Out).Select(a => a.Value));
        var receiver = Trace(call.GetReceiver());
        return LibrarySources.ClassifyCall(call, context) switch
        {
            ValueSources.Message => ValueOrigin.FromInput(call.TargetMethod).With(ValueSources.Message),
            ValueSources.Loaded => arguments
                .Union(receiver with { Inputs = ValueOrigin.None.Inputs })
                .ToLoadedData()
                .With(
                    call.GetReceiver()?.UnwrapConversions().Type?.Name is "HttpContent" or "HttpResponseMessage"
                        ? receiver.Sources & ValueSources.Created
                        : LibrarySources.ClassifyResponse(call.TargetMethod.Name)
                ),
            ValueSources.Computed when receiver.Has(ValueSources.Loaded) => receiver.Union(arguments.ToLoadedData()),
            ValueSources.Computed => receiver.Union(arguments).With(ValueSources.Computed),
            var source => ValueOrigin.None.With(source),
        };
    }

    /// <summary>Traces what a method in source returns. Returns null if its body is not available.</summary>
    private ValueOrigin? TraceResult(IMethodSymbol method, IOperation use)
    {
        if (Callees.Get(context).FindBody(method, cancellationToken) is not { } body)
        {
            return null;
        }

        var values = SourceOperations.GetReturnedValues((body as ILocalFunctionOperation)?.Body ?? body).ToList();
        var result = Trace(values).With(ValueSources.Computed);
        return values.FirstOrDefault()?.GetEnclosingMember() is { } callee ? MapToCaller(result, callee, use) : result;
    }

    /// <summary>Returns the values that a local may have. An assignment in an enclosing block hides the earlier ones.</summary>
    private IEnumerable<IOperation> FindAssignedValues(ILocalReferenceOperation read)
    {
        foreach (var value in LocalWrites.GetAllValues(read).Where(v => v.Syntax.Span.End <= read.Syntax.SpanStart).Reverse())
        {
            yield return value is IArgumentOperation { Parent: { } call } ? call : value;
            if (
                value.Parent is ISimpleAssignmentOperation { Parent.Parent: IBlockOperation block }
                && block.Syntax.Contains(read.Syntax)
            )
            {
                yield break;
            }
        }

        var declaration = read.Local.DeclaringSyntaxReferences is [var first, ..]
            ? CodeAccessLog.ReadSyntax(first, cancellationToken)
            : null;
        if (
            declaration is SingleVariableDesignationSyntax or ForEachStatementSyntax
            && declaration.AncestorsAndSelf().Select(GetDeclarationSource).FirstOrDefault(s => s is not null) is { } source
            && read.SemanticModel?.GetOperation(source, cancellationToken) is { } operation
        )
        {
            yield return operation;
        }
    }

    private static ExpressionSyntax? GetDeclarationSource(SyntaxNode node) =>
        node switch
        {
            CommonForEachStatementSyntax loop => loop.Expression,
            IsPatternExpressionSyntax test => test.Expression,
            SwitchStatementSyntax choice => choice.Expression,
            SwitchExpressionSyntax choice => choice.GoverningExpression,
            AssignmentExpressionSyntax deconstruction => deconstruction.Right,
            InvocationExpressionSyntax call => call,
            _ => null,
        };

    /// <summary>Returns the values that earlier statements put into the object in a local.</summary>
    private IEnumerable<IOperation> FindAddedValues(ILocalReferenceOperation read) =>
        ValueFlow
            .FindReads(read.Local, read)
            .Where(use => use.Syntax.SpanStart < read.Syntax.SpanStart)
            .SelectMany(use => GetFilledCopies(use).Prepend(use))
            .SelectMany(GetAddedValues);

    /// <summary>Returns the uses of a collection in the method to which it is passed.</summary>
    private IEnumerable<IOperation> GetFilledCopies(IOperation use) =>
        use.Parent is IArgumentOperation && StateContainer.FromType(use.Type!) is not null
            ? new ForwardFlow(context, cancellationToken).GetCopies(use)
            : [];

    private static IEnumerable<IOperation> GetAddedValues(IOperation target) =>
        target.Parent switch
        {
            IMemberReferenceOperation { Parent: IAssignmentOperation assignment } member when assignment.Target == member =>
            [
                assignment.Value,
            ],
            IInvocationOperation call when ContainerOperations.Classify(call) == ContainerOperation.Insert => call.Arguments,
            IConversionOperation conversion => GetAddedValues(conversion),
            IArgumentOperation { Parent: IInvocationOperation call } when LibrarySources.IsRandom(call.TargetMethod) => [call],
            _ => [],
        };
}
