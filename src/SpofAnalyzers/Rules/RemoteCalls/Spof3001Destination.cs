using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>Represents the third party that a client call is sent to.</summary>
/// <param name="Host">The host, or null if the third party was inferred from a client name or a configuration key.</param>
/// <param name="Category">The category, such as <c>payments</c> or <c>identity</c>, or null for an unknown public host.</param>
/// <param name="Description">The text that identifies the third party in messages.</param>
internal sealed record Spof3001Destination(string? Host, string? Category, string Description)
{
    /// <summary>Returns the third party of a call, or null if the target is local, internal, telemetry or unknown.</summary>
    public static Spof3001Destination? DestinationOfCall(ClientFact client, CallSite call, FactContext context)
    {
        var address = call.AddressWith(client);
        switch (address.Source)
        {
            case AddressSource.ServiceDiscovery:
                return null;
            case AddressSource.Literal:
                return OfText(address.Text, context);
        }

        // Configuration values take precedence over the default value in code.
        var stated = address is { Source: AddressSource.ConfigurationKey, Key: { } setting }
            ? context.Configuration.Lookup(setting)
            : [];
        foreach (var text in stated.Select(s => s.Value).Append(address.Text ?? ""))
        {
            if (HostOf(text) is not null)
            {
                return OfText(text, context);
            }
        }

        return (address.Key is { } key ? OfName(key) : null) ?? OfName(client.Name);
    }

    private static Spof3001Destination? OfText(string? text, FactContext context)
    {
        if (text is null || HostOf(text) is not { } endpoint || HostSuffixes.Contain(context.Options.AllowedHosts, endpoint.Host))
        {
            return null;
        }

        var verdict = HostClassifier.Classify(endpoint.Host, context.Options.Hosts, endpoint.Path);
        return verdict switch
        {
            { Category: KnownHosts.Telemetry } => null,
            { Class: HostClass.Saas, Category: { } category } => new(endpoint.Host, category, $"'{endpoint.Host}' ({category})"),
            { Class: HostClass.PublicName } when !HostOwner.IsLikely(endpoint.Host, context) => new(
                endpoint.Host,
                null,
                $"'{endpoint.Host}'"
            ),
            _ => null,
        };
    }

    private static Spof3001Destination? OfName(string name) =>
        Spof3001Brands.In(name) is var (brand, category) ? new(null, category, $"{brand} ({category})") : null;

    private static ParsedEndpoint? HostOf(string text)
    {
        var parsed = EndpointParser.Parse(text);
        return parsed is { Form: AddressForm.Uri, Endpoints.Count: 1 } ? parsed.Endpoints[0] : null;
    }
}
