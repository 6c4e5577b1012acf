namespace SpofAnalyzers.Connections;

/// <summary>Represents the call that creates a connection and any Aspire <c>Enrich…DbContext</c> calls for it.</summary>
internal sealed class ClientSetupCalls
{
    private readonly (ClientApi Api, SyntaxNode Call)[] _calls;
    private readonly string? _contextType;

    /// <summary>Collects the setup calls of one connection.</summary>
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
        var enrichCalls =
            from method in models.IntegrationsByEnrichMethod
            where contextType is not null && method.Value.Server == api.Server
            from enriching in SyntaxNameIndex.Get(call.SyntaxTree, cancellationToken).GetCalls(method.Key)
            where
                enriching.Expression is MemberAccessExpressionSyntax { Name: GenericNameSyntax name }
                && SyntaxNameIndex.GetSimpleName(name.TypeArgumentList.Arguments[0]) == contextType
            select (method.Value, (SyntaxNode)enriching);
        _calls = [(api, call), .. enrichCalls];
    }

    /// <summary>The client options that these calls enable by default, except those that their settings disable.</summary>
    public IEnumerable<string> Options =>
        _calls.SelectMany(c => c.Api.Options.Where(option => IsEnabledBy(c, option))).Distinct();

    /// <summary>Any call can enable retries. Other options come only from the first call, which creates the connection.</summary>
    private bool IsEnabledBy((ClientApi Api, SyntaxNode Call) setup, string option) =>
        option == ClientOptions.RetryOnFailure
            ? !SyntacticAssignments.IsSetToTrue(setup.Call, "DisableRetry")
            : setup == _calls[0];

    /// <summary>Returns the configuration sections that an Aspire integration reads, highest precedence first.</summary>
    public IReadOnlyList<string> GetConfigurationSections(AddressFact address)
    {
        var section = _calls.Select(c => c.Api.SettingsSection).FirstOrDefault(s => s is not null);
        if (section is null)
        {
            return [];
        }

        var name = _calls[0].Api.TakesConnectionOrServiceName
            ? address.Key?.Substring(ConfigurationKey.ConnectionStringsPrefix.Length)
            : null;
        var subsectionNames = new[] { _contextType, name }.OfType<string>();
        return [.. subsectionNames.Select(subsection => section + ":" + subsection), section];
    }
}
