using Spof.Manifests.Aspire.CSharp;
using Spof.Manifests.Clouds;
using Spof.Manifests.Clustering;
using Spof.Manifests.Containers;
using Spof.Manifests.Dapr;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Aspire;

/// <summary>Converts an app model to the declarations of the workloads, names and routes that it deploys.</summary>
internal sealed class AspireTargetBuilder(AppModel model, ManifestScanContext scanContext)
{
    /// <summary>The pipeline steps that deploy the output of a project directly, without the AppHost.</summary>
    private static readonly string[] ProjectDeploymentSteps =
    [
        "azure/webapps-deploy",
        "azure/functions-action",
        "AzureWebApp@",
        "AzureRmWebAppDeployment@",
        "AzureFunctionApp@",
    ];

    private static readonly string[] PublishingCommands =
    [
        "aspire publish",
        "aspire deploy",
        "aspire do ",
        "aspirate",
        "--publisher",
        "azd up",
        "azd deploy",
    ];

    private readonly List<AppResource> _environments = model.Resources.FindAll(r =>
        model.IsPublishMode && r is { Kind: ResourceKind.Environment, Parent: null }
    );
    private readonly AzureDeveloperProject? _azd = model.IsPublishMode
        ? AzureDeveloperProject.FindAll(scanContext).FirstOrDefault(project => project.DeploysProject(model.Host.File.Path))
        : null;

    public TargetDeclaration Build(TargetDeclaration baseTarget)
    {
        var publishedResources = model
            .Resources.Where(r =>
                r.Server == r && r.Kind is not (ResourceKind.Value or ResourceKind.DaprComponent) && r.Given.IsNull
            )
            .GroupBy(r => r.Host)
            .Select(CreatePublishedResource)
            .ToList();
        var deployed = publishedResources.FindAll(p => p.Resource.Kind != ResourceKind.Environment);
        var cloudResources = publishedResources.Select(p => p.ToCloudResource()).OfType<CloudResource>().ToList();
        var cloudWorkloadsById =
            cloudResources.Count > 0
                ? new CloudTargetBuilder(cloudResources, model.Evaluation).Build(baseTarget).Workloads.ToDictionary(w => w.Id)
                : [];
        var files = new PublishedFiles(
            model.IsPublishMode ? deployed.ConvertAll(p => p.Resource) : [],
            _azd?.InfrastructureFolder,
            scanContext
        );
        var scope = files.Targets.Find(t => !t.IsCloud)?.Workloads[0].Scope ?? model.Host.File.Path;
        var deployments = deployed
            .Select(p =>
                (
                    Published: p,
                    Workload: p.CreateWorkload(
                        scope,
                        cloudWorkloadsById.GetValueOrDefault(p.Id),
                        files.FindPublishedWorkload(p.Resource)
                    )
                )
            )
            .Where(deployment => CheckHasInstances(deployment.Workload))
            .ToList();
        var referencedHosts = GetReferencedHosts(
            deployments.SelectMany(deployment => deployment.Workload.Containers).SelectMany(container => container.Environment)
        );
        deployments.RemoveAll(deployment =>
            !ShouldInclude(deployment.Published, referencedHosts)
            && files.FindPublishedWorkload(deployment.Published.Resource) is null
        );
        foreach (var (published, workload) in deployments)
        {
            if (published.FindReplicaSource(baseTarget.Id, workload.Id) is { } source)
            {
                scanContext.Sources?.Workloads.Add(source);
            }
        }

        var workloadIdsByHost = deployments.ToDictionary(
            deployment => deployment.Published.Resource.Host,
            deployment => deployment.Workload.Id
        );
        var names = CreateNames(deployments);
        var views = deployments.ConvertAll(deployment => deployment.Published.Container.CreateView(deployment.Workload));
        var clusters = ClusterDetector.FindMemberships(views, new WorkloadHostResolver(names));
        var proxies = deployments
            .Zip(views)
            .SelectMany(pair => pair.First.Published.Container.ReadProxyRoutes(pair.Second, views, scanContext))
            .ToList();
        var routeIds = new HashSet<string>();
        var routes = proxies
            .SelectMany(proxy => proxy.Routes)
            .Concat(files.Targets.SelectMany(t => t.Routes))
            .DistinctBy(route => (route.Id, route.Backends.FirstOrDefault()?.Address.Host))
            .Select(route => route with { Id = Kubernetes.IngressReader.ReserveUniqueId(routeIds, route.Id) })
            .ToImmutableArray();
        var exposures = files.Targets.SelectMany(t => t.Exposures).ToList();
        model.Evaluation.Gaps.UnionWith(proxies.SelectMany(proxy => proxy.Gaps));
        var platform = deployed
            .Select(p => p.Publisher.Platform)
            .FirstOrDefault(publisherPlatform => publisherPlatform is not null)
            ?? files.Targets.Find(t => !t.IsCloud)?.Kind;
        if (platform is null && model.IsPublishMode && _environments.Count == 0 && deployments.Count > 0)
        {
            model.Evaluation.AddGap(
                null,
                "the AppHost has no compute environment, so its app model is analyzed as written; the manifest and the Docker Compose publisher would drop the replica counts",
                GapKind.Note
            );
        }

        return baseTarget with
        {
            Platform = platform,
            IsUnpublished = model.IsPublishMode && files.Targets.Count == 0 && !MayBePublished(),
            Workloads =
            [
                .. deployments
                    .Select(deployment => AddSidecarAndStartupOrder(deployment.Published, deployment.Workload, workloadIdsByHost))
                    .Select(w => clusters.GetValueOrDefault(w.Id)?.ApplyTo(w) ?? w)
                    .Concat(files.UnmatchedWorkloads)
                    .DistinctBy(w => w.Id),
            ],
            Names = [.. names, .. files.Targets.SelectMany(t => t.Names)],
            Routes = routes,
            Exposures = [.. exposures, .. GetExternalEndpoints(deployments, routes, exposures)],
            Unknowns = [.. proxies.SelectMany(proxy => proxy.Unknowns), .. files.Targets.SelectMany(t => t.Unknowns)],
        };
    }

