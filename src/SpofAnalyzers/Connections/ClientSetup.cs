namespace SpofAnalyzers.Connections;

/// <summary>The call that makes a connection, and the one beside it by which Aspire enriches its context.</summary>
internal sealed class ClientSetup
{
    private readonly (ClientApi Api, SyntaxNode Call)[] _calls;
    private readonly string? _contextType;

    /// <param name="api">The member that makes the connection.</param>
    /// <param name="call">Where it is called.</param>
    /// <param name="contextType">Simple name of the context that it is for; null for none.</param>
    /// <param name="models">The library models of the project.</param>
    /// <param name="cancellationToken">Stops the search.</param>
    public ClientSetup(
        ClientApi api,
        SyntaxNode call,
        string? contextType,
        LibraryModels models,
        CancellationToken cancellationToken
    )
    {
        _contextType = contextType;
        _calls =
        [
            (api, call),
            .. from method in models.Enriching
            where contextType is not null && method.Value.Server == api.Server
            from enriching in TreeNames.NamesInFile(call.SyntaxTree, cancellationToken).Calls(method.Key)
            where
                enriching.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax name }
                && TreeNames.NameOf(name.TypeArgumentList.Arguments[0]) == contextType
            select (method.Value, (SyntaxNode)enriching),
        ];
    }

    /// <summary>What they bring by themselves, unless their settings switch it off.</summary>
    public IEnumerable<string> Options =>
        _calls
            .SelectMany(c =>
                c.Api.Options.Where(o =>
                    o switch
                    {
                        ClientOptions.RetryOnFailure => !NamedSettings.IsSwitchedOn(c.Call, "DisableRetry"),
                        _ => c == _calls[0],
                    }
                )
            )
            .Distinct();

    /// <summary>The configuration sections from which an integration takes its settings, the one that wins first.</summary>
    public IReadOnlyList<string> SectionsFor(AddressFact address)
    {
        if (_calls.Select(c => c.Api.Section).FirstOrDefault(s => s is not null) is not { } section)
        {
            return [];
        }

        var name = _calls[0].Api.IsNamed ? address.Key?.Substring(ConfigurationKey.ConnectionStrings.Length) : null;
        return [.. new[] { _contextType, name }.OfType<string>().Select(own => section + ":" + own), section];
    }
}
