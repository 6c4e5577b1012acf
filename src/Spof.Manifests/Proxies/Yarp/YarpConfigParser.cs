using System.Globalization;

namespace Spof.Manifests.Proxies.Yarp;

/// <summary>
/// Reads the section of an appsettings file that has routes and clusters, whatever its name. Environment variables such as
/// <c>ReverseProxy__Clusters__orders__Destinations__d1__Address</c> replace the addresses of the file.
/// </summary>
internal sealed class YarpConfigParser : IProxyConfigParser
{
    public string Format => "yarp";

    public bool Claims(string fileName, string text) =>
        fileName.EndsWith(".json", StringComparison.OrdinalIgnoreCase)
        && Array.Exists(["ReverseProxy", "Destinations", "HealthCheck"], key =>
            text.Contains($"\"{key}\"", StringComparison.Ordinal)
        )
        && text.Contains("\"Clusters\"", StringComparison.Ordinal);

    public ProxyRoutes Parse(ProxyConfigSource source)
    {
        var collector = new RouteCollector(source);
        // .NET configuration files can contain comments, which the YAML parser does not accept.
        var yaml = YamlReader.Read(source.Origin.Path, JsonComments.Blank(source.Text));
        foreach (var error in yaml.Errors)
        {
            collector.AddGap(new Gap(source.Origin.Within(error.At.Line, error.At.Column), error.Message, GapKind.Error));
        }

        foreach (var document in yaml.Documents)
        {
            foreach (var (name, _, section) in document.Entries.Where(e => Key(e.Value, "Clusters") is not null))
            {
                Read(name, section, collector);
            }
        }

        return collector.ToRoutes();
    }

    private static void Read(string sectionName, YamlNode section, RouteCollector collector)
    {
        var clusters = Key(section, "Clusters");
        foreach (var (name, _, route) in Key(section, "Routes")?.Entries ?? [])
        {
            var match = Key(route, "Match");
            var hosts = match is null ? null : Key(match, "Hosts");
            var host = hosts?.Items.Count == 1 ? hosts.Items[0].Text : null;
            var at = collector.Source.Origin.Within(route.Line, route.Column);
            var backends = new List<BackendDeclaration>();
            string? reason = null;
            Resilience? client = null;
            Weakness? weakness = null;
            if (Key(route, "ClusterId")?.Text is not { } clusterId)
            {
                reason = "the route has no cluster";
            }
            else if (clusters is null || Key(clusters, clusterId) is not { } cluster)
            {
                reason = $"there is no cluster '{clusterId}' in the file";
            }
            else
            {
                var prefix = $"{sectionName}__Clusters__{clusterId}";
                reason = Destinations(cluster, prefix, backends, collector);
                client = ClientOf(route, cluster, collector);
                weakness = backends.Count < 2 ? null : FailoverOf(cluster, prefix, client, collector);
            }

            var path = match is null ? null : Key(match, "Path")?.Text;
            collector.AddRoute(
                null,
                host,
                path,
                backends,
                reason,
                at,
                $"route {name}",
                client,
                SentPath(route, "/" + path?.TrimStart('/')),
                weakness: weakness
            );
        }
    }

    private static Weakness? FailoverOf(YamlNode cluster, string prefix, Resilience client, RouteCollector collector)
    {
        var fix = BackendFailover.HealthCheck("Enable 'HealthCheck:Active' for the cluster.");
        var (isActive, isPassive) = (
            Is("true", "HealthCheck", "Active", "Enabled"),
            Is("true", "HealthCheck", "Passive", "Enabled")
        );
        if (!isActive && !isPassive)
        {
            return BackendFailover.None("YARP", fix);
        }

        if (Is("true", "SessionAffinity", "Enabled") && Is("Return503Error", "SessionAffinity", "FailurePolicy"))
        {
            return new(
                WeaknessKind.NoFailover,
                "YARP returns 503 to all clients whose session is bound to the failed backend.",
                new("Set 'SessionAffinity:FailurePolicy' to 'Redistribute', and keep sessions in a shared store.")
            );
        }

        return isActive
            ? null
            : BackendFailover.Partial("YARP", client.TimeoutSeconds <= BackendFailover.Patience, noticesErrors: false, fix);

        bool Is(string value, params string[] path) =>
            value.Equals(
                collector.Source.Environment($"{prefix}__{string.Join("__", path)}")?.Text
                    ?? path.Aggregate((YamlNode?)cluster, (node, key) => node is null ? null : Key(node, key))?.Text,
                StringComparison.OrdinalIgnoreCase
            );
    }

    private static string? SentPath(YamlNode route, string path)
    {
        var start = RewrittenPath.Start(path)!;
        foreach (var transform in Key(route, "Transforms")?.Items ?? [])
        {
            if (
                Key(transform, "PathRemovePrefix")?.Text is { } removed
                && start.StartsWith(removed, StringComparison.OrdinalIgnoreCase)
            )
            {
                return "/" + start[removed.Length..].TrimStart('/');
            }

            if ((Key(transform, "PathPattern") ?? Key(transform, "PathSet"))?.Text is { } whole)
            {
                return RewrittenPath.Start("/" + whole.TrimStart('/'));
            }

            if (Key(transform, "PathPrefix")?.Text is { } added)
            {
                return added.TrimEnd('/') + start;
            }
        }

        return null;
    }

    /// <summary>Reads the route's timeout, or else the cluster's activity timeout (default 100 s). YARP does not retry.</summary>
    private static Resilience ClientOf(YamlNode route, YamlNode cluster, RouteCollector collector)
    {
        const double DefaultSeconds = 100;
        var (name, timeout) = ("Timeout", Key(route, "Timeout"));
        if (timeout is null)
        {
            name = "ActivityTimeout";
            timeout = Key(cluster, "HttpRequest") is { } request ? Key(request, "ActivityTimeout") : null;
        }

        if (timeout is null)
        {
            return Forwarding.ResilienceOfProxy(DefaultSeconds, 1, "YARP ActivityTimeout", []);
        }

        double? seconds = TimeSpan.TryParse(timeout.Text, CultureInfo.InvariantCulture, out var time) ? time.TotalSeconds : null;
        var evidence = Forwarding.At(collector.Source.Origin.Within(timeout.Line, timeout.Column), $"{name} {timeout.Text}");
        return Forwarding.ResilienceOfProxy(seconds, 1, null, [evidence]);
    }

    /// <summary>Adds the destinations of a cluster. Returns the reason if any cannot be read; otherwise, null.</summary>
    private static string? Destinations(
        YamlNode cluster,
        string prefix,
        List<BackendDeclaration> backends,
        RouteCollector collector
    )
    {
        string? reason = null;
        foreach (var (name, _, destination) in Key(cluster, "Destinations")?.Entries ?? [])
        {
            var address = Key(destination, "Address");
            var set = collector.Source.Environment($"{prefix}__Destinations__{name}__Address");
            var node = address ?? destination;
            var at = collector.Source.Origin.Within(node.Line, node.Column);
            if (collector.Backend(set?.Text ?? address?.Text ?? "", isBackup: false, at) is { } backend)
            {
                backends.Add(set is null ? backend : backend with { At = set.At });
            }
            else
            {
                reason ??= set?.UnknownReason ?? "the address of a destination cannot be read";
            }
        }

        return reason ?? (backends.Count == 0 ? "the cluster has no destination in the file" : null);
    }

    /// <summary>Returns the child with the specified key, ignoring case as .NET configuration does.</summary>
    private static YamlNode? Key(YamlNode node, string key)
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
