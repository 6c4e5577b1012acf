namespace SpofAnalyzers.Search;

// Options classes: the configuration section that each is bound to, and the property path below it.
internal sealed partial class AddressTracer
{
    /// <summary>
    /// Traces a property of an options class. The key is the class's section plus the property path, and the text is the
    /// property's default value. Returns null if the property does not belong to an options class.
    /// </summary>
    private AddressFact? TraceOptionsProperty(IPropertyReferenceOperation property)
    {
        var path = ConfigurationApi.GetKeyName(property.Property);
        var instance = property.Instance?.UnwrapConversions();
        (string Section, Location Location, string Path)? outermostBinding = null;
        while (instance is not null)
        {
            if (FindSectionOfOptionsObject(instance) is var (section, location))
            {
                return CreateOptionsAddress(property, section, location, path);
            }

            if (GetOptionsType(instance) is { } type)
            {
                var isDirectProperty = instance == property.Instance?.UnwrapConversions();
                var configuredInCode = isDirectProperty ? TraceOptionsCallback(property) : null;
                return configuredInCode
                    ?? CreateUnknownAddress(
                        "the options class '" + type.Name + "' is not bound to a single configuration section in this project",
                        property
                    );
            }

            // A property can hold an options object, such as the settings of a Startup class. The outermost one is used.
            if (instance is not IPropertyReferenceOperation { Instance: var outer } inner)
            {
                break;
            }

            if (FindSectionBoundToType(inner.Type) is var (propertyTypeSection, bindingLocation))
            {
                outermostBinding = (propertyTypeSection, bindingLocation, path);
            }

            path = ConfigurationApi.GetKeyName(inner.Property) + ":" + path;
            instance = outer?.UnwrapConversions();
        }

        return outermostBinding is { } found
            ? CreateOptionsAddress(property, found.Section, found.Location, found.Path)
            : TraceOptionsCallback(property);
    }

    /// <summary>
    /// Traces an options property that is not read from configuration but set once in code, as in
    /// <c>Configure&lt;T&gt;(o => o.Url = …)</c>.
    /// </summary>
    private AddressFact? TraceOptionsCallback(IPropertyReferenceOperation property)
    {
        if (OptionCallbacks.Get(_context).GetConfiguredValue(property.Property, _cancellationToken) is not { } value)
        {
            return null;
        }

        AddFlowLocation(value);
        return TraceValue(value);
    }

    /// <summary>Returns the configuration key of a property that a library reads from a bound options object, or null.</summary>
    public AddressFact? TraceOptionsMember(IOperation options, string property) =>
        FindSectionOfOptionsObject(options.UnwrapConversions()) is var (section, location)
            ? new()
            {
                Source = AddressSource.ConfigurationKey,
                Key = ConfigurationApi.CombineKeys(section, property),
                Location = location,
            }
            : null;

    private AddressFact CreateOptionsAddress(IPropertyReferenceOperation property, string section, Location location, string path)
    {
        _flowLocations.Add(location);
        AddFlowLocation(property.Property);
        return CreateConfigurationAddress(ConfigurationApi.CombineKeys(section, path), property) with
        {
            Text = FindPropertyDefault(property.Property),
        };
    }

    private (string Section, Location Location)? FindSectionBoundToType(ITypeSymbol? type) =>
        type is null || type.SpecialType != SpecialType.None ? null : OptionsSections.Find(type, _context, _cancellationToken);

    /// <summary>Returns the section that an options object is bound to, or null if this compilation does not bind it.</summary>
    private (string Section, Location Location)? FindSectionOfOptionsObject(IOperation instance)
    {
        if (FindSectionFromBinderCall(instance) is { } binding)
        {
            return binding;
        }

        var type = GetOptionsType(instance) ?? (instance is IPropertyReferenceOperation ? null : instance.Type);
        return FindSectionBoundToType(type);
    }

