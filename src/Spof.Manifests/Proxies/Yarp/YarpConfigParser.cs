using System.Globalization;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>
/// Reads the section of an appsettings file that has routes and clusters, whatever its name. Environment variables such as
/// <c>ReverseProxy__Clusters__orders__Destinations__d1__Address</c> replace the addresses of the file.
/// </summary>
internal sealed class YarpConfigParser : IProxyConfigParser
{
    public string Format => "yarp";

    public bool CanParse(string fileName, string text)
    {
        return fileName.EndsWith(".json", StringComparison.OrdinalIgnoreCase) && (HasClusters() || HasRoutes());

        bool HasClusters() => Array.Exists(["ReverseProxy", "Destinations", "HealthCheck"], HasKey) && HasKey("Clusters");

        bool HasRoutes() => Array.TrueForAll(["ClusterId", "Routes", "Match"], HasKey);

        bool HasKey(string key) => text.Contains($"\"{key}\"", StringComparison.Ordinal);
    }

    /// <summary>Returns true if a file may set any part of the routes or clusters that another file declares.</summary>
    public static bool MayOverride(string text) =>
        Array.Exists(["Routes", "Clusters"], key => text.Contains($"\"{key}\"", StringComparison.OrdinalIgnoreCase));

    public ProxyRoutes Parse(ProxyConfigSource source) => Parse(source, laterFiles: []);

    /// <summary>Parses the routes of a file together with the files that add to its settings or replace them.</summary>
    public ProxyRoutes Parse(ProxyConfigSource source, IEnumerable<IncludedConfig> laterFiles)
    {
        var collector = new RouteCollector(source);
        var documents = new List<YamlNode>();
        foreach (var file in laterFiles.Prepend(new(source.FileName, source.Text, source.Origin)))
        {
            // .NET configuration files can contain comments, which the YAML parser does not accept.
            var yaml = YamlReader.Read(file.Origin.Path, JsonComments.ReplaceWithSpaces(file.Text));
            documents.AddRange(yaml.Documents);
            foreach (var error in yaml.Errors)
            {
                collector.AddGap(new Gap(GetPosition(error.At, collector), error.Message, GapKind.Error));
            }
        }

        var sections = documents.Count == 0 ? [] : documents.Aggregate(SettingsMerger.Merge).Entries;
        foreach (var (name, _, section) in sections.Where(entry => IsProxySection(entry.Value)))
        {
            ReadRoutes(name, section, collector);
        }

        return collector.ToRoutes();
    }

    private static bool IsProxySection(YamlNode section) =>
        FindChild(section, "Clusters") is not null
        || FindChild(section, "Routes")?.Entries.Any(route => FindChild(route.Value, "ClusterId") is not null) == true;

    /// <summary>The text of the first file may be a part of a manifest. Later files are always whole.</summary>
    private static SourcePosition GetPosition(SourcePosition at, RouteCollector collector) =>
        at.Path == collector.Source.Origin.Path ? collector.Source.Origin.OffsetBy(at.Line, at.Column) : at;

    private static void ReadRoutes(string sectionName, YamlNode section, RouteCollector collector)
    {
        var clusters = FindChild(section, "Clusters");
        foreach (var (name, _, route) in FindChild(section, "Routes")?.Entries ?? [])
        {
            var match = FindChild(route, "Match");
            var hosts = match is null ? null : FindChild(match, "Hosts");
            var host = hosts?.Items.Count == 1 ? hosts.Items[0].Text : null;
            var position = GetPosition(route.At, collector);
            var backends = new List<BackendDeclaration>();
            string? unknownReason;
            Resilience? resilience = null;
            Weakness? weakness = null;
            if (FindChild(route, "ClusterId")?.Text is not { } clusterId)
            {
                unknownReason = "the route has no cluster";
            }
            else if (clusters is null || FindChild(clusters, clusterId) is not { } cluster)
            {
                unknownReason = $"there is no cluster '{clusterId}' in the file";
            }
            else
            {
                var prefix = $"{sectionName}__Clusters__{clusterId}";
                unknownReason = AddDestinations(cluster, prefix, backends, collector);
                resilience = ReadResilience(route, cluster, collector);
                weakness = backends.Count < 2 ? null : FindFailoverWeakness(cluster, prefix, resilience, collector);
            }

            var path = match is null ? null : FindChild(match, "Path")?.Text;
            collector.AddRoute(
                port: null,
                host,
                path,
                backends,
                unknownReason,
                position,
                $"route {name}",
                resilience,
                GetRewrittenPath(route, "/" + path?.TrimStart('/')),
                weakness: weakness
            );
        }
    }

