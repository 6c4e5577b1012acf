using System.Globalization;
using Spof.Manifests.Proxies;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads service mesh routing: Istio virtual services and subsets, traffic splits, and Linkerd annotations and service profiles.
/// </summary>
/// <remarks>
/// The behavior is taken from documentation and was not measured. Outlier detection and locality failover are ignored. They only
/// choose among the endpoints of one backend, and the analysis already assumes that any one endpoint is enough. They never
/// redirect requests to another subset or to another backend of a traffic split.
/// </remarks>
internal sealed class ServiceMeshReader(KubernetesObjectSet objects, PodIndex pods)
{
    /// <summary>The number of retries that Istio uses if a route specifies none.</summary>
    private const int DefaultIstioRetries = 2;

    private readonly HashSet<string> _routeIds = [];

    public List<RouteDeclaration> Routes { get; } = [];

    /// <summary>A host name for each subset that a route targets.</summary>
    public List<HostNameDeclaration> SubsetNames { get; } = [];

    public List<Gap> Gaps { get; } = [];

    public IEnumerable<ExposureDeclaration> Exposures =>
        Routes.Where(r => r.IsPublic).Select(r => new ExposureDeclaration(r.Id, ExposureKind.GatewayRoute, r.Id, null, r.At));

    public void Read()
    {
        objects.ReadEach(objects.GetByKind("VirtualService"), ReadVirtualService);

        Gaps.AddRange(
            from rule in objects.GetByKind("DestinationRule")
            let shares = rule.Spec?.Find("trafficPolicy", "loadBalancer", "localityLbSetting", "distribute")
            where shares is not null
            select new Gap(
                shares.At,
                $"DestinationRule '{rule.Name}' has locality settings, which are not read. Instances in other localities may receive no calls."
            )
        );
        ReadTrafficSplits();
        ReadLinkerdServices();
    }

    private void ReadTrafficSplits()
    {
        foreach (var split in objects.GetByKind("TrafficSplit"))
        {
            // Linkerd's failover extension shifts the weights when a backend has no endpoints.
            var failsOver = split.Node.Find("metadata", "labels", "failover.linkerd.io/controlled-by") is not null;
            var backends = (split.Spec?["backends"]?.Items ?? []).Where(b => failsOver || b["weight"]?.Text is not ("0" or "0m"));
            Routes.Add(
                new RouteDeclaration
                {
                    Id = split.Id + "#*",
                    At = split.ToEvidence(),
                    IsSplit = !failsOver,
                    InterceptedNameId = FindServiceByHost(split.Spec?["service"]?.Text, split.Namespace)?.Id,
                    Backends =
                    [
                        .. backends.Select(b =>
                            IngressReader.CreateServiceBackend(objects, b["service"]?.Text ?? "", split.Namespace, null, b.At)
                        ),
                    ],
                }
            );
        }
    }

    private void ReadLinkerdServices()
    {
        // Linkerd ignores the annotations of a Service that has a ServiceProfile.
        var profiles = objects
            .GetByKind("ServiceProfile")
            .ToLookup(profile => FindServiceByHost(profile.Name, profile.Namespace)?.Id);
        foreach (var service in objects.GetByKind("Service"))
        {
            if (profiles[service.Id].FirstOrDefault() is { } profile)
            {
                ReadServiceProfile(profile, service);
            }
            else if (ReadLinkerdResilience(service) is { } resilience)
            {
                Routes.Add(
                    new RouteDeclaration
                    {
                        Id = service.Id + "#mesh",
                        Path = "/",
                        At = service.ToEvidence(),
                        InterceptedNameId = service.Id,
                        BackendResilience = resilience,
                        Backends =
                        [
                            IngressReader.CreateServiceBackend(objects, service.Name, service.Namespace, null, service.At),
                        ],
                    }
                );
            }
        }
    }

    /// <summary>Reads the Linkerd retry and timeout annotations of a Service or route. Returns null if there are none.</summary>
    public static Resilience? ReadLinkerdResilience(KubernetesObject owner)
    {
        var hasRetries =
            (owner.GetAnnotation("retry.linkerd.io/http") ?? owner.GetAnnotation("retry.linkerd.io/grpc")) is not null;
        var totalTimeout = owner.GetAnnotation("timeout.linkerd.io/request");
        if (!hasRetries && totalTimeout is null)
        {
            return null;
        }

        var attempts = 1;
        if (hasRetries)
        {
            attempts = int.TryParse(owner.GetAnnotation("retry.linkerd.io/limit"), out var limit) ? limit + 1 : 2;
        }

        return ProxyResilience.Create(
            ProxyDurationParser.ParseSeconds(owner.GetAnnotation("retry.linkerd.io/timeout") ?? totalTimeout),
            attempts,
            defaultTimeoutName: null,
            [owner.ToEvidence()],
            ProxyDurationParser.ParseSeconds(totalTimeout)
        );
    }

