namespace SpofAnalyzers.Connections;

/// <summary>
/// Resolves the address of a client that <see cref="LibraryModels"/> describes, by tracing its arguments and settings.
/// </summary>
internal sealed class ClientAddressResolver(ClientApi api, FactContext context, CancellationToken cancellationToken)
{
    private readonly FlowWalk _walk = new();

    /// <summary>
    /// Returns the address from the client's own properties, or else from its arguments. Returns null if neither has one.
    /// </summary>
    public AddressFact? ResolveClientAddress(IOperation client, IReadOnlyCollection<IArgumentOperation> arguments) =>
        ResolveFromSettings(client, isClientItself: true)
        ?? ResolveFromArguments(arguments)
        ?? arguments.Select(ResolveFromSetupLambda).FirstOrDefault(address => address is not null)
        ?? ResolveFromSetter(client)
        ?? new BoundSectionAddressResolver(api.Address, context, cancellationToken).Resolve(client.Syntax);

    private AddressFact? ResolveFromSetter(IOperation client) =>
        SyntacticAssignments.FindSetterArgument(client.Syntax, api.Address.Setters) is { } argument
        && SourceOperations.Get(context).GetOperation(argument, cancellationToken) is { } value
            ? ResolveValue(value)
            : null;

    private AddressFact? ResolveFromSetupLambda(IArgumentOperation argument)
    {
        if (
            argument.Value is IDelegateCreationOperation
            {
                Target: IMethodReferenceOperation { Method: { Parameters: [.., var last] } setup }
            }
        )
        {
            return ResolveFromSetupMethod(setup, last.Type);
        }

        if (ObjectPropertyValues.GetLambda(argument.Value) is not { Symbol.Parameters: [.., var options] } lambda)
        {
            return null;
        }

        var settings = ObjectPropertyValues.FromParameter(lambda, options.Type.Name);
        return ResolveFromSettings(settings) ?? ResolveFromBindCall(lambda) ?? ResolveFromCallees(lambda, options.Type);
    }

    /// <summary>Resolves the address that the methods which receive the options assign to them.</summary>
    private AddressFact? ResolveFromCallees(IOperation function, ITypeSymbol options) =>
        function
            .Descendants()
            .OfType<IInvocationOperation>()
            .Where(call => call.Arguments.Any(argument => argument.Value.Type?.Name == options.Name))
            .Select(call => ResolveFromSetupMethod(call.TargetMethod, options))
            .FirstOrDefault(address => address is not null);

    private AddressFact? ResolveFromSetupMethod(IMethodSymbol method, ITypeSymbol options) =>
        Callees.Get(context).FindBody(method, cancellationToken) is { } body
            ? _walk.Follow(
                () =>
                    ResolveFromSettings(ObjectPropertyValues.FromParameter(body, options.Name))
                    ?? ResolveFromCallees(body, options),
                null
            )
            : null;

    /// <summary>
    /// Returns true if the library models treat the creation of this settings type as a connection. A client that receives such
    /// settings is then not recorded as a second connection.
    /// </summary>
    public static bool IsConnectionSettingsType(ITypeSymbol type, LibraryModels models) =>
        type is INamedTypeSymbol { InstanceConstructors: [var constructor, ..] }
        && models.FindConnectionApi(constructor) is not null;

    private AddressFact? ResolveFromArguments(IReadOnlyCollection<IArgumentOperation> arguments)
    {
        foreach (var parameterName in api.Address.Parameters)
        {
            if (
                arguments.FirstOrDefault(a => a.Parameter?.Name == parameterName) is { } argument
                && ResolveValue(argument.Value) is { } address
            )
            {
                return address;
            }
        }

        return null;
    }

    /// <summary>
    /// Resolves the address from a string, URI, host list, configuration section, region, or an object that holds one of these.
    /// </summary>
    private AddressFact? ResolveValue(IOperation value) =>
        _walk.Follow(
            () => ResolveUnwrappedValue(value.UnwrapConversionsAndAwaits()),
            AddressFact.CreateUnknown("the value passes through too many assignments to trace", value.Syntax.GetLocation())
        );

    private AddressFact? ResolveUnwrappedValue(IOperation value)
    {
        if (CollectionLiterals.IsStringOrAddressType(value.Type))
        {
            return ValueFlow.ResolveAddress(value, context, cancellationToken);
        }

        if (ConfigurationApi.IsConfiguration(value.Type))
        {
            return ValueFlow.GetSection(value, context, cancellationToken) is { Length: > 0 } section
                ? new()
                {
                    Source = AddressSource.ConfigurationKey,
                    Key = section,
                    Location = value.Syntax.GetLocation(),
                }
                : null;
        }

        if (value.Type?.Name == "RegionEndpoint")
        {
            if (
                CloudRegion.Resolve(value, context, cancellationToken) is not { } region
                || AwsServiceEndpoints.GetRegionalHost(api.Server, region.Name) is not { } host
            )
            {
                return null;
            }

            return new()
            {
                Source = AddressSource.Literal,
                Text = host,
                Location = region.Location,
            };
        }

        if (ObjectPropertyValues.GetLambda(value) is { } lambda)
        {
            return lambda
                .Body.Descendants()
                .OfType<IReturnOperation>()
                .Select(r => r.ReturnedValue is { } returned ? ResolveValue(returned) : null)
                .FirstOrDefault(a => a is not null);
        }

        return ResolveFromHostList(value) ?? ResolveFromObject(value);
    }

