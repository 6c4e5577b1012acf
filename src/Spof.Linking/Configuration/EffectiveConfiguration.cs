using Spof.Shared;

namespace Spof.Linking;

/// <summary>
/// Represents the configuration that a project sees in one container. Environment-specific files override base files, and
/// environment variables override both.
/// </summary>
internal sealed class EffectiveConfiguration
{
    /// <summary>The variable that names the environment. Conditions in code refer to the environment by this key.</summary>
    public const string EnvironmentKey = "ASPNETCORE_ENVIRONMENT";

    private readonly Dictionary<string, Setting> _values = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, Setting> _variables = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, Setting> _imageVariables = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Merges the configuration files and the container's environment variables.</summary>
    /// <param name="files">The configuration files of the project.</param>
    /// <param name="container">The container whose environment variables override the files, or null.</param>
    /// <param name="environment">
    /// The environment name, or null to use the container's value, which defaults to Production.
    /// </param>
    /// <param name="variablePrefixes">The prefixes of variables that set the key after the prefix.</param>
    /// <param name="imageVariables">The variables of the image. They override the files, but are defaults like them.</param>
    public EffectiveConfiguration(
        IEnumerable<ConfigurationFile> files,
        ContainerDeclaration? container,
        string? environment,
        IEnumerable<string>? variablePrefixes = null,
        IEnumerable<Setting>? imageVariables = null
    )
    {
        foreach (var variable in imageVariables ?? [])
        {
            _imageVariables[variable.Key] = variable;
        }

        foreach (var variable in container?.Environment ?? [])
        {
            _variables[variable.Key] = variable;
        }

        Environment = environment
            ?? _variables.GetValueOrDefault(EnvironmentKey)?.NonSecretValue
            ?? _variables.GetValueOrDefault("DOTNET_ENVIRONMENT")?.NonSecretValue
            ?? "Production";
        var applied = files
            .Where(f => f.Environment is null || string.Equals(f.Environment, Environment, StringComparison.OrdinalIgnoreCase))
            .OrderBy(f => f.IsAppSpecific)
            .ThenBy(f => f.Environment is not null);
        foreach (var setting in applied.SelectMany(f => f.Settings))
        {
            _values[setting.Key] = setting;
        }

        foreach (var prefix in (variablePrefixes ?? []).Prepend("").Select(ConfigurationKey.Normalize))
        {
            foreach (var variable in _imageVariables.Values.Concat(_variables.Values))
            {
                var key = ConfigurationKey.Normalize(variable.Key);
                if (key.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
                {
                    _values[key[prefix.Length..]] = variable;
                }
            }
        }
    }

    public string Environment { get; }

    public bool IsDevelopment => Environment.Equals("Development", StringComparison.OrdinalIgnoreCase);

    /// <summary>True if the deployment passes variables whose names are unknown, so that any key can have a value.</summary>
    public bool HasUnknownSources { get; init; }

    /// <summary>True if the scanned files show no variable of the deployment, or not all of them.</summary>
    public bool MayBeOverridden => HasUnknownSources || _variables.Count == 0;

    /// <summary>Returns true if only a default supplies the value of a key, so that any other source overrides it.</summary>
    public bool HasOnlyDefault(string key) =>
        key != EnvironmentKey && (Find(key) is not { } setting || !IsSetByDeployment(setting));

    /// <summary>True if the deployment declares all settings, including secrets, as an AppHost does.</summary>
    public bool IsComplete { get; init; }

    /// <summary>The effective setting of every key, after overrides are applied.</summary>
    public IEnumerable<Setting> Values => _values.Values;

    /// <inheritdoc cref="CodeProject.OrdinalComparisons"/>
    public ImmutableArray<OrdinalComparison> OrdinalComparisons { get; init; } = [];

    /// <summary>Returns true if the program compares a setting with a text that differs from its value only in case.</summary>
    public bool HasOtherCaseInCode(string key, string value) =>
        OrdinalComparisons.Any(comparison =>
            comparison.Key.Equals(key, StringComparison.OrdinalIgnoreCase)
            && comparison.Text.Equals(value, StringComparison.OrdinalIgnoreCase)
            && comparison.Text != value
        );

    public Setting? Find(string key) => _values.GetValueOrDefault(key);

    /// <summary>Returns true if the setting comes from the deployment rather than from a file of the project.</summary>
    public bool IsSetByDeployment(Setting setting) => ReferenceEquals(_variables.GetValueOrDefault(setting.Key), setting);

    /// <summary>Returns true for the address of a development server that production has only from a settings file.</summary>
    public bool IsDevelopmentDefault(Setting setting) =>
        setting.Endpoints is [_, ..] endpoints
        && !IsSetByDeployment(setting)
        && EnvironmentNames.GetDistanceFromProduction(Environment) <= 0
        && endpoints.All(endpoint => HostClassifier.IsDevelopmentHost(endpoint.Host));

    public Setting? FindVariable(string name) => _variables.GetValueOrDefault(name) ?? _imageVariables.GetValueOrDefault(name);

    /// <summary>
    /// Returns the setting that supplies an address, or null. If the key itself is not set, uses the first child setting that has
    /// endpoints, which covers a section bound to an options class.
    /// </summary>
    public Setting? FindAddressSetting(CodeAddress address)
    {
        if (address.Key is not { } key)
        {
            return null;
        }

        var setting =
            address.Origin == AddressOrigin.EnvironmentVariable
                ? FindVariable(key)
                : Find(key) ?? GetChildSettings(key).FirstOrDefault(s => s.Endpoints.Length > 0);
        return setting ?? FindDefaultServiceEndpoint(key);
    }

    /// <summary>Returns the first address in a fallback chain whose key is set, or the first address if none is set.</summary>
    public CodeAddress SelectConfiguredAddress(CodeAddress address)
    {
        for (var next = address; next is not null; next = next.Otherwise)
        {
            if (FindAddressSetting(next) is not null)
            {
                return next;
            }
        }

        return address;
    }

    /// <summary>Returns all settings nested under a key, such as the entries of a list, ordered by key.</summary>
    public IEnumerable<Setting> GetChildSettings(string key) =>
        _values
            .Where(v => v.Key.StartsWith(key + ":", StringComparison.OrdinalIgnoreCase))
            .OrderBy(v => v.Key, StringComparer.OrdinalIgnoreCase)
            .Select(v => v.Value);

    /// <summary>
    /// Returns the "http" or "default" endpoint of the service that a service discovery key names. An AppHost sets one key per
    /// endpoint, and all of them point to the same service.
    /// </summary>
    private Setting? FindDefaultServiceEndpoint(string key) =>
        ConfigurationKey.Normalize(key).Split(':') is [var root, var service, _, "0"]
        && root.Equals("services", StringComparison.OrdinalIgnoreCase)
            ? Find($"services:{service}:http:0") ?? Find($"services:{service}:default:0")
            : null;
}
