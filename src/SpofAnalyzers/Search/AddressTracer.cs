namespace SpofAnalyzers.Search;

/// <summary>Traces one value back to its literal or configuration key. Use it through <see cref="ValueFlow"/>.</summary>
internal sealed partial class AddressTracer
{
    private readonly FactContext _context;
    private readonly CancellationToken _cancellationToken;
    private readonly List<Location> _flowLocations = [];
    private readonly Dictionary<IParameterSymbol, IOperation> _argumentsByParameter = new(
        CrossCompilationSymbolComparer.Instance!
    );
    private readonly HashSet<ISymbol> _expandedParameters = new(CrossCompilationSymbolComparer.Instance);
    private readonly FlowWalk _walk = new();
    private IParameterSymbol? _parameterWithSeveralCallers;

    public AddressTracer(FactContext context, CancellationToken cancellationToken)
    {
        _context = context;
        _cancellationToken = cancellationToken;
    }

    public AddressFact Trace(IOperation value)
    {
        var fact = TraceValue(value) with { ParameterWithMultipleValues = _parameterWithSeveralCallers };
        return _flowLocations.Count == 0
            ? fact
            : fact with
            {
                FlowLocations = [.. _flowLocations.Where(p => p != fact.Location).Distinct()],
            };
    }

    private AddressFact TraceValue(IOperation operation)
    {
        _cancellationToken.ThrowIfCancellationRequested();
        if (operation.ConstantValue is { HasValue: true, Value: string constant })
        {
            return CreateConstantAddress(constant, operation);
        }

        return _walk.Follow(() => TraceByOperationKind(operation.UnwrapConversions()), null)
            ?? CreateUnknownAddress("the value passes through too many assignments to trace", operation);
    }

    /// <summary>
    /// Creates the address for a constant, located at its declaration. A constant from another project is located at its use, and
    /// its declaration is added to the flow locations.
    /// </summary>
    private AddressFact CreateConstantAddress(string constant, IOperation use)
    {
        if (FindConstantInitializer(use) is not { } declaration)
        {
            return CreateLiteralAddress(constant, use);
        }

        if (_context.Sources.IsAnalyzed(declaration.Syntax.SyntaxTree) || !_context.Sources.IsAnalyzed(use.Syntax.SyntaxTree))
        {
            return CreateLiteralAddress(constant, declaration);
        }

        AddFlowLocation(declaration);
        return CreateLiteralAddress(constant, use);
    }

    /// <summary>Returns the initializer of a constant that is declared in source, or of the one that starts a URL; otherwise null.</summary>
    private IOperation? FindConstantInitializer(IOperation constant) =>
        constant.UnwrapConversions() switch
        {
            IFieldReferenceOperation { Field: { IsConst: true } field } => SourceOperations
                .Get(_context)
                .GetInitializer(field, _cancellationToken),
            ILocalReferenceOperation { Local: { IsConst: true } local } => SourceOperations
                .Get(_context)
                .GetInitializer(local, _cancellationToken),
            IBinaryOperation sum => FindInitializerOfHost(sum.LeftOperand),
            IInterpolatedStringOperation { Parts: [IInterpolationOperation first, ..] } => FindInitializerOfHost(
                first.Expression
            ),
            _ => null,
        };

    private IOperation? FindInitializerOfHost(IOperation start) =>
        start.ConstantValue.Value is string text && text.Contains("://") && (ContainsCompleteHost(text) || EndsWithDomain(text))
            ? FindConstantInitializer(start)
            : null;

