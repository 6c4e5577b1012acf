using Spof.Manifests.EnvFiles;

namespace Spof.Manifests.Proxies;

/// <summary>
/// Reads the configuration language of one proxy (nginx, HAProxy) into routes, from a file of the repository or from text that a
/// ConfigMap or a Compose <c>config</c> mounts into a container.
/// </summary>
internal interface IProxyConfigParser
{
    /// <summary>Gets the name of the format, such as "nginx", as shown in the list of inputs.</summary>
    string Format { get; }

    /// <summary>Returns whether the file name and text indicate a configuration of this proxy.</summary>
    bool CanParse(string fileName, string text);

    /// <summary>Returns the configurations to parse: one per file, unless the proxy combines its files.</summary>
    IReadOnlyList<IncludedConfig> SelectConfigurations(IReadOnlyList<IncludedConfig> parsableFiles) => parsableFiles;

    /// <summary>Parses the routes. Invalid input is reported as a gap and never causes an exception.</summary>
    ProxyRoutes Parse(ProxyConfigSource source);
}

/// <summary>Represents a proxy configuration file and the container that uses it.</summary>
/// <param name="FileName">The name of the file inside the container, such as <c>nginx.conf</c> or <c>haproxy.cfg</c>.</param>
/// <param name="Text">The content of the file.</param>
/// <param name="Origin">The position of the first line in the scanned files. In a ConfigMap, the first line of the value.</param>
/// <param name="Scope">The namespace or Compose project in which short host names are resolved.</param>
/// <param name="WorkloadId">The workload that runs the proxy. Route IDs have the form <c>workloadId#location</c>.</param>
internal sealed record ProxyConfigSource(string FileName, string Text, SourcePosition Origin, string Scope, string WorkloadId)
{
    /// <summary>Gets a function that looks up an environment variable of the proxy's container.</summary>
    public required Func<string, EnvVariable?> GetEnvironmentVariable { get; init; }

    /// <summary>Gets a function that returns the container files that match an include path or pattern.</summary>
    public Func<string, IReadOnlyList<IncludedConfig>> ResolveInclude { get; init; } = _ => [];
}

/// <summary>Represents a configuration file in a container, which other files can include.</summary>
/// <param name="FileName">The path inside the container.</param>
/// <param name="Text">The content of the file.</param>
/// <param name="Origin">The position of the first line in the scanned files.</param>
internal sealed record IncludedConfig(string FileName, string Text, SourcePosition Origin)
{
    /// <summary>Gets the content without the byte order mark that a file keeps when it is copied into a ConfigMap.</summary>
    public string Text { get; init; } = Text.TrimStart('\uFEFF');
}

internal sealed record ProxyRoutes(ImmutableArray<RouteDeclaration> Routes, ImmutableArray<Gap> Gaps)
{
    public static ProxyRoutes None { get; } = new([], []);

    /// <summary>Gets the routes whose backends are unknown, each with the reason.</summary>
    public ImmutableArray<UnknownFact> Unknowns { get; init; } = [];

    /// <summary>Gets the ports on which the proxy also serves content itself, such as static files or fixed responses.</summary>
    public ImmutableArray<int> SelfServedPorts { get; init; } = [];
}
