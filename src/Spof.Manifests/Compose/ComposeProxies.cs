using Spof.Manifests.Clustering;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;
using Spof.Manifests.Proxies.Yarp;

namespace Spof.Manifests.Compose;

/// <summary>Reads the routes of the reverse proxy that a Compose service runs.</summary>
internal sealed class ComposeProxies(
    IReadOnlyList<IProxyConfigParser> parsers,
    IReadOnlyList<ContainerView> containers,
    ComposeContext context
)
{
    private readonly ContainerProxies _proxies = new(parsers.Where(p => p is not YarpConfigParser), context.Reading.AddInput);
    private readonly ProjectGateways _gateways = new(parsers, context.Reading);

    public ProxyRoutes RoutesOfService(ComposeService service, ContainerView container)
    {
        var missing = Missing(service);
        var found = _proxies
            .Read(container, containers)
            .Append(service.Build.Declaration is null ? _gateways.Read(container) ?? ProxyRoutes.None : Yarp(service))
            .Where(r => !r.Routes.IsEmpty || !r.Gaps.IsEmpty || !r.OwnPorts.IsEmpty)
            .ToList();
        if (found.Count == 0)
        {
            return missing.IsEmpty ? WithoutConfiguration(service, container) : ProxyRoutes.None with { Unknowns = missing };
        }

        return new ProxyRoutes([.. found.SelectMany(f => f.Routes).DistinctBy(r => r.Id)], [.. found.SelectMany(f => f.Gaps)])
        {
            Unknowns = [.. found.SelectMany(f => f.Unknowns), .. missing],
            OwnPorts = [.. found.SelectMany(f => f.OwnPorts).Distinct()],
        };
    }

    /// <summary>
    /// Reports the container's missing configuration files and returns an unknown for each proxy configuration.
    /// </summary>
    private ImmutableArray<Unknown> Missing(ComposeService service)
    {
        var unknowns = ImmutableArray.CreateBuilder<Unknown>();
        foreach (var missing in service.Files.Missing)
        {
            var text = $"service '{service.Name}': '{missing.Path}' is not in the scanned files ({missing.Reason})";
            if (ProxyConfigurationPath.IsAt(missing.Path))
            {
                var reason = $"the configuration of the proxy is not in the scanned files ({missing.Reason})";
                unknowns.Add(new Unknown($"routes of {service.Id}", reason, missing.At) { LeadsFrom = service.Id });
                context.Gap(missing.At, text + "; the proxy's backends are unknown");
            }
            else
            {
                context.Gap(missing.At, text, GapKind.Note);
            }
        }

        return unknowns.ToImmutable();
    }

    /// <summary>Reads the routes of a YARP gateway from the appsettings files of the project that is built.</summary>
    private ProxyRoutes Yarp(ComposeService service)
    {
        if (parsers.OfType<YarpConfigParser>().FirstOrDefault() is not { } parser || service.Build.Declaration is not { } build)
        {
            return ProxyRoutes.None;
        }

        var folders = build.ProjectFiles.Append(build.Dockerfile).Select(RootedPath.Folder).Distinct(StringComparer.Ordinal);
        return folders
            .Select(f => YarpProject.Read(f, parser, context.Project, service.Id, service.Environment.Find, context.Reading))
            .FirstOrDefault(r => r is not null)
            ?? ProxyRoutes.None;
    }

    private ProxyRoutes WithoutConfiguration(ComposeService service, ContainerView container)
    {
        if (ContainerProxies.ProxyIn(container) is not { } proxy)
        {
            return ProxyRoutes.None;
        }

        var members = PatroniClusters.Behind(containers, container).ToList();
        if (members.Count > 0)
        {
            return ToPatroni(service, container, members);
        }

        var reason = $"the configuration of {proxy} is not in the scanned files";
        return ProxyRoutes.None with
        {
            Unknowns = [new Unknown($"routes of {service.Id}", reason, service.At) { LeadsFrom = service.Id }],
        };
    }

    /// <summary>Creates routes to the Patroni members. The Patroni image generates its HAProxy configuration from them.</summary>
    private ProxyRoutes ToPatroni(ComposeService service, ContainerView container, List<ContainerView> members)
    {
        var scope = container.Variable("PATRONI_SCOPE")!.At with { How = Certainty.Inferred };
        var routes = service
            .Ports.Where(p => p.ContainerPort is not null)
            .DistinctBy(p => p.ContainerPort)
            .Select(port => new RouteDeclaration
            {
                Id = $"{service.Id}#:{port.ContainerPort}",
                ViaWorkloadId = service.Id,
                ListenPort = port.ContainerPort,
                Backends =
                [
                    .. members.Select(m => new BackendDeclaration(
                        new EndpointAddress(RootedPath.FileName(m.WorkloadId)),
                        context.Project,
                        IsBackup: false,
                        scope
                    )),
                ],
                At = port.At,
            });
        return new ProxyRoutes([.. routes], []);
    }
}
