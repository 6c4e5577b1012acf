namespace SpofAnalyzers.Search;

// Configuration reads, environment variables, and members that pass a value through.
internal sealed partial class AddressTracer
{
    /// <summary>Returns the configuration section of an operation: "" for the root, or null if it is unknown.</summary>
    public string? ResolveSection(IOperation operation) =>
        _walk.Follow(() => ResolveUnwrappedSection(operation.UnwrapConversions()), null);

    private string? ResolveUnwrappedSection(IOperation operation)
    {
        switch (operation)
        {
            case IInvocationOperation { TargetMethod.Name: "GetSection" or "GetRequiredSection" } call
                when GetReceiver(call) is { } receiver:
                return ResolveSection(receiver) is { } parent && ResolveKeyArgument(call) is { } name
                    ? ConfigurationApi.CombineKeys(parent, name)
                    : null;
            case IInvocationOperation { TargetMethod.Name: "GetRequiredService" or "GetService" or "Build" }:
                return "";
            case IConditionalAccessOperation access:
                return ResolveSection(access.WhenNotNull);
            case IConditionalAccessInstanceOperation instance:
                return instance.GetConditionalAccessReceiver() is { } accessed ? ResolveSection(accessed) : null;
            case ICoalesceOperation coalesce:
                return ResolveSection(coalesce.Value);
            case ILocalReferenceOperation local:
                return LocalWrites.GetSingleValue(local) is { } written
                    ? ResolveSection(written)
                    : GetRootUnlessSection(local.Type);
            case IFieldReferenceOperation field:
                return
                    FindSingleAssignedValue(field.Field) is { } value
                    && value.UnwrapConversions() is not IParameterReferenceOperation
                    ? ResolveSection(value)
                    : GetRootUnlessSection(field.Type);
            case IParameterReferenceOperation parameter:
                return
                    FindArgumentValue(parameter.Parameter) is { } passed
                    && ConfigurationApi.IsConfiguration(passed.UnwrapConversions().Type)
                    ? ResolveSection(passed)
                    : GetRootUnlessSection(parameter.Type);
            case IPropertyReferenceOperation property:
                return GetRootUnlessSection(property.Type);
            default:
                return null;
        }
    }

    /// <summary>
    /// Chooses the section for a configuration object whose origin is unknown: "" (the root), or null (unknown) if it is declared
    /// as a section or is not a configuration object.
    /// </summary>
    private static string? GetRootUnlessSection(ITypeSymbol? type) =>
        ConfigurationApi.IsConfiguration(type) && !ConfigurationApi.IsSection(type) ? "" : null;

    private AddressFact TraceProperty(IPropertyReferenceOperation property)
    {
        if (property.Arguments.Length == 1 && property.Instance is { } indexed && ConfigurationApi.IsConfiguration(indexed.Type))
        {
            return ResolveSection(indexed) is { } section && ResolveConstantString(property.Arguments[0].Value) is { } key
                ? CreateConfigurationAddress(ConfigurationApi.CombineKeys(section, key), property)
                : CreateUnknownAddress("the configuration key is computed at run time", property);
        }

        switch (property.Property.Name)
        {
            case "Value" when property.Instance is { } instance && ConfigurationApi.IsConfiguration(instance.Type):
                return ResolveSection(instance) is { Length: > 0 } sectionKey
                    ? CreateConfigurationAddress(sectionKey, property)
                    : CreateUnknownAddress("the configuration key is computed at run time", property);
            case "AbsoluteUri" or "OriginalString" when property.Instance is { Type.Name: "Uri" } uri:
                return TraceValue(uri);
            case "Uri" when property.Instance is { Type.Name: "UriBuilder" } builder:
                return TraceValue(builder);
            case "ConnectionString" when property.Instance is { } builder && IsConnectionStringBuilder(builder.Type):
                return TraceValue(builder);
        }

        if (TraceOptionsProperty(property) is { } option)
        {
            return option;
        }

        if (FindGetterReturnValue(property.Property) is { } body)
        {
            AddFlowLocation(property.Property);
            return TraceValue(body);
        }

        if (FindSingleAssignedValue(property.Property) is { } written)
        {
            AddFlowLocation(property.Property);
            return TraceValue(written);
        }

        if (FindPositionalRecordParameter(property.Property) is { } parameter && FindArgumentValue(parameter) is { } passed)
        {
            AddFlowLocation(property.Property);
            return TraceValue(passed);
        }

        var unknown = CreateUnknownAddress("the property '" + property.Property.Name + "' is set elsewhere", property);
        return
            property.Property
                is {
                    IsAbstract: true,
                    SetMethod: null,
                    ContainingType: { TypeKind: TypeKind.Class, DeclaringSyntaxReferences.IsEmpty: false }
                }
            ? TraceOverrides(property.Property, unknown)
            : unknown;
    }

