namespace SpofAnalyzers.Flow;

// Configuration reads, environment variables, and members that pass a value through.
internal sealed partial class AddressWalk
{
    /// <summary>Returns the configuration section of an operation: "" for the root, or null if it is unknown.</summary>
    public string? Section(IOperation operation) => _walk.Follow(() => SectionOf(operation.Unwrapped()), null);

    private string? SectionOf(IOperation operation)
    {
        switch (operation)
        {
            case IInvocationOperation { TargetMethod.Name: "GetSection" or "GetRequiredSection" } call
                when Receiver(call) is { } receiver:
                return Section(receiver) is { } parent && KeyArgument(call) is { } name
                    ? ConfigurationReads.Join(parent, name)
                    : null;
            case IInvocationOperation { TargetMethod.Name: "GetRequiredService" or "GetService" or "Build" }:
                return "";
            case IConditionalAccessOperation access:
                return Section(access.WhenNotNull);
            case IConditionalAccessInstanceOperation instance:
                return instance.Accessed() is { } accessed ? Section(accessed) : null;
            case ICoalesceOperation coalesce:
                return Section(coalesce.Value);
            case ILocalReferenceOperation local:
                return LocalWrites.Single(local) is { } written ? Section(written) : RootUnlessSection(local.Type);
            case IFieldReferenceOperation field:
                return Written(field.Field) is { } value && value.Unwrapped() is not IParameterReferenceOperation
                    ? Section(value)
                    : RootUnlessSection(field.Type);
            case IParameterReferenceOperation parameter:
                return Argument(parameter.Parameter) is { } passed && ConfigurationReads.IsConfiguration(passed.Unwrapped().Type)
                    ? Section(passed)
                    : RootUnlessSection(parameter.Type);
            case IPropertyReferenceOperation property:
                return RootUnlessSection(property.Type);
            default:
                return null;
        }
    }

    /// <summary>Returns "" (the root) for an untraced configuration object, or null for an untraced section.</summary>
    private static string? RootUnlessSection(ITypeSymbol? type) =>
        ConfigurationReads.IsConfiguration(type) && !ConfigurationReads.IsSection(type) ? "" : null;

    private AddressFact Property(IPropertyReferenceOperation property)
    {
        if (
            property.Arguments.Length == 1
            && property.Instance is { } indexed
            && ConfigurationReads.IsConfiguration(indexed.Type)
        )
        {
            return Section(indexed) is { } section && FullText(property.Arguments[0].Value) is { } key
                ? Configured(ConfigurationReads.Join(section, key), property)
                : Unknown("the configuration key is computed at run time", property);
        }

        switch (property.Property.Name)
        {
            case "Value" when property.Instance is { } instance && ConfigurationReads.IsConfiguration(instance.Type):
                return Section(instance) is { Length: > 0 } own
                    ? Configured(own, property)
                    : Unknown("the configuration key is computed at run time", property);
            case "AbsoluteUri" or "OriginalString" when property.Instance is { Type.Name: "Uri" } uri:
                return Value(uri);
            case "Uri" when property.Instance is { Type.Name: "UriBuilder" } builder:
                return Value(builder);
            case "ConnectionString" when property.Instance is { } builder && IsConnectionStringBuilder(builder.Type):
                return Value(builder);
        }

        if (Option(property) is { } option)
        {
            return option;
        }

        if (Returned(property.Property) is { } body)
        {
            Passed(property.Property);
            return Value(body);
        }

        if (Written(property.Property) is { } written)
        {
            Passed(property.Property);
            return Value(written);
        }

        if (DeclaredBy(property.Property) is { } parameter && Argument(parameter) is { } passed)
        {
            Passed(property.Property);
            return Value(passed);
        }

        return Unknown("the property '" + property.Property.Name + "' is set elsewhere", property);
    }

    /// <summary>Returns the positional record parameter that declares the property, or null.</summary>
    private static IParameterSymbol? DeclaredBy(IPropertySymbol property) =>
        !property.ContainingType.IsRecord
            ? null
            : property
                .OriginalDefinition.ContainingType.InstanceConstructors.SelectMany(c => c.Parameters)
                .FirstOrDefault(p =>
                    p.Name == property.Name && p.Locations.Intersect(property.OriginalDefinition.Locations).Any()
                );

