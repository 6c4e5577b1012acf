namespace SpofAnalyzers.Code;

/// <summary>Recognises the configuration types and joins keys.</summary>
internal static class ConfigurationReads
{
    /// <summary>Simple names of the interfaces that stand for all of the configuration.</summary>
    public static string[] Roots { get; } = ["IConfiguration", "IConfigurationRoot", "IConfigurationManager"];

    public static bool IsConfiguration(ITypeSymbol? type) =>
        type is not null && (IsInterface(type) || type.AllInterfaces.Any(IsInterface));

    public static bool IsSection(ITypeSymbol? type) => type?.Name is "IConfigurationSection" or "ConfigurationSection";

    public static string Join(string section, string? key) =>
        string.IsNullOrEmpty(key) ? section
        : section.Length == 0 ? key!
        : section + ":" + key;

    private static bool IsInterface(ITypeSymbol type) =>
        (type.Name == "IConfigurationSection" || Roots.Contains(type.Name))
        && type.ContainingNamespace is { Name: "Configuration", ContainingNamespace: { Name: "Extensions" } };
}
