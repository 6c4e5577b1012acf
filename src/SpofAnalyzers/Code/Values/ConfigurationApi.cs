namespace SpofAnalyzers.Code;

/// <summary>Recognizes the types of Microsoft.Extensions.Configuration and combines configuration keys.</summary>
internal static class ConfigurationApi
{
    /// <summary>The name of the method that returns an <c>OptionsBuilder</c>, and the prefix of its variants.</summary>
    public const string AddOptions = "AddOptions";

    /// <summary>The simple names of the interfaces that represent the whole configuration.</summary>
    public static string[] RootInterfaceNames { get; } = ["IConfiguration", "IConfigurationRoot", "IConfigurationManager"];

    public static bool IsConfiguration(ITypeSymbol? type) =>
        type is not null && (IsConfigurationInterface(type) || type.AllInterfaces.Any(IsConfigurationInterface));

    public static bool IsSection(ITypeSymbol? type) => type?.Name is "IConfigurationSection" or "ConfigurationSection";

    public static string CombineKeys(string section, string? key)
    {
        if (string.IsNullOrEmpty(key))
        {
            return section;
        }

        return section.Length == 0 ? key! : section + ":" + key;
    }

    /// <summary>Returns the name of the key that the binder reads for a property.</summary>
    public static string GetKeyName(IPropertySymbol property)
    {
        foreach (var attribute in property.GetAttributes())
        {
            if (
                attribute is
                { AttributeClass.Name: "ConfigurationKeyNameAttribute", ConstructorArguments: [{ Value: string name }] }
            )
            {
                return name;
            }
        }

        return property.Name;
    }

    private static bool IsConfigurationInterface(ITypeSymbol type) =>
        (type.Name == "IConfigurationSection" || RootInterfaceNames.Contains(type.Name))
        && type.ContainingNamespace is { Name: "Configuration", ContainingNamespace: { Name: "Extensions" } };
}
