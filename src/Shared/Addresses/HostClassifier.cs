using System.Net;

namespace Spof.Shared;

/// <summary>Classifies a host by its name or address, without DNS lookups. The first matching rule applies.</summary>
internal static class HostClassifier
{
    private static readonly char[] PlaceholderCharacters = ['{', '}', '<', '>', '$', '%'];

    private static readonly string[] PlaceholderWords = ["your-", "your_", "changeme", "placeholder", "xxx", "replace_me", "***"];

    private static readonly HashSet<string> LoopbackNames = new(StringComparer.Ordinal)
    {
        "localhost",
        ".",
        "(local)",
        "host.docker.internal",
        "gateway.docker.internal",
        "kubernetes.docker.internal",
        "host.containers.internal",
    };

    /// <summary>Public domains whose names all resolve to 127.0.0.1.</summary>
    private static readonly string[] LoopbackDomains = ["localhost", "localtest.me", "lvh.me"];

    private static readonly string[] DevelopmentWords =
    [
        "dev",
        "develop",
        "development",
        "test",
        "qa",
        "uat",
        "staging",
        "stg",
        "sandbox",
    ];

    private static readonly string[] DocumentationDomains = ["example.com", "example.org", "example.net", "example.edu"];

    private static readonly string[] DocumentationSuffixes = [".example", ".invalid", ".test"];

    private static readonly string[] KubernetesSuffixes = [".svc", ".svc.cluster.local", ".cluster.local"];

    private static readonly string[] InternalSuffixes =
    [
        ".local",
        ".internal",
        ".lan",
        ".intranet",
        ".corp",
        ".home",
        ".home.arpa",
        ".private",
    ];

    /// <summary>Classifies a host name or IP address.</summary>
    /// <param name="host">The host of a URI or connection string. Brackets, a trailing dot and case are ignored.</param>
    /// <param name="options">The configured domains and third-party hosts.</param>
    /// <param name="path">The URI path, if any. It identifies services that share their host with a website.</param>
    public static HostClassification Classify(string host, HostClassifierOptions options, string? path = null)
    {
        var name = Normalize(host);
        if (name.Length == 0)
        {
            return new(HostClass.None, null);
        }

        if (IsPlaceholder(name))
        {
            return new(HostClass.Placeholder, null);
        }

        if (ParseIpAddress(name) is { } address)
        {
            return new(IpAddressClassifier.Classify(address), null);
        }

        return ClassifyName(name, options, path);
    }

