namespace Spof.Shared;

/// <summary>Recognizes hosts of well-known third parties, and of cloud services that provide failover behind one name.</summary>
internal static class KnownHosts
{
    public const string TelemetryCategory = "telemetry";

    public const string PaymentsCategory = "payments";

    private static readonly Dictionary<string, string> SaasCategoriesBySuffix = CreateCategoryLookup(
        (
            PaymentsCategory,
            """
            api.stripe.com api-m.paypal.com api-m.sandbox.paypal.com api.paypal.com api.braintreegateway.com connect.squareup.com
            api.mollie.com api.razorpay.com api.klarna.com api.gocardless.com api.checkout.com www.paypal.com
            """
        ),
        (
            "identity",
            """
            login.microsoftonline.com b2clogin.com auth0.com okta.com accounts.google.com oauth2.googleapis.com
            appleid.apple.com
            """
        ),
        (
            "compliance",
            "ec.europa.eu rest.avatax.com api.haveibeenpwned.com haveibeenpwned.com challenges.cloudflare.com hcaptcha.com"
        ),
        (
            "email",
            """
            api.sendgrid.com api.mailgun.net api.postmarkapp.com api.mailjet.com mandrillapp.com smtp.gmail.com smtp.office365.com
            """
        ),
        ("messaging", "twilio.com api.nexmo.com messagebird.com platform.clickatell.com fcm.googleapis.com push.apple.com"),
        (
            "ai",
            """
            api.openai.com api.anthropic.com openai.azure.com cognitiveservices.azure.com generativelanguage.googleapis.com
            api.mistral.ai api.cohere.com
            """
        ),
        (
            "maps",
            """
            maps.googleapis.com atlas.microsoft.com api.mapbox.com nominatim.openstreetmap.org api.ipify.org ipinfo.io
            """
        ),
        ("directory", "graph.microsoft.com"),
        ("source", "github.com raw.githubusercontent.com gitlab.com"),
        ("chat", "slack.com hooks.slack.com discord.com webhook.office.com api.telegram.org"),
        (
            "finance",
            "www.ecb.europa.eu api.nbp.pl openexchangerates.org exchangerate.host exchangerate-api.com exchangeratesapi.io data.fixer.io api.frankfurter.app"
        ),
        ("cdn", "api.fastly.com api.cloudflare.com api.prerender.io gravatar.com ytimg.com"),
        ("search", "algolia.net algolianet.com api.contentful.com"),
        (
            TelemetryCategory,
            """
            ingest.sentry.io applicationinsights.azure.com dc.services.visualstudio.com api.honeycomb.io datadoghq.com newrelic.com
            api.segment.io
            """
        )
    );

    /// <summary>Host patterns with one variable part, given as the text before it and the text after it.</summary>
    private static readonly (string Before, string After, string Category)[] SaasPatterns =
    [
        ("checkout-", ".adyen.com", PaymentsCategory),
        ("pay-api.amazon.", "", PaymentsCategory),
        ("cognito-idp.", ".amazonaws.com", "identity"),
        ("email.", ".amazonaws.com", "email"),
        ("otlp.", "", TelemetryCategory),
    ];

    private static readonly HashSet<string> ManagedServiceSuffixes = new(
        """
        database.windows.net database.usgovcloudapi.net database.chinacloudapi.cn database.cloudapi.de database.fabric.microsoft.com
        postgres.database.azure.com mysql.database.azure.com mariadb.database.azure.com
        redis.cache.windows.net redis.cache.chinacloudapi.cn redis.cache.usgovcloudapi.net redis.cache.sovcloud-api.de
        redis.azure.net redis.chinacloudapi.cn redis.usgovcloudapi.net redisenterprise.cache.azure.net
        redislabs.com cloud.redis.io
        documents.azure.com cosmos.azure.com mongodb.net docdb.amazonaws.com docdb-elastic.amazonaws.com
        servicebus.windows.net servicebus.chinacloudapi.cn servicebus.usgovcloudapi.net
        blob.core.windows.net queue.core.windows.net table.core.windows.net file.core.windows.net vault.azure.net
        amazonaws.com amazonaws.com.cn
        """.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries),
        StringComparer.Ordinal
    );

    private static readonly HashSet<string> IdentifierUriHosts = new(
        """
        www.w3.org schemas.xmlsoap.org schemas.microsoft.com schemas.openxmlformats.org docs.oasis-open.org purl.org www.sitemaps.org
        www.itunes.com www.idpf.org tools.ietf.org datatracker.ietf.org opensource.org creativecommons.org json-schema.org
        """.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries),
        StringComparer.Ordinal
    );

    /// <summary>Returns true for a host whose URIs only identify a schema, claim or license and are never called.</summary>
    /// <param name="name">The host, in lowercase.</param>
    public static bool IsIdentifierUriHost(string name) =>
        IdentifierUriHosts.Contains(name) || name.StartsWith("xmlns.", StringComparison.Ordinal);

    /// <summary>Returns the category of a well-known third-party service, or null if the host is not one.</summary>
    /// <param name="name">The host, in lowercase.</param>
    /// <param name="path">The URI path, or null if it is unknown.</param>
    public static string? FindSaasCategory(string name, string? path)
    {
        if (name == "www.google.com")
        {
            return path?.StartsWith("/recaptcha/", StringComparison.OrdinalIgnoreCase) == true ? "compliance" : null;
        }

        for (var start = 0; start >= 0; start = HostClassifier.FindNextLabel(name, start))
        {
            if (SaasCategoriesBySuffix.TryGetValue(start == 0 ? name : name.Substring(start), out var category))
            {
                return category;
            }
        }

        foreach (var (before, after, category) in SaasPatterns)
        {
            if (
                name.Length > before.Length + after.Length
                && name.StartsWith(before, StringComparison.Ordinal)
                && name.EndsWith(after, StringComparison.Ordinal)
            )
            {
                return category;
            }
        }

        return null;
    }

    /// <summary>Returns true for the endpoint of a managed cloud service, which is backed by more than one machine.</summary>
    /// <param name="name">The host, in lowercase.</param>
    public static bool IsManagedCloudService(string name)
    {
        for (var start = HostClassifier.FindNextLabel(name, 0); start >= 0; start = HostClassifier.FindNextLabel(name, start))
        {
            if (ManagedServiceSuffixes.Contains(name.Substring(start)))
            {
                return !IsEc2InstanceName(name);
            }
        }

        return false;
    }

    /// <summary>
    /// Returns true for the public name of an EC2 instance, such as <c>ec2-3-4-5-6.compute-1.amazonaws.com</c>.
    /// </summary>
    private static bool IsEc2InstanceName(string name) =>
        name.StartsWith("ec2-", StringComparison.Ordinal) && name.IndexOf(".compute", StringComparison.Ordinal) > 0;

    private static Dictionary<string, string> CreateCategoryLookup(params (string Category, string Suffixes)[] rows)
    {
        var table = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var (category, suffixes) in rows)
        {
            foreach (var suffix in suffixes.Split([' ', '\n', '\r'], StringSplitOptions.RemoveEmptyEntries))
            {
                table.Add(suffix, category);
            }
        }

        return table;
    }
}