    /// <summary>Returns the positional record parameter that declares the property, or null.</summary>
    private static IParameterSymbol? FindPositionalRecordParameter(IPropertySymbol property)
    {
        if (!property.ContainingType.IsRecord)
        {
            return null;
        }

        var definition = property.OriginalDefinition;
        var parameters = definition.ContainingType.InstanceConstructors.SelectMany(constructor => constructor.Parameters);
        return parameters.FirstOrDefault(parameter =>
            parameter.Name == property.Name && parameter.Locations.Intersect(definition.Locations).Any()
        );
    }

    private AddressFact TraceInvocation(IInvocationOperation call)
    {
        var method = call.TargetMethod;
        switch (method.Name)
        {
            case "GetConnectionString" when GetReceiver(call) is { } receiver && ConfigurationApi.IsConfiguration(receiver.Type):
                return TraceGetConnectionString(call, receiver);
            case "GetValue" when GetReceiver(call) is { } receiver && ConfigurationApi.IsConfiguration(receiver.Type):
                return TraceGetValue(call, receiver);
            case "Get" when GetReceiver(call) is { } receiver && ConfigurationApi.IsConfiguration(receiver.Type):
                return ResolveSection(receiver) is { Length: > 0 } sectionKey
                    ? CreateConfigurationAddress(sectionKey, call)
                    : CreateUnknownAddress("the configuration key is computed at run time", call);
            case "GetEnvironmentVariable" when method.ContainingType.Name == "Environment":
                return TraceGetEnvironmentVariable(call);
            case "Select" when call.Arguments is [var items, var selector] && CreatesObjectFromParameter(selector.Value):
                return TraceValue(items.Value);
            case "ToArray" or "ToList" or "AsEnumerable" when GetReceiver(call) is { } list:
                return TraceValue(list);
            case "Split"
            or "ToString"
            or "Trim"
            or "TrimEnd"
            or "TrimStart"
            or "ToLowerInvariant"
            or "ToLower" when call.Instance is { } instance:
                return TraceValue(instance);
            case "Parse"
            or "ParseMultiple"
                when method.ContainingType.Name is "IPAddress" or "IPEndPoint" or "AmqpTcpEndpoint" && call.Arguments.Length > 0:
                return TraceValue(call.Arguments[0].Value);
            case "Append" or "AppendFormat" when call.Instance is { Type.Name: "StringBuilder" } builder:
                return TraceValue(builder);
            case "AddQueryString" when method.ContainingType.Name == "QueryHelpers":
            case var _
                when method.ContainingType.IsInNamespace("Flurl") && call.Type?.Name == "Url" && call.GetReceiver() is not null:
                return TraceValue(call.Instance ?? call.Arguments[0].Value);
            case "Replace"
                when call is { Instance: { } template, Arguments: [{ Value.ConstantValue.Value: string placeholder }, ..] }
                    && TraceValue(template) is { Source: AddressSource.Literal, Text: { } text } literal
                    && text.IndexOf(placeholder, StringComparison.Ordinal) is > 0 and var index:
                return AsPrefix(literal with { Text = text.Substring(0, index) }, call);
            case "Join" when FindFirstJoinedPathSegment(call) is { } first:
                return TracePartiallyConstantString(constantPrefix: "", first, call);
            case "Format" or "Concat" when method.ContainingType.SpecialType == SpecialType.System_String:
                return TraceFormatOrConcat(call);
        }

        var result = TraceSourceMethod(call);
        if (result.Source != AddressSource.Unknown)
        {
            return result;
        }

        return TraceRequiredValueHelper(call) ?? result;
    }

    private AddressFact TraceGetConnectionString(IInvocationOperation call, IOperation configuration)
    {
        if (ResolveSection(configuration) is not { } section || ResolveKeyArgument(call) is not { } name)
        {
            return CreateUnknownAddress("the connection string name is computed at run time", call);
        }

        var key = ConfigurationApi.CombineKeys(section, ConfigurationKey.ConnectionStringsPrefix + name);
        return CreateConfigurationAddress(key, call);
    }

    private AddressFact TraceGetValue(IInvocationOperation call, IOperation configuration)
    {
        if (ResolveSection(configuration) is not { } section || ResolveKeyArgument(call) is not { } key)
        {
            return CreateUnknownAddress("the configuration key is computed at run time", call);
        }

        var address = CreateConfigurationAddress(ConfigurationApi.CombineKeys(section, key), call);
        return ApplyDefaultValueArgument(address, call);
    }

    private AddressFact TraceGetEnvironmentVariable(IInvocationOperation call)
    {
        if (call.Arguments.Length == 0 || ResolveConstantString(call.Arguments[0].Value) is not { } variable)
        {
            return CreateUnknownAddress("the environment variable name is computed at run time", call);
        }

        return new AddressFact
        {
            Source = AddressSource.EnvironmentVariable,
            Key = variable,
            Location = call.Syntax.GetLocation(),
        };
    }

