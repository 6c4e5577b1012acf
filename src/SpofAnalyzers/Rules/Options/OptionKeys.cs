namespace SpofAnalyzers.Rules;

/// <summary>
/// Defines the option keys for <c>.editorconfig</c> files and global analyzer configs. The rule pages document the defaults.
/// </summary>
internal static class OptionKeys
{
    /// <summary>The option that lists the host suffixes that belong to the owner of the code.</summary>
    public const string InternalDomains = "spof.internal_domains";

    /// <summary>The option that lists additional third-party host suffixes, each optionally as <c>host=category</c>.</summary>
    public const string ThirdPartyHosts = "spof.third_party_hosts";

    /// <summary>The option that lists the hosts that are never reported.</summary>
    public const string AllowedHosts = "spof.allowed_hosts";

    /// <summary>The option that lists the methods that add resilience to a client.</summary>
    public const string ResilienceMethods = "spof.resilience_methods";

    /// <summary>The option that lists the methods that map health endpoints in production.</summary>
    public const string HealthMethods = "spof.health_methods";

    /// <summary>The option that lists the environments whose <c>appsettings.{Environment}.json</c> is ignored.</summary>
    public const string IgnoredEnvironments = "spof.ignored_environments";

    /// <summary>The option that lists the connection string names that are never analyzed.</summary>
    public const string ConnectionNamesIgnored = "spof.connection_names_ignored";

    /// <summary>The option that lists additional host suffixes of services that fail over behind one DNS name.</summary>
    public const string ManagedSuffixes = "spof.managed_suffixes";

    /// <summary>The option that sets the project kind: <c>server</c>, <c>client</c>, <c>library</c> or <c>tool</c>.</summary>
    public const string ApplicationKind = "spof.application_kind";

    /// <summary>The option that lists the type names that SPOF4001 never reports.</summary>
    public const string StateTypesIgnored = "SPOF4001.types_ignored";

    /// <summary>The option that lists the type names that SPOF4001 always reports.</summary>
    public const string StateTypesCritical = "SPOF4001.types_critical";
}
