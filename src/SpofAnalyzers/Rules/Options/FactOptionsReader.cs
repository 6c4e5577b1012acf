namespace SpofAnalyzers.Rules;

/// <summary>Reads the analysis options from <c>.editorconfig</c> files, global analyzer configs and catalog files.</summary>
internal static class FactOptionsReader
{
    /// <summary>Merges the analyzer options and the catalogs into the default options.</summary>
    /// <param name="reader">The reader for the analyzer options.</param>
    /// <param name="catalogues">
    /// The company and package catalogs. If a host has several categories, the analyzer option wins, then the first catalog.
    /// </param>
    /// <param name="defaults">The values for keys that are not set. Configured name lists extend the default lists.</param>
    public static FactOptions Read(OptionReader reader, IReadOnlyCollection<Catalogue> catalogues, FactOptions defaults) =>
        defaults with
        {
            Hosts = new HostContext(
                [.. defaults.Hosts.OwnDomains, .. reader.List(OptionKeys.InternalDomains) ?? []],
                [
                    .. defaults.Hosts.ThirdPartyHosts,
                    .. reader.Pairs(OptionKeys.ThirdPartyHosts),
                    .. catalogues.SelectMany(c => c.ThirdPartyHosts),
                ],
                [.. defaults.Hosts.ManagedSuffixes, .. reader.List(OptionKeys.ManagedSuffixes) ?? []]
            ),
            Models = defaults.Models.With(catalogues.SelectMany(c => c.Libraries)),
            ApplicationKind = reader.Choice<ApplicationKind>(OptionKeys.ApplicationKind) ?? defaults.ApplicationKind,
            ResilienceMethods =
            [
                .. defaults.ResilienceMethods,
                .. reader.List(OptionKeys.ResilienceMethods) ?? [],
                .. catalogues.SelectMany(c => c.ResilienceMethods),
            ],
            HealthMethods = [.. defaults.HealthMethods, .. reader.List(OptionKeys.HealthMethods) ?? []],
            AllowedHosts = [.. defaults.AllowedHosts, .. reader.List(OptionKeys.AllowedHosts) ?? []],
            ConnectionNamesIgnored =
            [
                .. defaults.ConnectionNamesIgnored,
                .. reader.List(OptionKeys.ConnectionNamesIgnored) ?? [],
            ],
            IgnoredEnvironments = reader.List(OptionKeys.IgnoredEnvironments) ?? defaults.IgnoredEnvironments,
            StateTypesIgnored =
            [
                .. defaults.StateTypesIgnored,
                .. reader.List(OptionKeys.StateTypesIgnored) ?? [],
                .. catalogues.SelectMany(c => c.IgnoredStateTypes),
            ],
            StateTypesCritical =
            [
                .. defaults.StateTypesCritical,
                .. reader.List(OptionKeys.StateTypesCritical) ?? [],
                .. catalogues.SelectMany(c => c.CriticalStateTypes),
            ],
            StateMinTier = reader.Choice<StateTier>(OptionKeys.StateMinTier) ?? defaults.StateMinTier,
        };
}