    /// <summary>Returns true for a lambda such as <c>host => new Uri(host)</c>.</summary>
    private static bool CreatesObjectFromParameter(IOperation selector) =>
        ObjectPropertyValues.GetLambda(selector) is { Body.Operations: [IReturnOperation statement] }
        && statement.ReturnedValue is IObjectCreationOperation { Arguments: [{ Value: IParameterReferenceOperation }, ..] };

    /// <summary>Returns <c>first</c> in <c>string.Join("/", first, second)</c>; null for other calls.</summary>
    private IOperation? FindFirstJoinedPathSegment(IInvocationOperation join)
    {
        if (join.TargetMethod.ContainingType.SpecialType != SpecialType.System_String)
        {
            return null;
        }

        if (join.Arguments[0].Value.ConstantValue.Value is not ("/" or '/'))
        {
            return null;
        }

        if (join.Syntax is not InvocationExpressionSyntax { ArgumentList.Arguments: [_, var first, _, ..] })
        {
            return null;
        }

        return SourceOperations.Get(_context).GetOperation(first.Expression, _cancellationToken);
    }

    /// <summary>Traces helpers such as <c>GetRequiredValue</c> by name, because they are usually in a shared project.</summary>
    private AddressFact? TraceRequiredValueHelper(IInvocationOperation call)
    {
        var prefix = call.TargetMethod.Name switch
        {
            "GetRequiredConnectionString" => ConfigurationKey.ConnectionStringsPrefix,
            "GetRequiredValue" or "GetRequired" => "",
            _ => null,
        };
        if (prefix is null)
        {
            return null;
        }

        if (GetReceiver(call) is not { } receiver || !ConfigurationApi.IsConfiguration(receiver.Type))
        {
            return null;
        }

        if (ResolveSection(receiver) is not { } section || ResolveKeyArgument(call) is not { } name)
        {
            return null;
        }

        return CreateConfigurationAddress(ConfigurationApi.CombineKeys(section, prefix + name), call);
    }

    /// <summary>Traces the value of a method with a single return, substituting the arguments for its parameters.</summary>
    private AddressFact TraceSourceMethod(IInvocationOperation call)
    {
        if (BindArgumentsAndGetReturnValue(call) is not { } body)
        {
            var unknown = CreateUnknownAddress("the value is the result of '" + call.TargetMethod.Name + "'", call);
            return call.IsVirtual ? unknown : TraceChoice(ValueFlow.GetSources(call, _context, _cancellationToken), unknown);
        }

        AddFlowLocation(call.TargetMethod);
        return TraceValue(body);
    }

    /// <summary>
    /// Maps the called method's parameters to the arguments and returns its return expression. Returns null if the method can be
    /// overridden or does not have exactly one return.
    /// </summary>
    private IOperation? BindArgumentsAndGetReturnValue(IInvocationOperation call)
    {
        var method = (call.TargetMethod.ReducedFrom ?? call.TargetMethod).OriginalDefinition;
        if (
            method.IsVirtual
            || method.IsAbstract
            || method.IsOverride
            || MemberWrites.Get(_context).GetSingleReturnValue(method, _cancellationToken) is not { } body
        )
        {
            return null;
        }

        foreach (var argument in call.Arguments)
        {
            if (argument.Parameter is { } parameter && parameter.Ordinal < method.Parameters.Length)
            {
                _argumentsByParameter[method.Parameters[parameter.Ordinal]] = argument.Value;
            }
        }

        if (call.Instance is { } instance && method.GetReceiverParameter() is { } receiverParameter)
        {
            _argumentsByParameter[receiverParameter] = instance;
        }

        return body;
    }

    private AddressFact ApplyDefaultValueArgument(AddressFact fact, IInvocationOperation call)
    {
        var fallback = call.Arguments.FirstOrDefault(a =>
            a.Parameter?.Name == "defaultValue" && a.ArgumentKind != ArgumentKind.DefaultValue
        );
        return fallback is null ? fact : ApplyFallback(fact, fallback.Value);
    }

    private IOperation? FindGetterReturnValue(IPropertySymbol property)
    {
        if (property.IsVirtual || property.IsAbstract || property.IsOverride)
        {
            return null;
        }

        return MemberWrites.Get(_context).GetSingleReturnValue(property.OriginalDefinition, _cancellationToken);
    }

    /// <summary>Returns the receiver of an instance method or extension method call.</summary>
    private static IOperation? GetReceiver(IInvocationOperation call) => call.GetReceiver()?.UnwrapConversions();

    /// <summary>Returns the constant value of the first string argument, which is the key or name, or null.</summary>
    private string? ResolveKeyArgument(IInvocationOperation call)
    {
        foreach (var argument in call.Arguments)
        {
            if (argument.Parameter?.Type.SpecialType == SpecialType.System_String)
            {
                return ResolveConstantString(argument.Value);
            }
        }

        return null;
    }

    private static AddressFact CreateConfigurationAddress(string key, IOperation source) =>
        new()
        {
            Source = AddressSource.ConfigurationKey,
            Key = key,
            Location = source.Syntax.GetLocation(),
        };
}
