using Spof.Shared;

namespace Spof.Linking;

/// <summary>Represents the user's DNS domains: those that the repository serves, and <c>spof.internal_domains</c>.</summary>
internal sealed class OwnDomains
{
    private readonly HashSet<string> _servedDomains;
    private readonly HostClassifierOptions _configuredDomains;

    private OwnDomains(IEnumerable<string> served, IReadOnlyList<string> configured)
    {
        _servedDomains = new(served, StringComparer.Ordinal);
        _configuredDomains = new(configured, [], []);
    }

    /// <summary>An instance that contains no domains.</summary>
    public static OwnDomains None { get; } = new([], []);

    /// <summary>
    /// Collects the domains of all environments. Ignores samples and tests, which use made-up or third-party hosts.
    /// </summary>
    public static OwnDomains Collect(CodeModel code, ManifestModel manifests)
    {
        var routeHosts =
            from route in manifests.Targets.SelectMany(target => target.Routes)
            where route.Host is not null
            select (Host: route.Host!, route.At.At);
        var customDomains = manifests
            .Targets.SelectMany(target => target.CustomDomains)
            .Select(domain => (domain.Host, domain.At));
        var served = customDomains
            .Concat(routeHosts)
            .Where(declared => NonProductFolders.GetPurpose(declared.At.Path) is FolderPurpose.Product or FolderPurpose.Tool)
            .Select(declared => HostClassifier.Normalize(declared.Host).TrimStart('*', '.'))
            .Distinct(StringComparer.Ordinal)
            .Where(IsPublicName)
            .Select(host => RegistrableDomains.FindForHost(host) ?? host);
        return new(served, code.InternalDomains);
    }

    /// <summary>Returns true if the user owns a host. A well-known third-party host counts only if configured as internal.</summary>
    public bool Contains(string host)
    {
        var name = HostClassifier.Normalize(host);
        return HostClassifier.Classify(name, _configuredDomains).Class switch
        {
            HostClass.Own => true,
            HostClass.PublicName => _servedDomains.Contains(RegistrableDomains.FindForHost(name) ?? name),
            _ => false,
        };
    }

    private static bool IsPublicName(string host) =>
        HostClassifier.Classify(host, HostClassifierOptions.Empty).Class == HostClass.PublicName;
}
