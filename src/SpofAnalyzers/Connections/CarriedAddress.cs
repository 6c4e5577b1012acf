namespace SpofAnalyzers.Connections;

/// <summary>The address of a client in <see cref="LibraryModels"/>, followed through the settings objects that carry it.</summary>
internal sealed class CarriedAddress(ClientApi api, FactContext context, CancellationToken cancellationToken)
{
    private readonly FlowWalk _walk = new();

    /// <summary>What the client's own properties are set to, else what it is given; null when neither holds an address.</summary>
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

    /// <summary>True for settings whose creation is a connection of its own.</summary>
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

    /// <summary>The address in a value: a text, an address, several of them, a section, a region, or an object that carries one of these.</summary>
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
            return
                CloudRegion.Read(core, context, cancellationToken) is { } region
                && AmazonServices.Host(api.Server, region.Name) is { } host
                ? new()
                {
                    Source = AddressSource.Literal,
                    Text = host,
                    Location = region.Location,
                }
                : null;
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

    /// <summary>What the properties are set to that hold the address; null too for an object that is passed and is a connection of its own.</summary>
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

    /// <summary>The property of an options class that is bound to a section of the configuration.</summary>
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

    /// <summary>The setting that <c>section.Bind(options)</c> fills the address from: the one that a file has, else that of the last and usual property.</summary>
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
        return (keys.Find(k => context.Configuration.Lookup(k).Any()) ?? keys.LastOrDefault()) is { } meant
            ? new()
            {
                Source = AddressSource.ConfigurationKey,
                Key = meant,
                Location = setup.Syntax.GetLocation(),
            }
            : null;
    }

    /// <summary>A list of hosts that are objects of the library.</summary>
    private AddressFact? Several(IOperation value)
    {
        var facts = WrittenLists
            .Elements(ObjectSettings.SettingsOfObject(value).Origin ?? value)
            ?.Select(e => Follow(e))
            .ToList();
        return facts is null or { Count: 0 } ? null
            : facts.TrueForAll(f => f is { Text: not null, Key: null })
                ? facts[0]! with
                {
                    Text = string.Join(",", facts.Select(f => f!.Text)),
                }
            : facts.Find(f => f?.Key is not null) ?? facts[0];
    }

    /// <summary>The value of a property in <c>settings with { Property = … }</c>.</summary>
    private static IOperation? Changed(IOperation? origin, string property) =>
        (origin as IWithOperation)
            ?.Initializer.Initializers.OfType<ISimpleAssignmentOperation>()
            .FirstOrDefault(a => a.Target is IPropertyReferenceOperation target && target.Property.Name == property)
            ?.Value;

    /// <summary>The value of a key in a dictionary that is written out.</summary>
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
