using Spof.Manifests.Clustering;
using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Deployments;
using Spof.Manifests.Kubernetes.Kustomize;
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
        (FileNames.IsYaml(path) || FileNames.IsJson(path)) && !KustomizeBuild.IsKustomization(path);

    public bool Claims(ManifestFile file) =>
        file.Text.Contains("apiVersion", StringComparison.Ordinal)
        && file.Text.Contains("kind", StringComparison.Ordinal)
        && !TemplateMarkup.IsUnrendered(file)
        && (
            file.Yaml.Documents.Any(d => KindCatalog.IsHeader(d["apiVersion"]?.Text, d["kind"]?.Text))
            || BrokenObjects.IsBroken(file)
        );

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestReading reading)
    {
        var search = new DeploymentSearch(reading);
        var rendered = search.Find(claimed).ToLookup(d => d.Choice == Choice.User ? "" : SideOf(d.Root.At.Path, reading));
        var plain = claimed.Where(f => !search.Used.Contains(f.Path)).ToLookup(f => IsLeftOver(f, reading.Files));
        reading.AddGaps(
            plain[true].Select(f => new Gap(f.Start, "Kustomize: not deployed, because no overlay includes it", GapKind.Note))
        );
        var environments = new EnvironmentFolders([.. plain[false]], reading.Environment);
        var byEnvironment = plain[false].ToLookup(f => environments.OtherThanAsked(f.Path), StringComparer.Ordinal);
        var files = byEnvironment[null].ToLookup(f => SideOf(f.Path, reading), StringComparer.Ordinal);
        string[] sides = [.. files.Select(f => f.Key).Union(rendered.Select(r => r.Key))];
        foreach (var side in sides)
        {
            var systemOf = SiblingSystems.Among(files[side]);
            var (ownFiles, ownRendered) = (
                files[side].ToLookup(f => systemOf(f.Path)),
                rendered[side].ToLookup(d => systemOf(d.Folder + "/"))
            );
            foreach (
                var system in ownFiles.Select(f => f.Key).Union(ownRendered.Select(r => r.Key)).OrderBy(name => name.Length > 0)
            )
            {
                var name = system.Length == 0 && sides.Length > 1 ? side : system;
                var variants = new Variants(
                    name,
                    ownFiles[system],
                    [.. ownRendered[system]],
                    reading.Environment,
                    reading.Models.Operators
                );
                foreach (var content in variants.Others.Prepend(new(name, variants.Files, variants.Judged)))
                {
                    var isVariant = side.Length > 0 && Repeats(content, side, rendered[""], reading.Models.Operators);
                    ReadTarget(isVariant ? content with { IsVariant = true } : content, reading);
                }
            }
        }

        ReadOtherEnvironments(byEnvironment, reading);
    }

    /// <summary>Reads one target per environment that was not requested, even if its files are in several folders.</summary>
    private void ReadOtherEnvironments(ILookup<string?, ManifestFile> filesByEnvironmentFolder, ManifestReading reading)
    {
        var environments = filesByEnvironmentFolder
            .Where(e => e.Key is not null)
            .GroupBy(e => RootedPath.FileName(e.Key!), StringComparer.Ordinal);
        foreach (var environment in environments)
        {
            var folder = environment.Count() == 1 ? environment.First().Key! : environment.Key;
            ReadTarget(new(folder, [.. environment.SelectMany(e => e)], []) { OtherEnvironment = environment.Key }, reading);
        }
    }

    /// <summary>
    /// Determines whether an example or test is a variant of the product: it is inside one of the product's charts, or it runs
    /// the same workloads as one of the product's charts or overlays.
    /// </summary>
    private static bool Repeats(
        ClusterContent content,
        string side,
        IEnumerable<RenderedDeployment> product,
        OperatorCatalog operators
    ) =>
        new WorkloadSet(content.Objects, operators) is var own
        && product.Any(d =>
            d.Workloads.Resemble(own)
            || (d is { Format: "Helm", Workloads.Count: > 0, Folder: not "" } && d.Folder == RootedPath.Folder(side))
        );

    /// <summary>Determines whether a file is beside or below a kustomization. One at the root covers only the root.</summary>
    private static bool IsLeftOver(ManifestFile file, FileSet tree) =>
        RootedPath
            .FoldersAround(file.Path)
            .Any(folder => (folder.Length > 0 || file.Folder.Length == 0) && KustomizeBuild.FileIn(folder, tree) is not null);

    /// <summary>Returns the test or example folder that contains a path, or an empty string for a product file.</summary>
    private static string SideOf(string path, ManifestReading reading) =>
        SideFolders.PurposeOf(path) is Purpose.Example or Purpose.Test
        && SideFolders.FolderOf(path) is var folder
        && !folder.Equals(reading.Environment, StringComparison.OrdinalIgnoreCase)
            ? folder
            : "";

    private void ReadTarget(ClusterContent content, ManifestReading reading)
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
        reading.Isolate(start, "reading a Kubernetes target", () => target = Declare(content, reading, gaps));
        if (!content.IsVariant)
        {
            reading.AddGaps(content.OtherEnvironment is null ? gaps : gaps.Select(g => g with { Scale = null }));
        }
        if (target is not (null or { Workloads: [], Names: [], Routes: [] }))
        {
            reading.AddTarget(target with { Gaps = content.IsVariant ? [.. gaps] : [] });
        }
    }

    private TargetDeclaration Declare(ClusterContent content, ManifestReading reading, List<Gap> gaps)
    {
        var (objects, objectGaps) = ObjectReader.Read(content.Objects, reading);
        var (workloads, workloadGaps) = new WorkloadReader(objects, new ConfigurationValues(objects), reading).Read();
        var pods = new PodIndex(workloads);
        var services = new ServiceReader(objects, pods);
        services.Read();
        var operatorReader = new OperatorReader(objects);
        var operators = operatorReader.Read();
        var names = WithoutDoubles(services.Names, operators.SelectMany(o => o.Names));
        var clusters = ClusterDetection.Find(
            [
                .. workloads
                    .Where(w => w.Declaration.Role == WorkloadRole.Service)
                    .SelectMany(w => w.Containers)
                    .Where(c => !c.Declaration.IsInit)
                    .Select(c => c.View),
            ],
            new HostNames(names)
        );
        var controllers = new IngressControllers(objects, workloads);
        var ingresses = new IngressReader(objects, controllers);
        ingresses.Read();
        var gateways = new GatewayReader(objects);
        gateways.Read();
        var mesh = new MeshReader(objects, pods);
        mesh.Read();
        var policies = new NetworkPolicyReader(objects, pods);
        policies.Read();
        var mounted = new MountedProxies(new ContainerProxies(proxies, reading.AddInput), new ProjectGateways(proxies, reading));
        mounted.Read(workloads);
        gaps.AddRange([
            .. objectGaps,
            .. workloadGaps,
            .. operatorReader.Gaps,
            .. ingresses.Gaps,
            .. gateways.Gaps,
            .. mesh.Gaps,
            .. policies.Gaps,
            .. mounted.Gaps,
        ]);

        var declared = workloads
            .Select(pods.WithAvoided)
            .Select(w => clusters.GetValueOrDefault(w.Id)?.Complete(w) ?? w)
            .Concat(operators.Select(o => o.Workload))
            .OrderBy(w => w.Id, StringComparer.Ordinal)
            .ToImmutableArray();
        var routes = ingresses
            .Routes.Concat(gateways.Routes)
            .Concat(mesh.Routes)
            .Concat(mounted.Routes)
            .Concat(operatorReader.Routes)
            .OrderBy(r => r.Id, StringComparer.Ordinal)
            .ToImmutableArray();
        var exposures = services
            .Exposures.Concat(ingresses.Exposures)
            .Concat(gateways.Exposures)
            .Concat(mesh.Exposures)
            .Concat(HostPorts.Exposures(workloads));
        return new TargetDeclaration
        {
            Id = content.Id,
            Kind = TargetKind.Kubernetes,
            Name = content.Name.Length == 0 ? "Kubernetes" : content.Name,
            OtherEnvironment = content.OtherEnvironment,
            IsVariant = content.IsVariant,
            Variant = content
                .Rendered.Where(d => d is { Workloads.Count: > 0, Choice: not Choice.User })
                .Select(d => d.Variant)
                .FirstOrDefault(v => v is not null),
            RenderedFrom = [.. content.Rendered.Select(d => d.Root.At.Path).Distinct()],
            Workloads = declared,
            Names = [.. names, .. mesh.Names.DistinctBy(n => n.Id)],
            Routes = routes,
            IngressClasses = [.. controllers.Served],
            OwnAnswers = [.. mounted.OwnAnswers],
            Exposures = [.. exposures.OrderBy(e => e.Id, StringComparer.Ordinal)],
            Traffic = [.. policies.Traffic],
            Unknowns =
            [
                .. services.Unknowns,
                .. ingresses.Unknowns,
                .. mounted.Unknowns,
                .. declared.SelectMany(FindMissingKeys),
            ],
        };
    }

    private static IEnumerable<Unknown> FindMissingKeys(WorkloadDeclaration workload) =>
        from required in workload.RequiredObjects
        where required.MissingKey is not null
        select new Unknown(
            $"whether '{workload.Name}' can start",
            $"{required.Name} has no key '{required.MissingKey}'",
            required.At
        );

    // A Service declared in a manifest takes precedence over the same Service generated by an operator.
    private static ImmutableArray<NameDeclaration> WithoutDoubles(
        IEnumerable<NameDeclaration> declared,
        IEnumerable<NameDeclaration> made
    ) => [.. declared.Concat(made).DistinctBy(n => n.Id).OrderBy(n => n.Id, StringComparer.Ordinal)];
}
