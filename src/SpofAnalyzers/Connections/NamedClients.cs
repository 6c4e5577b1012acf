namespace SpofAnalyzers.Connections;

/// <summary>The address that the clients in <see cref="LibraryModels"/> are given where their calls are not bound.</summary>
internal sealed class NamedClients(NameMatch match, FactContext context, CancellationToken cancellationToken)
{
    /// <summary>Null for settings without an address, and for a client that is given settings which are a connection of their own.</summary>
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
        return address is { Source: not AddressSource.Unknown } ? address
            : IsSettingsMade(api, creation) ? null
            : address ?? ClientConnections.NotTold(api, creation.GetLocation());
    }

    /// <summary>Null when the type argument or the arguments say that something else is meant.</summary>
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
            return
                match.Operation(first) is { } operation
                && ValueFlow.GetSection(operation, context, cancellationToken) is { Length: > 0 } section
                ? new()
                {
                    Source = AddressSource.ConfigurationKey,
                    Key = section,
                    Location = first.GetLocation(),
                }
                : null;
        }

        var given = Given(call.ArgumentList, api);
        if (given is BaseObjectCreationExpressionSyntax settings && match.TypeOf(settings) is null or IErrorTypeSymbol)
        {
            given = NamedSettings.Assigned(settings, api.Address.Properties) ?? Given(settings.ArgumentList, api) ?? given;
        }

        return given is null ? null : Resolve(given);
    }

    /// <summary>The argument with the name of a carrier, or the first one where it may be a text.</summary>
    private ExpressionSyntax? Given(ArgumentListSyntax? arguments, ClientApi api)
    {
        var named = arguments?.Arguments.FirstOrDefault(a =>
            a.NameColon is { } name && api.Address.Parameters.Contains(name.Name.Identifier.ValueText)
        );
        return named is not null ? named.Expression
            : arguments?.Arguments.FirstOrDefault() is { NameColon: null, Expression: var first } && match.MayBeText(first)
                ? first
            : null;
    }

    /// <summary>True when the file creates other settings of the technology, which then have the address.</summary>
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
