using Spof.Text;

namespace Spof.Linking;

/// <summary>The configuration that a project sees in one container: its files, overlaid by environment, overlaid by variables.</summary>
internal sealed class EffectiveConfiguration
{
    /// <summary>The variable that names the environment. Conditions in code refer to the environment by this key.</summary>
    public const string EnvironmentKey = "ASPNETCORE_ENVIRONMENT";

    private readonly Dictionary<string, Setting> _values = new(StringComparer.OrdinalIgnoreCase);
    private readonly Dictionary<string, Setting> _variables = new(StringComparer.OrdinalIgnoreCase);

    /// <param name="files">Configuration files of the project.</param>
    /// <param name="container">The container whose variables win.</param>
    /// <param name="environment">Environment asked for; null for the one the container sets, else Production, the framework's default.</param>
    public EffectiveConfiguration(IEnumerable<ConfigurationFile> files, ContainerDeclaration? container, string? environment)
    {
        foreach (var variable in container?.Environment ?? [])
        {
            _variables[variable.Key] = variable;
        }

        Environment = environment
            ?? _variables.GetValueOrDefault(EnvironmentKey)?.Plain
            ?? _variables.GetValueOrDefault("DOTNET_ENVIRONMENT")?.Plain
            ?? "Production";
        var applied = files
            .Where(f => f.Environment is null || string.Equals(f.Environment, Environment, StringComparison.OrdinalIgnoreCase))
            .OrderBy(f => f.IsAppSpecific)
            .ThenBy(f => f.Environment is not null);
        foreach (var setting in applied.SelectMany(f => f.Settings))
        {
            _values[setting.Key] = setting;
        }

        foreach (var variable in _variables.Values)
        {
            _values[ConfigurationKey.Normalize(variable.Key)] = variable;
        }
    }

    public string Environment { get; }

    /// <summary>True if the deployment passes variables whose names are unknown, so that any key can have a value.</summary>
    public bool HasUnknownSources { get; init; }

    /// <summary>True if the deployment declares all settings, including secrets, as an AppHost does.</summary>
    public bool IsComplete { get; init; }

    /// <summary>All values, each as the one that wins.</summary>
    public IEnumerable<Setting> Values => _values.Values;

    public Setting? Find(string key) => _values.GetValueOrDefault(key);

    /// <summary>True for a value that the deployment gives, and no file of the project.</summary>
    public bool IsDeployed(Setting setting) => ReferenceEquals(FindVariable(setting.Key), setting);

    public Setting? FindVariable(string name) => _variables.GetValueOrDefault(name);

    /// <summary>The value that an address is read from: that of the key itself, or the only one below it (a section read as an options class of one address).</summary>
    public Setting? SettingOf(CodeAddress address) =>
        address.Key is not { } key
            ? null
            : (
                address.Origin == AddressOrigin.EnvironmentVariable
                    ? FindVariable(key)
                    : Find(key) ?? Below(key).FirstOrDefault(s => s.Endpoints.Length > 0)
            ) ?? OtherEndpoint(key);

    /// <summary>Of keys that stand in for each other, the first one that is set; the first of all where none is.</summary>
    public CodeAddress Choose(CodeAddress address)
    {
        for (var next = address; next is not null; next = next.Otherwise)
        {
            if (SettingOf(next) is not null)
            {
                return next;
            }
        }

        return address;
    }

    /// <summary>All values at or below the key, such as the entries of a list.</summary>
    public IEnumerable<Setting> Below(string key) =>
        _values
            .Where(v => v.Key.StartsWith(key + ":", StringComparison.OrdinalIgnoreCase))
            .OrderBy(v => v.Key, StringComparer.OrdinalIgnoreCase)
            .Select(v => v.Value);

    /// <summary>An app host sets a key of service discovery for each endpoint of a service, and all lead to that service.</summary>
    private Setting? OtherEndpoint(string key) =>
        ConfigurationKey.Normalize(key).Split(':') is [var root, var service, _, "0"]
        && root.Equals("services", StringComparison.OrdinalIgnoreCase)
            ? Find($"services:{service}:http:0") ?? Find($"services:{service}:default:0")
            : null;
}
