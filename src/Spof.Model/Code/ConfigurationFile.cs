using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Spof.Model;

/// <summary>Represents a configuration file of a project.</summary>
/// <param name="Path">The path, relative to the scanned root.</param>
/// <param name="Environment">
/// The environment, such as "Production" for <c>appsettings.Production.json</c>; null for a base file.
/// </param>
/// <param name="Settings">The leaf values. Keys have ':' separators and are case-insensitive.</param>
/// <param name="IsAppSpecific">
/// True for <c>{App}.settings*.json</c> (.NET 10) and for files that the code adds. They override <c>appsettings*.json</c>.
/// </param>
public sealed record ConfigurationFile(
    string Path,
    string? Environment,
    ImmutableArray<Setting> Settings,
    bool IsAppSpecific = false
);

/// <summary>A configuration or environment value with its parsed endpoints. The raw text is never displayed or stored.</summary>
public sealed partial record Setting
{
    /// <summary>The configuration key with ':' separators, or the name of the environment variable.</summary>
    public required string Key { get; init; }

    /// <summary>The hosts named by the value.</summary>
    public ImmutableArray<EndpointAddress> Endpoints { get; init; } = [];

    /// <summary>
    /// The value if it is clearly not a secret: a short word, number, host or path under a key that does not suggest a secret.
    /// Otherwise null. It is used to resolve names such as "Production" or "orders-db", and is never printed directly or stored.
    /// </summary>
    [JsonIgnore]
    public string? NonSecretValue { get; init; }

    /// <summary>
    /// The value, including secrets, if it may be a connection string. It is used only to evaluate connection rules.
    /// </summary>
    internal string? RawConnectionString { get; init; }

    /// <summary>A redacted form of the value that is safe to display.</summary>
    public required string Display { get; init; }

    /// <summary>
    /// True if the workload imports the value as part of a list (<c>envFrom</c>, <c>env_file</c>), so it may not use the value.
    /// </summary>
    [JsonIgnore]
    public bool IsBulkImported { get; init; }

    /// <summary>The reason why the value is unknown, such as a secret outside the repository; null if it is known.</summary>
    public string? UnknownReason { get; init; }

    /// <summary>The connection options that affect failover, such as "abortConnect=false". Credentials are excluded.</summary>
    public ImmutableArray<string> Options { get; init; } = [];

    /// <summary>The command timeout of the connection, in seconds; 0 for no timeout; null if none is specified.</summary>
    public double? CommandSeconds { get; init; }

    /// <summary>The numeric timeouts of a connection string, each as <c>name=value</c>.</summary>
    [JsonIgnore]
    public ImmutableArray<string> TimeoutOptions =>
        [.. TimeoutOption.Matches(RawConnectionString ?? "").Select(match => $"{match.Groups["name"]}={match.Groups["value"]}")];

    /// <summary>
    /// The locations of the value, starting where it is used: the environment entry, then the ConfigMap, Secret or file.
    /// </summary>
    public ImmutableArray<Evidence> Evidence { get; init; } = [];

    [GeneratedRegex(@"[;,]\s?(?<name>[a-z ]{0,20}timeout)\s?=\s?(?<value>\d{1,9})(?=\s?([;,]|$))", RegexOptions.IgnoreCase)]
    private static partial Regex TimeoutOption { get; }
}
