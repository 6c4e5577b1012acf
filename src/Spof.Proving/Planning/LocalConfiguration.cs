using System.Globalization;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using Spof.Files;
using Spof.Shared;
using static Spof.Proving.Planning.ConfigurationFiles;

namespace Spof.Proving.Planning;

/// <summary>
/// The configuration that a program has on this machine: <c>appsettings.json</c>, its development setup, the file of its
/// environment, its user secrets, its first launch profile, and <c>prove.yml</c>. The values may be secrets. They go only to the program.
/// </summary>
internal sealed class LocalConfiguration
{
    /// <summary>The hosting startup assembly that starts the development server of a front end with each instance.</summary>
    private const string SpaProxy = "Microsoft.AspNetCore.SpaProxy";

    private readonly Dictionary<string, string> _values = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<(string Key, string Value)> _variables = [];
    private readonly Dictionary<string, int?> _publishedPorts = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Reads the configuration.</summary>
    /// <param name="root">The repository.</param>
    /// <param name="projectFile">The full path of the project file.</param>
    /// <param name="environment">The environment name; null for that of the launch profile, or else Development.</param>
    /// <param name="development">What its AppHost or Compose project gives the program.</param>
    /// <param name="overrides">The values from <c>prove.yml</c>, lowest precedence first.</param>
    /// <exception cref="ProofException">A file is not valid JSON or is outside the repository.</exception>
    public LocalConfiguration(
        ScanRoot root,
        string projectFile,
        string? environment,
        DevelopmentSettings development,
        IEnumerable<KeyValuePair<string, string>> overrides
    )
    {
        var folder = Path.GetDirectoryName(projectFile)!;
        var profiles = ReadLaunchProfiles(root, Path.Join(folder, "Properties", "launchSettings.json"));
        var urls = profiles.SelectMany(profile => (profile["applicationUrl"] ?? "").Split(';'));
        LaunchPorts = [.. urls.SelectMany(url => EndpointParser.Parse(url).Endpoints).Select(url => url.Port).OfType<int>()];
        var launchVariables = profiles.FirstOrDefault()?.GetSection("environmentVariables");
        Environment = environment
            ?? launchVariables?["ASPNETCORE_ENVIRONMENT"]
            ?? launchVariables?["DOTNET_ENVIRONMENT"]
            ?? "Development";

        Development = development;

        AddValues(GetValues(ReadRepositoryFile(root, Path.Join(folder, "appsettings.json"))));
        List<(string Key, string Value)> localFiles =
        [
            .. GetValues(ReadRepositoryFile(root, Path.Join(folder, $"appsettings.{Environment}.json"))),
            .. GetValues(IsDevelopment ? ReadUserSecrets(projectFile) : null),
        ];
        AddValues(localFiles);
        Inherit(localFiles.Where(setting => setting.Value != "").Select(setting => setting.Key));
        SetVariables(GetValues(launchVariables).Where(variable => variable.Value != SpaProxy));
        LocalizeContainerAddresses();
        SetVariables(overrides.Select(setting => (setting.Key, setting.Value)));
        overrides.ToList().ForEach(setting => _publishedPorts.Remove(ConfigurationKey.Normalize(setting.Key)));
    }

    public DevelopmentSettings Development { get; }

    /// <summary>Gets a value indicating whether the AppHost or Compose project has set a value.</summary>
    public bool UsesDevelopmentSetup { get; private set; }

    public string Environment { get; }

    public bool IsDevelopment => Environment.Equals("Development", StringComparison.OrdinalIgnoreCase);

    /// <summary>Gets the ports on which <c>dotnet run</c> starts the program. Other programs and .http files refer to them.</summary>
    public ImmutableArray<int> LaunchPorts { get; }

    /// <summary>Gets all values, by key with ':' separators.</summary>
    public IReadOnlyDictionary<string, string> Values => _values;

    /// <summary>Gets the values that the program does not read from a file, lowest precedence first.</summary>
    public IReadOnlyList<(string Key, string Value)> Variables => _variables;

    /// <summary>Returns the value of a key or environment variable; null if it is missing or empty.</summary>
    public string? Find(string key) => _values.GetValueOrDefault(ConfigurationKey.Normalize(key)) is [_, ..] value ? value : null;

    /// <summary>Returns the first key of an address that has a local value, or else its first key.</summary>
    public string? FindKey(CodeAddress address)
    {
        for (var candidate = address; candidate?.Key is { } key; candidate = candidate.Otherwise)
        {
            if (Find(key) is not null)
            {
                return key;
            }
        }

        return address.Key;
    }

    /// <summary>
    /// Returns the key that holds the port for a host key, such as <c>RabbitMq:Port</c> or <c>DB_PORT</c>; null if there is none.
    /// </summary>
    public string? FindPortKey(string hostKey) =>
        FindRelatedKeys(hostKey, "Port").FirstOrDefault(key => ushort.TryParse(Find(key), CultureInfo.InvariantCulture, out _));