    private AddressFact? ResolveFromObject(IOperation value)
    {
        if (value is IFieldReferenceOperation or IPropertyReferenceOperation)
        {
            var member = ((IMemberReferenceOperation)value).Member.OriginalDefinition;
            if (MemberWrites.Get(context).GetSingleValue(member, cancellationToken) is { } assignedValue)
            {
                return ResolveValue(assignedValue);
            }
        }

        var origin = ObjectPropertyValues.FromExpression(value).Origin;
        return ResolveFromSettings(value, isClientItself: false)
            ?? origin switch
            {
                IObjectCreationOperation creation => ResolveFromArguments(creation.Arguments),
                IInvocationOperation { Instance: null } factory => ResolveFromArguments(factory.Arguments),
                _ => null,
            }
            ?? ResolveFromBoundOptions(value);
    }

    /// <summary>
    /// Resolves the address from the object's address properties. Returns null if there is none, or if the object is an argument
    /// whose creation is recorded as a connection of its own (see <see cref="IsConnectionSettingsType"/>).
    /// </summary>
    private AddressFact? ResolveFromSettings(IOperation value, bool isClientItself)
    {
        var settings = ObjectPropertyValues.FromExpression(value);
        if (
            !isClientItself
            && settings.Origin is IObjectCreationOperation { Type: { } type }
            && IsConnectionSettingsType(type, context.Options.Models)
        )
        {
            return null;
        }

        return ResolveFromSettings(settings);
    }

    private AddressFact? ResolveFromSettings(ObjectPropertyValues settings)
    {
        var entries = api.Address.Keys.Select(key => FindDictionaryValue(settings.Origin, key));
        var properties = api.Address.Properties.Select(name => settings[name] ?? FindWithExpressionValue(settings.Origin, name));
        return entries
            .Concat(properties)
            .OfType<IOperation>()
            .Select(ResolveValue)
            .FirstOrDefault(address => address is not null);
    }

    /// <summary>Resolves the address from a property of an options class that is bound to a configuration section.</summary>
    private AddressFact? ResolveFromBoundOptions(IOperation value)
    {
        foreach (var property in api.Address.Properties)
        {
            if (ValueFlow.ResolveOption(value, property, context, cancellationToken) is { } address)
            {
                return address;
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the configuration key from which <c>section.Bind(options)</c> reads the address. Prefers a key that a
    /// configuration file sets, and falls back to the key of the last address property, which is the most common one.
    /// </summary>
    private AddressFact? ResolveFromBindCall(IAnonymousFunctionOperation setup)
    {
        var keys = setup
            .Descendants()
            .OfType<IInvocationOperation>()
            .Where(BindsParameter)
            .SelectMany(GetBoundAddressKeys)
            .ToList();
        var addressKey = keys.Find(k => context.Configuration.GetValues(k).Any()) ?? keys.LastOrDefault();
        if (addressKey is null)
        {
            return null;
        }

        return new()
        {
            Source = AddressSource.ConfigurationKey,
            Key = addressKey,
            Location = setup.Syntax.GetLocation(),
        };
    }

    private static bool BindsParameter(IInvocationOperation call) =>
        call.TargetMethod.Name == "Bind"
        && call.Arguments.FindArgument("instance")?.UnwrapConversionsAndAwaits() is IParameterReferenceOperation;

    private IEnumerable<string> GetBoundAddressKeys(IInvocationOperation bindCall)
    {
        var section = ValueFlow.GetSection(bindCall.Arguments[0].Value.UnwrapConversionsAndAwaits(), context, cancellationToken);
        var subsection = bindCall.Arguments.FindArgument("key") is { } key
            ? ValueFlow.GetConstantText(key, context, cancellationToken)
            : "";
        if (section is null || subsection is null)
        {
            return [];
        }

        var segments = new[] { section, subsection }.Where(segment => segment != "");
        return api.Address.Properties.Select(property => string.Join(":", segments.Append(property)));
    }

    /// <summary>Resolves the address from a collection of the library's host objects.</summary>
    private AddressFact? ResolveFromHostList(IOperation value)
    {
        var addresses = CollectionLiterals
            .GetElements(ObjectPropertyValues.FromExpression(value).Origin ?? value)
            ?.Select(e => ResolveValue(e))
            .ToList();
        if (addresses is null or { Count: 0 })
        {
            return null;
        }

        if (addresses.TrueForAll(f => f is { Text: not null, Key: null }))
        {
            return addresses[0]! with { Text = string.Join(",", addresses.Select(f => f!.Text)) };
        }

        return addresses.Find(f => f?.Key is not null) ?? addresses[0];
    }

    /// <summary>Returns the value assigned to the property in <c>settings with { Property = … }</c>, or null.</summary>
    private static IOperation? FindWithExpressionValue(IOperation? origin, string property) =>
        (origin as IWithOperation)
            ?.Initializer.Initializers.OfType<ISimpleAssignmentOperation>()
            .FirstOrDefault(a => a.Target is IPropertyReferenceOperation target && target.Property.Name == property)
            ?.Value;

    /// <summary>Returns the value of the key in a dictionary initializer, or null.</summary>
    private static IOperation? FindDictionaryValue(IOperation? origin, string key)
    {
        var entries = (origin as IObjectCreationOperation)?.Initializer?.Initializers.AsEnumerable() ?? [];
        foreach (var entry in entries)
        {
            var (name, value) = entry switch
            {
                ISimpleAssignmentOperation { Target: IPropertyReferenceOperation { Arguments: [var index] } } assignment => (
                    index.Value,
                    assignment.Value
                ),
                IInvocationOperation { Arguments: [var first, var second] } => (first.Value, second.Value),
                _ => default,
            };
            if (name?.ConstantValue is { HasValue: true, Value: string text } && text == key)
            {
                return value;
            }
        }

        return null;
    }
}
