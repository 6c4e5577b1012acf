using Spof.Manifests.Kubernetes.Platform;
using Spof.Manifests.Proxies;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the route objects of the Kubernetes Gateway API.</summary>
internal sealed class GatewayApiReader(KubernetesObjectSet objects, GatewayDeployments deployments)
{
    public List<RouteDeclaration> Routes { get; } = [];

    public List<ExposureDeclaration> Exposures { get; } = [];

    public List<Gap> Gaps { get; } = [];

    public void Read() =>
        objects.ReadEach(
            objects.GetByKind("HTTPRoute").Concat(objects.GetByKind("GRPCRoute")).Concat(objects.GetByKind("TCPRoute")),
            Read
        );

    private void Read(KubernetesObject route)
    {
        var routes = new List<RouteDeclaration>();
        var ids = new HashSet<string>(StringComparer.Ordinal);
        var seenHostsAndPaths = new HashSet<(string?, string?)>();
        var gateways = (route.Spec?["parentRefs"]?.Items ?? [])
            .Where(p => p["kind"]?.Text is null or "Gateway" or "ListenerSet")
            .ToList();
        var parentService = route.Spec?["parentRefs"]?.Items.FirstOrDefault(p => p["kind"]?.Text == "Service");
        var hosts = (route.Spec?["hostnames"]?.Items ?? []).Select(h => h.Text).OfType<string>().ToList();
        foreach (var rule in route.Spec?["rules"]?.Items ?? [])
        {
            var backends = ReadBackends(route, rule);
            if (backends.IsEmpty)
            {
                continue;
            }

            foreach (var unredactedPath in GetMatchedPaths(route, rule))
            {
                var path = unredactedPath is null ? null : Redaction.RedactPath(unredactedPath);
                foreach (var host in hosts.Count == 0 ? [null] : hosts.ToArray<string?>())
                {
                    if (!seenHostsAndPaths.Add((host, unredactedPath)))
                    {
                        continue;
                    }

                    var evidenceText = path is null ? $"{route.Kind} {route.Name}" : $"{route.Kind} {route.Name}, path: {path}";
                    var hostPrefix = hosts.Count > 1 ? host : "";
                    routes.Add(
                        new RouteDeclaration
                        {
                            Id = IngressReader.ReserveUniqueId(ids, ChildId.Format(route.Id, hostPrefix + (path ?? "*"))),
                            ProxyWorkloadId = gateways.Select(g => FindGateway(route, g)).Distinct().ToList() is [var only]
                                ? deployments.FindWorkloadId(only)
                                : null,
                            ListenPort = gateways.Select(g => FindListenerPort(route, g)).FirstOrDefault(p => p is not null),
                            Host = host,
                            Path = path,
                            RewrittenPathPrefix = GetRewrittenPath(rule),
                            Backends = backends,
                            Authorizers = ReadAuthorizers(route, rule),
                            BackendResilience = ReadResilience(rule) ?? ServiceMeshReader.ReadLinkerdResilience(route),
                            InterceptedNameId = FindParentServiceId(route, parentService),
                            // The Gateway API splits traffic by weight and has no failover, so requests to an unavailable backend
                            // fail.
                            IsSplit = backends.Length > 1,
                            IsPublic = gateways.Count > 0,
                            At = new Evidence(EvidenceLayer.Manifest, rule.At, evidenceText),
                        }
                    );
                }
            }
        }

        Routes.AddRange(routes);
        foreach (var declared in routes.Where(r => r.IsPublic))
        {
            var exposureId = routes.Count == 1 ? route.Id : declared.Id;
            Exposures.Add(
                new ExposureDeclaration(exposureId, ExposureKind.GatewayRoute, declared.Id, declared.ListenPort, declared.At)
            );
        }
    }

    /// <summary>Returns the ID of the Service whose traffic a service mesh route intercepts, or null if there is none.</summary>
    private string? FindParentServiceId(KubernetesObject route, YamlNode? parent)
    {
        if (parent is null)
        {
            return null;
        }

        var ns = parent["namespace"]?.Text ?? route.Namespace;
        return objects.Find("Service", ns, parent["name"]?.Text ?? "")?.Id;
    }

