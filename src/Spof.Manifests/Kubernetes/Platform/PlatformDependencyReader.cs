using Spof.Shared;

namespace Spof.Manifests.Kubernetes.Platform;

/// <summary>Adds the dependencies that the cluster creates to workloads and routes.</summary>
internal sealed class PlatformDependencyReader(KubernetesObjectSet objects, PodIndex pods, IEnumerable<RouteDeclaration> routes)
{
    private readonly AdmissionWebhookReader _webhooks = new(objects, pods);
    private readonly IstioAuthorizerReader _meshAuthorizers = new(objects);
    private readonly IngressAuthorizerReader _ingressAuthorizers = new(objects);
    private readonly ClusterDnsReader _dns = new(pods);
    private readonly ImageRegistryReader _registries = new(objects, routes);
    private readonly InitContainerReader _initContainers = new(objects);
    private readonly Dictionary<string, PlatformDependency[]> _authorizersByOwnerId = new(StringComparer.Ordinal);

    public IEnumerable<Gap> Gaps => _webhooks.Gaps.Concat(_meshAuthorizers.Gaps);

    public ParsedWorkload AddDependencies(ParsedWorkload workload)
    {
        ImmutableArray<PlatformDependency> dependencies =
        [
            .. _webhooks.FindDependencies(workload),
            .. _meshAuthorizers.FindDependencies(workload),
            .. _dns.FindDependencies(workload),
            .. _registries.FindDependencies(workload),
            .. _initContainers.FindDependencies(workload).Distinct(),
        ];
        var servesKnownWebhooks = _webhooks.ServesKnownWebhooks(workload);
        return dependencies.IsEmpty && !servesKnownWebhooks
            ? workload
            : workload with
            {
                Declaration = workload.Declaration with
                {
                    PlatformDependencies = dependencies,
                    ServesKnownWebhooks = servesKnownWebhooks,
                },
            };
    }

    public RouteDeclaration AddAuthorizers(RouteDeclaration route)
    {
        if (objects.FindById(ChildId.ParseOutermost(route.Id).Parent) is not { } owner)
        {
            return route;
        }

        var ofOwner = _authorizersByOwnerId.GetOrAdd(owner.Id, _ => [.. _ingressAuthorizers.FindDependencies(owner)]);
        return route with
        {
            Authorizers = [.. route.Authorizers, .. ofOwner, .. _meshAuthorizers.FindDependencies(route, owner)],
        };
    }
}
