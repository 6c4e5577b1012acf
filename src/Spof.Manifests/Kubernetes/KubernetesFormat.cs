using Spof.Manifests.Clustering;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Kubernetes.Platform;
using Spof.Manifests.Proxies;
using Spof.Manifests.Proxies.Yarp;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Reads Kubernetes manifests, both plain and rendered by Helm or Kustomize. All manifests in a repository form one deployment
/// target, unless several systems or environments are stored side by side.
/// </summary>
internal sealed class KubernetesFormat(IReadOnlyList<IProxyConfigParser> proxies) : IManifestFormat
{
    public string Name => "kubernetes";

    public bool IsCandidate(string path) =>
        (ManifestFileExtensions.IsYaml(path) || ManifestFileExtensions.IsJson(path)) && !KustomizeBuilder.IsKustomization(path);

    public bool CanRead(ManifestFile file)
    {
        var mentionsHeaderKeys =
            file.Text.Contains("apiVersion", StringComparison.Ordinal) && file.Text.Contains("kind", StringComparison.Ordinal);
        if (!mentionsHeaderKeys || TemplateMarkup.IsUnrendered(file))
        {
            return false;
        }

        var hasValidObject = file.Yaml.Documents.Any(d =>
            KubernetesKindCatalog.IsValidObjectHeader(d["apiVersion"]?.Text, d["kind"]?.Text)
        );
        return hasValidObject || MalformedManifestDetector.IsMalformedManifest(file);
    }

    public void Read(IReadOnlyList<ManifestFile> manifestFiles, ManifestScanContext scanContext)
    {
        var deploymentFinder = new DeploymentFinder(scanContext);
        var applied = new AppliedManifests(scanContext);
        var retiredFolders = new RetiredFolders(scanContext.Files, applied);
        var leftovers = new LeftoverSelection(scanContext, applied);
        var deployments = deploymentFinder.FindAndRenderAll(manifestFiles);
        scanContext.Sources?.ChartsAndOverlays = deployments;
        scanContext.Jobs.AddRange(
            deployments
                .Where(d =>
                    d
                        is {
                            Origin: DeploymentOrigin.Controller,
                            Workloads.Count: > 0,
                            Purpose: FolderPurpose.Product or FolderPurpose.Tool
                        }
                )
                .Select(d => d.ToJob(scanContext.Environment))
        );
        var rendered = deployments.ToLookup(d => d.Origin == DeploymentOrigin.User ? "" : GetSourceGroup(d.Root.At.Path));
        var plainFilesByIsUnused = manifestFiles
            .Where(f => !deploymentFinder.UsedPaths.Contains(f.Path))
            .ToLookup(f => IsInKustomizeFolder(f, scanContext.Files));
        var unusedKustomizeFiles = plainFilesByIsUnused[true];
        var standaloneFiles = plainFilesByIsUnused[false];
        scanContext.AddGaps(
            unusedKustomizeFiles.Select(f => new Gap(
                f.Start,
                "Kustomize: not deployed, because no overlay includes it",
                GapKind.Note
            ))
        );
        var environmentFilter = new OtherEnvironmentManifestFilter([.. standaloneFiles], scanContext.Environment);
        var byEnvironment = standaloneFiles.ToLookup(
            f => environmentFilter.FindExcludedEnvironment(f.Path),
            StringComparer.Ordinal
        );

        // Each test, example or retired folder is read separately. The empty key holds the files of the product itself.
        var files = byEnvironment[null].ToLookup(f => GetSourceGroup(f.Path), StringComparer.Ordinal);
        string[] sourceGroups = [.. files.Select(f => f.Key).Union(rendered.Select(r => r.Key))];
        foreach (var testOrExampleFolder in sourceGroups)
        {
            var getSystemName = SiblingSystems.CreateFolderResolver(files[testOrExampleFolder]);
            var filesBySystem = files[testOrExampleFolder].ToLookup(f => getSystemName(f.Path));
            var renderedBySystem = rendered[testOrExampleFolder].ToLookup(d => getSystemName(d.Folder + "/"));
            var systemNames = filesBySystem.Select(f => f.Key).Union(renderedBySystem.Select(r => r.Key));
            var systemNamesWithUnnamedFirst = systemNames.OrderBy(name => name.Length > 0);
            foreach (var system in systemNamesWithUnnamedFirst)
            {
                var name =
                    system.Length == 0 && (sourceGroups.Length > 1 || IsRetired(testOrExampleFolder))
                        ? testOrExampleFolder
                        : system;
                var variants = new VariantSelection(
                    name,
                    filesBySystem[system],
                    [.. renderedBySystem[system]],
                    scanContext.Environment,
                    scanContext.Models.Operators,
                    applied
                );
                var selected = new ClusterContent(name, variants.Files, variants.SelectedDeployments);
                var otherClusters = variants.OtherClusters.Select(other =>
                    other with
                    {
                        IsVariant = other.IsVariant || leftovers.IsReplaced(other, selected),
                    }
                );
                foreach (var content in leftovers.Split(selected).Concat(otherClusters))
                {
                    var isVariant =
                        testOrExampleFolder.Length > 0
                        && (
                            IsRetired(testOrExampleFolder)
                            || IsVariantOfProduct(content, testOrExampleFolder, rendered[""], scanContext.Models.Operators)
                        );
                    ReadTarget(isVariant ? content with { IsVariant = true } : content, scanContext);
                }
            }
        }

        ReadOtherEnvironments(byEnvironment, scanContext);

        string GetSourceGroup(string path) =>
            applied.IsAppliedByEnvironmentJob(path) ? "" : retiredFolders.Find(path) ?? GetTestOrExampleFolder(path, scanContext);

        bool IsRetired(string folder) => retiredFolders.Find(folder + "/") is not null;
    }

