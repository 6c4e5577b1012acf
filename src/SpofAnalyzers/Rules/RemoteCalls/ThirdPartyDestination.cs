using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>Represents the third party that a client call is sent to.</summary>
/// <param name="Host">The host, or null if the third party was inferred from a configuration key.</param>
/// <param name="Category">The category, such as <c>payments</c> or <c>identity</c>, or null for an unknown public host.</param>
/// <param name="Description">The text that identifies the third party in messages.</param>
internal sealed record ThirdPartyDestination(string? Host, string? Category, string Description)
{
    /// <summary>
    /// Returns the third party that the call is sent to. Returns null if the call goes to this machine, to an internal service, to a
    /// telemetry provider or to an address that cannot be determined.
    /// </summary>
    public static ThirdPartyDestination? FindForCall(
        ClientFact client,
        ClientCallSite call,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var address = call.GetEffectiveAddress(client);
        switch (address.Source)
        {
            case AddressSource.ServiceDiscovery:
                return null;
            case AddressSource.Literal:
                return FromAddress(address.Text, context, cancellationToken);
        }

        // Configuration values take precedence over the default value in code.
        var configuredValues = address is { Source: AddressSource.ConfigurationKey, Key: { } setting }
            ? context.Configuration.GetValues(setting)
            : [];
        var candidateAddresses = configuredValues.Select(s => s.Value).Append(address.Text ?? "");
        foreach (var text in candidateAddresses)
        {
            if (ParseSingleUriEndpoint(text) is { } endpoint)
            {
                // Production uses the same vendor as developers, but another host.
                var destination = FromAddress(text, context, cancellationToken);
                return destination is not null && address.Key is not null && HostClassifier.IsDevelopmentHost(endpoint.Host)
                    ? destination with
                    {
                        Host = null,
                        Description = $"the service at '{address.Key}'",
                    }
                    : destination;
            }
        }

        return address.Key is { } key ? FromBrandInName(key) : null;
    }

    private static ThirdPartyDestination? FromAddress(string? address, FactContext context, CancellationToken cancellationToken)
    {
        if (
            address is null
            || ParseSingleUriEndpoint(address) is not { } endpoint
            || HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, endpoint.Host)
        )
        {
            return null;
        }

        var classification = HostClassifier.Classify(endpoint.Host, context.Options.Hosts, endpoint.Path);
        return classification switch
        {
            { Category: KnownHosts.TelemetryCategory } => null,
            { Class: HostClass.Saas, Category: { } category } => new(endpoint.Host, category, $"'{endpoint.Host}' ({category})"),
            { Class: HostClass.PublicName } when !HostOwner.IsLikelyOwnHost(endpoint.Host, context, cancellationToken) => new(
                endpoint.Host,
                null,
                $"'{endpoint.Host}'"
            ),
            _ => null,
        };
    }

    private static ThirdPartyDestination? FromBrandInName(string name) =>
        ThirdPartyBrands.FindInName(name) is var (brand, category) ? new(null, category, $"{brand} ({category})") : null;

    private static ParsedEndpoint? ParseSingleUriEndpoint(string text)
    {
        var parsed = EndpointParser.Parse(text);
        return parsed is { Form: AddressForm.Uri, Endpoints.Count: 1 } ? parsed.Endpoints[0] : null;
    }
}
