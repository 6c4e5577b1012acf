using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Helm.Inference;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>
/// Finds and renders all charts, overlays and OpenShift templates: those that the user configures, those that Argo CD, Flux, Helmfile,
/// Skaffold or scripts select, and charts and overlays that nothing references.
/// </summary>
internal sealed class DeploymentFinder(ManifestScanContext scanContext)
{
    private const int MaxDeployments = 2000;

    private static readonly string[] KustomizeIncludeFields = ["resources", "bases", "components", "transformers", "generators"];

    /// <summary>Words that name a deployment that runs in addition to an environment instead of replacing it.</summary>
    private static readonly string[] CompanionDeploymentWords = ["dr", "standby", "failover", "canary", "preview"];

    private readonly ScannedFiles _files = scanContext.Files;
    private readonly List<RenderedDeployment> _deployments = [];
    private readonly List<(Value Item, RenderedDeployment? Parent)> _visitedToolObjects = [];
    private readonly List<YamlNode> _configMapsAndSecrets = [];

    /// <summary>Gets the paths of the files that a deployment read. They are not analyzed as standalone manifests.</summary>
    public HashSet<string> UsedPaths { get; } = [];

    /// <summary>Renders every chart and overlay, and returns those that are deployed on their own.</summary>
    /// <param name="plainManifests">The files that contain plain Kubernetes objects.</param>
    public List<RenderedDeployment> FindAndRenderAll(IReadOnlyList<ManifestFile> plainManifests)
    {
        _configMapsAndSecrets.AddRange(
            plainManifests.SelectMany(f => f.Yaml.Documents).Where(d => d["kind"]?.Text is "ConfigMap" or "Secret")
        );
        foreach (var release in scanContext.ConfiguredDeployments.Releases)
        {
            var isChart = HelmChart.IsChart(_files.Resolve("", release.Chart, release.At), _files);
            var error = isChart ? null : $"'{release.Chart}' contains no {HelmChart.FileName}";
            RenderConfigured(CreateReleaseDeployment(release), release.At, error);
        }

        foreach (var (folder, at) in scanContext.ConfiguredDeployments.Overlays)
        {
            var path = _files.Resolve("", folder, at);
            var hasKustomization = KustomizeBuilder.FindKustomizationFile(path, _files) is not null;
            var error = hasKustomization ? null : $"'{folder}' contains no kustomization";
            RenderConfigured(DeploymentSource.FromOverlay(path ?? folder, at), at, error);
        }

        foreach (var path in FindRootKustomizations())
        {
            var position = new SourcePosition(path, 1);
            var overlay = DeploymentSource.FromOverlay(RepositoryPath.GetFolder(path), position);
            Render(overlay, position, DeploymentOrigin.Convention, parent: null);
        }

        scanContext.TerraformDeployments.ForEach(installed =>
            Render(installed.Deployment, installed.At, DeploymentOrigin.Controller, parent: null)
        );
        RenderToolObjectsInFiles([.. plainManifests.Where(f => !UsedPaths.Contains(f.Path))]);
        RenderHelmfiles();

        var scriptDeployments = HelmCommandReader
            .FindDeployments(scanContext)
            .Concat(KustomizeCommandReader.FindDeployments(scanContext))
            .Concat(new OpenShiftCommandReader(scanContext).FindDeployments(plainManifests))
            .Take(MaxDeployments);
        foreach (var (deployment, at) in scriptDeployments)
        {
            Render(deployment, at, DeploymentOrigin.Tool, parent: null);
        }

        RenderCharts(FindCharts());
        var standalone = GetStandaloneDeployments();
        DistinguishServicesFromEnvironments(standalone);
        return standalone;
    }

    /// <summary>Renders the Helmfiles, outermost first, and skips those that an earlier Helmfile already included.</summary>
    private void RenderHelmfiles()
    {
        var includedPaths = new HashSet<string>();
        var helmfiles = _files
            .Paths.Where(HelmfileReader.IsHelmfile)
            .OrderBy(path => path.Count('/'))
            .ThenBy(path => path.Length);
        foreach (var path in helmfiles)
        {
            if (includedPaths.Contains(path))
            {
                continue;
            }

            var openedPaths = RenderToolDeployments("Helmfile", new(path, 1), parent: null, rendering =>
                new HelmfileReader(rendering.Open("", path), rendering).FindDeployments()
            );
            includedPaths.UnionWith(openedPaths);
        }
    }

