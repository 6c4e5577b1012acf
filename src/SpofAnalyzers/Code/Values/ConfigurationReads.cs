namespace SpofAnalyzers.Code;

/// <summary>Recognizes the types of Microsoft.Extensions.Configuration and combines configuration keys.</summary>
internal static class ConfigurationReads
{
    /// <summary>The simple names of the interfaces that represent the whole configuration.</summary>
    public static string[] Roots { get; } = ["IConfiguration", "IConfigurationRoot", "IConfigurationManager"];

    public static bool IsConfiguration(ITypeSymbol? type) =>
        type is not null && (IsInterface(type) || type.AllInterfaces.Any(IsInterface));

    public static bool IsSection(ITypeSymbol? type) => type?.Name is "IConfigurationSection" or "ConfigurationSection";

    public static string Join(string section, string? key)
    {
        if (string.IsNullOrEmpty(key))
        {
            return section;
        }

        return section.Length == 0 ? key! : section + ":" + key;
    }

    private static bool IsInterface(ITypeSymbol type) =>
        (type.Name == "IConfigurationSection" || Roots.Contains(type.Name))
        && type.ContainingNamespace is { Name: "Configuration", ContainingNamespace: { Name: "Extensions" } };
}
