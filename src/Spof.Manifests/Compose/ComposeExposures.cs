using Spof.Manifests.Proxies;

namespace Spof.Manifests.Compose;

/// <summary>Finds the ports that are reachable from outside the host, which are those not bound to loopback.</summary>
internal static class ComposeExposures
{
    public static IEnumerable<ExposureDeclaration> GetExposures(ComposeService service, ProxyRoutes proxy)
    {
        var seen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var port in service.Ports.Where(p => p.IsLoopback == false))
        {
            var routes = proxy.Routes.Where(r => r.ListenPort is null || r.ListenPort == port.ContainerPort).ToList();
            foreach (var route in routes.Where(r => seen.Add(r.Id)))
            {
                yield return new ExposureDeclaration(route.Id, ExposureKind.PublishedPort, route.Id, port.HostPort, port.At);
            }

            var servesPortDirectly =
                routes.Count == 0 || (port.ContainerPort is { } containerPort && proxy.SelfServedPorts.Contains(containerPort));
            var idSuffix = port.IsRandom || port.HostPort is null ? $"#random:{port.ContainerPort}" : $"#:{port.HostPort}";
            var id = service.Id + idSuffix;
            if (servesPortDirectly && seen.Add(id))
            {
                yield return new ExposureDeclaration(id, ExposureKind.PublishedPort, service.Id, port.HostPort, port.At);
            }
        }
    }

    /// <summary>Returns an unknown for each port whose host address depends on an unresolved variable.</summary>
    public static IEnumerable<UnknownFact> GetUnresolvedPorts(ComposeService service) =>
        service
            .Ports.Where(p => p.IsLoopback is null)
            .Select(p => new UnknownFact(
                $"published port of {service.Id}",
                "its host address depends on a variable that has no default",
                p.At.At
            ));
}
