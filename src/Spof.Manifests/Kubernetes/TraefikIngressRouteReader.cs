using Spof.Manifests.Kubernetes.Platform;
using Spof.Manifests.Proxies.Traefik;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the IngressRoute objects of Traefik.</summary>
internal sealed class TraefikIngressRouteReader(KubernetesObjectSet objects)
{
    private readonly HashSet<string> _routeIds = new(StringComparer.Ordinal);

    public List<RouteDeclaration> Routes { get; } = [];

    public List<Gap> Gaps { get; } = [];

    public IEnumerable<ExposureDeclaration> Exposures =>
        Routes.Select(route => new ExposureDeclaration(route.Id, ExposureKind.Ingress, route.Id, null, route.At));

    public void Read() => objects.ReadEach(objects.GetByKind("IngressRoute"), owner =>
        {
            foreach (var rule in owner.Spec?["routes"]?.Items ?? [])
            {
                ReadRule(owner, rule);
            }
        });

    private void ReadRule(KubernetesObject owner, YamlNode rule)
    {
        var services = (rule["services"]?.Items ?? []).Where(service => service["weight"]?.IntegerValue != 0).ToList();
        if (services.Count == 0 || services.Exists(service => service["kind"]?.Text is not (null or "Service")))
        {
            Gaps.Add(new Gap(rule.At, $"IngressRoute '{owner.Name}' has a backend that is not a Service; it is not read."));
            return;
        }

        var match = rule["match"]?.Text ?? "";
        var path = Redaction.RedactPath(TraefikRouteReader.GetMatchedPath(match));
        var middlewares = rule["middlewares"]?.Items ?? [];
        var stripsPrefix = IngressAuthorizerReader
            .FindMiddlewares(objects, middlewares, owner.Namespace)
            .Any(middleware => middleware.Spec?["stripPrefix"] is not null);
        Routes.Add(
            new RouteDeclaration
            {
                Id = IngressReader.ReserveUniqueId(_routeIds, ChildId.Format(owner.Id, path)),
                Host = TraefikRouteReader.GetMatcherArgument(match, "Host"),
                Path = path,
                RewrittenPathPrefix = stripsPrefix ? "/" : null,
                Backends = [.. services.Select(service => CreateBackend(service, owner.Namespace))],
                Authorizers = [.. IngressAuthorizerReader.ReadMiddlewares(objects, middlewares, owner.Namespace)],
                IsSplit = services.Count > 1,
                IsPublic = true,
                At = new Evidence(EvidenceLayer.Manifest, rule.At, $"IngressRoute {owner.Name}, path: {path}"),
            }
        );
    }

    private BackendDeclaration CreateBackend(YamlNode service, string ns) =>
        IngressReader.CreateServiceBackend(
            objects,
            service["name"]?.Text ?? "",
            service["namespace"]?.Text ?? ns,
            service["port"],
            service.At
        );
}
