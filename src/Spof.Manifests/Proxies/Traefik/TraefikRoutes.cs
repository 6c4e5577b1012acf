using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Proxies.Traefik;

/// <summary>Reads the routers of a Traefik 2 or 3 instance from its YAML files and the labels of other containers.</summary>
internal sealed class TraefikRoutes
{
    private const string LabelStart = "traefik.";

    private static readonly string[] Protocols = ["http", "tcp"];

    private readonly TraefikSettings _settings;
    private readonly RouteCollector _collector;

    private TraefikRoutes(ContainerView proxy)
    {
        var start = new SourcePosition("traefik", 1);
        _settings = new(start);
        _collector = new(
            new ProxyConfigSource("traefik", "", start, proxy.Scope, proxy.WorkloadId) { Environment = proxy.Variable }
        );
    }

    /// <summary>Returns the routes of a Traefik container, or null if no router is found.</summary>
    public static ProxyRoutes? Read(ContainerView proxy, IEnumerable<ContainerView> neighbours, Action<string, string> onRead)
    {
        var reader = new TraefikRoutes(proxy);
        foreach (var (text, at) in proxy.Arguments.Where(a => a.Text.StartsWith("--", StringComparison.Ordinal)))
        {
            var pair = text[2..].Split('=', 2);
            reader._settings.Set(pair[0], pair.ElementAtOrDefault(1), at);
        }

        foreach (var file in proxy.Files)
        {
            reader.IncludeFile(file, onRead);
        }

        foreach (var container in neighbours)
        {
            reader.IncludeLabels(container);
        }

        foreach (var protocol in Protocols)
        {
            reader.AddRouters(protocol);
        }

        return reader._collector.ToRoutes() is { Routes.IsEmpty: false } routes ? routes : null;
    }

    private void IncludeFile(IncludedConfig file, Action<string, string> onRead)
    {
        if (
            FileNames.IsYaml(file.FileName)
            && YamlReader.Read(file.Origin.Path, file.Text) is { Errors: [], Documents: [var document] }
        )
        {
            onRead(file.Origin.Path, "traefik");
            _settings.Include(document, file.Origin);
        }
        else if (file.Text.Contains("routers", StringComparison.Ordinal))
        {
            _collector.AddRoute(null, null, null, [], "only plain YAML files of Traefik are read", file.Origin, "routers");
        }
    }

    /// <summary>Adds the settings from a container's labels.</summary>
    /// <remarks>
    /// The container becomes a server of each service that its labels name, or of an implicit service if they name none. Its
    /// routers default to the first of these services.
    /// </remarks>
    private void IncludeLabels(ContainerView container)
    {
        var own = new TraefikSettings(_settings.At);
        var labels = container.Labels.Where(l => l.Key.StartsWith(LabelStart, StringComparison.OrdinalIgnoreCase)).ToList();
        labels.ForEach(l => own.Set(l.Key[LabelStart.Length..], l.Value, l.At));
        if (
            "false".Equals(
                (own["enable"] ?? _settings["providers.docker.exposedByDefault"])?.Text,
                StringComparison.OrdinalIgnoreCase
            )
        )
        {
            return;
        }

        labels.ForEach(l => _settings.Set(l.Key[LabelStart.Length..], l.Value, l.At));
        var host = RootedPath.FileName(container.WorkloadId);
        var key = host.Replace('.', '-');
        foreach (var protocol in Protocols.Where(own.Parts.ContainsKey))
        {
            string[] services = [.. own.PartsOf($"{protocol}.services").Keys.DefaultIfEmpty(key)];
            foreach (var balancer in services.Select(name => $"{protocol}.services.{name}.loadBalancer"))
            {
                var port = own[$"{balancer}.server.port"];
                _settings.Set(
                    $"{balancer}.servers.{key}.container",
                    port is null ? host : $"{host}:{port.Text}",
                    (port ?? own[protocol]!).At
                );
                if (container.HasHealthCheck)
                {
                    _settings.Set($"{balancer}.servers.{key}.checked", null, own[protocol]!.At);
                }
            }

            foreach (var (name, router) in own.PartsOf($"{protocol}.routers").Where(r => r.Value["service"] is null))
            {
                _settings.Set($"{protocol}.routers.{name}.service", services[0], router.At);
            }
        }
    }

