namespace SpofAnalyzers.Rules;

/// <summary>Distinguishes hosts that the application's owner operates from hosts of unlisted third parties.</summary>
internal static class HostOwner
{
    /// <summary>
    /// The domains of hosting platforms. An application on one of them usually belongs to the same owner as the code that calls
    /// it.
    /// </summary>
    private static readonly string[] HostingPlatformDomains =
    [
        "azurewebsites.net",
        "azurecontainerapps.io",
        "azurestaticapps.net",
        "azure-api.net",
        "cloudapp.azure.com",
        "cloudapp.net",
        "elasticbeanstalk.com",
        "awsapprunner.com",
        "run.app",
        "appspot.com",
        "cloudfunctions.net",
        "herokuapp.com",
        "onrender.com",
        "fly.dev",
        "railway.app",
    ];

    /// <summary>
    /// Returns true if the host is on a hosting platform, or shares its domain with an allowed CORS origin or a connection
    /// string.
    /// </summary>
    /// <param name="host">A public host name in lowercase.</param>
    /// <param name="context">The compilation and its configuration.</param>
    /// <param name="cancellationToken">Cancels the search.</param>
    public static bool IsOwnHost(string host, FactContext context, CancellationToken cancellationToken)
    {
        var domain = HostClassifier.GetRegistrableDomain(host);
        return Array.Exists(HostingPlatformDomains, p => HostClassifier.IsDomainOrSubdomain(host, p))
            || HasCorsOriginInCode(domain, context, cancellationToken)
            || HasConnectionStringInDomain(domain, context)
            || HasOriginInConfiguration(domain, context);
    }

    private static bool HasCorsOriginInCode(string domain, FactContext context, CancellationToken cancellationToken) =>
        CallSearch
            .FindCallsByName("WithOrigins", context, cancellationToken)
            .SelectMany(c => c.Descendants())
            .Any(o => o.ConstantValue is { HasValue: true, Value: string origin } && IsOriginInDomain(origin, domain));

    private static bool HasConnectionStringInDomain(string domain, FactContext context)
    {
        return context.Configuration.HasKey(key =>
            key.StartsWith("ConnectionStrings:", StringComparison.OrdinalIgnoreCase) && MentionsDomain(key)
        );

        bool MentionsDomain(string key) =>
            context.Configuration.GetValues(key).Any(v => v.Value.IndexOf("." + domain, StringComparison.OrdinalIgnoreCase) > 0);
    }

    private static bool HasOriginInConfiguration(string domain, FactContext context)
    {
        return context.Configuration.HasKey(key =>
            key.IndexOf("Origin", StringComparison.OrdinalIgnoreCase) >= 0 && ListsOriginInDomain(key)
        );

        bool ListsOriginInDomain(string key)
        {
            var origins = context.Configuration.GetValues(key).SelectMany(v => v.Value.Split(',', ';'));
            return origins.Any(origin => IsOriginInDomain(origin.Trim(), domain));
        }
    }

    private static bool IsOriginInDomain(string origin, string domain) =>
        UriEndpointParser.Parse(origin) is { Endpoints: [var endpoint] }
        && HostClassifier.IsDomainOrSubdomain(endpoint.Host, domain);

    /// <summary>
    /// Returns true if <see cref="IsOwnHost"/> does, or if the settings name at least three hosts in the same domain. The latter
    /// is too weak as evidence for a warning, but enough not to treat the host as a third party.
    /// </summary>
    public static bool IsLikelyOwnHost(string host, FactContext context, CancellationToken cancellationToken)
    {
        const int MinHostsInDomain = 3;
        if (IsOwnHost(host, context, cancellationToken))
        {
            return true;
        }

        var allValues = context.Configuration.GetKeys().SelectMany(context.Configuration.GetValues);
        var configuredHosts = allValues
            .SelectMany(setting => UriEndpointParser.Parse(setting.Value)?.Endpoints ?? [])
            .Select(endpoint => endpoint.Host)
            .Distinct();
        var hostsInDomain = configuredHosts.Count(other =>
            HostClassifier.IsDomainOrSubdomain(other, HostClassifier.GetRegistrableDomain(host))
        );
        return hostsInDomain >= MinHostsInDomain;
    }
}