    private AddressFact TraceByOperationKind(IOperation operation) =>
        operation switch
        {
            { ConstantValue: { HasValue: true, Value: string constant } } => CreateLiteralAddress(constant, operation),
            IInterpolatedStringOperation interpolation => TraceInterpolation(interpolation),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } sum => TraceConcatenation(sum),
            ICoalesceOperation coalesce => ApplyFallback(TraceValue(coalesce.Value), coalesce.WhenNull),
            IConditionalOperation { WhenFalse: { } whenFalse } conditional => TraceConditional(
                conditional,
                conditional.WhenTrue,
                whenFalse
            ),
            ISwitchExpressionOperation choice => TraceChoice(
                choice.Arms.Select(arm => arm.Value),
                CreateUnknownAddress("the value depends on a condition", choice)
            ),
            IObjectCreationOperation { Type.Name: "StringBuilder" } builder => TraceStringBuilder(builder),
            IConditionalAccessOperation access => TraceValue(access.WhenNotNull),
            IConditionalAccessInstanceOperation instance => TraceConditionalAccess(instance),
            IAwaitOperation await => TraceValue(await.Operation),
            IObjectCreationOperation creation => TraceObjectCreation(creation),
            ILocalReferenceOperation local => TraceLocal(local),
            IFieldReferenceOperation field => TraceField(field),
            IPropertyReferenceOperation property => TraceProperty(property),
            IParameterReferenceOperation parameter => TraceParameter(parameter),
            IInvocationOperation invocation => TraceInvocation(invocation),
            _ => TraceHostList(operation) ?? CreateUnknownAddress("the value is computed at run time", operation),
        };

    private AddressFact ApplyFallback(AddressFact fact, IOperation fallback)
    {
        if (fact.Source is AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable && fact.Text is null)
        {
            return ApplySettingFallback(fact, fallback);
        }

        if (fact.Source != AddressSource.Unknown || fact.ParameterWithMultipleValues is not null)
        {
            return fact;
        }

        // If the key is computed, the fallback's configuration key is the best available indication of the address.
        return TraceValue(fallback) is { Source: AddressSource.ConfigurationKey } fallbackAddress ? fallbackAddress : fact;
    }

    private AddressFact ApplySettingFallback(AddressFact setting, IOperation fallback)
    {
        if (fallback.UnwrapConversions() is IThrowOperation)
        {
            return setting;
        }

        var fallbackAddress = TraceValue(fallback);
        if (fallbackAddress.Source is AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable)
        {
            return setting with { Text = fallbackAddress.Text, FallbackAddress = fallbackAddress };
        }

        return fallbackAddress.Text is { } text ? setting with { Text = text } : setting;
    }

    /// <summary>
    /// Traces a conditional expression. If the condition tests for the development environment, the other branch is used. If one
    /// branch reads configuration and the other is a literal, the literal becomes the default value.
    /// </summary>
    private AddressFact TraceConditional(IConditionalOperation conditional, IOperation whenTrue, IOperation whenFalse)
    {
        if (DevelopmentOnlyCode.ClassifyDevelopmentCondition(conditional.Condition) is { } isDevelopment)
        {
            return TraceValue(isDevelopment ? whenFalse : whenTrue);
        }

        if (whenTrue.UnwrapConversions() is IThrowOperation)
        {
            return TraceValue(whenFalse);
        }

        if (whenFalse.UnwrapConversions() is IThrowOperation)
        {
            return TraceValue(whenTrue);
        }

        var trueAddress = TraceValue(whenTrue);
        var falseAddress = TraceValue(whenFalse);
        return (trueAddress.Source, falseAddress.Source) switch
        {
            (AddressSource.Literal, AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable) => falseAddress with
            {
                Text = falseAddress.Text ?? trueAddress.Text,
            },
            (AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable, AddressSource.Literal) => trueAddress with
            {
                Text = trueAddress.Text ?? falseAddress.Text,
            },
            (AddressSource.Literal, AddressSource.Literal)
                when IsSandboxHost(trueAddress) is { } isTrueBranchSandbox
                    && IsSandboxHost(falseAddress) == !isTrueBranchSandbox => isTrueBranchSandbox ? falseAddress : trueAddress,
            _ when trueAddress.Source == falseAddress.Source
                    && trueAddress.Key == falseAddress.Key
                    && trueAddress.Text == falseAddress.Text => trueAddress,
            _ => TraceChoice([whenTrue, whenFalse], CreateUnknownAddress("the value depends on a condition", conditional)),
        };
    }

    private AddressFact TraceConditionalAccess(IConditionalAccessInstanceOperation instance) =>
        instance.GetConditionalAccessReceiver() is { } accessed
            ? TraceValue(accessed)
            : CreateUnknownAddress("the value is computed at run time", instance);

    private AddressFact TraceObjectCreation(IObjectCreationOperation creation)
    {
        if (creation.Type is { Name: "Uri" } && creation.Arguments.Length > 0)
        {
            return TraceValue(creation.Arguments[0].Value);
        }

        if (
            creation.Type is { Name: "UriBuilder" }
            && (ObjectPropertyValues.FromExpression(creation)["Host"] ?? creation.Arguments.Take(2).LastOrDefault()?.Value)
                is { } hostOrUri
        )
        {
            var address = TraceValue(hostOrUri);
            return address is { Source: AddressSource.Literal, Text: { } host } && !host.Contains("://")
                ? address with
                {
                    Text = "http://" + host,
                    IsPartial = true,
                }
                : address;
        }

        if (creation.Type is { Name: "IPEndPoint" or "DnsEndPoint" or "AmqpTcpEndpoint" } && creation.Arguments.Length > 0)
        {
            return TraceValue(creation.Arguments[0].Value);
        }

        if (IsConnectionStringBuilder(creation.Type))
        {
            if (creation.Arguments.Length > 0 && creation.Arguments[0].Value.Type?.SpecialType == SpecialType.System_String)
            {
                return TraceValue(creation.Arguments[0].Value) with { IsPassedThroughBuilder = true };
            }

            return TraceBuilderServer(creation)
                ?? CreateUnknownAddress("no server is set on the connection string builder here", creation);
        }

        return TraceHostList(creation) ?? CreateUnknownAddress("the value is computed at run time", creation);
    }

    /// <summary>
    /// Traces a list of interchangeable hosts: <c>new[] { a, b }</c>, <c>new List&lt;string&gt; { a, b }</c> or
    /// <c>[a, .. others]</c>. Returns null for any other operation.
    /// </summary>
    private AddressFact? TraceHostList(IOperation operation)
    {
        var facts = CollectionLiterals.GetElements(operation)?.Select(TraceValue).ToList();
        if (facts is null or { Count: 0 })
        {
            return null;
        }

        if (facts.TrueForAll(f => f is { Text: not null, Key: null }))
        {
            return facts[0] with { Text = string.Join(",", facts.Select(f => f.Text)) };
        }

        return facts.Find(f => f.Key is not null) ?? facts[0];
    }

    private AddressFact TraceLocal(ILocalReferenceOperation local)
    {
        if (LocalWrites.GetSingleValue(local) is not { } written)
        {
            var unknown = CreateUnknownAddress(
                "the local variable '" + local.Local.Name + "' is assigned in several places",
                local
            );
            var writesByIsAppend = LocalWrites.GetAllValues(local).ToLookup(write => IsAppend(write, local.Local));
            var choice = TraceChoice(writesByIsAppend[false], unknown);
            return writesByIsAppend.Contains(true) ? AsPrefix(choice, local) : choice;
        }

        AddFlowLocation(local);
        var fact = TraceValue(written);
        return fact.Source == AddressSource.Unknown && IsConnectionStringBuilder(local.Type)
            ? TraceBuilderServer(local) ?? fact
            : fact;
    }

    /// <summary>Traces the server property of a connection string builder. Returns null if it is not set.</summary>
    private AddressFact? TraceBuilderServer(IOperation builder)
    {
        var settings = ObjectPropertyValues.FromExpression(builder);
        return (settings["DataSource"] ?? settings["Host"] ?? settings["Server"]) is { } server
            ? TraceValue(server) with
            {
                IsPassedThroughBuilder = true,
            }
            : null;
    }

    private AddressFact TraceField(IFieldReferenceOperation field)
    {
        if (FindSingleAssignedValue(field.Field) is not { } written)
        {
            return CreateUnknownAddress("the field '" + field.Field.Name + "' is set elsewhere", field);
        }

        AddFlowLocation(field.Field);
        return TraceValue(written);
    }

    private AddressFact TraceParameter(IParameterReferenceOperation parameter)
    {
        if (FindArgumentValue(parameter.Parameter) is not { } passed)
        {
            return CreateUnknownAddress(
                "the parameter '" + parameter.Parameter.Name + "' is supplied by the caller",
                parameter
            ) with
            {
                LiteralChoices = FindPassedLiterals(parameter.Parameter),
            };
        }

        AddFlowLocation(parameter.Parameter);
        return TraceValue(passed);
    }

    private IOperation? FindSingleAssignedValue(ISymbol member) =>
        MemberWrites.Get(_context).GetSingleValue(member.OriginalDefinition, _cancellationToken);

    private IOperation? FindArgumentValue(IParameterSymbol parameter)
    {
        if (_argumentsByParameter.TryGetValue(parameter.OriginalDefinition, out var argument))
        {
            return argument;
        }

        if (_context.Arguments.FindBoundArgument(parameter) is { } boundArgument)
        {
            return boundArgument;
        }

        if (parameter.ContainingSymbol is not IMethodSymbol method)
        {
            return null;
        }

        var shouldSearchCallers =
            method.MethodKind == MethodKind.Constructor
                ? CollectionLiterals.IsStringOrAddressType(parameter.Type)
                : method.AssociatedSymbol is null;
        var calls = shouldSearchCallers ? Callers.Get(_context).FindAllCallsIfComplete(method, _cancellationToken) : null;
        if (calls is not [var call])
        {
            _parameterWithSeveralCallers ??= calls is null ? null : parameter;
            return null;
        }

        return
            call is IObjectCreationOperation { Constructor: { } called }
            && !CrossCompilationSymbolComparer.Instance.Equals(called.OriginalDefinition, method.OriginalDefinition)
            ? FindConstructorInitializerArgument(called, parameter)
            : Callers.GetArgument(call, parameter);
    }

    /// <summary>Returns the argument that a constructor initializer passes for the parameter: <c>: this([host])</c>.</summary>
    private IOperation? FindConstructorInitializerArgument(IMethodSymbol called, IParameterSymbol parameter)
    {
        var declaration = SourceOperations.Get(_context).GetDeclaration(called, _cancellationToken);
        if (declaration is not ConstructorDeclarationSyntax { Initializer: { } initializer })
        {
            return null;
        }

        if (SourceOperations.Get(_context).GetOperation(initializer, _cancellationToken) is not IInvocationOperation chained)
        {
            return null;
        }

        var declaresParameter = CrossCompilationSymbolComparer.Instance.Equals(
            chained.TargetMethod.OriginalDefinition,
            parameter.ContainingSymbol.OriginalDefinition
        );
        return declaresParameter ? Callers.GetArgument(chained, parameter) : null;
    }

    private void AddFlowLocation(IOperation operation) => _flowLocations.Add(operation.Syntax.GetLocation());

    private void AddFlowLocation(ISymbol symbol)
    {
        if (symbol.Locations.FirstOrDefault(l => l.IsInSource) is { } location)
        {
            _flowLocations.Add(location);
        }
    }

    private static AddressFact CreateLiteralAddress(string text, IOperation source) =>
        new()
        {
            Source = AddressSource.Literal,
            Text = text,
            Location = source.Syntax.GetLocation(),
        };

    private static AddressFact CreateUnknownAddress(string reason, IOperation source) =>
        AddressFact.CreateUnknown(reason, source.Syntax.GetLocation());

    private static bool IsConnectionStringBuilder(ITypeSymbol? type)
    {
        for (var current = type; current is not null; current = current.BaseType)
        {
            if (current.Name == "DbConnectionStringBuilder")
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns whether the host is a provider's sandbox or test host, or null if the text has no single host.</summary>
    private static bool? IsSandboxHost(AddressFact address)
    {
        if (UriEndpointParser.Parse(address.Text ?? "") is not { Endpoints: [var endpoint] })
        {
            return null;
        }

        var words = endpoint.Host.Split('.', '-');
        return words.Any(word => word is "sandbox" or "test" or "apitest" or "staging" or "uat" or "playground");
    }
}
