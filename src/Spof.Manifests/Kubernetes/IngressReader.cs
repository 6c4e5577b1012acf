using Spof.Manifests.Proxies;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads Ingress objects of any API version and creates one route per host and path.</summary>
internal sealed class IngressReader(KubernetesObjectSet objects, IngressControllerResolver controllers)
{
    public List<RouteDeclaration> Routes { get; } = [];

    public List<ExposureDeclaration> Exposures { get; } = [];

    public List<Gap> Gaps { get; } = [];

    public List<UnknownFact> Unknowns { get; } = [];

    public void Read()
    {
        objects.ReadEach(objects.GetByKind("Ingress"), ingress =>
        {
            if (FindCanaryAnnotation(ingress) is { } annotationPosition)
            {
                const string Reason =
                    "it is a canary that receives a share of another Ingress's requests, which this version does not analyze";
                Unknowns.Add(new UnknownFact($"routes of {ingress.Id}", Reason, annotationPosition));
            }
            else
            {
                Read(ingress);
            }
        });
    }

    private static SourcePosition? FindCanaryAnnotation(KubernetesObject ingress)
    {
        foreach (var annotation in ingress.Node.Find("metadata", "annotations")?.Entries ?? [])
        {
            if (annotation is { Key: "nginx.ingress.kubernetes.io/canary", Value.Text: "true" })
            {
                return annotation.KeyPosition;
            }
        }

        return null;
    }

    private void Read(KubernetesObject ingress)
    {
        var routes = new List<RouteDeclaration>();
        var ids = new HashSet<string>(StringComparer.Ordinal);
        var seenHostsAndPaths = new HashSet<(string?, string?)>();
        var controllerId = controllers.FindControllerId(ingress);
        var backendResilience = NginxIngressAnnotations.ReadResilience(ingress);
        var rewrittenPath = RewrittenPath.GetConstantPrefix(ingress.GetAnnotation("nginx.ingress.kubernetes.io/rewrite-target"));
        var rules = ingress.Spec?["rules"]?.Items ?? [];
        var hostCount = rules.Select(r => r["host"]?.Text).Distinct(StringComparer.Ordinal).Count();
        foreach (var rule in rules)
        {
            var host = rule["host"]?.Text;
            foreach (var path in rule.Find("http", "paths")?.Items ?? [])
            {
                var unredactedPath = path["path"]?.Text ?? "/";
                var text = Redaction.RedactPath(unredactedPath);
                if (ReadBackend(ingress, path["backend"]) is not { } backend)
                {
                    continue;
                }

                if (!seenHostsAndPaths.Add((hostCount > 1 ? host : null, unredactedPath)))
                {
                    var message = $"Ingress '{ingress.Name}' defines the path '{text}' twice; the first is used.";
                    Gaps.Add(new Gap(path.At, message, GapKind.Note));
                }
                else
                {
                    var hostPrefix = hostCount > 1 ? host : "";
                    AddRoute(hostPrefix + text, host, text, backend, path.At, $"Ingress {ingress.Name}, path: {text}");
                }
            }
        }

        // The default backend handles requests that match no rule, so it is an additional route.
        var fallback = ingress.Spec?["defaultBackend"] ?? ingress.Spec?["backend"];
        if (fallback is not null && ReadBackend(ingress, fallback) is { } defaultBackend)
        {
            var location = routes.Count == 0 ? "/" : "*";
            AddRoute(location, host: null, path: null, defaultBackend, fallback.At, $"Ingress {ingress.Name}, default backend");
        }

        Routes.AddRange(routes);
        foreach (var route in routes)
        {
            var id = routes.Count == 1 ? ingress.Id : route.Id;
            Exposures.Add(new ExposureDeclaration(id, ExposureKind.Ingress, route.Id, null, route.At));
        }

        void AddRoute(string location, string? host, string? path, BackendDeclaration backend, SourcePosition at, string text)
        {
            routes.Add(
                new RouteDeclaration
                {
                    Id = ReserveUniqueId(ids, ChildId.Format(ingress.Id, location)),
                    ProxyWorkloadId = controllerId,
                    IngressClass = controllers.GetIngressClass(ingress) ?? "",
                    Host = host,
                    Path = path,
                    RewrittenPathPrefix = rewrittenPath,
                    Backends = [backend],
                    BackendResilience = backendResilience,
                    IsPublic = true,
                    At = new Evidence(EvidenceLayer.Manifest, at, text),
                }
            );
        }
    }

    /// <summary>
    /// Reserves a route ID, adding a number if it is taken, as happens when paths differ only in redacted parts.
    /// </summary>
    internal static string ReserveUniqueId(HashSet<string> taken, string id)
    {
        var number = 1;
        var unique = id;
        while (!taken.Add(unique))
        {
            unique = $"{id}~{++number}";
        }

        return unique;
    }

    // networking.k8s.io/v1 uses service.name and service.port. Earlier versions use serviceName and servicePort.
    private BackendDeclaration? ReadBackend(KubernetesObject ingress, YamlNode? backend)
    {
        var service = backend?.Find("service", "name") ?? backend?["serviceName"];
        if (service?.Text is not { } name)
        {
            Gaps.Add(
                new Gap(
                    backend?.At ?? ingress.At,
                    $"Ingress '{ingress.Name}' has a backend that is not a Service; it is not read."
                )
            );
            return null;
        }

        var port = backend!.Find("service", "port", "number")
            ?? backend.Find("service", "port", "name")
            ?? backend["servicePort"];
        return CreateServiceBackend(objects, name, ingress.Namespace, port, service.At);
    }

    /// <summary>Creates a backend for a Service, resolving a named port to its number.</summary>
    internal static BackendDeclaration CreateServiceBackend(
        KubernetesObjectSet objects,
        string service,
        string ns,
        YamlNode? port,
        SourcePosition at
    )
    {
        var number = port?.IntegerValue ?? FindNamedPortNumber(objects.Find("Service", ns, service), port?.Text);
        var evidence = new Evidence(EvidenceLayer.Manifest, at, $"backend Service {service}");
        return new BackendDeclaration(new EndpointAddress(service.ToLowerInvariant(), number), ns, IsBackup: false, evidence);
    }

    private static int? FindNamedPortNumber(KubernetesObject? service, string? portName)
    {
        var ports = service?.Spec?["ports"]?.Items;
        var namedPort = ports?.FirstOrDefault(port => port["name"]?.Text is { } name && name == portName);
        return namedPort?["port"]?.IntegerValue;
    }
}