    /// <summary>Reads one target per environment that was not requested, even if its files are in several folders.</summary>
    private void ReadOtherEnvironments(ILookup<string?, ManifestFile> filesByEnvironmentFolder, ManifestScanContext scanContext)
    {
        var environments = filesByEnvironmentFolder
            .Where(e => e.Key is not null)
            .GroupBy(e => RepositoryPath.GetFileName(e.Key!), StringComparer.Ordinal);
        foreach (var environment in environments)
        {
            var folder = environment.Count() == 1 ? environment.First().Key! : environment.Key;
            ReadTarget(new(folder, [.. environment.SelectMany(e => e)], []) { OtherEnvironment = environment.Key }, scanContext);
        }
    }

    /// <summary>
    /// Determines whether an example or test is a variant of the product: it is inside one of the product's charts, or it runs
    /// the same workloads as one of the product's charts or overlays.
    /// </summary>
    private static bool IsVariantOfProduct(
        ClusterContent content,
        string testOrExampleFolder,
        IEnumerable<RenderedDeployment> productDeployments,
        OperatorCatalog operators
    )
    {
        var workloads = new WorkloadSet(content.Objects, operators);
        return productDeployments.Any(deployment =>
            deployment.Workloads.SharesNameOrImageWith(workloads) || IsEnclosingChart(deployment)
        );

        bool IsEnclosingChart(RenderedDeployment deployment) =>
            deployment is { Format: "Helm", Workloads.Count: > 0, Folder: not "" }
            && deployment.Folder == RepositoryPath.GetFolder(testOrExampleFolder);
    }

    /// <summary>
    /// Determines whether a file is in or below a folder that has a kustomization file. A kustomization in the repository root
    /// counts only for the files directly in the root.
    /// </summary>
    private static bool IsInKustomizeFolder(ManifestFile file, ScannedFiles scannedFiles) =>
        RepositoryPath
            .GetAncestorFolders(file.Path)
            .Any(folder =>
                (folder.Length > 0 || file.Folder.Length == 0)
                && KustomizeBuilder.FindKustomizationFile(folder, scannedFiles) is not null
            );

