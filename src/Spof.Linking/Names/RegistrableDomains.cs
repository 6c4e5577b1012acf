using Spof.Shared;

namespace Spof.Linking;

/// <summary>Finds the part of a host name that has a single owner.</summary>
internal static class RegistrableDomains
{
    /// <summary>The labels that form a public suffix under a country code, as in <c>co.uk</c> and <c>gov.bc.ca</c>.</summary>
    private static readonly HashSet<string> PublicLabels = ParseWordSet(
        """
        ac asn biz co com edu firm gen gob gouv gov govt gub gv info int kommune ltd mil muni net nhs nic nom org plc police priv
        sch school service web
        """
    );

    /// <summary>Public suffixes that <see cref="PublicLabels"/> does not cover.</summary>
    private static readonly HashSet<string> PublicSuffixes = ParseWordSet(
        """
        api.gov.uk campaign.gov.uk gov.scot gov.wales europa.eu admin.ch bund.de eu.org uk.com us.com eu.com de.com
        act.gov.au nsw.gov.au nt.gov.au qld.gov.au sa.gov.au tas.gov.au vic.gov.au wa.gov.au
        """
    );

    /// <summary>Domains under which a provider gives host names to many customers.</summary>
    private static readonly HashSet<string> ProviderDomains = ParseWordSet(
        """
        azure.com azure.net azure.us azure.cn windows.net azurewebsites.net azurewebsites.us azure-api.net azurecontainer.io
        azurecontainerapps.io azureedge.net azurefd.net azurestaticapps.net azuremicroservices.io appserviceenvironment.net aksapp.io
        azmk8s.io aroapp.io cloudapp.net trafficmanager.net signalr.net chinacloudapi.cn chinacloudsites.cn usgovcloudapi.net
        onmicrosoft.com devtunnels.ms
        amazonaws.com amazonaws.com.cn on.aws amplifyapp.com awsapprunner.com awsglobalaccelerator.com cloudfront.net
        elasticbeanstalk.com amazonlightsail.com
        appspot.com cloudfunctions.net cloud.goog firebaseapp.com googleapis.com googleusercontent.com run.app web.app
        appdomain.cloud oraclecloud.com customer-oci.com aliyuncs.com openshiftapps.com ondigitalocean.app linodeusercontent.com
        ovh.net scw.cloud your-server.de hana.ondemand.com cloudapps.digital app.cloud.gov
        herokuapp.com fly.dev onrender.com railway.app vercel.app netlify.app pages.dev workers.dev github.io github.dev gitlab.io
        ngrok.io ngrok.app ngrok.dev ngrok-free.app ngrok-free.dev trycloudflare.com cfargotunnel.com ts.net
        nip.io sslip.io xip.io traefik.me localtest.me lvh.me duckdns.org dyndns.org ddns.net no-ip.org hopto.org synology.me
        """
    );

    /// <summary>Finds the domain that the owner of a host controls: <c>contoso.co.uk</c> for <c>shop.contoso.co.uk</c>.</summary>
    /// <param name="host">A public host name in lower case, without a wildcard.</param>
    /// <returns>
    /// Null if the host is a public suffix or belongs to a provider's shared domain, such as <c>azurewebsites.net</c>.
    /// </returns>
    public static string? FindForHost(string host)
    {
        if (ProviderDomains.Any(provider => HostClassifier.IsDomainOrSubdomain(host, provider)))
        {
            return null;
        }

        var labels = host.Split('.');
        for (var first = labels.Length - 2; first >= 0; first--)
        {
            if (!IsPublicSuffix(labels[first..]))
            {
                return string.Join('.', labels[first..]);
            }
        }

        return null;
    }

    private static bool IsPublicSuffix(string[] labels)
    {
        if (PublicSuffixes.Contains(string.Join('.', labels)))
        {
            return true;
        }

        // Two letters directly under a country name a region or a category: bc.ca, ny.us, ne.jp.
        var isCountry = labels[^1].Length == 2;
        return isCountry && (PublicLabels.Contains(labels[0]) || labels is [{ Length: 2 }, _]);
    }

    private static HashSet<string> ParseWordSet(string words) =>
        new(words.Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries), StringComparer.Ordinal);
}
