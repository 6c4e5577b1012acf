using Spof.Manifests.Clustering;
using Spof.Manifests.Containers;
using Spof.Manifests.Dapr;
using Spof.Manifests.Pipelines;
using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>Converts a group of Compose files to a deployment target in which one host runs all services.</summary>
internal sealed class ComposeTargetReader(
    ComposeGroup group,
    string project,
    IReadOnlyList<PipelineStep> startCommands,
    IReadOnlyList<IProxyConfigParser> parsers,
    ManifestScanContext scanContext
)
{
    private readonly ComposeContext _context = new(group, project, scanContext);

    public TargetDeclaration Read()
    {
        var services = ReadServices();
        var views = services.ConvertAll(s => s.ToView(_context));
        var names = ComposeHostNameReader.ReadHostNames(services, _context);
        var clusters = ClusterDetector.FindMemberships(views, new WorkloadHostResolver(names));
        var awaitedJobIds = services
            .SelectMany(s => s.DependsOn)
            .Where(d => d.Condition == StartCondition.Completed)
            .Select(d => d.TargetId)
            .ToHashSet(StringComparer.Ordinal);
        var sidecars = DaprSidecarDetector.FindComposeSidecars(services.Zip(views), _context, scanContext);
        var proxies = new ComposeProxyRouteReader(parsers, views, _context);
        var routes = services.Zip(views, (s, view) => (Service: s, Proxy: proxies.ReadRoutes(s, view))).ToList();
        scanContext.AddGaps(routes.SelectMany(r => r.Proxy.Gaps));
        if (
            scanContext.Sources?.Development is { } development
            && startCommands.Count == 0
            && ComposeDevelopmentReader.Read(group, services, service => IsJob(service, awaitedJobIds)) is { } setup
        )
        {
            development.ComposeProjects.Add(setup);
        }

        return new TargetDeclaration
        {
            Id = _context.TargetId,
            Kind = TargetKind.Compose,
            Name = project,
            Sources = [group.Files[^1]],
            Workloads = [.. services.Select(CreateWorkload)],
            Names = names,
            Routes = [.. routes.SelectMany(r => r.Proxy.Routes)],
            DirectResponses =
            [
                .. routes.SelectMany(
                    r => r.Proxy.SelfServedPorts,
                    (r, port) => new DirectResponseDeclaration(r.Service.Id, port)
                ),
            ],
            Exposures = [.. routes.SelectMany(r => ComposeExposures.GetExposures(r.Service, r.Proxy))],
            Domains = CreateFailureDomains(services),
            Unknowns = [.. routes.SelectMany(r => r.Proxy.Unknowns.Concat(ComposeExposures.GetUnresolvedPorts(r.Service)))],
        };

        WorkloadDeclaration CreateWorkload(ComposeService service)
        {
            var workload = ComposeWorkloadFactory.CreateWorkload(
                service,
                IsJob(service, awaitedJobIds),
                GetDefinitionLocations(service),
                _context
            );
            workload = DaprSidecarDetector.ClassifyControlPlaneWorkload(
                workload with
                {
                    Dapr = sidecars.GetValueOrDefault(workload.Id),
                }
            );
            return clusters.GetValueOrDefault(workload.Id)?.ApplyTo(workload) ?? workload;
        }
    }

    private ImmutableArray<DomainDeclaration> CreateFailureDomains(List<ComposeService> services)
    {
        if (services.Count > 0 && services.TrueForAll(s => ComposeWorkloadFactory.IsSwarmService(s.Node)))
        {
            return [];
        }

        var evidence = ComposeContext.CreateEvidence(
            new SourcePosition(group.Files[0], 1),
            $"Compose project {project}: {FormatFileNames()}"
        );
        return
        [
            new DomainDeclaration(
                NodeId.FormatFailureDomain(FailureDomainKind.Host, project),
                FailureDomainKind.Host,
                null,
                evidence
            )
            {
                // Compose converts the name of the folder to lowercase.
                Name = project.ToLowerInvariant(),
            },
        ];
    }

    private string FormatFileNames() => string.Join(", ", group.Document.Files.Select(RepositoryPath.GetFileName));

    private IReadOnlyList<SourcePosition> GetDefinitionLocations(ComposeService service) =>
        group.Document.Definitions.GetValueOrDefault(service.Name) ?? [];

    private List<ComposeService> ReadServices()
    {
        var activeProfiles = GetActiveProfiles();
        var services = new List<ComposeService>();
        var inactiveServiceIds = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (name, keyAt, node) in group.Document.Services)
        {
            var at = group.Document.Definitions.TryGetValue(name, out var locations) ? locations[0] : keyAt;
            if (node is not YamlMapping)
            {
                _context.ReportGap(at, $"service '{name}' is not a mapping", GapKind.Error);
                continue;
            }

            var profiles = ComposeContext.GetItemsOrSelf(node["profiles"]).Select(p => _context.Expand(p).Text).ToList();
            if (profiles.Count > 0 && !activeProfiles.Contains("*") && !profiles.Exists(activeProfiles.Contains))
            {
                _context.ReportGap(
                    at,
                    $"service '{name}' is not analyzed, because its profile '{profiles[0]}' is not active",
                    GapKind.Note
                );
                inactiveServiceIds.Add(_context.GetServiceId(name));
                continue;
            }

            services.Add(ComposeServiceReader.Read(name, node, at, _context));
        }

        if (services.Count == 0 && inactiveServiceIds.Count > 0)
        {
            const string Reason =
                "Compose: every service has a profile, and nothing selects one. Set COMPOSE_PROFILES in a .env file.";
            scanContext.AddGap(new Gap(new(group.Files[0], 1), Reason) { Subject = GapSubject.Rendering });
        }

        var activeServiceIds = services.Select(s => s.Id).ToHashSet(StringComparer.Ordinal);
        _context.ReportMissingDockerfiles();
        return [.. services.Select(s => RemoveUnresolvedDependencies(s, activeServiceIds, inactiveServiceIds))];
    }

    private ComposeService RemoveUnresolvedDependencies(
        ComposeService service,
        HashSet<string> activeServiceIds,
        HashSet<string> inactiveServiceIds
    )
    {
        foreach (var dependency in service.DependsOn.Where(d => !activeServiceIds.Contains(d.TargetId)))
        {
            var reason = inactiveServiceIds.Contains(dependency.TargetId)
                ? "whose profile is not active"
                : "which is not defined";
            _context.ReportGap(
                dependency.At.At,
                $"service '{service.Name}' depends on '{dependency.TargetId}', {reason}",
                GapKind.Error
            );
        }

        return service.DependsOn.All(d => activeServiceIds.Contains(d.TargetId))
            ? service
            : service with
            {
                DependsOn = [.. service.DependsOn.Where(d => activeServiceIds.Contains(d.TargetId))],
            };
    }

    private HashSet<string> GetActiveProfiles()
    {
        var variable = group.Variables.Find("COMPOSE_PROFILES", RepositoryPath.GetFolder(group.Files[0]));
        var listed = variable is { IsKnown: true } ? variable.Text : "";
        return
        [
            .. listed.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
            .. startCommands.SelectMany(command => command.GetOptionValues("--profile")),
        ];
    }

    private static bool IsJob(ComposeService service, HashSet<string> awaitedJobIds) =>
        awaitedJobIds.Contains(service.Id) || service.Node.Find("deploy", "mode")?.Text is "replicated-job" or "global-job";
}
