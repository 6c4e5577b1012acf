namespace SpofAnalyzers.Flow;

/// <summary>Traces one value back to its literal or configuration key. Use it through <see cref="ValueFlow"/>.</summary>
internal sealed partial class AddressWalk
{
    private readonly FactContext _context;
    private readonly CancellationToken _cancellationToken;
    private readonly List<Location> _path = [];
    private readonly Dictionary<IParameterSymbol, IOperation> _arguments = new(SymbolsAcross.Comparer!);
    private readonly FlowWalk _walk = new();
    private IParameterSymbol? _givenBySeveral;

    public AddressWalk(FactContext context, CancellationToken cancellationToken)
    {
        _context = context;
        _cancellationToken = cancellationToken;
    }

    public AddressFact Follow(IOperation value)
    {
        var fact = Value(value) with { GivenBySeveral = _givenBySeveral };
        return _path.Count == 0 ? fact : fact with { Path = [.. _path.Where(p => p != fact.Location).Distinct()] };
    }

    private AddressFact Value(IOperation operation)
    {
        _cancellationToken.ThrowIfCancellationRequested();
        if (operation.ConstantValue is { HasValue: true, Value: string constant })
        {
            return Declared(constant, operation);
        }

        return _walk.Follow(() => Kind(operation.Unwrapped()), null)
            ?? Unknown("the value passes through too many assignments to trace", operation);
    }

    /// <summary>
    /// Creates the address for a constant, located at its declaration. A constant from another project is located at its use, and
    /// its declaration is added to the path.
    /// </summary>
    private AddressFact Declared(string constant, IOperation use)
    {
        if (Declaration(use) is not { } declaration)
        {
            return Literal(constant, use);
        }

        if (_context.Compilation.ContainsSyntaxTree(declaration.Syntax.SyntaxTree))
        {
            return Literal(constant, declaration);
        }

        Passed(declaration);
        return Literal(constant, use);
    }

    /// <summary>Returns the initializer of a constant field or local that is declared in source, or null.</summary>
    private IOperation? Declaration(IOperation constant) =>
        constant.Unwrapped() switch
        {
            IFieldReferenceOperation { Field: { IsConst: true } field } => SourceBodies
                .BodiesInCompilation(_context)
                .Initializer(field, _cancellationToken),
            ILocalReferenceOperation { Local: { IsConst: true } local } => SourceBodies
                .BodiesInCompilation(_context)
                .Initializer(local, _cancellationToken),
            _ => null,
        };

    private AddressFact Kind(IOperation operation) =>
        operation switch
        {
            { ConstantValue: { HasValue: true, Value: string constant } } => Literal(constant, operation),
            IInterpolatedStringOperation interpolation => Interpolation(interpolation),
            IBinaryOperation { OperatorKind: BinaryOperatorKind.Add } sum => Sum(sum),
            ICoalesceOperation coalesce => WithDefault(Value(coalesce.Value), coalesce.WhenNull),
            IConditionalOperation { WhenFalse: { } whenFalse } conditional => Choice(
                conditional,
                conditional.WhenTrue,
                whenFalse
            ),
            IConditionalAccessOperation access => Value(access.WhenNotNull),
            IConditionalAccessInstanceOperation instance => OfConditionalAccess(instance),
            IAwaitOperation await => Value(await.Operation),
            IObjectCreationOperation creation => Creation(creation),
            ILocalReferenceOperation local => Local(local),
            IFieldReferenceOperation field => Field(field),
            IPropertyReferenceOperation property => Property(property),
            IParameterReferenceOperation parameter => Parameter(parameter),
            IInvocationOperation invocation => Invocation(invocation),
            _ => Listed(operation) ?? Unknown("the value is computed at run time", operation),
        };

    private AddressFact WithDefault(AddressFact fact, IOperation fallback)
    {
        if (fact.Source is AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable && fact.Text is null)
        {
            return fallback.Unwrapped() is IThrowOperation
                ? fact
                : Value(fallback) switch
                {
                    { Source: AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable } other => fact with
                    {
                        Text = other.Text,
                        Otherwise = other,
                    },
                    { Text: { } text } => fact with { Text = text },
                    _ => fact,
                };
        }

        // If the key is computed, the fallback's configuration key is the best available indication of the address.
        return
            fact.Source == AddressSource.Unknown
            && fact.GivenBySeveral is null
            && Value(fallback) is { Source: AddressSource.ConfigurationKey } usual
            ? usual
            : fact;
    }

