using Spof.Shared;
using SpofAnalyzers.Code;

namespace Spof.Code.Mapping;

/// <summary>Converts an address fact to the code model. It keeps the parsed endpoints and discards the original text.</summary>
internal static class AddressMapper
{
    public static CodeAddress ToCodeAddress(AddressFact fact, ConnectionProvider provider = ConnectionProvider.Unknown)
    {
        var endpoints = ParseEndpoints(fact.Text, provider);
        var defaultUnknownReason = fact.Key is null && endpoints.IsEmpty ? "the code contains no host name" : null;
        return new CodeAddress
        {
            Origin = fact.Source switch
            {
                AddressSource.Literal => AddressOrigin.Literal,
                AddressSource.ConfigurationKey => AddressOrigin.ConfigurationKey,
                AddressSource.EnvironmentVariable => AddressOrigin.EnvironmentVariable,
                AddressSource.ServiceDiscovery => AddressOrigin.ServiceDiscovery,
                _ => AddressOrigin.Unknown,
            },
            Key = fact.Key,
            Endpoints = endpoints,
            Otherwise = fact.FallbackAddress is { } other ? ToCodeAddress(other, provider) : null,
            UnknownReason = fact.UnknownReason ?? defaultUnknownReason,
            Evidence = EvidenceMapper.ToEvidence([fact.Location, .. fact.FlowLocations]),
        };
    }

    public static ImmutableArray<EndpointAddress> ParseEndpoints(string? text, ConnectionProvider provider)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return [];
        }

        var parsed = EndpointParser.Parse(text, provider);
        return [.. parsed.Endpoints.Select(e => new EndpointAddress(e.Host, e.Port, e.Scheme, e.Path, e.Database)).Distinct()];
    }
}