    /// <summary>Returns the section of a <c>section.Get&lt;T&gt;()</c> call, directly or through a local, or null.</summary>
    private (string Section, Location Location)? FindSectionFromBinderCall(IOperation instance)
    {
        if (instance is ILocalReferenceOperation local && LocalWrites.GetSingleValue(local) is { } written)
        {
            instance = written.UnwrapConversions();
        }

        if (instance is ICoalesceOperation coalesce)
        {
            instance = coalesce.Value.UnwrapConversions();
        }

        if (
            instance is IInvocationOperation { TargetMethod.TypeArguments.Length: 1 } helper
            && FindSectionPassedToHelper(helper) is { } sectionName
        )
        {
            return (sectionName, helper.Syntax.GetLocation());
        }

        if (
            instance
                is not IInvocationOperation
                {
                    TargetMethod: { Name: "Get" or "GetValue", ContainingType.Name: "ConfigurationBinder" }
                } call
            || GetReceiver(call) is not { } receiver
            || ResolveSection(receiver) is not { } section
        )
        {
            return null;
        }

        var key = call.TargetMethod.Name == "GetValue" ? ResolveKeyArgument(call) : null;
        return (ConfigurationApi.CombineKeys(section, key), call.Syntax.GetLocation());
    }

    /// <summary>
    /// Returns the section name passed to a source method that binds options: <c>configuration.GetSection(name).Bind(model)</c>.
    /// </summary>
    private string? FindSectionPassedToHelper(IInvocationOperation call)
    {
        var declaration = SourceOperations.Get(_context).GetDeclaration(call.TargetMethod.OriginalDefinition, _cancellationToken);
        var getSectionCall = declaration
            ?.DescendantNodes()
            .OfType<InvocationExpressionSyntax>()
            .FirstOrDefault(c =>
                SyntaxNameIndex.GetSimpleName(c) == "GetSection"
                && c.ArgumentList.Arguments is [{ Expression: IdentifierNameSyntax }]
            );
        if (getSectionCall?.ArgumentList.Arguments[0].Expression is IdentifierNameSyntax { Identifier.ValueText: var name })
        {
            return call.Arguments.FirstOrDefault(a => a.Parameter?.Name == name) is { } section
                ? ResolveConstantString(section.Value)
                : null;
        }

        return null;
    }

    /// <summary>
    /// Returns <c>T</c> for <c>IOptions&lt;T&gt;.Value</c>, <c>IOptionsMonitor&lt;T&gt;.CurrentValue</c> and
    /// <c>IOptionsSnapshot&lt;T&gt;.Get(name)</c>; otherwise, null.
    /// </summary>
    private static ITypeSymbol? GetOptionsType(IOperation instance)
    {
        var owner = instance switch
        {
            IPropertyReferenceOperation { Property.Name: "Value" or "CurrentValue", Instance.Type: { } type } => type,
            IInvocationOperation { TargetMethod.Name: "Get", Instance.Type: { } type } => type,
            _ => null,
        };
        return
            owner
                is INamedTypeSymbol { Name: "IOptions" or "IOptionsMonitor" or "IOptionsSnapshot", TypeArguments: [var options] }
            ? options
            : null;
    }

    private string? FindPropertyDefault(IPropertySymbol property)
    {
        if (
            property.DeclaringSyntaxReferences is not [var reference]
            || CodeAccessLog.ReadSyntax(reference, _cancellationToken)
                is not PropertyDeclarationSyntax { Initializer.Value: { } value }
            || SourceOperations.Get(_context).GetOperation(value, _cancellationToken) is not { } operation
        )
        {
            return null;
        }

        return (ResolveConstantString(operation) ?? ResolveUriConstant(operation)) is { Length: > 0 } text ? text : null;
    }

    private string? ResolveUriConstant(IOperation value) =>
        value.UnwrapConversions() is IObjectCreationOperation { Type.Name: "Uri", Arguments: [var text, ..] }
            ? ResolveConstantString(text.Value)
            : null;
}
