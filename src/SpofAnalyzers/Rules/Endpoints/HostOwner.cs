namespace SpofAnalyzers.Rules;

/// <summary>Tells a host of the code's owner from that of a third party that no table knows.</summary>
internal static class HostOwner
{
    /// <summary>Platforms that give each application a name: who writes one into the code mostly runs it.</summary>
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
    /// True for an application on a platform, when the program allows requests from a page below the same domain as the host, and when its databases
    /// lie there.
    /// </summary>
    /// <param name="host">A public name in lower case.</param>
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

    /// <summary>True also where the settings name three hosts below its domain: too little for a warning, enough not to call it a third party.</summary>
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
