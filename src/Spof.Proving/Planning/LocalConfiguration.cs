using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Configuration.UserSecrets;
using Spof.Files;
using Spof.Shared;

namespace Spof.Proving.Planning;

/// <summary>
/// The configuration that a program has on this machine: its appsettings files, user secrets, first launch profile, and
/// <c>prove.yml</c>. The values may be secrets. They go only to the program.
/// </summary>
internal sealed partial class LocalConfiguration
{
    private readonly Dictionary<string, string> _values = new(StringComparer.OrdinalIgnoreCase);
    private readonly List<(string Key, string Value)> _variables = [];

    /// <summary>Reads the configuration.</summary>
    /// <param name="root">The repository.</param>
    /// <param name="projectFile">The full path of the project file.</param>
    /// <param name="environment">The environment name; null for that of the launch profile, or else Development.</param>
    /// <param name="overrides">The values from <c>prove.yml</c>, lowest precedence first.</param>
    /// <exception cref="ProofException">A file is not valid JSON or is outside the repository.</exception>
    public LocalConfiguration(
        ScanRoot root,
        string projectFile,
        string? environment,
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

        AddFile(ReadRepositoryFile(root, Path.Join(folder, "appsettings.json")));
        AddFile(ReadRepositoryFile(root, Path.Join(folder, $"appsettings.{Environment}.json")));
        var secretsId = UserSecretsId.Match(RegularFile.ReadText(projectFile));
        if (secretsId.Success && IsDevelopment)
        {
            AddFile(ReadJson(PathHelper.GetSecretsPathFromSecretsId(secretsId.Groups[1].Value), "the user secrets"));
        }

        _variables.AddRange((launchVariables?.GetChildren() ?? []).Select(variable => (variable.Key, variable.Value ?? "")));
        _variables.AddRange(overrides.Select(setting => (setting.Key, setting.Value)));
        _variables.ForEach(variable => _values[ConfigurationKey.Normalize(variable.Key)] = variable.Value);
    }

    public string Environment { get; }

    public bool IsDevelopment => Environment.Equals("Development", StringComparison.OrdinalIgnoreCase);

    /// <summary>Gets the ports on which <c>dotnet run</c> starts the program. Other programs and .http files refer to them.</summary>
    public ImmutableArray<int> LaunchPorts { get; }

    /// <summary>Gets all values, by key with ':' separators.</summary>
    public IReadOnlyDictionary<string, string> Values => _values;

    /// <summary>Gets the values that the program does not read from a file, lowest precedence first.</summary>
    public IReadOnlyList<(string Key, string Value)> Variables => _variables;

    [GeneratedRegex(@"<UserSecretsId>\s*(\w[\w.-]*)\s*</UserSecretsId>")]
    private static partial Regex UserSecretsId { get; }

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
    public string? FindPortKey(string hostKey)
    {
        var normalized = ConfigurationKey.Normalize(hostKey);
        var sectionLength = normalized.LastIndexOf(':') + 1;
        var candidates = Enumerable
            .Range(sectionLength, normalized.Length - sectionLength + 1)
            .Reverse()
            .Select(length => normalized[..length] + "Port");

        // An environment variable must keep its case.
        return candidates
            .Where(key => ushort.TryParse(Find(key), CultureInfo.InvariantCulture, out _))
            .Where(key => key.Length > "Port".Length || normalized.Equals("Host", StringComparison.OrdinalIgnoreCase))
            .Select(key => Values.Keys.First(other => other.Equals(key, StringComparison.OrdinalIgnoreCase)))
            .FirstOrDefault();
    }

    public int? FindPort(string hostKey) =>
        FindPortKey(hostKey) is { } key ? int.Parse(Find(key)!, CultureInfo.InvariantCulture) : null;

    /// <summary>Masks the configured values in a text of the program, and anything else that looks like a secret.</summary>
    public string Redact(string text)
    {
        const int MinLength = 6;

        var values = _values.Where(setting => setting.Value.Length >= MinLength || Redaction.IsSecretKey(setting.Key));
        var secrets = values
            .Select(setting => setting.Value)
            .Concat(_values.Values.SelectMany(FindCredentials))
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

    /// <summary>Returns the profiles that <c>dotnet run</c> can use, in the order of the file. It uses the first.</summary>
    private static List<IConfigurationSection> ReadLaunchProfiles(ScanRoot root, string path)
    {
        var profiles = ReadRepositoryFile(root, path).GetSection("profiles");
        if (!profiles.Exists())
        {
            return [];
        }

        // A configuration sorts its keys.
        using var file = JsonDocument.Parse(
            RegularFile.ReadText(path),
            new() { CommentHandling = JsonCommentHandling.Skip, AllowTrailingCommas = true }
        );
        var isObject = file.RootElement.TryGetProperty("profiles", out var ordered) && ordered.ValueKind == JsonValueKind.Object;
        var sections = isObject ? ordered.EnumerateObject().Select(profile => profiles.GetSection(profile.Name)) : [];
        return [.. sections.Where(profile => profile["commandName"] == "Project")];
    }

    private static IConfiguration ReadRepositoryFile(ScanRoot root, string path) =>
        root.Contains(path)
            ? ReadJson(path, root.GetRelativePath(path))
            : throw new ProofException($"{root.GetRelativePath(path)} leads outside the repository.");

    private static IConfiguration ReadJson(string path, string displayName)
    {
        var text = File.Exists(path) ? RegularFile.ReadText(path) : "{}";
        try
        {
            return new ConfigurationBuilder().AddJsonStream(new MemoryStream(Encoding.UTF8.GetBytes(text))).Build();
        }
        catch (Exception error) when (error is JsonException or FormatException)
        {
            var line = (error as JsonException)?.LineNumber ?? 0;
            throw new ProofException($"{displayName}:{line + 1}: The file is not a valid JSON configuration.");
        }
    }

    private void AddFile(IConfiguration file)
    {
        foreach (var (key, value) in file.AsEnumerable().Where(setting => setting.Value is not null))
        {
            _values[key] = value!;
        }
    }
}
