using SpofAnalyzers.Clients;

namespace SpofAnalyzers.Rules;

/// <summary>Classifies the address of a client by how DNS and service discovery resolve it.</summary>
internal static class ClientAddresses
{
    /// <summary>Returns the client's base address and the address of each call. An address can be unknown; there is at least one.</summary>
    public static IEnumerable<AddressFact> GetAll(ClientFact client)
    {
        var addressesOfCalls = client.Calls.Select(call => call.GetEffectiveAddress(client));
        return client.HasBaseAddress || client.Calls.Count == 0 ? addressesOfCalls.Prepend(client.Address) : addressesOfCalls;
    }

    /// <summary>
    /// Returns true if the address has a constant host that service discovery does not replace, such as a public name or an IP
    /// address.
    /// </summary>
    public static bool IsFixedHost(AddressFact address, FactContext context) =>
        GetConstantHost(address) is { } host
        && HostClassifier.Classify(host, context.Options.Hosts).Class
            is HostClass.Saas
                or HostClass.PublicName
                or HostClass.CloudManaged
                or HostClass.PrivateIp
                or HostClass.PublicIp
                or HostClass.Loopback;

    /// <summary>Returns true if every address of the client is an IP address or loopback, so DNS is not used.</summary>
    public static bool UsesOnlyIpOrLoopbackAddresses(ClientFact client, FactContext context) =>
        GetAll(client)
            .All(a =>
                GetConstantHost(a) is { } host
                && HostClassifier.Classify(host, context.Options.Hosts).Class
                    is HostClass.PrivateIp
                        or HostClass.PublicIp
                        or HostClass.Loopback
            );

    /// <summary>Returns true if the address is a service name that service discovery or the platform resolves.</summary>
    public static bool IsLogicalServiceName(AddressFact address) => address.Source == AddressSource.ServiceDiscovery;

    /// <summary>Returns the host of a constant URI, or null if the address is not a constant URI.</summary>
    public static string? GetConstantHost(AddressFact address) =>
        address is { Source: AddressSource.Literal, Text: { } text }
        && EndpointParser.Parse(text) is { Form: AddressForm.Uri, Endpoints: [var endpoint] }
            ? endpoint.Host
            : null;
}