    /// <summary>Creates a host name for each deployed resource and its children, in every scope of the target.</summary>
    private ImmutableArray<HostNameDeclaration> CreateNames(
        List<(PublishedResource Published, WorkloadDeclaration Workload)> deployments
    )
    {
        var resourcesByServer = model.Resources.ToLookup(r => r.Server);
        return
        [
            .. from scope in deployments.Select(deployment => deployment.Workload.Scope).Distinct()
            from deployment in deployments
            from resource in resourcesByServer[deployment.Published.Resource]
            select new HostNameDeclaration
            {
                Id = $"aspire:{resource.Name}",
                Name = resource.Host,
                Scope = scope,
                WorkloadIds = [deployment.Workload.Id],
                At = deployment.Workload.At,
            },
        ];
    }

    /// <summary>Returns an exposure for each external endpoint that the published files do not already cover.</summary>
    private static IEnumerable<ExposureDeclaration> GetExternalEndpoints(
        List<(PublishedResource Published, WorkloadDeclaration Workload)> deployments,
        ImmutableArray<RouteDeclaration> routes,
        List<ExposureDeclaration> publishedExposures
    )
    {
        foreach (var (published, workload) in deployments)
        {
            var isPublic = published.Resource.IsPublic;
            if (isPublic.IsNull || publishedExposures.Exists(e => e.TargetId == workload.Id || workload.Cloud is null))
            {
                continue;
            }

            var routeIds = routes.Where(route => route.ProxyWorkloadId == workload.Id).Select(route => route.Id);
            foreach (var id in routeIds.DefaultIfEmpty(workload.Id))
            {
                var evidence = published.Resource.ToEvidence(isPublic.At, "external endpoint");
                yield return new ExposureDeclaration(id, ExposureKind.PublishedPort, TargetId: id, Port: null, evidence);
            }
        }
    }

    /// <summary>
    /// Returns true if the AppHost may be used for deployment. External endpoints and replicas suggest that it is, and code that
    /// could not be interpreted may hide either. Neither counts if a pipeline deploys the projects in another way.
    /// </summary>
    private bool MayBePublished()
    {
        if (model.IsPublishAware || _environments.Count > 0 || _azd is not null)
        {
            return true;
        }

        var suggestsDeployment =
            model.Resources.Exists(r => !r.IsPublic.IsNull || !r.Replicas.IsNull)
            || model.Evaluation.Gaps.Any(gap => gap.Kind != GapKind.Note);
        if (suggestsDeployment && !ScriptCommandParser.IsInAnyScript(scanContext.Files, ProjectDeploymentSteps))
        {
            return true;
        }

        var hasAspirateFile = scanContext
            .Files.GetPathsInFolder(model.Host.Folder)
            .Any(path => RepositoryPath.GetFileName(path).StartsWith("aspirate", StringComparison.Ordinal));
        return hasAspirateFile || ScriptCommandParser.IsInAnyScript(scanContext.Files, PublishingCommands);
    }

    /// <summary>Returns the hosts that the given settings and the Dapr components reference.</summary>
    private HashSet<string?> GetReferencedHosts(IEnumerable<Setting> settings) =>
        [
            .. settings
                .Concat(
                    model
                        .Resources.Where(r => r.Kind == ResourceKind.DaprComponent)
                        .SelectMany(r => new AspireContainerMapper(model, r).Settings)
                )
                .SelectMany(s => s.Endpoints.Select(e => e.Host).Append(s.NonSecretValue)),
        ];

