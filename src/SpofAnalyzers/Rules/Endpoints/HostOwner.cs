namespace SpofAnalyzers.Rules;

/// <summary>Distinguishes hosts that the application's owner operates from hosts of unlisted third parties.</summary>
internal static class HostOwner
{
    /// <summary>The domains of hosting platforms. Code that names an application on one of them usually belongs to its operator.</summary>
    private static readonly string[] Platforms =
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
    /// Returns true if the host is on a hosting platform, or shares its domain with an allowed CORS origin or a connection string.
    /// </summary>
    /// <param name="host">A public host name in lowercase.</param>
    /// <param name="context">The compilation and its configuration.</param>
    public static bool IsShown(string host, FactContext context)
    {
        var domain = HostClassifier.RegistrableDomain(host);
        return Array.Exists(Platforms, p => HostClassifier.IsOrEndsWith(host, p))
            || CallSearch
                .CallsByName("WithOrigins", context, CancellationToken.None)
                .SelectMany(c => c.Descendants())
                .Any(o => o.ConstantValue is { HasValue: true, Value: string origin } && IsBelow(origin, domain))
            || context.Configuration.HasKey(k =>
                k.StartsWith("ConnectionStrings:", StringComparison.OrdinalIgnoreCase)
                && context.Configuration.Lookup(k).Any(v => v.Value.IndexOf("." + domain, StringComparison.OrdinalIgnoreCase) > 0)
            )
            || context.Configuration.HasKey(k =>
                k.IndexOf("Origin", StringComparison.OrdinalIgnoreCase) >= 0
                && context.Configuration.Lookup(k).Any(v => v.Value.Split(',', ';').Any(origin => IsBelow(origin.Trim(), domain)))
            );
    }

    private static bool IsBelow(string origin, string domain) =>
        UriText.Parse(origin) is { Endpoints: [var endpoint] } && HostClassifier.IsOrEndsWith(endpoint.Host, domain);

    /// <summary>
    /// Returns true if <see cref="IsShown"/> does, or if the settings name at least three hosts in the same domain. That is too weak for a
    /// warning, but enough not to treat the host as a third party.
    /// </summary>
    public static bool IsLikely(string host, FactContext context) =>
        IsShown(host, context)
        || context
            .Configuration.KeysBelow("")
            .SelectMany(context.Configuration.Lookup)
            .SelectMany(v => UriText.Parse(v.Value)?.Endpoints ?? [])
            .Select(e => e.Host)
            .Distinct()
            .Count(h => HostClassifier.IsOrEndsWith(h, HostClassifier.RegistrableDomain(host))) >= 3;
}
