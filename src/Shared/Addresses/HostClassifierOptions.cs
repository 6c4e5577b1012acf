namespace Spof.Shared;

/// <summary>The category of a host name or IP address, as determined from its text.</summary>
internal enum HostClass
{
    /// <summary>The host is empty.</summary>
    None,

    /// <summary>Text that is meant to be replaced, such as <c>${DB_HOST}</c> or <c>changeme</c>.</summary>
    Placeholder,

    /// <summary>The machine that runs the program, such as <c>localhost</c> or <c>host.docker.internal</c>.</summary>
    Loopback,

    /// <summary>An address on which a server listens on all interfaces, such as <c>0.0.0.0</c>.</summary>
    BindAny,
    LinkLocal,

    /// <summary>A name or address that is reserved for examples, such as <c>example.com</c>.</summary>
    Documentation,
    Multicast,
    PrivateIp,
    PublicIp,

    /// <summary>A name without dots, such as <c>db</c>.</summary>
    SingleLabel,
    KubernetesService,
    Consul,

    /// <summary>A name with a conventional private suffix, such as <c>.local</c> or <c>.corp</c>.</summary>
    Internal,

    /// <summary>
    /// A dotted name without a public top-level domain, which only a private network can resolve. Examples are a container
    /// (<c>catalog.api</c>), a service in a namespace (<c>db.orders</c>) and a directory domain (<c>sql01.contoso.loc</c>).
    /// </summary>
    PrivateName,

    /// <summary>A public name in a domain of the organization that owns the analyzed code.</summary>
    Own,

    /// <summary>A third-party service, such as a payment or email provider.</summary>
    Saas,

    /// <summary>A managed cloud service, which provides failover behind a single name.</summary>
    CloudManaged,

    /// <summary>Any other name with a public top-level domain.</summary>
    PublicName,
}

/// <summary>The result of classifying a host.</summary>
/// <param name="Class">The class of the host.</param>
/// <param name="Category">
/// For <see cref="HostClass.Saas"/>, the kind of service, such as payments or email. Otherwise, null.
/// </param>
internal readonly record struct HostClassification(HostClass Class, string? Category);

/// <summary>
/// Holds the project-specific inputs of host classification: own domains, third-party hosts and managed suffixes.
/// </summary>
internal sealed class HostClassifierOptions
{
    public static HostClassifierOptions Empty { get; } = new([], [], []);

    public HostClassifierOptions(
        IReadOnlyList<string> ownDomains,
        IReadOnlyList<KeyValuePair<string, string>> thirdPartyHosts,
        IReadOnlyList<string> managedSuffixes
    )
    {
        OwnDomains = ownDomains;
        ThirdPartyHosts = thirdPartyHosts;
        ManagedSuffixes = managedSuffixes;
    }

    /// <summary>
    /// The host suffixes that belong to the owner of the code (<c>spof.internal_domains</c>). An entry without a dot, such as the
    /// first segment of the root namespace, matches any top-level domain: <c>contoso</c> matches <c>contoso.com</c> and
    /// <c>contoso.co.uk</c>.
    /// </summary>
    public IReadOnlyList<string> OwnDomains { get; }

    /// <summary>Additional third-party host suffixes, each with its category (<c>spof.third_party_hosts</c>).</summary>
    public IReadOnlyList<KeyValuePair<string, string>> ThirdPartyHosts { get; }

    /// <summary>Additional suffixes of hosts that provide failover behind a single name (<c>spof.managed_suffixes</c>).</summary>
    public IReadOnlyList<string> ManagedSuffixes { get; }
}