    private static Weakness? FindFailoverWeakness(
        YamlNode cluster,
        string prefix,
        Resilience resilience,
        RouteCollector collector
    )
    {
        var fix = BackendFailover.CreateHealthCheckFix("Enable 'HealthCheck:Active' for the cluster.");
        var isActive = HasSettingValue("true", "HealthCheck", "Active", "Enabled");
        var isPassive = HasSettingValue("true", "HealthCheck", "Passive", "Enabled");
        if (!isActive && !isPassive)
        {
            return BackendFailover.CreateNoFailoverWeakness("YARP", fix);
        }

        if (
            HasSettingValue("true", "SessionAffinity", "Enabled")
            && HasSettingValue("Return503Error", "SessionAffinity", "FailurePolicy")
        )
        {
            return new(
                WeaknessKind.NoFailover,
                "YARP returns 503 to all clients whose session is bound to the failed backend.",
                new("Set 'SessionAffinity:FailurePolicy' to 'Redistribute', and keep sessions in a shared store.")
            );
        }

        return isActive
            ? null
            : BackendFailover.CreatePartialFailoverWeakness(
                "YARP",
                detectsHangs: resilience.TimeoutSeconds <= BackendFailover.TypicalClientTimeoutSeconds,
                detectsErrors: false,
                fix
            );

        bool HasSettingValue(string value, params string[] path) =>
            value.Equals(
                collector.Source.GetEnvironmentVariable($"{prefix}__{string.Join("__", path)}")?.Text
                    ?? path.Aggregate((YamlNode?)cluster, (node, key) => node is null ? null : FindChild(node, key))?.Text,
                StringComparison.OrdinalIgnoreCase
            );
    }

    private static string? GetRewrittenPath(YamlNode route, string path)
    {
        var constantPrefix = RewrittenPath.GetConstantPrefix(path)!;
        foreach (var transform in FindChild(route, "Transforms")?.Items ?? [])
        {
            if (
                FindChild(transform, "PathRemovePrefix")?.Text is { } removed
                && constantPrefix.StartsWith(removed, StringComparison.OrdinalIgnoreCase)
            )
            {
                return "/" + constantPrefix[removed.Length..].TrimStart('/');
            }

            if ((FindChild(transform, "PathPattern") ?? FindChild(transform, "PathSet"))?.Text is { } whole)
            {
                return RewrittenPath.GetConstantPrefix("/" + whole.TrimStart('/'));
            }

            if (FindChild(transform, "PathPrefix")?.Text is { } added)
            {
                return added.TrimEnd('/') + constantPrefix;
            }
        }

        return null;
    }

    /// <summary>Reads the route's timeout, or else the cluster's activity timeout (default 100 s). YARP does not retry.</summary>
    private static Resilience ReadResilience(YamlNode route, YamlNode cluster, RouteCollector collector)
    {
        var (name, timeout) = ("Timeout", FindChild(route, "Timeout"));
        if (timeout is null)
        {
            name = "ActivityTimeout";
            timeout = FindChild(cluster, "HttpRequest") is { } request ? FindChild(request, "ActivityTimeout") : null;
        }

        if (timeout is null)
        {
            return Resilience.YarpDefaults;
        }

        double? seconds = TimeSpan.TryParse(timeout.Text, CultureInfo.InvariantCulture, out var time) ? time.TotalSeconds : null;
        var evidence = ProxyResilience.CreateEvidence(GetPosition(timeout.At, collector), $"{name} {timeout.Text}");
        return ProxyResilience.Create(seconds, attempts: 1, defaultTimeoutName: null, [evidence]);
    }

    /// <summary>Adds the destinations of a cluster. Returns the reason if any cannot be read; otherwise, null.</summary>
    private static string? AddDestinations(
        YamlNode cluster,
        string prefix,
        List<BackendDeclaration> backends,
        RouteCollector collector
    )
    {
        string? reason = null;
        foreach (var (name, _, destination) in FindChild(cluster, "Destinations")?.Entries ?? [])
        {
            var address = FindChild(destination, "Address");
            var addressOverride = collector.Source.GetEnvironmentVariable($"{prefix}__Destinations__{name}__Address");
            var at = GetPosition((address ?? destination).At, collector);
            if (collector.CreateBackend(addressOverride?.Text ?? address?.Text ?? "", isBackup: false, at) is { } backend)
            {
                backends.Add(addressOverride is null ? backend : backend with { At = addressOverride.At });
            }
            else
            {
                reason ??= addressOverride?.UnknownReason ?? "the address of a destination cannot be read";
            }
        }

        return reason ?? (backends.Count == 0 ? "the cluster has no destination in the file" : null);
    }

    /// <summary>Returns the child with the specified key, ignoring case as .NET configuration does.</summary>
    private static YamlNode? FindChild(YamlNode node, string key)
    {
        foreach (var entry in node.Entries)
        {
            if (entry.Key.Equals(key, StringComparison.OrdinalIgnoreCase))
            {
                return entry.Value;
            }
        }

        return null;
    }
}