    private AddressFact Invocation(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        switch (method.Name)
        {
            case "GetConnectionString" when Receiver(call) is { } receiver && ConfigurationReads.IsConfiguration(receiver.Type):
                return Section(receiver) is { } section && KeyArgument(call) is { } name
                    ? Configured(ConfigurationReads.Join(section, ConfigurationKey.ConnectionStrings + name), call)
                    : Unknown("the connection string name is computed at run time", call);
            case "GetValue" when Receiver(call) is { } receiver && ConfigurationReads.IsConfiguration(receiver.Type):
                return Section(receiver) is { } parent && KeyArgument(call) is { } key
                    ? Defaulted(Configured(ConfigurationReads.Join(parent, key), call), call)
                    : Unknown("the configuration key is computed at run time", call);
            case "Get" when Receiver(call) is { } receiver && ConfigurationReads.IsConfiguration(receiver.Type):
                return Section(receiver) is { Length: > 0 } own
                    ? Configured(own, call)
                    : Unknown("the configuration key is computed at run time", call);
            case "GetEnvironmentVariable" when method.ContainingType.Name == "Environment":
                return call.Arguments.Length > 0 && FullText(call.Arguments[0].Value) is { } variable
                    ? new AddressFact
                    {
                        Source = AddressSource.EnvironmentVariable,
                        Key = variable,
                        Location = call.Syntax.GetLocation(),
                    }
                    : Unknown("the environment variable name is computed at run time", call);
            case "Select"
                when call.Arguments is [var items, var selector]
                    && ObjectSettings.Lambda(selector.Value)
                        is {
                            Body.Operations: [
                                IReturnOperation
                                {
                                    ReturnedValue: IObjectCreationOperation
                                    {
                                        Arguments: [{ Value: IParameterReferenceOperation }, ..]
                                    }
                                },
                            ]
                        }:
                return Value(items.Value);
            case "ToArray" or "ToList" or "AsEnumerable" when Receiver(call) is { } list:
                return Value(list);
            case "Split"
            or "ToString"
            or "Trim"
            or "TrimEnd"
            or "TrimStart"
            or "ToLowerInvariant"
            or "ToLower" when call.Instance is { } instance:
                return Value(instance);
            case "Parse"
            or "ParseMultiple"
                when method.ContainingType.Name is "IPAddress" or "IPEndPoint" or "AmqpTcpEndpoint" && call.Arguments.Length > 0:
                return Value(call.Arguments[0].Value);
            case "Join"
                when method.ContainingType.SpecialType == SpecialType.System_String
                    && call.Arguments[0].Value.ConstantValue.Value is "/" or '/'
                    && call.Syntax is InvocationExpressionSyntax { ArgumentList.Arguments: [_, var start, _, ..] }
                    && SourceBodies.BodiesInCompilation(_context).At(start.Expression, _cancellationToken) is { } first:
                return Headed("", first, call);
            case "Format" or "Concat" when method.ContainingType.SpecialType == SpecialType.System_String:
                return Composed(call);
        }

        var result = OwnMethod(call);
        return result.Source == AddressSource.Unknown ? RequiredRead(call) ?? result : result;
    }

    /// <summary>Traces helpers such as <c>GetRequiredValue</c> by name, because they are usually in a shared project.</summary>
    private AddressFact? RequiredRead(IInvocationOperation call)
    {
        var prefix = call.TargetMethod.Name switch
        {
            "GetRequiredConnectionString" => ConfigurationKey.ConnectionStrings,
            "GetRequiredValue" or "GetRequired" => "",
            _ => null,
        };
        return
            prefix is not null
            && Receiver(call) is { } receiver
            && ConfigurationReads.IsConfiguration(receiver.Type)
            && Section(receiver) is { } section
            && KeyArgument(call) is { } name
            ? Configured(ConfigurationReads.Join(section, prefix + name), call)
            : null;
    }

    /// <summary>Traces the value of a method with a single return, substituting the arguments for its parameters.</summary>
    private AddressFact OwnMethod(IInvocationOperation call)
    {
        if (ReturnedBy(call) is not { } body)
        {
            return Unknown("the value is the result of '" + call.TargetMethod.Name + "'", call);
        }

        Passed(call.TargetMethod);
        return Value(body);
    }

    /// <summary>
    /// Maps the called method's parameters to the arguments and returns its return expression. Returns null if the method can be
    /// overridden or does not have exactly one return.
    /// </summary>
    private IOperation? ReturnedBy(IInvocationOperation call)
    {
        var method = (call.TargetMethod.ReducedFrom ?? call.TargetMethod).OriginalDefinition;
        if (
            method.IsVirtual
            || method.IsAbstract
            || method.IsOverride
            || MemberWrites.WritesInCompilation(_context).Returned(method, _cancellationToken) is not { } body
        )
        {
            return null;
        }

        foreach (var argument in call.Arguments)
        {
            if (argument.Parameter is { } parameter && parameter.Ordinal < method.Parameters.Length)
            {
                _arguments[method.Parameters[parameter.Ordinal]] = argument.Value;
            }
        }

        if (call.Instance is { } instance && method.Extended() is { } extended)
        {
            _arguments[extended] = instance;
        }

        return body;
    }

    private AddressFact Defaulted(AddressFact fact, IInvocationOperation call)
    {
        var fallback = call.Arguments.FirstOrDefault(a =>
            a.Parameter?.Name == "defaultValue" && a.ArgumentKind != ArgumentKind.DefaultValue
        );
        return fallback is null ? fact : WithDefault(fact, fallback.Value);
    }

    private IOperation? Returned(IPropertySymbol property) =>
        property.IsVirtual || property.IsAbstract || property.IsOverride
            ? null
            : MemberWrites.WritesInCompilation(_context).Returned(property.OriginalDefinition, _cancellationToken);

    /// <summary>Returns the receiver of an instance method or extension method call.</summary>
    private static IOperation? Receiver(IInvocationOperation call) => call.Receiver()?.Unwrapped();

    /// <summary>Returns the constant value of the first string argument, which is the key or name, or null.</summary>
    private string? KeyArgument(IInvocationOperation call)
    {
        foreach (var argument in call.Arguments)
        {
            if (argument.Parameter?.Type.SpecialType == SpecialType.System_String)
            {
                return FullText(argument.Value);
            }
        }

        return null;
    }

    private static AddressFact Configured(string key, IOperation at) =>
        new()
        {
            Source = AddressSource.ConfigurationKey,
            Key = key,
            Location = at.Syntax.GetLocation(),
        };
}
