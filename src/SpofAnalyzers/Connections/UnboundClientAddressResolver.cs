namespace SpofAnalyzers.Connections;

/// <summary>
/// Resolves the address of a client that <see cref="LibraryModels"/> describes, from a call that Roslyn cannot bind.
/// </summary>
internal sealed class UnboundClientAddressResolver(
    UnboundNameMatcher matcher,
    FactContext context,
    CancellationToken cancellationToken
)
{
    /// <summary>
    /// Returns the address of an object creation. Returns null for settings without an address, and for a client that receives a
    /// settings object, because the connection is then recorded where that object is created.
    /// </summary>
    public AddressFact? ResolveFromCreation(BaseObjectCreationExpressionSyntax creation, ClientApi api)
    {
        if (api.Server.AwsEndpointPrefix is not null)
        {
            return AwsServiceEndpoints.ResolveAddressFromSyntax(creation, api, Resolve);
        }

        var properties = api.Address.Properties;
        if (SyntacticAssignments.FindAssignedValue(creation, properties) is { } assignedAddress)
        {
            return Resolve(assignedAddress);
        }

        if (api.Address.IsInPropertiesOnly || WrapsHttpClient(creation))
        {
            return null;
        }

        if (
            !HasSeparateSettingsObject(api, creation)
            && creation.ArgumentList is { } arguments
            && SyntacticAssignments.FindAssignedValue((SyntaxNode)arguments, properties) is { } nestedAddress
        )
        {
            return Resolve(nestedAddress);
        }

        var addressArgument = FindAddressArgument(creation.ArgumentList, api);
        if (addressArgument is null && creation.ArgumentList?.Arguments.Count > 0 && HasSeparateSettingsObject(api, creation))
        {
            return null;
        }

        var address = addressArgument is null ? null : Resolve(addressArgument);
        if (address is { Source: not AddressSource.Unknown } || (addressArgument is not null && IsUri(addressArgument)))
        {
            return address;
        }

        return HasSeparateSettingsObject(api, creation)
            ? null
            : address ?? ClientConnections.CreateUnspecifiedAddress(api, creation.GetLocation());
    }

    /// <summary>Returns the address of a call, or null if its type argument or arguments do not match the API.</summary>
    public AddressFact? ResolveFromCall(InvocationExpressionSyntax call, ClientApi api)
    {
        if (api.TypeArgument is { } type && !HasTypeArgument(call, type))
        {
            return null;
        }

        if (api.Server.AwsEndpointPrefix is not null)
        {
            return AwsServiceEndpoints.ResolveAddressFromSyntax(call, api, Resolve);
        }

        if (api.Address.Setters.Length > 0)
        {
            return SyntacticAssignments.FindSetterArgument(call, api.Address.Setters) is { } setterArgument
                ? Resolve(setterArgument)
                : ClientConnections.CreateUnspecifiedAddress(api, call.GetLocation());
        }

        if (api.Address.Section is not null)
        {
            return ResolveAssignedAddress(call.ArgumentList, api)
                ?? new BoundSectionAddressResolver(api.Address, context, cancellationToken).Resolve(call)
                ?? ClientConnections.CreateUnspecifiedAddress(api, call.GetLocation());
        }

        // The settings can follow a name, such as that of an authentication scheme.
        if (
            call.ArgumentList.Arguments
                is [_, { Expression: BaseObjectCreationExpressionSyntax or LambdaExpressionSyntax } namedSettings]
            && ResolveAssignedAddress(namedSettings.Expression, api) is { } assignedAddress
        )
        {
            return assignedAddress;
        }

        if (
            call.ArgumentList.Arguments is [{ Expression: var first }, ..]
            && matcher.GetExpressionType(first) is { } firstType
            && ConfigurationApi.IsConfiguration(firstType)
        )
        {
            if (
                matcher.GetOperation(first) is not { } operation
                || ValueFlow.GetSection(operation, context, cancellationToken) is not { Length: > 0 } section
            )
            {
                return null;
            }

            return new()
            {
                Source = AddressSource.ConfigurationKey,
                Key = section,
                Location = first.GetLocation(),
            };
        }

        var addressArgument = FindAddressArgument(call.ArgumentList, api);
        if (
            addressArgument is BaseObjectCreationExpressionSyntax settings
            && matcher.GetExpressionType(settings) is null or IErrorTypeSymbol
        )
        {
            addressArgument = SyntacticAssignments.FindAssignedValue(settings, api.Address.Properties)
                ?? FindAddressArgument(settings.ArgumentList, api)
                ?? addressArgument;
        }

        if (addressArgument is not null)
        {
            return Resolve(addressArgument);
        }

        return call.ArgumentList.Arguments is [{ Expression: LambdaExpressionSyntax setup }]
            ? ResolveAssignedAddress(setup, api)
            : null;
    }

    private AddressFact? ResolveAssignedAddress(SyntaxNode scope, ClientApi api) =>
        SyntacticAssignments.FindAssignedValue(scope, api.Address.Properties) is { } value ? Resolve(value) : null;

    private bool WrapsHttpClient(BaseObjectCreationExpressionSyntax creation) =>
        creation.ArgumentList?.Arguments is [var first, ..] && matcher.GetExpressionType(first.Expression)?.Name == "HttpClient";

    private bool IsUri(ExpressionSyntax value) => matcher.GetExpressionType(value)?.Name == nameof(Uri);

    private static bool HasTypeArgument(InvocationExpressionSyntax call, string type) =>
        call.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax { TypeArgumentList.Arguments: [var argument] } }
        && SyntaxNameIndex.GetSimpleName(argument) == type;

    /// <summary>Returns the argument named after an address parameter, or else the first one if it may be a string.</summary>
    private ExpressionSyntax? FindAddressArgument(ArgumentListSyntax? arguments, ClientApi api)
    {
        var named = arguments?.Arguments.FirstOrDefault(a =>
            a.NameColon is { } name && api.Address.Parameters.Contains(name.Name.Identifier.ValueText)
        );
        if (named is not null)
        {
            return named.Expression;
        }

        return
            arguments?.Arguments.FirstOrDefault() is { NameColon: null, Expression: var first } && matcher.MayBeStringOrUri(first)
            ? first
            : null;
    }

    /// <summary>Returns true if the file creates another object of the same library, which then holds the address.</summary>
    private bool HasSeparateSettingsObject(ClientApi api, SyntaxNode currentNode)
    {
        var models = context.Options.Models;
        return models
            .ConnectingTypes.Where(IsOtherTypeOfLibrary)
            .SelectMany(type => SyntaxNameIndex.Get(currentNode.SyntaxTree, cancellationToken).GetObjectCreations(type))
            .Any(creation => creation != currentNode && HasArgumentsOrInitializer(creation));

        bool IsOtherTypeOfLibrary(string type) =>
            type != api.Name && Array.Exists(models.GetConstructorModels(type), a => a.Library == api.Library);

        static bool HasArgumentsOrInitializer(BaseObjectCreationExpressionSyntax creation) =>
            creation.ArgumentList?.Arguments.Count > 0 || creation.Initializer is not null;
    }

    private AddressFact Resolve(ExpressionSyntax value) =>
        UnboundAddressResolver.Resolve(value, matcher, context, cancellationToken);
}
