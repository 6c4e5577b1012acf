using Spof.Manifests.Proxies;

namespace Spof.Manifests.Kubernetes.Platform;

/// <summary>Finds the external authorizers that an ingress controller or a gateway calls before it forwards a request.</summary>
/// <remarks>
/// Sources: the annotations of ingress-nginx and HAProxy Ingress, Traefik's "ForwardAuth", and Envoy Gateway's "SecurityPolicy".
/// Of these, only Envoy Gateway has a setting to fail open.
/// </remarks>
internal sealed class IngressAuthorizerReader(KubernetesObjectSet objects)
{
    private static readonly string[] AuthUrlAnnotations =
    [
        "nginx.ingress.kubernetes.io/auth-url",
        "haproxy-ingress.github.io/auth-url",
        "ingress.kubernetes.io/auth-url",
    ];

    private readonly ILookup<string, KubernetesObject> _middlewaresByQualifiedName = objects
        .GetByKind("Middleware")
        .ToLookup(middleware => $"{middleware.Namespace}-{middleware.Name}@kubernetescrd", StringComparer.Ordinal);

    private readonly KubernetesObject? _nginxConfiguration = objects
        .GetByKind("ConfigMap")
        .FirstOrDefault(map => map.Node.Find("data", "global-auth-url") is not null);

    /// <summary>Returns the authorizers of all routes of an Ingress or of a Gateway API route.</summary>
    public IEnumerable<PlatformDependency> FindDependencies(KubernetesObject owner) =>
        owner.Kind switch
        {
            "Ingress" => ReadAuthUrl(owner).Concat(ReadMiddlewareAnnotation(owner)),
            "HTTPRoute" or "GRPCRoute" => ReadSecurityPolicy(owner),
            _ => [],
        };

    /// <summary>Returns the authorizers among the Traefik middlewares that a rule refers to.</summary>
    public static IEnumerable<PlatformDependency> ReadMiddlewares(
        KubernetesObjectSet objects,
        IEnumerable<YamlNode> references,
        string ns
    ) => FindMiddlewares(objects, references, ns).SelectMany(middleware => ReadMiddleware(objects, middleware));

    public static IEnumerable<KubernetesObject> FindMiddlewares(
        KubernetesObjectSet objects,
        IEnumerable<YamlNode> references,
        string ns
    ) =>
        references
            .Select(r => objects.Find("Middleware", r["namespace"]?.Text ?? ns, r["name"]?.Text ?? ""))
            .OfType<KubernetesObject>()
            .Distinct();

    private static IEnumerable<PlatformDependency> ReadMiddleware(KubernetesObjectSet objects, KubernetesObject middleware) =>
        FindMiddlewares(objects, middleware.Spec?.Find("chain", "middlewares")?.Items ?? [], middleware.Namespace)
            .Prepend(middleware)
            .SelectMany(m => ReadUrl(m.Spec?.Find("forwardAuth", "address"), m.Namespace, "forwardAuth"));

    private IEnumerable<PlatformDependency> ReadMiddlewareAnnotation(KubernetesObject ingress) =>
        (ingress.GetAnnotation("traefik.ingress.kubernetes.io/router.middlewares") ?? "")
            .Split(',', StringSplitOptions.TrimEntries)
            .Distinct()
            .SelectMany(name => _middlewaresByQualifiedName[name])
            .SelectMany(middleware => ReadMiddleware(objects, middleware));

    private IEnumerable<PlatformDependency> ReadAuthUrl(KubernetesObject ingress)
    {
        var url = AuthUrlAnnotations
            .Select(key => ingress.Node.Find("metadata", "annotations", key))
            .FirstOrDefault(node => node is not null);
        var usesGlobalUrl =
            ingress.GetAnnotation("nginx.ingress.kubernetes.io/enable-global-auth") != "false"
            && (ingress.Spec?["ingressClassName"]?.Text ?? "nginx").Contains("nginx", StringComparison.Ordinal);
        url ??= usesGlobalUrl ? _nginxConfiguration?.Node.Find("data", "global-auth-url") : null;

        // "https://$host/oauth2/auth" refers to another route of the same host.
        var host = ingress.Spec?["rules"]?.Items.FirstOrDefault()?["host"]?.Text;
        return ReadUrl(url, ingress.Namespace, "auth-url", host);
    }

    private static IEnumerable<PlatformDependency> ReadUrl(YamlNode? url, string ns, string setting, string? requestHost = null)
    {
        var text = url?.Text?.Split('?')[0].Replace("$host", requestHost ?? "$host", StringComparison.Ordinal);
        return ProxyAddressParser.Parse(text ?? "") is { } address
            ? [ExternalAuthorizers.Create(address, ns, setting, url!.At)]
            : [];
    }

    /// <summary>Reads the policy of Envoy Gateway for a route. A policy for the route replaces the policy for its Gateway.</summary>
    private IEnumerable<PlatformDependency> ReadSecurityPolicy(KubernetesObject route)
    {
        var policies = objects.GetByKind("SecurityPolicy");
        var policy = policies.FirstOrDefault(p => PolicyTargets.TargetsRoute(p, route))
            ?? policies.FirstOrDefault(p => PolicyTargets.TargetsGatewayOf(p, route));
        var settings = policy?.Spec?["extAuth"];
        var server = settings?["http"] ?? settings?["grpc"];
        var backend = server?["backendRefs"]?.Items.FirstOrDefault() ?? server?["backendRef"];
        if (
            ProxyAddressParser.Parse(backend?["name"]?.Text ?? "") is not { } address
            || backend!["kind"]?.Text is not (null or "Service")
        )
        {
            return [];
        }

        var dependency = ExternalAuthorizers.Create(
            address,
            backend["namespace"]?.Text ?? policy!.Namespace,
            "extAuth",
            backend.At
        );
        return [dependency with { FailsOpen = settings!["failOpen"]?.BooleanValue == true }];
    }
}