    /// <summary>
    /// Returns true if the first label has an instance number, as in <c>db01</c>, <c>sql-2</c> or <c>web3.corp</c>, so that the
    /// name identifies one machine. A version, as in <c>api-v2</c>, is not an instance number.
    /// </summary>
    public static bool HasInstanceNumber(string host)
    {
        var dot = host.IndexOf('.');
        var label = dot < 0 ? host : host.Substring(0, dot);
        if (string.Equals(label, "s3", StringComparison.OrdinalIgnoreCase))
        {
            return false;
        }

        for (var i = 1; i < label.Length; i++)
        {
            var isWordEnd = i + 1 == label.Length || label[i + 1] is '-' or '_';
            if (!isWordEnd || !IsDigit(label[i]))
            {
                continue;
            }

            var start = i;
            while (start > 0 && IsDigit(label[start - 1]))
            {
                start--;
            }

            var isVersion = start > 0 && label[start - 1] is 'v' or 'V' && (start == 1 || label[start - 2] is '-' or '_');
            if (start > 0 && !isVersion)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns true if a subdomain names an environment for developers or tests, as in <c>login-qa.contoso.com</c>. Azure DevOps
    /// has such a name in production.
    /// </summary>
    public static bool IsDevelopmentHost(string host)
    {
        var labels = Normalize(host).Split('.');
        return labels.Take(labels.Length - 2).SelectMany(label => label.Split('-')).Any(DevelopmentWords.Contains)
            && Normalize(host) != "dev.azure.com";
    }

    /// <summary>Returns the host in lowercase, without brackets or a trailing dot.</summary>
    public static string Normalize(string host)
    {
        var name = host.Trim();
        if (name.Length > 1 && name[0] == '[' && name[name.Length - 1] == ']')
        {
            name = name.Substring(1, name.Length - 2);
        }

        if (name.Length > 1 && name[name.Length - 1] == '.')
        {
            name = name.Substring(0, name.Length - 1);
        }

        return name.ToLowerInvariant();
    }

    private static HostClassification ClassifyName(string name, HostClassifierOptions options, string? path)
    {
        if (
            LoopbackNames.Contains(name)
            || LoopbackDomains.Any(domain => IsDomainOrSubdomain(name, domain))
            || name.StartsWith("(localdb)", StringComparison.Ordinal)
        )
        {
            return new(HostClass.Loopback, null);
        }

        if (DocumentationDomains.Any(d => IsDomainOrSubdomain(name, d)) || EndsWithAny(name, DocumentationSuffixes))
        {
            return new(HostClass.Documentation, null);
        }

        if (FindConfiguredClassification(name, options) is { } configured)
        {
            return configured;
        }

        if (name.IndexOf('.') < 0)
        {
            return new(HostClass.SingleLabel, null);
        }

        if (EndsWithAny(name, KubernetesSuffixes))
        {
            return new(HostClass.KubernetesService, null);
        }

        if (name.EndsWith(".consul", StringComparison.Ordinal))
        {
            return new(HostClass.Consul, null);
        }

        if (EndsWithAny(name, InternalSuffixes))
        {
            return new(HostClass.Internal, null);
        }

        if (!TopLevelDomains.HasPublicTopLevelDomain(name))
        {
            return new(HostClass.PrivateName, null);
        }

        if (IsInOwnDomain(name, options.OwnDomains))
        {
            return new(HostClass.Own, null);
        }

        if (KnownHosts.FindSaasCategory(name, path) is { } category)
        {
            return new(HostClass.Saas, category);
        }

        return new(KnownHosts.IsManagedCloudService(name) ? HostClass.CloudManaged : HostClass.PublicName, null);
    }

    /// <summary>
    /// Returns the classification that the options configure for the name, or null. It overrides the heuristics.
    /// </summary>
    private static HostClassification? FindConfiguredClassification(string name, HostClassifierOptions options)
    {
        foreach (var thirdParty in options.ThirdPartyHosts)
        {
            if (IsDomainOrSubdomain(name, thirdParty.Key.TrimStart('*', '.').ToLowerInvariant()))
            {
                return new(HostClass.Saas, thirdParty.Value);
            }
        }

        return options.ManagedSuffixes.Any(s => IsDomainOrSubdomain(name, s.TrimStart('*', '.').ToLowerInvariant()))
            ? new(HostClass.CloudManaged, null)
            : null;
    }

    private static bool IsPlaceholder(string name)
    {
        if (name.IndexOfAny(PlaceholderCharacters) >= 0)
        {
            // The zone of an IPv6 address also has a percent sign: fe80::1%eth0.
            var zone = name.IndexOf('%');
            var isIPv6WithZone =
                zone > 0
                && name.IndexOfAny(PlaceholderCharacters) == zone
                && name.IndexOf(':') >= 0
                && IsIpAddress(name.Substring(0, zone));
            return !isIPv6WithZone;
        }

        foreach (var word in PlaceholderWords)
        {
            if (name.IndexOf(word, StringComparison.Ordinal) >= 0)
            {
                return true;
            }
        }

        if (name == "secret")
        {
            return true;
        }

        // "your" and "todo" match only at the start of a label: yourstore.com and todo.contoso.com, but not armyourself or
        // mytodoapp.
        for (var start = 0; start >= 0 && start < name.Length; start = FindNextLabel(name, start))
        {
            if (
                string.CompareOrdinal(name, start, "your", 0, 4) == 0
                || (string.CompareOrdinal(name, start, "todo", 0, 4) == 0 && (start + 4 == name.Length || name[start + 4] == '.'))
            )
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the index of the label after the next dot, or -1 if there are no more labels.</summary>
    internal static int FindNextLabel(string name, int start)
    {
        var dot = name.IndexOf('.', start);
        return dot < 0 ? -1 : dot + 1;
    }

    private static bool IsInOwnDomain(string name, IReadOnlyList<string> domains)
    {
        string? registrableLabel = null;
        foreach (var domain in domains)
        {
            var ownDomain = domain.TrimStart('*', '.').ToLowerInvariant();
            if (ownDomain.Length == 0)
            {
                continue;
            }

            if (ownDomain.IndexOf('.') >= 0)
            {
                if (IsDomainOrSubdomain(name, ownDomain))
                {
                    return true;
                }

                continue;
            }

            registrableLabel ??= GetRegistrableLabel(name);
            if (registrableLabel == ownDomain)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>
    /// Returns the registrable domain, such as <c>contoso.co.uk</c> for <c>db.contoso.co.uk</c>. A name without dots is returned
    /// unchanged.
    /// </summary>
    internal static string GetRegistrableDomain(string name)
    {
        var labels = name.Split('.');
        var last = labels.Length - 1;
        var hasTwoLabelSuffix =
            last >= 2
            && labels[last].Length == 2
            && labels[last - 1] is "co" or "com" or "org" or "net" or "gov" or "ac" or "edu";
        var first = Math.Max(0, hasTwoLabelSuffix ? last - 2 : last - 1);
        return string.Join(".", labels, first, labels.Length - first);
    }

    private static string GetRegistrableLabel(string name) => GetRegistrableDomain(name).Split('.')[0];

    /// <summary>
    /// Parses an IP address. Returns null for a name, and for short forms such as "10.1" that only C libraries accept.
    /// </summary>
    internal static IPAddress? ParseIpAddress(string name)
    {
        if (name.IndexOf(':') >= 0)
        {
            return IPAddress.TryParse(name, out var v6) ? v6 : null;
        }

        if (!IsDigit(name[0]) || !IsDottedQuad(name))
        {
            return null;
        }

        return IPAddress.TryParse(name, out var v4) ? v4 : null;
    }

    private static bool IsIpAddress(string name) => name.Length > 0 && ParseIpAddress(name) is not null;

    private static bool IsDottedQuad(string name) => name.All(c => c == '.' || IsDigit(c)) && name.Count(c => c == '.') == 3;

    internal static bool IsDomainOrSubdomain(string name, string suffix) =>
        name.EndsWith(suffix, StringComparison.Ordinal)
        && (name.Length == suffix.Length || name[name.Length - suffix.Length - 1] == '.');

    private static bool EndsWithAny(string name, string[] endings) =>
        Array.Exists(endings, e => name.EndsWith(e, StringComparison.Ordinal));

    private static bool IsDigit(char c) => c is >= '0' and <= '9';
}