    /// <summary>
    /// Reads a Linkerd ServiceProfile. Retries are limited by a budget instead of a count, so they multiply the load by at most
    /// one plus the retry ratio, which defaults to 0.2.
    /// </summary>
    private void ReadServiceProfile(KubernetesObject profile, KubernetesObject service)
    {
        var retryRatio = profile.Spec?.Find("retryBudget", "retryRatio")?.Text;
        var retries = double.TryParse(retryRatio, CultureInfo.InvariantCulture, out var ratio)
            ? (int)Math.Clamp(Math.Round(ratio), 0, 1000)
            : 0;
        var backends = ReadProfileBackends(profile, service);
        // The extra null item stands for the default route, which handles the requests that match no other route.
        var routes = (profile.Spec?["routes"]?.Items ?? []).Append<YamlNode?>(null);
        foreach (var route in routes)
        {
            var pathRegex = route?.Find("condition", "pathRegex")?.Text ?? "/";
            var literalPrefix = string.Concat(pathRegex.TrimStart('^').TakeWhile(c => !@".*+?[({|\$".Contains(c)));
            var path = Redaction.RedactPath(literalPrefix);
            Routes.Add(
                new RouteDeclaration
                {
                    Id = IngressReader.ReserveUniqueId(_routeIds, ChildId.Format(profile.Id, path)),
                    Path = path,
                    At = profile.ToEvidence(),
                    InterceptedNameId = service.Id,
                    Backends = backends,
                    IsSplit = backends.Length > 1,
                    BackendResilience = ReadLinkerdResilience(route, retries),
                }
            );
        }
    }

    private ImmutableArray<BackendDeclaration> ReadProfileBackends(KubernetesObject profile, KubernetesObject service)
    {
        var defaultBackend = IngressReader.CreateServiceBackend(objects, service.Name, service.Namespace, port: null, profile.At);
        var destinations = profile.Spec?["dstOverrides"]?.Items ?? [];
        var backends = destinations
            .Where(destination => destination["weight"]?.Text is not ("0" or "0m"))
            .Select(CreateOverrideBackend);
        return [.. backends.DefaultIfEmpty(defaultBackend)];

        BackendDeclaration CreateOverrideBackend(YamlNode destination)
        {
            var host = destination["authority"]?.Text?.Split(':')[0].TrimEnd('.') ?? "";
            return IngressReader.CreateServiceBackend(objects, host, service.Namespace, port: null, destination.At);
        }
    }

    private static Resilience? ReadLinkerdResilience(YamlNode? route, int retries)
    {
        var isRetried = route?["isRetryable"]?.Text == "true";
        var seconds = ProxyDurationParser.ParseSeconds(route?["timeout"]?.Text);
        if (!isRetried && seconds is null)
        {
            return null;
        }

        var attempts = isRetried ? retries + 1 : 1;
        var evidence = ProxyResilience.CreateEvidence(route!.At, "retries and timeout of the route");
        return ProxyResilience.Create(seconds, attempts, defaultTimeoutName: null, [evidence], totalSeconds: seconds);
    }

