namespace SpofAnalyzers.Connections;

/// <summary>Represents the call that creates a connection and any Aspire <c>Enrich…DbContext</c> calls for it.</summary>
internal sealed class ClientSetupCalls
{
    private readonly (ClientApi Api, SyntaxNode Call)[] _calls;
    private readonly string? _contextType;

    /// <param name="api">The library member that creates the connection.</param>
    /// <param name="call">The call to that member.</param>
    /// <param name="contextType">The simple name of the <c>DbContext</c> that uses the connection, or null.</param>
    /// <param name="models">The library models of the project.</param>
    /// <param name="cancellationToken">The cancellation token.</param>
    public ClientSetupCalls(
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
            .. from method in models.IntegrationsByEnrichMethod
            where contextType is not null && method.Value.Server == api.Server
            from enriching in SyntaxNameIndex.Get(call.SyntaxTree, cancellationToken).GetCalls(method.Key)
            where
                enriching.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax name }
                && SyntaxNameIndex.GetSimpleName(name.TypeArgumentList.Arguments[0]) == contextType
            select (method.Value, (SyntaxNode)enriching),
        ];
    }

    /// <summary>The client options that these calls enable by default, except those that their settings disable.</summary>
    public IEnumerable<string> Options =>
        _calls
            .SelectMany(c =>
                c.Api.Options.Where(o =>
                    o switch
                    {
                        ClientOptions.RetryOnFailure => !SyntacticAssignments.IsSetToTrue(c.Call, "DisableRetry"),
                        _ => c == _calls[0],
                    }
                )
            )
            .Distinct();

    /// <summary>Returns the configuration sections that an Aspire integration reads, highest precedence first.</summary>
    public IReadOnlyList<string> GetConfigurationSections(AddressFact address)
    {
        if (_calls.Select(c => c.Api.SettingsSection).FirstOrDefault(s => s is not null) is not { } section)
        {
            return [];
        }

        var name = _calls[0].Api.TakesConnectionOrServiceName
            ? address.Key?.Substring(ConfigurationKey.ConnectionStringsPrefix.Length)
            : null;
        return [.. new[] { _contextType, name }.OfType<string>().Select(own => section + ":" + own), section];
    }
}