    /// <summary>Reads a rule's timeouts and retries (GEP-1742, GEP-1731). Omitted values are implementation-specific.</summary>
    private static Resilience? ReadResilience(YamlNode rule)
    {
        var totalTimeout = rule.Find("timeouts", "request");
        var attemptTimeout = rule.Find("timeouts", "backendRequest") ?? totalTimeout;
        var attempts = rule.Find("retry", "attempts");
        if (totalTimeout is null && attemptTimeout is null && attempts is null)
        {
            return null;
        }

        var evidence = new[] { totalTimeout, attemptTimeout, attempts }
            .OfType<YamlNode>()
            .Select(n =>
                ProxyResilience.CreateEvidence(n.At, n == attempts ? $"retry attempts: {n.Text}" : $"timeout: {n.Text}")
            );
        return ProxyResilience.Create(
            ProxyDurationParser.ParseSeconds(attemptTimeout?.Text),
            attempts?.IntegerValue + 1,
            defaultTimeoutName: null,
            evidence,
            ProxyDurationParser.ParseSeconds(totalTimeout?.Text)
        );
    }

    private ImmutableArray<PlatformDependency> ReadAuthorizers(KubernetesObject route, YamlNode rule)
    {
        var extensions = (rule["filters"]?.Items ?? []).Select(filter => filter["extensionRef"]).OfType<YamlNode>();
        return
        [
            .. IngressAuthorizerReader.ReadMiddlewares(
                objects,
                extensions.Where(e => e["kind"]?.Text == "Middleware"),
                route.Namespace
            ),
        ];
    }

    private static string? GetRewrittenPath(YamlNode rule)
    {
        var path = (rule["filters"]?.Items ?? []).Select(f => f.Find("urlRewrite", "path")).FirstOrDefault(p => p is not null);
        return (path?["replacePrefixMatch"] ?? path?["replaceFullPath"])?.Text;
    }

    // A backend with weight 0 receives no requests and is skipped.
    private ImmutableArray<BackendDeclaration> ReadBackends(KubernetesObject route, YamlNode rule)
    {
        var backends = ImmutableArray.CreateBuilder<BackendDeclaration>();
        foreach (var reference in rule["backendRefs"]?.Items ?? [])
        {
            if (reference["name"] is not { Text: { } name } nameNode || reference["weight"]?.IntegerValue == 0)
            {
                continue;
            }

            if ((reference["kind"]?.Text ?? "Service") != "Service")
            {
                Gaps.Add(
                    new Gap(reference.At, $"{route.Kind} '{route.Name}' has a backend that is not a Service; it is not read.")
                );
                continue;
            }

            var ns = reference["namespace"]?.Text ?? route.Namespace;
            backends.Add(IngressReader.CreateServiceBackend(objects, name, ns, reference["port"], nameNode.At));
        }

        return backends.ToImmutable();
    }

    private static IEnumerable<string?> GetMatchedPaths(KubernetesObject route, YamlNode rule)
    {
        if (route.Kind == "TCPRoute")
        {
            return [null];
        }

        var matches = rule["matches"]?.Items ?? [];
        if (matches.Count == 0)
        {
            return ["/"];
        }

        return matches
            .Select(match => route.Kind == "GRPCRoute" ? GetGrpcPath(match) : match.Find("path", "value")?.Text ?? "/")
            .Distinct(StringComparer.Ordinal);
    }

    private static string GetGrpcPath(YamlNode match)
    {
        string?[] segments = [match.Find("method", "service")?.Text, match.Find("method", "method")?.Text];
        return "/" + string.Join('/', segments.OfType<string>());
    }

    private int? FindListenerPort(KubernetesObject route, YamlNode parent)
    {
        if (parent["port"]?.IntegerValue is { } explicitPort)
        {
            return explicitPort;
        }

        var listeners = FindParent(route, parent)?.Spec?["listeners"]?.Items ?? [];
        var section = parent["sectionName"]?.Text;
        var listener = section is null ? listeners.FirstOrDefault() : listeners.FirstOrDefault(l => l["name"]?.Text == section);
        return listener?["port"]?.IntegerValue;
    }

    private KubernetesObject? FindGateway(KubernetesObject route, YamlNode parent)
    {
        var found = FindParent(route, parent);
        return found?.Spec?["parentRef"] is { } gateway ? FindParent(found, gateway) : found;
    }

    /// <summary>Returns the Gateway or ListenerSet that an object refers to.</summary>
    private KubernetesObject? FindParent(KubernetesObject child, YamlNode parent) =>
        objects.Find(parent["kind"]?.Text ?? "Gateway", parent["namespace"]?.Text ?? child.Namespace, parent["name"]?.Text ?? "");
}
