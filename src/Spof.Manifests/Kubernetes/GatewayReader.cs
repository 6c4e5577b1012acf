using Spof.Manifests.Proxies;
using Spof.Text;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the route objects of the Kubernetes Gateway API.</summary>
internal sealed class GatewayReader(ObjectSet objects)
{
    public List<RouteDeclaration> Routes { get; } = [];

    public List<ExposureDeclaration> Exposures { get; } = [];

    public List<Gap> Gaps { get; } = [];

    public void Read() =>
        objects.ReadEach(
            objects.OfKind("HTTPRoute").Concat(objects.OfKind("GRPCRoute")).Concat(objects.OfKind("TCPRoute")),
            Read
        );

    private void Read(KubernetesObject route)
    {
        var found = new List<RouteDeclaration>();
        var ids = new HashSet<string>(StringComparer.Ordinal);
        var written = new HashSet<(string?, string?)>();
        var gateways = (route.Spec?["parentRefs"]?.Items ?? []).Where(p => (p["kind"]?.Text ?? "Gateway") == "Gateway").ToList();
        var service = route.Spec?["parentRefs"]?.Items.FirstOrDefault(p => p["kind"]?.Text == "Service");
        var hosts = (route.Spec?["hostnames"]?.Items ?? []).Select(h => h.Text).OfType<string>().ToList();
        foreach (var rule in route.Spec?["rules"]?.Items ?? [])
        {
            var backends = Backends(route, rule);
            if (backends.IsEmpty)
            {
                continue;
            }

            foreach (var original in Paths(route, rule))
            {
                var path = original is null ? null : Redaction.Path(original);
                foreach (var host in hosts.Count == 0 ? [null] : hosts.ToArray<string?>())
                {
                    if (!written.Add((host, original)))
                    {
                        continue;
                    }

                    var shown = path is null ? $"{route.Kind} {route.Name}" : $"{route.Kind} {route.Name}, path: {path}";
                    var hostPrefix = hosts.Count > 1 ? host : "";
                    found.Add(
                        new RouteDeclaration
                        {
                            Id = IngressReader.UniqueId(ids, $"{route.Id}#{hostPrefix}{path ?? "*"}"),
                            ListenPort = gateways.Select(g => ListenPort(route, g)).FirstOrDefault(p => p is not null),
                            Host = host,
                            Path = path,
                            SentPath = SentPath(rule),
                            Backends = backends,
                            Client = ClientOf(rule) ?? MeshReader.LinkerdClient(route),
                            Intercepts = service is null
                                ? null
                                : objects
                                    .Find("Service", service["namespace"]?.Text ?? route.Namespace, service["name"]?.Text ?? "")
                                    ?.Id,
                            // The Gateway API splits traffic by weight and has no failover, so requests to an unavailable backend
                            // fail.
                            IsSplit = backends.Length > 1,
                            IsPublic = gateways.Count > 0,
                            At = new Evidence(EvidenceLayer.Manifest, rule.At, shown),
                        }
                    );
                }
            }
        }

        Routes.AddRange(found);
        foreach (var declared in found.Where(r => r.IsPublic))
        {
            Exposures.Add(
                new ExposureDeclaration(
                    found.Count == 1 ? route.Id : declared.Id,
                    ExposureKind.GatewayRoute,
                    declared.Id,
                    declared.ListenPort,
                    declared.At
                )
            );
        }
    }

    /// <summary>Reads a rule's timeouts and retries (GEP-1742, GEP-1731). Omitted values are implementation-specific.</summary>
    private static Resilience? ClientOf(YamlNode rule)
    {
        var total = rule.Find("timeouts", "request");
        var single = rule.Find("timeouts", "backendRequest") ?? total;
        var attempts = rule.Find("retry", "attempts");
        if (total is null && single is null && attempts is null)
        {
            return null;
        }

        var evidence = new[] { total, single, attempts }
            .OfType<YamlNode>()
            .Select(n => Forwarding.At(n.At, n == attempts ? $"retry attempts: {n.Text}" : $"timeout: {n.Text}"));
        return Forwarding.ResilienceOfProxy(
            DurationText.Seconds(single?.Text),
            attempts?.Integer + 1,
            null,
            evidence,
            DurationText.Seconds(total?.Text)
        );
    }

    private static string? SentPath(YamlNode rule)
    {
        var path = (rule["filters"]?.Items ?? []).Select(f => f.Find("urlRewrite", "path")).FirstOrDefault(p => p is not null);
        return (path?["replacePrefixMatch"] ?? path?["replaceFullPath"])?.Text;
    }

    // A backend with weight 0 receives no requests and is skipped.
    private ImmutableArray<BackendDeclaration> Backends(KubernetesObject route, YamlNode rule)
    {
        var backends = ImmutableArray.CreateBuilder<BackendDeclaration>();
        foreach (var reference in rule["backendRefs"]?.Items ?? [])
        {
            if (reference["name"] is not { Text: { } name } at || reference["weight"]?.Integer == 0)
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
            backends.Add(IngressReader.BackendOf(objects, name, ns, reference["port"], at.At));
        }

        return backends.ToImmutable();
    }

    private static IEnumerable<string?> Paths(KubernetesObject route, YamlNode rule)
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
            .Select(m =>
                route.Kind == "GRPCRoute"
                    ? "/"
                        + string.Join(
                            '/',
                            new[] { m.Find("method", "service")?.Text, m.Find("method", "method")?.Text }.OfType<string>()
                        )
                    : m.Find("path", "value")?.Text ?? "/"
            )
            .Distinct(StringComparer.Ordinal);
    }

    private int? ListenPort(KubernetesObject route, YamlNode parent)
    {
        if (parent["port"]?.Integer is { } stated)
        {
            return stated;
        }

        if (parent["name"]?.Text is not { } name)
        {
            return null;
        }

        var listeners = objects.Find("Gateway", parent["namespace"]?.Text ?? route.Namespace, name)?.Spec?["listeners"]?.Items
            ?? [];
        var section = parent["sectionName"]?.Text;
        var listener = section is null ? listeners.FirstOrDefault() : listeners.FirstOrDefault(l => l["name"]?.Text == section);
        return listener?["port"]?.Integer;
    }
}