    /// <summary>
    /// Traces a conditional expression. Uses the non-development branch, or the configured branch with the other as its default.
    /// </summary>
    private AddressFact Choice(IConditionalOperation conditional, IOperation whenTrue, IOperation whenFalse)
    {
        if (DevelopmentOnly.IsTrueInDevelopmentOnly(conditional.Condition) is { } isDevelopment)
        {
            return Value(isDevelopment ? whenFalse : whenTrue);
        }

        if (whenTrue.Unwrapped() is IThrowOperation)
        {
            return Value(whenFalse);
        }

        if (whenFalse.Unwrapped() is IThrowOperation)
        {
            return Value(whenTrue);
        }

        var a = Value(whenTrue);
        var b = Value(whenFalse);
        return (a.Source, b.Source) switch
        {
            (AddressSource.Literal, AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable) => b with
            {
                Text = b.Text ?? a.Text,
            },
            (AddressSource.ConfigurationKey or AddressSource.EnvironmentVariable, AddressSource.Literal) => a with
            {
                Text = a.Text ?? b.Text,
            },
            (AddressSource.Literal, AddressSource.Literal) when IsTrial(a) is { } isTrial && IsTrial(b) == !isTrial => isTrial
                ? b
                : a,
            _ when a.Source == b.Source && a.Key == b.Key && a.Text == b.Text => a,
            _ => Unknown("the value depends on a condition", conditional),
        };
    }

    private AddressFact OfConditionalAccess(IConditionalAccessInstanceOperation instance) =>
        instance.Accessed() is { } accessed ? Value(accessed) : Unknown("the value is computed at run time", instance);

    private AddressFact Creation(IObjectCreationOperation creation)
    {
        if (creation.Type is { Name: "Uri" } && creation.Arguments.Length > 0)
        {
            return Value(creation.Arguments[0].Value);
        }

        if (
            creation.Type is { Name: "UriBuilder" }
            && (ObjectSettings.SettingsOfObject(creation)["Host"] ?? creation.Arguments.Take(2).LastOrDefault()?.Value)
                is { } hostOrUri
        )
        {
            return Value(hostOrUri);
        }

        if (creation.Type is { Name: "IPEndPoint" or "DnsEndPoint" or "AmqpTcpEndpoint" } && creation.Arguments.Length > 0)
        {
            return Value(creation.Arguments[0].Value);
        }

        if (IsConnectionStringBuilder(creation.Type))
        {
            if (creation.Arguments.Length > 0 && creation.Arguments[0].Value.Type?.SpecialType == SpecialType.System_String)
            {
                return Value(creation.Arguments[0].Value) with { IsThroughBuilder = true };
            }

            return ServerOf(creation) ?? Unknown("no server is set on the connection string builder here", creation);
        }

        return Listed(creation) ?? Unknown("the value is computed at run time", creation);
    }

