using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;
using Spof.Manifests.Proxies.Yarp;

namespace Spof.Manifests.Kubernetes;

/// <summary>Reads the routes of proxies in pods from their mounted files or from the project that they run.</summary>
internal sealed class MountedProxies(ContainerProxies proxies, ProjectGateways gateways)
{
    public List<RouteDeclaration> Routes { get; } = [];

    public List<OwnAnswerDeclaration> OwnAnswers { get; } = [];

    public List<Unknown> Unknowns { get; } = [];

    public List<Gap> Gaps { get; } = [];

    public void Read(IReadOnlyList<WorkloadReading> workloads)
    {
        var known = new HashSet<string>(StringComparer.Ordinal);
        foreach (var workload in workloads)
        {
            foreach (var container in workload.Containers.Where(c => !c.Declaration.IsInit))
            {
                var read = proxies.Read(container.View, []).ToList();
                if (
                    read.Count == 0
                    && !container.Missing.Any(m => ProxyConfigurationPath.IsAt(m.Path))
                    && ProxyIn(container.View) is { } proxy
                )
                {
                    var reason = $"the configuration of {proxy} is not in the scanned files";
                    Unknowns.Add(
                        new Unknown($"routes of {workload.Declaration.Id}", reason, workload.Declaration.At.At)
                        {
                            LeadsFrom = workload.Declaration.Id,
                        }
                    );
                }

                foreach (var routes in read)
                {
                    Add(routes);
                    OwnAnswers.AddRange(routes.OwnPorts.Select(p => new OwnAnswerDeclaration(workload.Declaration.Id, p)));
                }

                foreach (var missing in container.Missing.Where(m => ProxyConfigurationPath.IsAt(m.Path)))
                {
                    var reason = $"the configuration of the proxy is not in the scanned files ({missing.Reason})";
                    Unknowns.Add(
                        new Unknown($"routes of {workload.Declaration.Id}", reason, missing.At)
                        {
                            LeadsFrom = workload.Declaration.Id,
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

        foreach (
            var routes in workloads
                .SelectMany(w => w.Containers)
                .Where(c => !c.Declaration.IsInit)
                .Select(c => gateways.Read(c.View))
                .OfType<ProxyRoutes>()
        )
        {
            Add(routes);
        }

        void Add(ProxyRoutes routes)
        {
            Routes.AddRange(routes.Routes.Where(r => known.Add(r.Id)));
            Unknowns.AddRange(routes.Unknowns);
            Gaps.AddRange(routes.Gaps);
        }
    }

    /// <summary>
    /// Returns the proxy that a container runs, excluding Ingress controllers, whose routes are Kubernetes objects.
    /// </summary>
    private static string? ProxyIn(ContainerView container) =>
        container.ImageName.Contains("ingress", StringComparison.OrdinalIgnoreCase)
        || container.Arguments.Any(a => a.Text.StartsWith("--providers.kubernetes", StringComparison.OrdinalIgnoreCase))
            ? null
            : ContainerProxies.ProxyIn(container);
}