    /// <summary>
    /// Returns true if a resource belongs in the target. A resource that is deployed elsewhere, or an Azure SQL server that has
    /// databases, is included only if a setting references it.
    /// </summary>
    private bool ShouldInclude(PublishedResource published, HashSet<string?> referencedHosts)
    {
        if (referencedHosts.Contains(published.Resource.Host) || published.IsDroppedByPublisher)
        {
            return true;
        }

        var isDeployedElsewhere =
            published.NotDeployedReason is not null && published.NotDeployedReason != published.Resource.UnknownReason;
        return !isDeployedElsewhere
            && !model.Resources.Exists(other => other.Parent == published.Resource && other.Server == other);
    }

    /// <summary>Returns true if a workload has instances. Otherwise, reports a gap and returns false.</summary>
    private bool CheckHasInstances(WorkloadDeclaration workload)
    {
        if (workload.Instances.Max == 0)
        {
            var stopped = new StoppedWorkload(workload.Id, StoppedWorkload.NoReplicas);
            model.Evaluation.Gaps.Add(stopped.ToGap(workload.InstancesAt.At, $"'{workload.Name}'"));
        }

        return workload.Instances.Max != 0;
    }

    private PublishedResource CreatePublishedResource(IEnumerable<AppResource> resourcesWithSameName)
    {
        var resource = resourcesWithSameName.First();
        var environment = FindComputeEnvironment(resource);
        var publisher = environment?.Integration.Publisher ?? GetDefaultPublisher();
        return new(model, resource, environment, publisher)
        {
            HasAlternative = resourcesWithSameName.Count() > 1,
            TemplateReplicas = _azd is null
                ? Value.Null
                : AzureDeveloperProject.ReadMinReplicasFromTemplate(model.Host.Folder, resource.Name, model.Evaluation),
        };
    }

    private AppResource? FindComputeEnvironment(AppResource resource)
    {
        if (resource.ComputeEnvironment is { } chosen && _environments.Contains(chosen))
        {
            return chosen;
        }

        return _environments is [{ Condition: null } only] ? only : null;
    }

    private AspirePublisher GetDefaultPublisher()
    {
        if (_environments.Count > 0)
        {
            return AspirePublisher.Unknown;
        }

        // In Aspire versions without compute environments, one PublishAsAzureContainerApp call enables that publisher for all
        // resources.
        if (model.Resources.Exists(r => r.Members.ContainsKey(AspirePublisher.ContainerApps.CustomizationMethodName)))
        {
            return AspirePublisher.ContainerApps;
        }

        return _azd is not null ? AspirePublisher.AzureDeveloperCli : AspirePublisher.None;
    }

    private WorkloadDeclaration AddSidecarAndStartupOrder(
        PublishedResource published,
        WorkloadDeclaration workload,
        Dictionary<string, string> workloadIdsByHost
    ) =>
        workload with
        {
            Dapr = workload.Dapr ?? CreateDaprSidecar(published),
            DependsOn =
            [
                .. from wait in published.Resource.Waits
                where published.Publisher.WaitForCondition is not null && workloadIdsByHost.ContainsKey(wait.Other.Host)
                select new DependsOnDeclaration(
                    workloadIdsByHost[wait.Other.Host],
                    wait.Until == StartCondition.Healthy ? published.Publisher.WaitForCondition!.Value : wait.Until,
                    published.Resource.ToEvidence(wait.At, $"waits for '{wait.Other.Name}'")
                ),
            ],
        };

    private DaprSidecar? CreateDaprSidecar(PublishedResource published)
    {
        var resource = published.Resource;
        if (resource.Sidecar.Data is not InterpretedObject options)
        {
            return null;
        }

        var components = resource.References.Where(r => r.Kind == ResourceKind.DaprComponent).ToList();
        var folders = options["ResourcesPaths"]
            .Items.Append(options["ResourcesDirectory"])
            .Select(model.ResolvePath)
            .OfType<string>();
        var fileResources = DaprResourceReader.FromFiles(
            folders.SelectMany(scanContext.Files.GetPathsInFolder).Concat(components.Select(c => c.Path).OfType<string>()),
            _ => null,
            scanContext
        );
        var sidecar = fileResources.CreateSidecar(
            model.Evaluation.Symbols.GetDisplayName(options["AppId"].Text) is { Length: > 0 } id ? id : resource.Name,
            resource.ToEvidence(resource.Sidecar.At, "Dapr sidecar")
        );
        var modelComponentsByHasAddress = components
            .Select(c =>
                DaprComponentFactory.Create(
                    c.Name,
                    c.Integration.Type ?? "",
                    new AspireContainerMapper(model, c).Settings,
                    c.ToEvidence()
                ) with
                {
                    IsScoped = true,
                }
            )
            .ToLookup(c => c.Address?.Endpoints.IsEmpty == false);
        return sidecar with
        {
            IsManaged = published.Publisher.CloudResourceType is not null,
            Components =
            [
                .. modelComponentsByHasAddress[true]
                    .Concat(sidecar.Components)
                    .Concat(modelComponentsByHasAddress[false])
                    .DistinctBy(c => c.Name),
            ],
        };
    }
}
