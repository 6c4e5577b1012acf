namespace SpofAnalyzers.Rules;

/// <summary>Reads the analysis options from <c>.editorconfig</c> files, global analyzer configs and catalog files.</summary>
internal static class FactOptionsReader
{
    /// <summary>Merges the analyzer options and the catalogs into the default options.</summary>
    /// <param name="reader">The reader for the analyzer options.</param>
    /// <param name="catalogs">
    /// The company and package catalogs. If a host has several categories, the analyzer option wins, then the first catalog.
    /// </param>
    /// <param name="defaults">The values for keys that are not set. Configured name lists extend the default lists.</param>
    public static FactOptions Read(OptionReader reader, IReadOnlyCollection<ParsedCatalog> catalogs, FactOptions defaults) =>
        defaults with
        {
            Hosts = new HostClassifierOptions(
                [.. defaults.Hosts.OwnDomains, .. reader.GetList(OptionKeys.InternalDomains) ?? []],
                [
                    .. defaults.Hosts.ThirdPartyHosts,
                    .. reader.GetHostCategories(OptionKeys.ThirdPartyHosts),
                    .. catalogs.SelectMany(c => c.ThirdPartyHosts),
                ],
                [.. defaults.Hosts.ManagedSuffixes, .. reader.GetList(OptionKeys.ManagedSuffixes) ?? []]
            ),
            Models = defaults.Models.WithAdditionalLibraries(catalogs.SelectMany(c => c.Libraries)),
            ApplicationKind = reader.GetEnum<ApplicationKind>(OptionKeys.ApplicationKind) ?? defaults.ApplicationKind,
            ResilienceMethods =
            [
                .. defaults.ResilienceMethods,
                .. reader.GetList(OptionKeys.ResilienceMethods) ?? [],
                .. catalogs.SelectMany(c => c.ResilienceMethods),
            ],
            HealthMethods = [.. defaults.HealthMethods, .. reader.GetList(OptionKeys.HealthMethods) ?? []],
            AllowedHosts = [.. defaults.AllowedHosts, .. reader.GetList(OptionKeys.AllowedHosts) ?? []],
            IgnoredConnectionNames =
            [
                .. defaults.IgnoredConnectionNames,
                .. reader.GetList(OptionKeys.ConnectionNamesIgnored) ?? [],
            ],
            IgnoredEnvironments = reader.GetList(OptionKeys.IgnoredEnvironments) ?? defaults.IgnoredEnvironments,
            IgnoredStateTypes =
            [
                .. defaults.IgnoredStateTypes,
                .. reader.GetList(OptionKeys.StateTypesIgnored) ?? [],
                .. catalogs.SelectMany(c => c.IgnoredStateTypes),
            ],
            CriticalStateTypes =
            [
                .. defaults.CriticalStateTypes,
                .. reader.GetList(OptionKeys.StateTypesCritical) ?? [],
                .. catalogs.SelectMany(c => c.CriticalStateTypes),
            ],
            AssumesSeveralInstances =
                defaults.AssumesSeveralInstances
                || "recommended".Equals(reader.GetBuildProperty("SpofAnalysisMode"), StringComparison.OrdinalIgnoreCase),
        };
}
