using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;
using Spof.Manifests.Proxies.Yarp;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the routes of proxies in pods from their mounted files or from the project that they run.</summary>
internal sealed class PodProxyRouteReader(ContainerProxyReader proxies, YarpGatewayFinder gateways)
{
    public List<RouteDeclaration> Routes { get; } = [];

    public List<DirectResponseDeclaration> DirectResponses { get; } = [];

    public List<UnknownFact> Unknowns { get; } = [];

    public List<Gap> Gaps { get; } = [];

    public void Read(IReadOnlyList<ParsedWorkload> workloads)
    {
        var seenRouteIds = new HashSet<string>(StringComparer.Ordinal);
        foreach (var workload in workloads)
        {
            foreach (var container in workload.Containers.Where(c => !c.Declaration.IsInitContainer))
            {
                var configurations = proxies.Read(container.View, []).ToList();
                var missingConfigurations = container.MissingFiles.Where(m => ProxyConfigurationPath.IsConfigurationPath(m.Path));
                if (
                    configurations.Count == 0
                    && !missingConfigurations.Any()
                    && GetStandaloneProxyName(container.View) is { } proxy
                )
                {
                    var reason = $"the configuration of {proxy} is not in the scanned files";
                    Unknowns.Add(
                        new UnknownFact($"routes of {workload.Declaration.Id}", reason, workload.Declaration.At.At)
                        {
                            UnresolvedCallerId = workload.Declaration.Id,
                        }
                    );
                }

                foreach (var routes in configurations)
                {
                    AddRoutes(routes);
                    DirectResponses.AddRange(
                        routes.SelfServedPorts.Select(p => new DirectResponseDeclaration(workload.Declaration.Id, p))
                    );
                }

                foreach (var missing in missingConfigurations)
                {
                    var reason = $"the configuration of the proxy is not in the scanned files ({missing.Reason})";
                    Unknowns.Add(
                        new UnknownFact($"routes of {workload.Declaration.Id}", reason, missing.At)
                        {
                            UnresolvedCallerId = workload.Declaration.Id,
                        }
                    );
                    Gaps.Add(
                        new Gap(
                            missing.At,
                            $"{workload.Declaration.SourceKind} '{workload.Declaration.Name}': {reason}; its backends are unknown."
                        )
                    );
                }
            }
        }

        var yarpRoutes = workloads
            .SelectMany(w => w.Containers)
            .Where(c => !c.Declaration.IsInitContainer)
            .Select(c => gateways.ReadRoutes(c.View))
            .OfType<ProxyRoutes>();
        foreach (var routes in yarpRoutes)
        {
            AddRoutes(routes);
        }

        void AddRoutes(ProxyRoutes routes)
        {
            Routes.AddRange(routes.Routes.Where(r => seenRouteIds.Add(r.Id)));
            Unknowns.AddRange(routes.Unknowns);
            Gaps.AddRange(routes.Gaps);
        }
    }

    /// <summary>
    /// Returns the proxy that a container runs, excluding Ingress controllers, whose routes are Kubernetes objects.
    /// </summary>
    private static string? GetStandaloneProxyName(ContainerView container) =>
        container.ImageName.Contains("ingress", StringComparison.OrdinalIgnoreCase)
        || container.Arguments.Any(a => a.Text.StartsWith("--providers.kubernetes", StringComparison.OrdinalIgnoreCase))
            ? null
            : ContainerProxyReader.FindProxyName(container);
}