    /// <summary>
    /// Renders a deployment that the user configured. An invalid path is reported as an error, because otherwise a different
    /// variant would be analyzed without the user noticing.
    /// </summary>
    private void RenderConfigured(DeploymentSource deployment, SourcePosition at, string? error)
    {
        var configured = deployment with
        {
            Variant = scanContext.Environment,
            Render = error is null ? deployment.Render : _ => throw new EvaluationException(error),
        };
        Render(configured, at, DeploymentOrigin.User, parent: null);
    }

    /// <summary>
    /// Corrects environments that were inferred from a service name. For example, <c>dev-portal</c> is the "dev" environment of a
    /// portal only if another deployment also runs a portal. Otherwise it is a service that happens to have "dev" in its name.
    /// </summary>
    private void DistinguishServicesFromEnvironments(List<RenderedDeployment> deployments)
    {
        var deploymentsByWorkload = deployments
            .SelectMany(d => d.Workloads.Names, (d, name) => (d, name))
            .ToLookup(r => EnvironmentNames.RemoveEnvironmentWords(r.name ?? ""), r => r.d);
        var withCounterpart = deploymentsByWorkload.Where(r => r.Distinct().Count() > 1).SelectMany(r => r);
        var withInferredVariantOnly = deployments
            .Except(withCounterpart)
            .Where(d => d is { Variant: not null, Workloads.Count: > 0 } && !d.EnvironmentHints.Contains(d.Variant));
        foreach (var deployment in withInferredVariantOnly)
        {
            var hintsWithoutVariant = deployment.EnvironmentHints.Select(hint =>
                ("/" + hint).Replace($"/{deployment.Variant}-", "/", StringComparison.Ordinal)
            );
            deployment.Variant = InferEnvironment(hintsWithoutVariant) ?? deployment.Parent?.Variant;
        }
    }

    private string? InferEnvironment(IEnumerable<string> hints) =>
        hints
            .Select(hint => EnvironmentNames.FindEnvironmentName(hint, scanContext.Environment))
            .FirstOrDefault(name => name is not null);

    /// <summary>
    /// Returns the deployments that are installed on their own. This excludes a chart or overlay that was found only by its file
    /// name and turned out to be included by another deployment, along with the deployments that it selects.
    /// </summary>
    private List<RenderedDeployment> GetStandaloneDeployments()
    {
        var deploymentsByOpenedPath = _deployments
            .SelectMany(d => d.Context.OpenedPaths, (d, path) => (d, path))
            .ToLookup(r => r.path, r => r.d);
        return _deployments.FindAll(IsStandalone);

        bool IsStandalone(RenderedDeployment deployment)
        {
            var root = deployment.Root;
            if (root is not { Origin: DeploymentOrigin.Convention })
            {
                return true;
            }

            return !deploymentsByOpenedPath[root.At.Path].Any(includer => IsSupersededBy(deployment, includer));
        }
    }

    /// <summary>Returns whether a deployment that opened the root file of another deployment replaces it.</summary>
    private bool IsSupersededBy(RenderedDeployment deployment, RenderedDeployment includer)
    {
        var root = deployment.Root;
        // A pipeline is stored among the tools, but the umbrella chart that it installs belongs to the product.
        var isInstalledUmbrella =
            includer is { Format: "Helm", Origin: DeploymentOrigin.Tool, Purpose: FolderPurpose.Tool }
            && includer.Folder != root.Folder;
        if (
            (includer.Purpose > root.Purpose && !isInstalledUmbrella)
            || IsIncludedOverlayAlsoDeployed(includer.Folder, root.Folder)
        )
        {
            return false;
        }

        if (includer.Format == "Helm" && IsForOtherEnvironment(includer.Folder) && !IsForOtherEnvironment(root.Folder))
        {
            return false;
        }

        if (deployment != root && includer.Root == root)
        {
            return false;
        }

        if (includer.Origin != DeploymentOrigin.Convention)
        {
            return true;
        }

        return includer.Folder != root.Folder && !root.Context.OpenedPaths.Contains(includer.At.Path);
    }

    private bool IsForOtherEnvironment(string folder) =>
        FindEnvironmentFolder(folder) is { } name && !EnvironmentNames.AreEquivalent(name, scanContext.Environment);

