namespace SpofAnalyzers.Connections;

/// <summary>Represents an endpoint list that is known to have exactly one entry.</summary>
/// <param name="Endpoint">The only entry.</param>
/// <param name="ValueLocation">The location of the constant or of the configuration read.</param>
/// <param name="ConfigurationLocations">The locations of the value in configuration files.</param>
/// <param name="Key">The configuration key, or null for a constant.</param>
internal sealed record SingleEndpointList(
    ParsedEndpoint Endpoint,
    Location ValueLocation,
    ImmutableArray<Location> ConfigurationLocations,
    string? Key
)
{
    public string Host => Endpoint.Host;

    /// <summary>
    /// Reads an array or a delimited string of endpoints. Returns null unless it has one endpoint that names a single machine.
    /// </summary>
    public static SingleEndpointList? Read(
        IOperation value,
        ConnectionProvider provider,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var unwrapped = value.UnwrapConversionsAndAwaits();
        if (unwrapped is ILocalReferenceOperation local && LocalWrites.GetSingleValue(local) is { } assignedValue)
        {
            unwrapped = assignedValue.UnwrapConversionsAndAwaits();
        }

        if (CollectionLiterals.GetElements(unwrapped)?.ToList() is { } elements)
        {
            return elements is [var only] ? ReadFromString(only, provider, context, cancellationToken) : null;
        }

        return unwrapped.Type is IArrayTypeSymbol ? null : ReadFromString(value, provider, context, cancellationToken);
    }

    /// <summary>
    /// Returns true if the host name suggests one machine, that is, neither a platform service name nor a managed service.
    /// </summary>
    public static bool IsSingleMachine(string host, FactContext context) =>
        HostClassifier.Classify(host, context.Options.Hosts).Class
            is HostClass.PrivateIp
                or HostClass.PublicIp
                or HostClass.Internal
                or HostClass.Own
                or HostClass.PublicName
        && !HostSuffixMatcher.MatchesAny(context.Options.AllowedHosts, host);

    private static SingleEndpointList? ReadFromString(
        IOperation text,
        ConnectionProvider provider,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var address = ValueFlow.ResolveAddress(text, context, cancellationToken);
        switch (address)
        {
            case { Source: AddressSource.Literal, IsPartial: false, Text: { } literal }:
                return ParseSingleEndpoint(literal, provider, context) is { } endpoint
                    ? new(endpoint, address.Location, ImmutableArray<Location>.Empty, null)
                    : null;
            case { Source: AddressSource.ConfigurationKey, Key: { } key }:
                foreach (var value in context.Configuration.GetValues(key))
                {
                    if (ParseSingleEndpoint(value.Value, provider, context) is { } configured)
                    {
                        return new(configured, address.Location, ImmutableArray.Create(value.Location), key);
                    }
                }

                return null;
            default:
                return null;
        }
    }

    private static ParsedEndpoint? ParseSingleEndpoint(string text, ConnectionProvider provider, FactContext context) =>
        EndpointParser.Parse(text, provider).Endpoints is [var only] && IsSingleMachine(only.Host, context) ? only : null;
}
