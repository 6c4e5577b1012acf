using Spof.Manifests.Proxies;

namespace Spof.Manifests.Kubernetes.Platform;

/// <summary>Finds the images that come from a registry inside the same cluster.</summary>
/// <remarks>Source: Kubernetes documentation, "Images".</remarks>
internal sealed class ImageRegistryReader(KubernetesObjectSet objects, IEnumerable<RouteDeclaration> routes)
{
    /// <summary>The path of the OCI distribution API.</summary>
    private const string ApiPath = "/v2/";

    private readonly ILookup<string?, RouteDeclaration> _routesByHost = routes
        .Where(route => route.IsPublic && ApiPath.StartsWith(route.Path ?? "/", StringComparison.Ordinal))
        .ToLookup(route => route.Host, StringComparer.OrdinalIgnoreCase);

    private readonly ILookup<int?, string> _serviceIdsByNodePort = objects
        .GetByKind("Service")
        .SelectMany(service => service.Spec?["ports"]?.Items ?? [], (service, port) => (service.Id, Port: port["nodePort"]))
        .ToLookup(pair => pair.Port?.IntegerValue, pair => pair.Id);

    public IEnumerable<PlatformDependency> FindDependencies(ParsedWorkload workload) =>
        workload.Containers.Select(FindDependency).OfType<PlatformDependency>();

    private PlatformDependency? FindDependency(ParsedContainer container)
    {
        if (container.Declaration is not { Image: { } image, ImageAt: { } imageAt } || FindRegistryId(image) is not { } id)
        {
            return null;
        }

        var policy = container.PullPolicy ?? GetDefaultPullPolicy(image);
        if (policy == "Never")
        {
            return null;
        }

        return new PlatformDependency(PlatformMechanism.ImageRegistry, imageAt)
        {
            ServerId = id,
            UnknownReason = policy == "Always" ? null : "only a node that has not cached the image needs the registry",
        };
    }

    private static string GetDefaultPullPolicy(string image)
    {
        var name = image[(image.LastIndexOf('/') + 1)..];
        return !name.Contains(':') || name.EndsWith(":latest", StringComparison.Ordinal) ? "Always" : "IfNotPresent";
    }

    /// <summary>Returns the id of the route or Service that serves the registry of an image, or null.</summary>
    private string? FindRegistryId(string image)
    {
        if (image.Split('/') is not [var registry, _, ..] || ProxyAddressParser.Parse(registry) is not { } address)
        {
            return null;
        }

        if (address is { Host: "localhost" or "127.0.0.1", Port: { } port })
        {
            return _serviceIdsByNodePort[port].FirstOrDefault();
        }

        return address.Host.Split('.') switch
        {
            [_] => null,
            [var name, var ns, "svc", ..] => objects.Find("Service", ns, name)?.Id,
            [var name, var ns] when objects.Find("Service", ns, name) is { } service => service.Id,
            _ => _routesByHost[address.Host].MaxBy(route => route.Path?.Length ?? 0)?.Id,
        };
    }
}