    /// <summary>
    /// Returns whether an environment's overlay is deployed even though another overlay includes it. That is the case if the
    /// including overlay is a companion, such as a standby, or a sibling that belongs to a different environment.
    /// </summary>
    private bool IsIncludedOverlayAlsoDeployed(string includingFolder, string includedFolder)
    {
        var isEnvironmentOverlay = InferEnvironment([RepositoryPath.GetFileName(includedFolder)]) is not null;
        var wordsOnlyInIncluder = includingFolder.Split('/', '-', '_').Except(includedFolder.Split('/', '-', '_'));
        if (isEnvironmentOverlay && wordsOnlyInIncluder.Any(CompanionDeploymentWords.Contains))
        {
            return true;
        }

        if (includingFolder.Count('/') != includedFolder.Count('/'))
        {
            return false;
        }

        var differingSegments = includingFolder
            .Split('/')
            .Zip(includedFolder.Split('/'))
            .Where(pair => pair.First != pair.Second)
            .ToList();
        if (
            differingSegments is not [var (includingSegment, includedSegment)]
            || InferEnvironment([includedSegment]) is not { } environment
        )
        {
            return false;
        }

        return InferEnvironment([includingSegment]) is { } other
            ? !EnvironmentNames.AreEquivalent(environment, other)
            : includedSegment == environment;
    }

    /// <summary>Returns the kustomizations that are not components and that no other kustomization includes.</summary>
    /// <remarks>
    /// A product overlay that only tests or examples include is still a root. For a cycle, an arbitrary member is returned.
    /// </remarks>
    private IEnumerable<string> FindRootKustomizations()
    {
        var kustomizations = _files
            .Paths.Where(p => KustomizeBuilder.IsKustomization(p) && !HelmChart.IsChartInternalFile(p, _files))
            .Select(path => (Path: path, Content: _files.Open(path)?.Yaml.Documents.FirstOrDefault()))
            .ToList();
        var inclusions =
            from kustomization in kustomizations
            from path in FindIncludedPaths(kustomization.Path, kustomization.Content)
            select (Path: path, IsOption: IsComponent(kustomization.Content));
        var included = inclusions.ToLookup(inclusion => inclusion.Path, inclusion => inclusion.IsOption);
        string[] overlays = [.. kustomizations.Where(k => !IsComponent(k.Content)).Select(k => k.Path)];
        var notIncluded = overlays.Where(path => !included.Contains(path));

        // This query must stay lazy, because rendering the earlier roots adds to UsedPaths.
        var includedButUnused = overlays.Where(path => !UsedPaths.Contains(path) && included[path].Contains(false));
        return notIncluded.Concat(includedButUnused);

        static bool IsComponent(YamlNode? content) => content?["kind"]?.Text == "Component";

        IEnumerable<string> FindIncludedPaths(string includerPath, YamlNode? content)
        {
            var folder = RepositoryPath.GetFolder(includerPath);
            foreach (var entry in KustomizeIncludeFields.SelectMany(field => content?[field]?.Items ?? []))
            {
                var path = KustomizeBuilder.FindKustomizationFile(_files.Resolve(folder, entry.Text ?? ""), _files);
                if (path is null || NonProductFolders.GetPurpose(includerPath) > NonProductFolders.GetPurpose(path))
                {
                    continue;
                }

                if (!IsIncludedOverlayAlsoDeployed(folder, RepositoryPath.GetFolder(path)))
                {
                    yield return path;
                }
            }
        }
    }

    /// <summary>Returns the chart folders, and the archives of other charts that are stored with values files.</summary>
    private string[] FindCharts()
    {
        var folders = HelmChart.FindRootChartFolders(_files);
        var archives = PublishedCharts.FindNewestArchives(_files).Where(archive => !HasSource(archive) && HasValuesFile(archive));
        return [.. folders, .. archives];

        bool HasSource(string archive) => folders.Contains(PublishedCharts.Find(PublishedCharts.GetChartName(archive), _files));

        bool HasValuesFile(string archive) =>
            _files
                .GetPathsInFolder(RepositoryPath.GetFolder(archive))
                .Any(path => ManifestFileExtensions.IsYaml(path) && path.Contains("values", StringComparison.Ordinal));
    }