    /// <summary>Returns the test or example folder that contains a path, or an empty string for a product file.</summary>
    private static string GetTestOrExampleFolder(string path, ManifestScanContext scanContext)
    {
        if (NonProductFolders.GetPurpose(path) is not (FolderPurpose.Example or FolderPurpose.Test))
        {
            return "";
        }

        var folder = NonProductFolders.GetOutermostNonProductFolder(path);
        return folder.Equals(scanContext.Environment, StringComparison.OrdinalIgnoreCase) ? "" : folder;
    }

    private void ReadTarget(ClusterContent content, ManifestScanContext scanContext)
    {
        List<Gap> gaps =
        [
            .. content.Files.SelectMany(f => f.Yaml.Errors).Select(e => e.ToGap()),
            .. content.Rendered.SelectMany(d => d.Gaps),
        ];
        TargetDeclaration? target = null;
        var start = content
            .Rendered.Select(d => d.At)
            .Concat(content.Files.Select(f => f.Start))
            .FirstOrDefault(new SourcePosition(".", 1));
        scanContext.RunIsolated(start, "reading a Kubernetes target", () => target = CreateTarget(content, scanContext, gaps));
        if (!content.IsVariant)
        {
            scanContext.AddGaps(content.OtherEnvironment is null ? gaps : gaps.Select(g => g with { ProvidedScale = null }));
        }
        if (target is not (null or { Workloads: [], Names: [], Routes: [] }))
        {
            var workloadFiles = content
                .Files.Select(f => f.Path)
                .Intersect(target.Workloads.SelectMany(w => w.Variants.Prepend(w.At)).Select(e => e.At.Path));
            var sources = content.Rendered.Where(d => d.Workloads.Count > 0).SelectMany(d => d.Sources).Concat(workloadFiles);
            scanContext.AddTarget(
                target with
                {
                    Gaps = content.IsVariant ? [.. gaps] : [],
                    Sources = [.. sources.Union(gaps.Where(g => g.IsError).Select(g => g.At.Path))],
                }
            );
        }
    }