    /// <summary>
    /// Traces a list of interchangeable hosts: <c>new[] { a, b }</c>, <c>new List&lt;string&gt; { a, b }</c> or
    /// <c>[a, .. others]</c>. Returns null for any other operation.
    /// </summary>
    private AddressFact? Listed(IOperation operation)
    {
        var facts = WrittenLists.Elements(operation)?.Select(Value).ToList();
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

    private AddressFact Local(ILocalReferenceOperation local)
    {
        if (LocalWrites.Single(local) is not { } written)
        {
            return Unknown("the local variable '" + local.Local.Name + "' is assigned in several places", local);
        }

        Passed(local);
        var fact = Value(written);
        return fact.Source == AddressSource.Unknown && IsConnectionStringBuilder(local.Type) ? ServerOf(local) ?? fact : fact;
    }

    /// <summary>Traces the server property of a connection string builder. Returns null if it is not set.</summary>
    private AddressFact? ServerOf(IOperation builder)
    {
        var settings = ObjectSettings.SettingsOfObject(builder);
        return (settings["DataSource"] ?? settings["Host"] ?? settings["Server"]) is { } server
            ? Value(server) with
            {
                IsThroughBuilder = true,
            }
            : null;
    }

    private AddressFact Field(IFieldReferenceOperation field)
    {
        if (Written(field.Field) is not { } written)
        {
            return Unknown("the field '" + field.Field.Name + "' is set elsewhere", field);
        }

        Passed(field.Field);
        return Value(written);
    }

    private AddressFact Parameter(IParameterReferenceOperation parameter)
    {
        if (Argument(parameter.Parameter) is not { } passed)
        {
            return Unknown("the parameter '" + parameter.Parameter.Name + "' is supplied by the caller", parameter);
        }

        Passed(parameter.Parameter);
        return Value(passed);
    }

    private IOperation? Written(ISymbol member) =>
        MemberWrites.WritesInCompilation(_context).SingleValue(member.OriginalDefinition, _cancellationToken);

    private IOperation? Argument(IParameterSymbol parameter)
    {
        if (_arguments.TryGetValue(parameter.OriginalDefinition, out var known))
        {
            return known;
        }

        if (_context.Arguments.ArgumentOfParameter(parameter) is { } handed)
        {
            return handed;
        }

        if (parameter.ContainingSymbol is not IMethodSymbol method)
        {
            return null;
        }

        var isFollowed =
            method.MethodKind == MethodKind.Constructor
                ? WrittenLists.AreOfText(parameter.Type)
                : method.AssociatedSymbol is null;
        var calls = isFollowed ? Callers.Get(_context).FindAll(method, _cancellationToken) : null;
        if (calls is not [var call])
        {
            _givenBySeveral ??= calls is null ? null : parameter;
            return null;
        }

        return
            call is IObjectCreationOperation { Constructor: { } called }
            && !SymbolsAcross.Comparer.Equals(called.OriginalDefinition, method.OriginalDefinition)
            ? Chained(called, parameter)
            : Callers.GetArgument(call, parameter);
    }

    /// <summary>Returns the argument that a constructor initializer passes for the parameter: <c>: this([host])</c>.</summary>
    private IOperation? Chained(IMethodSymbol called, IParameterSymbol parameter) =>
        called.DeclaringSyntaxReferences is [var reference]
        && reference.GetSyntax(_cancellationToken) is ConstructorDeclarationSyntax { Initializer: { } initializer }
        && SourceBodies.BodiesInCompilation(_context).At(initializer, _cancellationToken) is IInvocationOperation chained
        && SymbolsAcross.Comparer.Equals(chained.TargetMethod.OriginalDefinition, parameter.ContainingSymbol.OriginalDefinition)
            ? Callers.GetArgument(chained, parameter)
            : null;

    private void Passed(IOperation place) => _path.Add(place.Syntax.GetLocation());

    private void Passed(ISymbol symbol)
    {
        if (symbol.Locations.FirstOrDefault(l => l.IsInSource) is { } location)
        {
            _path.Add(location);
        }
    }

    private static AddressFact Literal(string text, IOperation at) =>
        new()
        {
            Source = AddressSource.Literal,
            Text = text,
            Location = at.Syntax.GetLocation(),
        };

    private static AddressFact Unknown(string reason, IOperation at) => AddressFact.Unknown(reason, at.Syntax.GetLocation());

    private static bool IsConnectionStringBuilder(ITypeSymbol? type)
    {
        for (var at = type; at is not null; at = at.BaseType)
        {
            if (at.Name == "DbConnectionStringBuilder")
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns whether the host is a provider's sandbox or test host, or null if the text has no single host.</summary>
    private static bool? IsTrial(AddressFact address) =>
        UriText.Parse(address.Text ?? "") is { Endpoints: [var endpoint] }
            ? endpoint
                .Host.Split('.', '-')
                .Any(word => word is "sandbox" or "test" or "apitest" or "staging" or "uat" or "playground")
            : null;
}
