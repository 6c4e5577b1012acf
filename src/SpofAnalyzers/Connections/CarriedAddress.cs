namespace SpofAnalyzers.Connections;

/// <summary>Resolves the address of a <see cref="LibraryModels"/> client by tracing its arguments and settings.</summary>
internal sealed class CarriedAddress(ClientApi api, FactContext context, CancellationToken cancellationToken)
{
    private readonly FlowWalk _walk = new();

    /// <summary>
    /// Returns the address from the client's own properties, or else from its arguments. Returns null if neither has one.
    /// </summary>
    public AddressFact? AddressOfClient(IOperation client, IReadOnlyCollection<IArgumentOperation> given) =>
        OfSettings(client, isOwn: true)
        ?? OfArguments(given)
        ?? given
            .Select(a =>
                ObjectSettings.Lambda(a.Value) is { Symbol.Parameters: [.., { Type.Name: var options }] } lambda
                    ? OfSettings(ObjectSettings.OfLambda(lambda, options)) ?? OfBinding(lambda)
                    : null
            )
            .FirstOrDefault(a => a is not null);

    /// <summary>Returns true if creating an instance of the settings type counts as a separate connection.</summary>
    public static bool IsSettings(ITypeSymbol type, LibraryModels models) =>
        type is INamedTypeSymbol { InstanceConstructors: [var constructor, ..] } && models.Connection(constructor) is not null;

    private AddressFact? OfArguments(IReadOnlyCollection<IArgumentOperation> arguments)
    {
        foreach (var carrier in api.Address.Parameters)
        {
            if (
                arguments.FirstOrDefault(a => a.Parameter?.Name == carrier) is { } argument
                && Follow(argument.Value) is { } address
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
    private AddressFact? Follow(IOperation value) =>
        _walk.Follow(
            () => Read(value.Core()),
            AddressFact.Unknown("the value passes through too many assignments to trace", value.Syntax.GetLocation())
        );

    private AddressFact? Read(IOperation core)
    {
        if (WrittenLists.AreOfText(core.Type))
        {
            return ValueFlow.ResolveAddress(core, context, cancellationToken);
        }

        if (ConfigurationReads.IsConfiguration(core.Type))
        {
            return ValueFlow.GetSection(core, context, cancellationToken) is { Length: > 0 } section
                ? new()
                {
                    Source = AddressSource.ConfigurationKey,
                    Key = section,
                    Location = core.Syntax.GetLocation(),
                }
                : null;
        }

        if (core.Type?.Name == "RegionEndpoint")
        {
            if (
                CloudRegion.Read(core, context, cancellationToken) is not { } region
                || AmazonServices.Host(api.Server, region.Name) is not { } host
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

        if (ObjectSettings.Lambda(core) is { } lambda)
        {
            return lambda
                .Body.Descendants()
                .OfType<IReturnOperation>()
                .Select(r => r.ReturnedValue is { } returned ? Follow(returned) : null)
                .FirstOrDefault(a => a is not null);
        }

        return Several(core) ?? OfObject(core);
    }

    private AddressFact? OfObject(IOperation value)
    {
        if (
            value is IFieldReferenceOperation or IPropertyReferenceOperation
            && MemberWrites
                .WritesInCompilation(context)
                .SingleValue(((IMemberReferenceOperation)value).Member.OriginalDefinition, cancellationToken)
                is { } written
        )
        {
            return Follow(written);
        }

        var origin = ObjectSettings.SettingsOfObject(value).Origin;
        return OfSettings(value, isOwn: false)
            ?? origin switch
            {
                IObjectCreationOperation creation => OfArguments(creation.Arguments),
                IInvocationOperation { Instance: null } factory => OfArguments(factory.Arguments),
                _ => null,
            }
            ?? OfOptions(value);
    }

    /// <summary>
    /// Resolves the address from the object's address properties. Returns null if there is none, or if the object is an argument
    /// that counts as a separate connection.
    /// </summary>
    private AddressFact? OfSettings(IOperation value, bool isOwn)
    {
        var settings = ObjectSettings.SettingsOfObject(value);
        if (!isOwn && settings.Origin is IObjectCreationOperation { Type: { } type } && IsSettings(type, context.Options.Models))
        {
            return null;
        }

        return OfSettings(settings);
    }

    private AddressFact? OfSettings(ObjectSettings settings)
    {
        var entries = api.Address.Keys.Select(key => Entry(settings.Origin, key));
        var properties = api.Address.Properties.Select(name => settings[name] ?? Changed(settings.Origin, name));
        return entries.Concat(properties).OfType<IOperation>().Select(Follow).FirstOrDefault(address => address is not null);
    }

    /// <summary>Resolves the address from a property of an options class that is bound to a configuration section.</summary>
    private AddressFact? OfOptions(IOperation value)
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
    private AddressFact? OfBinding(IAnonymousFunctionOperation setup)
    {
        var keys = (
            from call in setup.Descendants().OfType<IInvocationOperation>()
            where call.TargetMethod.Name == "Bind" && call.Arguments.Argument("instance")?.Core() is IParameterReferenceOperation
            let section = new[]
            {
                ValueFlow.GetSection(call.Arguments[0].Value.Core(), context, cancellationToken),
                call.Arguments.Argument("key") is { } key ? ValueFlow.GetText(key, context, cancellationToken) : "",
            }
            where !section.Contains(null)
            from property in api.Address.Properties
            select string.Join(":", section.Where(s => s != "").Append(property))
        ).ToList();
        if ((keys.Find(k => context.Configuration.Lookup(k).Any()) ?? keys.LastOrDefault()) is not { } addressKey)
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

    /// <summary>Resolves the address from a collection of the library's host objects.</summary>
    private AddressFact? Several(IOperation value)
    {
        var facts = WrittenLists
            .Elements(ObjectSettings.SettingsOfObject(value).Origin ?? value)
            ?.Select(e => Follow(e))
            .ToList();
        if (facts is null or { Count: 0 })
        {
            return null;
        }

        if (facts.TrueForAll(f => f is { Text: not null, Key: null }))
        {
            return facts[0]! with { Text = string.Join(",", facts.Select(f => f!.Text)) };
        }

        return facts.Find(f => f?.Key is not null) ?? facts[0];
    }

    /// <summary>Returns the value assigned to the property in <c>settings with { Property = … }</c>, or null.</summary>
    private static IOperation? Changed(IOperation? origin, string property) =>
        (origin as IWithOperation)
            ?.Initializer.Initializers.OfType<ISimpleAssignmentOperation>()
            .FirstOrDefault(a => a.Target is IPropertyReferenceOperation target && target.Property.Name == property)
            ?.Value;

    /// <summary>Returns the value of the key in a dictionary initializer, or null.</summary>
    private static IOperation? Entry(IOperation? origin, string key)
    {
        foreach (var entry in (origin as IObjectCreationOperation)?.Initializer?.Initializers.AsEnumerable() ?? [])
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
