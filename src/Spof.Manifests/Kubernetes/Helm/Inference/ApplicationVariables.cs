using System.Text.RegularExpressions;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Helm.Inference;

/// <summary>Reads the environment variables from the values of a generic application chart.</summary>
internal static partial class ApplicationVariables
{
    /// <summary>Separates the sections of a key in Azure Key Vault, which allows no colon or underscore in a name.</summary>
    private const string VaultKeySeparator = "--";

    private static readonly string[] VariableKeys =
    [
        "env",
        "envs",
        "envVars",
        "env_vars",
        "environment",
        "environmentVariables",
        "extraEnv",
        "extraEnvVars",
        "appSettings",
        "appsettings",
    ];

    /// <summary>Returns the <c>env</c> entries of a container. Secrets come first, because other values may refer to them.</summary>
    public static List<Value> Read(Value[] sections, HelmRelease release)
    {
        var secrets =
            from section in sections
            from entry in section.Entries
            where
                entry.Key.Contains("secret", StringComparison.OrdinalIgnoreCase)
                || entry.Key.Contains("vault", StringComparison.OrdinalIgnoreCase)
            from variable in ReadSecretVariables(entry.Key, entry.Value)
            select variable;
        var plain =
            from section in sections
            from key in VariableKeys
            from entry in ApplicationValues.ReadNamedEntries(section[key])
            where entry.Values.Map is null || !entry.Values["value"].DefaultIfNull(entry.Values["valueFrom"]).IsNull
            select CreateVariable(entry.Name, entry.Values, release);
        return [.. secrets, .. plain];
    }

    /// <summary>
    /// Replaces the name and the namespace of the release in a value. Any other template action makes the value unknown.
    /// </summary>
    public static Value ExpandTemplate(Value value, HelmRelease release)
    {
        var text = ReleaseFieldRegex()
            .Replace(value.Text ?? "", field => field.Groups[1].Success ? release.Name : release.Namespace ?? "default");
        return text.Contains("{{", StringComparison.Ordinal)
            ? value with
            {
                Data = UnknownValueInfo.PlaceholderText,
                Unknown = new("it is a template for a chart that is not in the files"),
            }
            : value with
            {
                Data = text,
            };
    }

    private static Value CreateVariable(string name, Value entry, HelmRelease release)
    {
        if (!entry["valueFrom"].IsNull)
        {
            return CreateReference(name, entry, entry["valueFrom"]);
        }

        return InferredObjectFactory.CreateVariable(name, ExpandTemplate(entry["value"].DefaultIfNull(entry), release));
    }

    /// <summary>Returns a variable of unknown value for each name that looks like one. No value of a secret is copied.</summary>
    private static IEnumerable<Value> ReadSecretVariables(string secret, Value entries) =>
        ApplicationValues
            .ReadNamedEntries(entries)
            .Select(entry => (Name: entry.Values["alias"].Text ?? entry.Name, entry.Values))
            .Concat(
                entries
                    .Items.Where(item => item.Text?.Contains(VaultKeySeparator, StringComparison.Ordinal) == true)
                    .Select(item => (Name: item.Text!, Values: item))
            )
            .Select(entry => entry with { Name = entry.Name.Replace(VaultKeySeparator, "__", StringComparison.Ordinal) })
            .SelectMany(entry =>
                VariableNameRegex().IsMatch(entry.Name)
                    ?
                    [
                        CreateReference(
                            entry.Name,
                            entry.Values,
                            Value.CreateMap(("secretKeyRef", Value.CreateMap(("name", secret), ("key", entry.Name))))
                        ),
                    ]
                    : ReadSecretVariables(entry.Name, entry.Values)
            );

    private static Value CreateReference(string name, Value entry, Value source) =>
        Value.CreateMap(("name", new Value(name, entry.KeyPosition ?? entry.At)), ("valueFrom", source));

    [GeneratedRegex(@"\{\{-? *\$?\.Release\.(?:(Name)|Namespace) *-?\}\}")]
    private static partial Regex ReleaseFieldRegex();

    [GeneratedRegex(@"^[A-Z][A-Z0-9_]*$|\w__\w")]
    private static partial Regex VariableNameRegex();
}