    private void AddRouters(string protocol)
    {
        var (services, middlewares) = (_settings.PartsOf($"{protocol}.services"), _settings.PartsOf($"{protocol}.middlewares"));
        foreach (
            var (name, router) in _settings
                .PartsOf($"{protocol}.routers")
                .Where(r => r.Value["service"]?.Text?.EndsWith("@internal", StringComparison.Ordinal) != true)
        )
        {
            var steps = (router["middlewares"]?.Names ?? [])
                .Select(middlewares.GetValueOrDefault)
                .OfType<TraefikSettings>()
                .ToList();
            var port = router["entryPoints"]?.Names.ToArray() is [var entry]
                ? BackendAddress.ListenPort(_settings[$"entryPoints.{entry}.address"]?.Text ?? "")
                : null;
            var rule = router["rule"]?.Text ?? "";
            var path = protocol == "http" ? Matched(rule, "PathPrefix") ?? Matched(rule, "Path") ?? "/" : null;
            var stripped = steps
                .SelectMany(s => s["stripPrefix.prefixes"]?.Names ?? [])
                .FirstOrDefault(p => path?.StartsWith(p, StringComparison.Ordinal) == true);
            var service = Named(router["service"]);
            var main = Named(service?["failover.service"]);
            var parts = GetTargetServices(service, main);
            var backends = parts
                .SelectMany(part =>
                    (part?.PartsOf("loadBalancer.servers").Values.AsEnumerable() ?? [])
                        .Select(server =>
                            _collector.Backend(
                                (server["url"] ?? server["address"] ?? server["container"])?.Text ?? "",
                                isBackup: main is not null && part != main,
                                server.At
                            )
                        )
                        .DefaultIfEmpty()
                )
                .ToList();
            var reason =
                backends.Contains(null) || backends.Count == 0
                    ? "some servers of its service are not in the scanned files"
                    : null;
            var sentPath = stripped is null ? null : "/" + path![stripped.Length..].TrimStart('/');
            Weakness? weakness = null;
            if (reason is null)
            {
                TraefikSettings[] primaryServices = main is null ? [.. parts.OfType<TraefikSettings>()] : [main];
                weakness = FailoverOf(service!, primaryServices, steps.Exists(s => s["retry"] is not null));
            }
            _collector.AddRoute(
                port,
                Matched(rule, "Host"),
                path,
                backends.OfType<BackendDeclaration>(),
                reason,
                router.At,
                $"router {name}",
                sentPath: sentPath,
                weakness: weakness
            );
        }

        TraefikSettings?[] GetTargetServices(TraefikSettings? service, TraefikSettings? primary)
        {
            if (primary is not null)
            {
                return [primary, Named(service!["failover.fallback"])];
            }

            if (service?["weighted"] is { } weighted)
            {
                return
                [
                    .. weighted.PartsOf("services").Values.Where(s => s["weight"]?.Text != "0").Select(s => Named(s["name"])),
                ];
            }

            return [Named(service?["mirroring.service"]) ?? service];
        }
        TraefikSettings? Named(TraefikSettings? name) => services.GetValueOrDefault(name?.Names.FirstOrDefault() ?? "");
    }

    /// <summary>Returns the failover weakness of a service, or null if it has none.</summary>
    /// <remarks>
    /// A weighted service detects failed child services only if it has its own health check. The Docker provider removes a
    /// container that has exited or fails its container health check.
    /// </remarks>
    private static Weakness? FailoverOf(TraefikSettings service, TraefikSettings[] parts, bool retries)
    {
        var isBlind =
            parts.Length > 1
            && service["weighted.healthCheck"] is null
            && parts.Any(p => p.PartsOf("loadBalancer.servers").Count == 1);
        var fix = BackendFailover.HealthCheck(
            $"Add a 'healthCheck' to the load balancer{(isBlind ? ", and 'healthCheck: {}' to the weighted service" : "")}."
        );
        var servers = service.PartsOf("loadBalancer.servers").Values;
        var passesOverRefusal =
            (retries && service["failover"] is null && parts.All(p => p["loadBalancer.sticky"] is null))
            || service["loadBalancer.passiveHealthCheck"] is not null
            || servers.Any(s => s["container"] is not null)
            || (service["failover"] is null && parts.Sum(p => p.PartsOf("loadBalancer.servers").Count) == 1);
        if (
            (!isBlind && parts.All(p => p["loadBalancer.healthCheck"] is not null))
            || (servers.Count > 0 && servers.All(s => s["checked"] is not null))
        )
        {
            return null;
        }

        return passesOverRefusal
            ? BackendFailover.Partial("Traefik", noticesFrozen: false, noticesErrors: false, fix)
            : BackendFailover.None("Traefik", fix);
    }

    /// <summary>
    /// Returns the argument of a matcher that occurs exactly once in a rule and is not negated; otherwise, null.
    /// </summary>
    private static string? Matched(string rule, string matcher) =>
        rule.Split(matcher + "(") is [not [.., '!'], var rest]
        && rest.Split('`', '"') is ["", var argument, ..]
        && !argument.Contains('$')
            ? argument
            : null;
}