    /// <summary>Renders each chart with its default values and with each additional values file.</summary>
    /// <remarks>If both exist, a file such as <c>prod-eu</c> is applied on top of <c>prod</c>.</remarks>
    private void RenderCharts(string[] charts)
    {
        var variants = ValuesFileMatcher.FindVariantFiles(charts, UsedPaths, scanContext).ToLookup(v => v.Chart);
        foreach (var folder in charts)
        {
            var chartPosition = HelmChart.GetStart(folder);
            var defaultRelease = new HelmReleaseSetting(
                folder,
                Name: null,
                Namespace: null,
                ValuesFiles: [],
                SetArguments: [],
                chartPosition
            );
            var configuredFiles = HelmChart
                .ExcludeFilesOfOtherCharts(folder, scanContext.ConfiguredDeployments.ValuesFiles, _files)
                .ToList();
            var origin = configuredFiles.Count > 0 ? DeploymentOrigin.User : DeploymentOrigin.Convention;

            // The defaults of an archive are those of its publisher, and show nothing about this system.
            if (!HelmChart.IsArchive(folder, _files) || origin == DeploymentOrigin.User)
            {
                var defaults = CreateReleaseDeployment(defaultRelease) with
                {
                    EnvironmentHints = [FindEnvironmentFolder(folder)],
                };
                Render(defaults, defaultRelease.At, origin, parent: null);
            }

            var unconfiguredVariants = variants[folder].Where(v => !configuredFiles.Contains(v.Path));
            foreach (var (_, path, name) in unconfiguredVariants)
            {
                var baseFiles = variants[folder]
                    .Where(v => v.Variant != name && v.Variant == InferEnvironment([name]))
                    .Select(v => v.Path);
                var release = defaultRelease with { Name = FindReleaseName(folder, name), ValuesFiles = [.. baseFiles, path] };
                var deployment = CreateReleaseDeployment(release, valuesFolder: "") with
                {
                    Variant = name,
                    EnvironmentHints = [path],
                };
                Render(deployment, new(path, 1), DeploymentOrigin.Convention, parent: null);
            }
        }

        foreach (var (_, path, name) in variants[null])
        {
            var deployment = new DeploymentSource("Helm", RepositoryPath.GetFolder(path), rendering =>
                InferFromValuesFile(path, rendering)
            )
            {
                Variant = name,
                EnvironmentHints = [path],
            };
            Render(deployment, new(path, 1), DeploymentOrigin.Convention, parent: null);
        }
    }

    /// <summary>
    /// Returns the release that the name of a values file shows, as in <c>orders-db-prod</c>, or null. This applies only to an
    /// archive, because a system often installs another publisher's chart several times.
    /// </summary>
    private string? FindReleaseName(string chart, string variant) =>
        HelmChart.IsArchive(chart, _files) && EnvironmentNames.RemoveEnvironmentWords(variant) is { Length: > 0 } name
            ? name
            : null;

    /// <summary>Returns the last folder of a path that is the name of an environment, such as <c>localdev</c>, or null.</summary>
    private static string? FindEnvironmentFolder(string folder) =>
        folder.Split('/').LastOrDefault(name => EnvironmentNames.GetDistanceFromProduction(name) >= 0);

    /// <summary>Infers the objects of a values file whose chart nothing names, applied on top of the values next to it.</summary>
    private static List<Value> InferFromValuesFile(string path, RenderContext rendering)
    {
        string[] paths = [RepositoryPath.Join(RepositoryPath.GetFolder(path), "values.yaml"), path];
        var readable = paths.Distinct().Where(p => rendering.Files.Open(p) is { Yaml.FirstFatalError: null });
        var values = rendering.ReadValuesFiles(folder: "", readable.Select(p => (Value)p));
        var store = ValuesFileMatcher.FindStoreInPath(path);
        var image = values["image"]["repository"].Text ?? values["image"].Text;
        var name = store?.Name ?? ImageName.GetShortName(image ?? "application");
        var factory = new InferredObjectFactory(new(name, new(path, 1)), name, new(name, Namespace: null, values));
        List<Value> objects =
        [
            .. store?.CreateObjects(factory, appliesDefaults: false) ?? ApplicationValues.CreateObjects(factory),
        ];
        if (objects.Count > 0)
        {
            const string Reason =
                "Helm: the chart of this values file is not in the scanned files; run 'helm pull' for it in the folder of the file.";
            rendering.Gaps.Add(new Gap(new(path, 1), Reason));
        }

        return objects;
    }

    /// <summary>Creates the deployment of a Helm release whose chart is in the scanned files.</summary>
    /// <param name="release">The release.</param>
    /// <param name="valuesFolder">The folder that the values paths are relative to, or null for the chart folder.</param>
    private DeploymentSource CreateReleaseDeployment(HelmReleaseSetting release, string? valuesFolder = null)
    {
        var folder = _files.Resolve("", release.Chart);
        return DeploymentSource.FromChart(folder, new(release.Chart, release.At), rendering =>
        {
            var values = rendering.ReadValuesFiles(
                valuesFolder ?? folder ?? "",
                release.ValuesFiles.Select(path => new Value(path, release.At))
            );
            release.SetArguments.ToList().ForEach(assignments => HelmValues.ApplyAssignments(values, assignments));
            return new(release.Name ?? new HelmChart(folder ?? "", rendering).Name.ToLowerInvariant(), release.Namespace, values);
        });
    }

