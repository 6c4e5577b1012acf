namespace SpofAnalyzers.Connections;

/// <summary>Resolves the address of a <see cref="LibraryModels"/> client whose call does not bind to a symbol.</summary>
internal sealed class NamedClients(NameMatch match, FactContext context, CancellationToken cancellationToken)
{
    /// <summary>
    /// Returns the address of an object creation. Returns null for settings without an address, and for a client whose settings
    /// count as a separate connection.
    /// </summary>
    public AddressFact? Created(BaseObjectCreationExpressionSyntax creation, ClientApi api)
    {
        if (api.Server.AmazonName is not null)
        {
            return AmazonServices.Written(creation, api, Resolve);
        }

        var properties = api.Address.Properties;
        if (NamedSettings.Assigned(creation, properties) is { } set)
        {
            return Resolve(set);
        }

        if (api.Address.IsInPropertiesOnly)
        {
            return null;
        }

        if (
            !IsSettingsMade(api, creation)
            && creation.ArgumentList is { } passed
            && NamedSettings.Assigned((SyntaxNode)passed, properties) is { } inside
        )
        {
            return Resolve(inside);
        }

        var given = Given(creation.ArgumentList, api);
        if (given is null && creation.ArgumentList?.Arguments.Count > 0 && IsSettingsMade(api, creation))
        {
            return null;
        }

        var address = given is null ? null : Resolve(given);
        if (address is { Source: not AddressSource.Unknown })
        {
            return address;
        }

        return IsSettingsMade(api, creation) ? null : address ?? ClientConnections.NotTold(api, creation.GetLocation());
    }

    /// <summary>Returns the address of a call, or null if its type argument or arguments do not match the API.</summary>
    public AddressFact? Called(InvocationExpressionSyntax call, ClientApi api)
    {
        if (api.TypeArgument is { } type)
        {
            return
                call.Expression
                    is MemberAccessExpressionSyntax { Name: GenericNameSyntax { TypeArgumentList.Arguments: [var argument] } }
                && TreeNames.NameOf(argument) == type
                ? AmazonServices.Written(call, api, Resolve)
                : null;
        }

        if (
            call.ArgumentList.Arguments is [{ Expression: var first }, ..]
            && match.TypeOf(first) is { } known
            && ConfigurationReads.IsConfiguration(known)
        )
        {
            if (
                match.Operation(first) is not { } operation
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

        var given = Given(call.ArgumentList, api);
        if (given is BaseObjectCreationExpressionSyntax settings && match.TypeOf(settings) is null or IErrorTypeSymbol)
        {
            given = NamedSettings.Assigned(settings, api.Address.Properties) ?? Given(settings.ArgumentList, api) ?? given;
        }

        return given is null ? null : Resolve(given);
    }

    /// <summary>Returns the argument named after an address parameter, or else the first one if it may be a string.</summary>
    private ExpressionSyntax? Given(ArgumentListSyntax? arguments, ClientApi api)
    {
        var named = arguments?.Arguments.FirstOrDefault(a =>
            a.NameColon is { } name && api.Address.Parameters.Contains(name.Name.Identifier.ValueText)
        );
        if (named is not null)
        {
            return named.Expression;
        }

        return arguments?.Arguments.FirstOrDefault() is { NameColon: null, Expression: var first } && match.MayBeText(first)
            ? first
            : null;
    }

    /// <summary>Returns true if the file creates another object of the same library, which then holds the address.</summary>
    private bool IsSettingsMade(ClientApi api, SyntaxNode place) =>
        context.Options.Models.ConnectingTypes.Any(t =>
            t != api.Name
            && Array.Exists(context.Options.Models.ConstructorsOf(t), a => a.Library == api.Library)
            && TreeNames
                .NamesInFile(place.SyntaxTree, cancellationToken)
                .Creations(t)
                .Any(c => c != place && (c.ArgumentList?.Arguments.Count > 0 || c.Initializer is not null))
        );

    private AddressFact Resolve(ExpressionSyntax value) => NamedAddress.AddressFromName(value, match, context, cancellationToken);
}