    private TargetDeclaration CreateTarget(ClusterContent content, ManifestScanContext scanContext, List<Gap> gaps)
    {
        var (declared, objectGaps) = KubernetesObjectReader.Read(content.Objects, scanContext);
        var gatewayDeployments = new GatewayDeployments(declared);
        var objects = new KubernetesObjectSet([.. declared.All, .. gatewayDeployments.Created], scanContext);
        var (workloads, workloadGaps) = new WorkloadReader(objects, new ConfigurationValueLookup(objects), scanContext).Read();
        var pods = new PodIndex(workloads);
        var services = new ServiceReader(objects, pods);
        services.Read();
        var operatorReader = new OperatorReader(objects);
        var operators = operatorReader.Read();
        var names = MergeNames(services.Names, operators.SelectMany(o => o.Names));
        var serviceContainers = workloads
            .Where(w => w.Declaration.Role == WorkloadRole.Service)
            .SelectMany(w => w.Containers)
            .Where(c => !c.Declaration.IsInitContainer)
            .Select(c => c.View);
        var clusters = ClusterDetector.FindMemberships([.. serviceContainers], new WorkloadHostResolver(names));
        var controllers = new IngressControllerResolver(objects, workloads);
        var ingresses = new IngressReader(objects, controllers);
        ingresses.Read();
        var openShiftRoutes = new OpenShiftRouteReader(objects);
        openShiftRoutes.Read();
        var traefikRoutes = new TraefikIngressRouteReader(objects);
        traefikRoutes.Read();
        var gateways = new GatewayApiReader(objects, gatewayDeployments);
        gateways.Read();
        var mesh = new ServiceMeshReader(objects, pods);
        mesh.Read();
        var policies = new NetworkPolicyReader(objects, pods);
        policies.Read();
        var proxyRouteReader = new PodProxyRouteReader(
            new ContainerProxyReader(proxies, scanContext.AddInput),
            new YarpGatewayFinder(proxies, scanContext)
        );
        proxyRouteReader.Read(workloads);
        var routes = ingresses
            .Routes.Concat(openShiftRoutes.Routes)
            .Concat(traefikRoutes.Routes)
            .Concat(gateways.Routes)
            .Concat(mesh.Routes)
            .Concat(proxyRouteReader.Routes)
            .Concat(operatorReader.Routes)
            .OrderBy(r => r.Id, StringComparer.Ordinal)
            .ToImmutableArray();
        var platform = new PlatformDependencyReader(objects, pods, routes);
        gaps.AddRange([
            .. objectGaps,
            .. workloadGaps,
            .. operatorReader.Gaps,
            .. ingresses.Gaps,
            .. traefikRoutes.Gaps,
            .. gateways.Gaps,
            .. platform.Gaps,
            .. mesh.Gaps,
            .. policies.Gaps,
            .. proxyRouteReader.Gaps,
        ]);

        var workloadDeclarations = workloads
            .Select(platform.AddDependencies)
            .Select(pods.ResolveAntiAffinity)
            .Select(new SessionAffinityReader(objects, services.Names, routes).AddBalancer)
            .Select(w => clusters.GetValueOrDefault(w.Id)?.ApplyTo(w) ?? w)
            .Select(gatewayDeployments.Classify)
            .Concat(operators.Select(o => o.Workload))
            .OrderBy(w => w.Id, StringComparer.Ordinal)
            .ToImmutableArray();
        scanContext.Sources?.Workloads.AddRange(
            workloadDeclarations.Select(w => new KubernetesWorkloadSource(content, w, objects))
        );
        var exposures = services
            .Exposures.Concat(ingresses.Exposures)
            .Concat(openShiftRoutes.Exposures)
            .Concat(traefikRoutes.Exposures)
            .Concat(gateways.Exposures)
            .Concat(mesh.Exposures)
            .Concat(HostPortReader.GetExposures(workloads));
        return new TargetDeclaration
        {
            Id = content.Id,
            Kind = TargetKind.Kubernetes,
            Name = content.Name.Length == 0 ? "Kubernetes" : content.Name,
            OtherEnvironment = content.OtherEnvironment,
            IsVariant = content.IsVariant,
            Variant = content
                .Rendered.Where(d => d is { Workloads.Count: > 0, Origin: not DeploymentOrigin.User })
                .Select(d => d.Variant)
                .FirstOrDefault(v => v is not null),
            SelectionBasis = content
                .Rendered.Where(d => d.Workloads.Count > 0)
                .Select(d => d.SelectionBasis)
                .DefaultIfEmpty(PremiseBasis.Guessed)
                .Max(),
            RenderedFrom = [.. content.Rendered.Select(d => d.Root.At.Path).Distinct()],
            Workloads = workloadDeclarations,
            Names = [.. names, .. mesh.SubsetNames.DistinctBy(n => n.Id)],
            Routes = [.. routes.Select(platform.AddAuthorizers)],
            IngressClasses = [.. controllers.ServedClasses],
            DirectResponses = [.. proxyRouteReader.DirectResponses],
            Exposures = [.. exposures.OrderBy(e => e.Id, StringComparer.Ordinal)],
            AllowedTraffic = [.. policies.Traffic],
            Unknowns =
            [
                .. services.Unknowns,
                .. ingresses.Unknowns,
                .. proxyRouteReader.Unknowns,
                .. workloadDeclarations.SelectMany(FindMissingKeys),
            ],
        };
    }

    private static IEnumerable<UnknownFact> FindMissingKeys(WorkloadDeclaration workload) =>
        from required in workload.RequiredObjects
        where required.MissingKey is not null
        select new UnknownFact(
            $"whether '{workload.Name}' can start",
            $"{required.Name} has no key '{required.MissingKey}'",
            required.At
        );

    // A Service declared in a manifest takes precedence over the same Service generated by an operator.
    private static ImmutableArray<HostNameDeclaration> MergeNames(
        IEnumerable<HostNameDeclaration> declared,
        IEnumerable<HostNameDeclaration> generated
    ) => [.. declared.Concat(generated).DistinctBy(n => n.Id).OrderBy(n => n.Id, StringComparer.Ordinal)];
}