    private void RenderToolObjectsInFiles(IReadOnlyList<ManifestFile> files)
    {
        var byFolder = files.ToLookup(f => f.Folder);
        foreach (var file in files)
        {
            var toolObjects = file.Yaml.Documents.Where(d => GetToolName(d["apiVersion"]?.Text, d["kind"]?.Text) is not null);
            foreach (var node in toolObjects)
            {
                var siblings = byFolder[file.Folder].SelectMany(f => f.Yaml.Documents).Select(YamlValueConverter.Default.ToValue);
                RenderToolDeployments(YamlValueConverter.Default.ToValue(node), siblings, parent: null);
            }
        }
    }

    /// <summary>Returns the deployment tool, such as "Flux", that an object configures, or null for other objects.</summary>
    public static string? GetToolName(string? version, string? kind) =>
        kind is not ("Application" or "ApplicationSet" or "HelmRelease" or "Kustomization" or "Config")
            ? null
            : KubernetesKindCatalog.GetApiGroup(version ?? "") switch
            {
                "argoproj.io" => "Argo CD",
                "helm.toolkit.fluxcd.io" or "helm.fluxcd.io" or "kustomize.toolkit.fluxcd.io" => "Flux",
                "skaffold" => "Skaffold",
                _ => null,
            };

    private void RenderToolDeployments(Value item, IEnumerable<Value> siblings, RenderedDeployment? parent)
    {
        if (GetToolName(item["apiVersion"].Text, item.ObjectKind) is not { } tool || item.At is not { } at)
        {
            return;
        }

        var isCircular = parent?.AncestorsAndSelf.Any(d => d.At == at) == true;
        if (isCircular || IsToolObjectVisited(item, parent))
        {
            return;
        }

        _visitedToolObjects.Add((item, parent));
        RenderToolDeployments(tool, at, parent, rendering => item.ObjectKind switch
            {
                "HelmRelease" => [CreateFluxReader().CreateHelmDeployment()],
                "Kustomization" => CreateFluxReader().CreateKustomizeDeployments(rendering),
                "Config" => SkaffoldReader.FindDeployments(item, rendering),
                _ => ArgoCdReader.FindDeployments(item, rendering),
            });

        FluxReader CreateFluxReader() => new(item, siblings, _configMapsAndSecrets, _files);
    }

    private bool IsToolObjectVisited(Value item, RenderedDeployment? parent) =>
        _visitedToolObjects.Exists(visited =>
            visited.Item.At == item.At
            && visited.Parent?.Root == parent?.Root
            && visited.Parent?.Variant == parent?.Variant
            && visited.Item.HasSameData(item)
        );

    /// <summary>Renders the deployments that a tool selects, and returns the paths that were read to select them.</summary>
    private HashSet<string> RenderToolDeployments(
        string tool,
        SourcePosition at,
        RenderedDeployment? parent,
        Func<RenderContext, IEnumerable<DeploymentSource>> selectDeployments
    )
    {
        var rendering = new RenderContext(scanContext, tool, at);
        var origin = tool is "Argo CD" or "Flux" ? DeploymentOrigin.Controller : DeploymentOrigin.Tool;
        rendering.RunStep(at, () =>
        {
            foreach (var deployment in selectDeployments(rendering))
            {
                if (_deployments.Count >= MaxDeployments)
                {
                    throw new EvaluationException($"more than {MaxDeployments} charts and overlays are selected");
                }

                Render(deployment, at, origin, parent);
            }
        });
        scanContext.AddGaps(rendering.Gaps.Select(gap => gap with { Deploys = tool, Subject = GapSubject.Rendering }));
        return rendering.OpenedPaths;
    }

    private void Render(DeploymentSource deployment, SourcePosition at, DeploymentOrigin origin, RenderedDeployment? parent)
    {
        var rendering = new RenderContext(scanContext, deployment.Format, at);
        var objects = new List<Value>();
        rendering.RunStep(at, () => objects.AddRange(deployment.Render(rendering)));
        string[] hints =
        [
            .. deployment
                .EnvironmentHints.Prepend(deployment.Variant)
                .Append(parent?.Variant is null && origin != DeploymentOrigin.Convention ? at.Path : null)
                .OfType<string>(),
        ];
        var rendered = new RenderedDeployment(deployment, objects, rendering, at)
        {
            Origin = origin,
            Parent = parent,
            EnvironmentHints = hints,
            Variant = deployment.Variant ?? InferEnvironment(hints) ?? parent?.Variant,
        };
        _deployments.Add(rendered);
        UsedPaths.UnionWith(rendering.OpenedPaths);
        objects.ForEach(item => RenderToolDeployments(item, objects, rendered));
    }
}