    /// <summary>Returns the keys beside a host key that end in a word, the most similar first.</summary>
    public IEnumerable<string> FindRelatedKeys(string hostKey, string word)
    {
        var normalized = ConfigurationKey.Normalize(hostKey);
        var sectionLength = normalized.LastIndexOf(':') + 1;

        // An environment variable must keep its case.
        return from length in Enumerable.Range(sectionLength, normalized.Length - sectionLength + 1).Reverse()
            where length > 0 || normalized.Equals("Host", StringComparison.OrdinalIgnoreCase)
            from key in Values.Keys
            where key.Equals(normalized[..length] + word, StringComparison.OrdinalIgnoreCase)
            select key;
    }

    /// <summary>Returns the published port of the container that a host key has named; null if it has named none.</summary>
    public int? FindPublishedPort(string hostKey) => _publishedPorts.GetValueOrDefault(ConfigurationKey.Normalize(hostKey));

    public int? FindPort(string hostKey) =>
        FindPortKey(hostKey) is { } key ? int.Parse(Find(key)!, CultureInfo.InvariantCulture) : null;

    /// <summary>Masks the configured values in a text of the program, and anything else that looks like a secret.</summary>
    public string Redact(string text)
    {
        const int MinLength = 6;

        var values = _values.Where(setting => setting.Value.Length >= MinLength || Redaction.IsSecretKey(setting.Key));
        var secrets = values
            .Select(setting => setting.Value)
            .Concat(_values.Values.Concat(Development.Servers.Select(s => s.ConnectionString ?? "")).SelectMany(FindCredentials))
            .SelectMany(secret => secret.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
            .SelectMany(secret => new[] { secret, Uri.EscapeDataString(secret) });
        foreach (var secret in secrets.Distinct().OrderByDescending(secret => secret.Length))
        {
            text = Regex.Replace(text, $@"(?<!\w){Regex.Escape(secret)}(?!\w)", Redaction.Mask, RegexOptions.IgnoreCase);
        }

        return TextRedactor.Redact(text);
    }

    /// <summary>Returns the secret parts of a connection string or URL.</summary>
    private static IEnumerable<string> FindCredentials(string value)
    {
        var options = value.Split(';', ',', '&', '?').Select(option => option.Split('=', 2, StringSplitOptions.TrimEntries));
        var secrets = options
            .Where(pair => pair is [var key, _] && Redaction.IsSecretKey(key))
            .Select(pair => pair[1].Trim('"', '\''));
        return Uri.TryCreate(value, UriKind.Absolute, out var url)
            ? secrets.Concat(url.UserInfo.Split(':').Select(Uri.UnescapeDataString))
            : secrets;
    }

    private static IEnumerable<(string Key, string Value)> GetValues(IConfiguration? file) =>
        from setting in file?.AsEnumerable(makePathsRelative: true) ?? []
        where setting.Value is not null
        select (setting.Key, setting.Value);

    private void AddValues(IEnumerable<(string Key, string Value)> settings)
    {
        foreach (var (key, value) in settings)
        {
            _values[ConfigurationKey.Normalize(key)] = value;
        }
    }

    private void SetVariables(IEnumerable<(string Key, string Value)> variables)
    {
        var added = variables.ToList();
        _variables.AddRange(added);
        AddValues(added);
    }

    /// <summary>
    /// Takes the variables of the development setup. The address of a container without a fixed port only fills a gap, and that of
    /// a remote server is left out.
    /// </summary>
    /// <param name="localKeys">The keys that files for this machine set. They take precedence.</param>
    private void Inherit(IEnumerable<string> localKeys)
    {
        var inherited = Development
            .Variables.ExceptBy(localKeys, variable => ConfigurationKey.Normalize(variable.Key), StringComparer.OrdinalIgnoreCase)
            .Where(variable =>
                Development.FindContainer(variable.Key, variable.Value) is var (container, _)
                    ? !container.PublishedPorts.IsEmpty || Find(variable.Key) is null
                    : !AddressPolicy.IsRemoteServer(variable.Key, variable.Value)
            )
            .ToList();
        UsesDevelopmentSetup = inherited.Count > 0;
        SetVariables(inherited);
    }

    /// <summary>Replaces the names of containers with loopback, and their ports with the published ones.</summary>
    private void LocalizeContainerAddresses()
    {
        foreach (var (key, value) in _values.ToList())
        {
            if (Development.FindContainer(key, value) is not var (container, port))
            {
                continue;
            }

            UsesDevelopmentSetup = true;
            if (EndpointParser.Parse(value).Form != AddressForm.Word)
            {
                SetVariables([(key, DevelopmentSettings.Localize(value, container, port))]);
                continue;
            }

            var localPort = DevelopmentSettings.FindLocalPort(container, FindPort(key));
            _publishedPorts[key] = localPort;
            SetVariables(
                FindPortKey(key) is { } portKey ? [(key, "localhost"), (portKey, $"{localPort}")] : [(key, "localhost")]
            );
        }
    }
}
