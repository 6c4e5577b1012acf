using Spof.Manifests.Clustering;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;
using Spof.Manifests.Proxies.Yarp;

namespace Spof.Manifests.Compose;

/// <summary>Reads the routes of the reverse proxy that a Compose service runs.</summary>
internal sealed class ComposeProxyRouteReader(
    IReadOnlyList<IProxyConfigParser> parsers,
    IReadOnlyList<ContainerView> containers,
    ComposeContext context
)
{
    private readonly ContainerProxyReader _proxies = new(
        parsers.Where(p => p is not YarpConfigParser),
        context.ScanContext.AddInput
    );
    private readonly YarpGatewayFinder _gateways = new(parsers, context.ScanContext);

    public ProxyRoutes ReadRoutes(ComposeService service, ContainerView container)
    {
        var missingConfigurationUnknowns = ReportMissingConfiguration(service);
        var gatewayRoutes = _gateways.ReadRoutes(container, service.Build.Declaration);
        var routeSets = _proxies
            .Read(container, containers)
            .Append(gatewayRoutes ?? ProxyRoutes.None)
            .Where(r => !r.Routes.IsEmpty || !r.Gaps.IsEmpty || !r.SelfServedPorts.IsEmpty)
            .ToList();
        if (routeSets.Count == 0)
        {
            return missingConfigurationUnknowns.IsEmpty
                ? InferRoutesWithoutConfiguration(service, container)
                : ProxyRoutes.None with
                {
                    Unknowns = missingConfigurationUnknowns,
                };
        }

        return new ProxyRoutes(
            [.. routeSets.SelectMany(f => f.Routes).DistinctBy(r => r.Id)],
            [.. routeSets.SelectMany(f => f.Gaps)]
        )
        {
            Unknowns = [.. routeSets.SelectMany(f => f.Unknowns), .. missingConfigurationUnknowns],
            SelfServedPorts = [.. routeSets.SelectMany(f => f.SelfServedPorts).Distinct()],
        };
    }

    /// <summary>
    /// Reports the container's missing configuration files and returns an unknown for each proxy configuration.
    /// </summary>
    private ImmutableArray<UnknownFact> ReportMissingConfiguration(ComposeService service)
    {
        var unknowns = ImmutableArray.CreateBuilder<UnknownFact>();
        foreach (var missing in service.Files.Missing)
        {
            var text = $"service '{service.Name}': '{missing.Path}' is not in the scanned files ({missing.Reason})";
            if (ProxyConfigurationPath.IsConfigurationPath(missing.Path))
            {
                var reason = $"the configuration of the proxy is not in the scanned files ({missing.Reason})";
                unknowns.Add(new UnknownFact($"routes of {service.Id}", reason, missing.At) { UnresolvedCallerId = service.Id });
                context.ReportGap(missing.At, text + "; the proxy's backends are unknown");
            }
            else
            {
                context.ReportGap(missing.At, text, GapKind.Note);
            }
        }

        return unknowns.ToImmutable();
    }

    private ProxyRoutes InferRoutesWithoutConfiguration(ComposeService service, ContainerView container)
    {
        if (ContainerProxyReader.FindProxyName(container) is not { } proxy)
        {
            return ProxyRoutes.None;
        }

        var members = PatroniClusters.FindMembersBehindProxy(containers, container).ToList();
        if (members.Count > 0)
        {
            return CreatePatroniRoutes(service, container, members);
        }

        var reason = $"the configuration of {proxy} is not in the scanned files";
        return ProxyRoutes.None with
        {
            Unknowns = [new UnknownFact($"routes of {service.Id}", reason, service.At) { UnresolvedCallerId = service.Id }],
        };
    }

    /// <summary>Creates routes to the Patroni members. The Patroni image generates its HAProxy configuration from them.</summary>
    private ProxyRoutes CreatePatroniRoutes(ComposeService service, ContainerView container, List<ContainerView> members)
    {
        var scopeEvidence = container.FindVariable("PATRONI_SCOPE")!.At.MarkAsGuess();
        var routes = service
            .Ports.Where(p => p.ContainerPort is not null)
            .DistinctBy(p => p.ContainerPort)
            .Select(port => new RouteDeclaration
            {
                Id = $"{service.Id}#:{port.ContainerPort}",
                ProxyWorkloadId = service.Id,
                ListenPort = port.ContainerPort,
                Backends =
                [
                    .. members.Select(m => new BackendDeclaration(
                        new EndpointAddress(RepositoryPath.GetFileName(m.WorkloadId)),
                        context.ProjectName,
                        IsBackup: false,
                        scopeEvidence
                    )),
                ],
                At = port.At,
            });
        return new ProxyRoutes([.. routes], []);
    }
}
