namespace Spof.Shared;

/// <summary>
/// Parses the top level of a catalog, a JSON file that describes libraries and infrastructure to the analyzers. The analyzers of
/// source code and of deployment manifests each read their own sections of it.
/// </summary>
internal static class CatalogFormat
{
    /// <summary>The file name. A package can add a prefix to it, as in <c>Contoso.spof.catalog.json</c>.</summary>
    public const string FileName = "spof.catalog.json";

    /// <summary>The section with models of Kubernetes operators.</summary>
    public const string OperatorsSection = "operators";

    /// <summary>The section with models of remote Terraform modules.</summary>
    public const string TerraformModulesSection = "terraformModules";

    private static readonly string[] AllowedSections =
    [
        "$schema",
        "thirdPartyHosts",
        "resilienceMethods",
        "stateTypes",
        "libraries",
        OperatorsSection,
        TerraformModulesSection,
    ];

    /// <summary>
    /// Parses a catalog and reports syntax errors and unknown sections. Returns null if the text is not a JSON object.
    /// </summary>
    public static JsonValue? Parse(string text, List<JsonError> errors)
    {
        var (root, error) = JsonReader.Parse(text);
        if (root is not { Kind: JsonKind.Object })
        {
            errors.Add(error ?? new JsonError("the document must be an object", root!.Position));
            return null;
        }

        foreach (var member in root.Members.Where(member => !AllowedSections.Contains(member.Name)))
        {
            errors.Add(new JsonError($"'{member.Name}' is not a known property", member.Position));
        }

        return root;
    }

    /// <summary>Reads the models in a section. A model with an error is left out, and the others are kept.</summary>
    /// <param name="root">The catalog.</param>
    /// <param name="section">The name of an array property. An absent section has no models.</param>
    /// <param name="errors">Receives each error with its position.</param>
    /// <param name="read">Converts one model.</param>
    public static List<T> ReadModels<T>(JsonValue root, string section, List<JsonError> errors, Func<JsonFields, T> read)
        where T : class
    {
        var models = new List<T>();
        foreach (var member in root.Members.Where(member => member.Name == section))
        {
            if (member.Value.Kind != JsonKind.Array)
            {
                errors.Add(new JsonError($"'{section}' must be an array", member.Value.Position));
            }

            foreach (var item in member.Value.Items)
            {
                if (JsonFields.Read(item, $"an item of '{section}'", errors, read) is { } model)
                {
                    models.Add(model);
                }
            }
        }

        return models;
    }

    /// <summary>Formats an error as the message of a gap, which tells the user that an input could not be read.</summary>
    /// <param name="error">The error.</param>
    /// <param name="package">The ID of the package that contains the catalog, or null.</param>
    public static string DescribeError(JsonError error, string? package) =>
        package is null
            ? $"Not a valid catalog: {error.Reason}."
            : $"Not a valid catalog of package '{package}': {error.Reason}.";
}
