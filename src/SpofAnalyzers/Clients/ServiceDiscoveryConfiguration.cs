namespace SpofAnalyzers.Clients;

/// <summary>
/// Recognizes the configuration keys of Microsoft.Extensions.ServiceDiscovery: <c>Services:{name}:{scheme or
/// endpoint}[:{index}]</c>.
/// </summary>
internal static class ServiceDiscoveryConfiguration
{
    public static readonly string[] AssemblyNames =
    [
        "Microsoft.Extensions.ServiceDiscovery",
        "Microsoft.Extensions.ServiceDiscovery.Abstractions",
    ];

    /// <summary>
    /// Returns the key of the list that contains an endpoint (<c>Services:catalog:https</c>); null for other keys.
    /// </summary>
    public static string? GetEndpointListKey(string key)
    {
        var parts = key.Split(':');
        if (!parts[0].Equals("services", StringComparison.OrdinalIgnoreCase))
        {
            return null;
        }

        var isListItem = parts is [_, _, _, { Length: > 0 } index] && index.All(char.IsDigit);
        return parts.Length == 3 || isListItem ? string.Join(":", parts, 0, 3) : null;
    }

    /// <summary>
    /// Returns true if service discovery is enabled for all clients, directly or through <c>AddServiceDefaults</c>.
    /// </summary>
    public static bool IsEnabledForAllClients(FactContext context, CancellationToken cancellationToken) =>
        CompilationIdentifiers.Get(context).Contains("AddServiceDiscovery", cancellationToken)
        || CompilationIdentifiers.Get(context).Contains("AddServiceDefaults", cancellationToken);
}