    private void ReadVirtualService(KubernetesObject virtualService)
    {
        string?[] gateways = [.. (virtualService.Spec?["gateways"]?.Items ?? []).Select(g => g.Text).DefaultIfEmpty("mesh")];
        var hosts = (virtualService.Spec?["hosts"]?.Items ?? []).Select(h => h.Text).ToList();
        var rules = new[] { "http", "tcp", "tls" }.SelectMany(protocol => virtualService.Spec?[protocol]?.Items ?? []);
        foreach (var rule in rules)
        {
            if (rule["delegate"] is { } delegateNode)
            {
                Gaps.Add(
                    new Gap(delegateNode.At, $"VirtualService '{virtualService.Name}' delegates a route, which is not followed.")
                );
            }
            var destinations = rule["route"]?.Items ?? [];
            ImmutableArray<BackendDeclaration> backends =
            [
                .. destinations
                    .Where(d => destinations.Count == 1 || d["weight"]?.IntegerValue is not (0 or null))
                    .Select(d => ReadIstioDestination(d["destination"] ?? d, virtualService.Namespace)),
            ];
            var matches = (rule["match"]?.Items ?? []).Select(m =>
                (
                    Path: m["uri"]?.Entries.FirstOrDefault().Value?.Text ?? "/",
                    IsConditional: m.Entries.Any(e => e.Key is not ("uri" or "port" or "name"))
                )
            );
            var distinctMatches = backends.IsEmpty ? [] : matches.DefaultIfEmpty(("/", false)).Distinct();
            foreach (var (path, isConditional) in distinctMatches)
            {
                var redactedPath = Redaction.RedactPath(path);
                var publicHost = hosts is [not "*" and var host] && !gateways.Contains("mesh") ? host : null;
                var interceptsMeshTraffic = gateways.Contains("mesh") && !isConditional;
                var hostServiceIds = hosts.Select(hostName => FindServiceByHost(hostName, virtualService.Namespace)?.Id);
                Routes.Add(
                    new RouteDeclaration
                    {
                        Id = IngressReader.ReserveUniqueId(_routeIds, ChildId.Format(virtualService.Id, redactedPath)),
                        Host = publicHost,
                        Path = redactedPath,
                        RewrittenPathPrefix = rule.Find("rewrite", "uri")?.Text,
                        Backends = backends,
                        IsSplit = backends.Length > 1,
                        BackendResilience = ReadIstioResilience(rule),
                        IsPublic = gateways.Any(g => g != "mesh"),
                        InterceptedNameId = interceptsMeshTraffic ? hostServiceIds.FirstOrDefault(id => id is not null) : null,
                        At = new Evidence(
                            EvidenceLayer.Manifest,
                            rule.At,
                            $"VirtualService {virtualService.Name}, path: {redactedPath}"
                        ),
                    }
                );
            }
        }
    }

    private static Resilience? ReadIstioResilience(YamlNode rule)
    {
        if ((rule["retries"] ?? rule["timeout"]) is not { } setting)
        {
            return null;
        }

        var attemptTimeout = rule.Find("retries", "perTryTimeout") ?? rule["timeout"];
        var attemptSeconds = ProxyDurationParser.ParseSeconds(attemptTimeout?.Text);
        var retries = rule.Find("retries", "attempts")?.IntegerValue ?? DefaultIstioRetries;
        var evidence = ProxyResilience.CreateEvidence(setting.At, "retries and timeout of the route");
        var totalSeconds = ProxyDurationParser.ParseSeconds(rule["timeout"]?.Text);
        return ProxyResilience.Create(attemptSeconds, retries + 1, defaultTimeoutName: null, [evidence], totalSeconds);
    }

    private BackendDeclaration ReadIstioDestination(YamlNode destination, string ns)
    {
        var host = destination["host"]?.Text ?? "";
        if (destination["subset"]?.Text is { } subset && FindServiceByHost(host, ns) is { } service)
        {
            var labels = objects
                .GetByKind("DestinationRule")
                .Where(r => FindServiceByHost(r.Spec?["host"]?.Text, r.Namespace) == service)
                .SelectMany(r => r.Spec!["subsets"]?.Items ?? [])
                .FirstOrDefault(s => s["name"]?.Text == subset)
                ?["labels"];
            (host, ns) = ($"{service.Name}-subset-{subset}", service.Namespace);
            SubsetNames.Add(
                new HostNameDeclaration
                {
                    Id = $"{service.Id}/{subset}",
                    Name = host,
                    Scope = ns,
                    At = service.ToEvidence(),
                    WorkloadIds = labels is null ? [] : FindSubsetWorkloadIds(service, labels),
                }
            );
        }

        return IngressReader.CreateServiceBackend(objects, host, ns, destination.Find("port", "number"), destination.At);
    }

    /// <summary>Returns the workloads whose pods match both the selector of a Service and the labels of a subset.</summary>
    private ImmutableArray<string> FindSubsetWorkloadIds(KubernetesObject service, YamlNode subsetLabels)
    {
        var serviceSelector = service.Spec?["selector"]?.Entries ?? [];
        var workloads = pods.FindByLabels(service.Namespace, [.. serviceSelector, .. subsetLabels.Entries]);
        return [.. workloads.Select(workload => workload.Declaration.Id)];
    }

    private KubernetesObject? FindServiceByHost(string? host, string ns) =>
        host?.Split('.') is [var name, .. var rest] ? objects.Find("Service", rest.FirstOrDefault(ns), name) : null;
}
