namespace SpofAnalyzers.Connections;

/// <summary>Represents an endpoint list that is known to have exactly one entry.</summary>
/// <param name="Endpoint">The only entry.</param>
/// <param name="Value">The location of the constant or of the configuration read.</param>
/// <param name="Places">The locations of the value in configuration files.</param>
/// <param name="Key">The configuration key, or null for a constant.</param>
internal sealed record OneOfList(ParsedEndpoint Endpoint, Location Value, ImmutableArray<Location> Places, string? Key)
{
    public string Host => Endpoint.Host;

    /// <summary>Reads an array or a delimited string of endpoints. Returns null if it is unknown or has more than one.</summary>
    public static OneOfList? Read(
        IOperation value,
        ConnectionProvider provider,
        FactContext context,
        CancellationToken cancellationToken
    )
    {
        var core = value.Core();
        if (core is ILocalReferenceOperation local && LocalWrites.Single(local) is { } written)
        {
            core = written.Core();
        }

        if (WrittenLists.Elements(core)?.ToList() is { } elements)
        {
            return elements is [var only] ? OfText(only, provider, context, cancellationToken) : null;
        }

        return core.Type is IArrayTypeSymbol ? null : OfText(value, provider, context, cancellationToken);
    }

    /// <summary>
    /// Returns true if the host name suggests one machine, that is, neither a platform service name nor a managed service.
    /// </summary>
    public static bool IsOneMachine(string host, FactContext context) =>
        HostClassifier.Classify(host, context.Options.Hosts).Class
            is HostClass.PrivateIp
                or HostClass.PublicIp
                or HostClass.Internal
                or HostClass.Own
                or HostClass.PublicName
        && !HostSuffixes.Contain(context.Options.AllowedHosts, host);

    private static OneOfList? OfText(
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
                return One(literal, provider, context) is { } endpoint
                    ? new(endpoint, address.Location, ImmutableArray<Location>.Empty, null)
                    : null;
            case { Source: AddressSource.ConfigurationKey, Key: { } key }:
                foreach (var value in context.Configuration.Lookup(key))
                {
                    if (One(value.Value, provider, context) is { } configured)
                    {
                        return new(configured, address.Location, ImmutableArray.Create(value.Location), key);
                    }
                }

                return null;
            default:
                return null;
        }
    }

    private static ParsedEndpoint? One(string text, ConnectionProvider provider, FactContext context) =>
        EndpointParser.Parse(text, provider).Endpoints is [var only] && IsOneMachine(only.Host, context) ? only : null;
}
