using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>
/// Finds and renders all Helm and Kustomize deployments: those that the user configures, those that Argo CD, Flux, Helmfile,
/// Skaffold or scripts select, and charts and overlays that nothing references.
/// </summary>
internal sealed class DeploymentSearch(ManifestReading reading)
{
    private const int MaxDeployments = 2000;

    private static readonly string[] Inclusions = ["resources", "bases", "components", "transformers", "generators"];

    /// <summary>Words that name a deployment that runs in addition to an environment instead of replacing it.</summary>
    private static readonly string[] Offshoots = ["dr", "standby", "failover", "canary", "preview"];

    private readonly FileSet _files = reading.Files;
    private readonly List<RenderedDeployment> _all = [];
    private readonly List<(Value Item, RenderedDeployment? Parent)> _followed = [];
    private readonly List<YamlNode> _settings = [];

    /// <summary>Gets the paths of the files that a deployment read. They are not analyzed as standalone manifests.</summary>
    public HashSet<string> Used { get; } = [];

    /// <param name="plain">The files that contain plain Kubernetes objects.</param>
    public List<RenderedDeployment> Find(IReadOnlyList<ManifestFile> plain)
    {
        _settings.AddRange(plain.SelectMany(f => f.Yaml.Documents).Where(d => d["kind"]?.Text is "ConfigMap" or "Secret"));
        foreach (var release in reading.Stated.Releases)
        {
            RenderStated(
                OfRelease(release),
                release.At,
                Chart.IsAt(RootedPath.Resolve("", release.Chart), _files)
                    ? null
                    : $"'{release.Chart}' contains no {Chart.FileName}"
            );
        }

        foreach (var (folder, at) in reading.Stated.Overlays)
        {
            var path = RootedPath.Resolve("", folder);
            RenderStated(
                Deployment.OfOverlay(path ?? folder, at),
                at,
                KustomizeBuild.FileIn(path, _files) is null ? $"'{folder}' contains no kustomization" : null
            );
        }

        foreach (var path in TopKustomizations())
        {
            Render(Deployment.OfOverlay(RootedPath.Folder(path), new(path, 1)), new(path, 1), Choice.Convention, null);
        }

        reading.Installed.ForEach(installed => Render(installed.Deployment, installed.At, Choice.Controller, null));
        FollowPlain([.. plain.Where(f => !Used.Contains(f.Path))]);
        var nested = new HashSet<string>();
        foreach (
            var path in _files
                .Paths.Where(Helmfile.IsAt)
                .OrderBy(p => p.Count('/'))
                .ThenBy(p => p.Length)
                .Where(p => !nested.Contains(p))
        )
        {
            nested.UnionWith(
                Follow("Helmfile", new(path, 1), null, rendering =>
                    new Helmfile(rendering.Open("", path), rendering).Deployments()
                )
            );
        }

        foreach (
            var (deployment, at) in HelmCommands
                .DeploymentsOf(_files)
                .Concat(KustomizeCommands.DeploymentsOf(_files))
                .Take(MaxDeployments)
        )
        {
            Render(deployment, at, Choice.Tool, null);
        }

        RenderCharts(Chart.AllIn(_files));
        var whole = WithoutParts();
        TellServicesFromEnvironments(whole);
        return whole;
    }

    /// <summary>
    /// Renders a user-configured deployment. An invalid path is an error, or another variant would be analyzed.
    /// </summary>
    private void RenderStated(Deployment deployment, SourcePosition at, string? fault) =>
        Render(
            deployment with
            {
                Variant = reading.Environment,
                Render = fault is null ? deployment.Render : _ => throw new EvaluationException(fault),
            },
            at,
            Choice.User,
            null
        );

    /// <summary>Treats a name such as <c>dev-portal</c> as a service, not an environment, unless another portal exists.</summary>
    private void TellServicesFromEnvironments(List<RenderedDeployment> all)
    {
        var runners = all.SelectMany(d => d.Workloads.Names, (d, name) => (d, name))
            .ToLookup(r => EnvironmentNames.Bare(r.name ?? ""), r => r.d);
        var withTwin = runners.Where(r => r.Distinct().Count() > 1).SelectMany(r => r);
        foreach (
            var alone in all.Except(withTwin)
                .Where(d => d is { Variant: not null, Workloads.Count: > 0 } && !d.Hints.Contains(d.Variant))
        )
        {
            alone.Variant = EnvironmentIn(
                alone.Hints.Select(hint => ("/" + hint).Replace($"/{alone.Variant}-", "/", StringComparison.Ordinal))
            ) ?? alone.Parent?.Variant;
        }
    }

    private string? EnvironmentIn(IEnumerable<string> hints) =>
        hints.Select(hint => EnvironmentNames.NameIn(hint, reading.Environment)).FirstOrDefault(name => name is not null);

    /// <summary>Returns the deployments, except unreferenced ones that another deployment includes, and their children.</summary>
    private List<RenderedDeployment> WithoutParts()
    {
        var readers = _all.SelectMany(d => d.Rendering.Read, (d, path) => (d, path)).ToLookup(r => r.path, r => r.d);
        return _all.FindAll(d =>
            d.Root is not { Choice: Choice.Convention } root
            || !readers[root.At.Path]
                .Any(other =>
                    other.Purpose <= root.Purpose
                    && !LeavesDeployed(other.Folder, root.Folder)
                    && (d == root || other.Root != root)
                    && (
                        other.Choice != Choice.Convention
                        || (other.Folder != root.Folder && !root.Rendering.Read.Contains(other.At.Path))
                    )
                )
        );
    }

    /// <summary>
    /// Returns whether an environment's overlay is deployed even though another overlay includes it. That is the case if the
    /// including overlay is a companion, such as a standby, or a sibling that belongs to a different environment.
    /// </summary>
    private bool LeavesDeployed(string upper, string lower)
    {
        if (
            EnvironmentIn([RootedPath.FileName(lower)]) is not null
            && upper.Split('/', '-', '_').Except(lower.Split('/', '-', '_')).Any(Offshoots.Contains)
        )
        {
            return true;
        }

        if (upper.Count('/') != lower.Count('/'))
        {
            return false;
        }

        var differingSegments = upper.Split('/').Zip(lower.Split('/')).Where(pair => pair.First != pair.Second).ToList();
        if (
            differingSegments is not [var (includingSegment, includedSegment)]
            || EnvironmentIn([includedSegment]) is not { } environment
        )
        {
            return false;
        }

        return EnvironmentIn([includingSegment]) is { } other
            ? !EnvironmentNames.AreSame(environment, other)
            : includedSegment == environment;
    }

    /// <summary>Returns the kustomizations that are not components and that no other kustomization includes.</summary>
    /// <remarks>
    /// A product overlay that only tests or examples include is still a root. For a cycle, an arbitrary member is returned.
    /// </remarks>
    private IEnumerable<string> TopKustomizations()
    {
        var all = _files
            .Paths.Where(p => KustomizeBuild.IsKustomization(p) && !Chart.IsPart(p, _files))
            .Select(path => (Path: path, Content: _files.Open(path)?.Yaml.Documents.FirstOrDefault()))
            .ToList();
        var included = (
            from one in all
            from entry in Inclusions.SelectMany(field => one.Content?[field]?.Items ?? [])
            let path = KustomizeBuild.FileIn(RootedPath.Resolve(RootedPath.Folder(one.Path), entry.Text ?? ""), _files)
            where
                path is not null
                && SideFolders.PurposeOf(one.Path) <= SideFolders.PurposeOf(path)
                && !LeavesDeployed(RootedPath.Folder(one.Path), RootedPath.Folder(path))
            select (path, IsOption: IsComponent(one.Content))
        ).ToLookup(i => i.path, i => i.IsOption);
        string[] overlays = [.. all.Where(k => !IsComponent(k.Content)).Select(k => k.Path)];
        return overlays
            .Where(path => !included.Contains(path))
            .Concat(overlays.Where(path => !Used.Contains(path) && included[path].Contains(false)));

        static bool IsComponent(YamlNode? content) => content?["kind"]?.Text == "Component";
    }

    /// <summary>Renders each chart with its default values and with each additional values file.</summary>
    /// <remarks>If both exist, a file such as <c>prod-eu</c> is applied on top of <c>prod</c>.</remarks>
    private void RenderCharts(string[] charts)
    {
        var variants = ValuesFiles.Find(charts, Used, reading).ToLookup(v => v.Chart);
        foreach (var folder in charts)
        {
            var own = new StatedRelease(folder, null, null, [], [], new(RootedPath.Join(folder, Chart.FileName), 1));
            var stated = Chart.FilesFor(folder, reading.Stated.Values, _files).ToList();
            Render(OfRelease(own), own.At, stated.Count > 0 ? Choice.User : Choice.Convention, null);
            foreach (var (_, path, name) in variants[folder].Where(v => !stated.Contains(v.Path)))
            {
                var below = variants[folder]
                    .Where(v => v.Variant != name && v.Variant == EnvironmentIn([name]))
                    .Select(v => v.Path);
                Render(
                    OfRelease(own with { Values = [.. below, path] }, start: "") with
                    {
                        Variant = name,
                        Hints = [path],
                    },
                    new(path, 1),
                    Choice.Convention,
                    null
                );
            }
        }
    }

    /// <param name="stated">The release.</param>
    /// <param name="start">The folder that the values paths are relative to, or null for the chart folder.</param>
    private static Deployment OfRelease(StatedRelease stated, string? start = null)
    {
        var folder = RootedPath.Resolve("", stated.Chart);
        return Deployment.OfChart(folder, new(stated.Chart, stated.At), rendering =>
        {
            var values = rendering.ValuesIn(start ?? folder ?? "", stated.Values.Select(path => new Value(path, stated.At)));
            stated.Set.ToList().ForEach(assignments => HelmValues.SetAll(values, assignments));
            return new(stated.Name ?? new Chart(folder ?? "", rendering).Name.ToLowerInvariant(), stated.Namespace, values);
        });
    }

    private void FollowPlain(IReadOnlyList<ManifestFile> files)
    {
        var byFolder = files.ToLookup(f => f.Folder);
        foreach (var file in files)
        {
            foreach (var node in file.Yaml.Documents.Where(d => ToolOf(d["apiVersion"]?.Text, d["kind"]?.Text) is not null))
            {
                Follow(
                    YamlConversion.Plain.ToValue(node),
                    byFolder[file.Folder].SelectMany(f => f.Yaml.Documents).Select(YamlConversion.Plain.ToValue),
                    null
                );
            }
        }
    }

    /// <summary>Returns the deployment tool, such as "Flux", that an object configures, or null for other objects.</summary>
    public static string? ToolOf(string? version, string? kind) =>
        kind is not ("Application" or "ApplicationSet" or "HelmRelease" or "Kustomization" or "Config")
            ? null
            : KindCatalog.GroupOf(version ?? "") switch
            {
                "argoproj.io" => "Argo CD",
                "helm.toolkit.fluxcd.io" or "helm.fluxcd.io" or "kustomize.toolkit.fluxcd.io" => "Flux",
                "skaffold" => "Skaffold",
                _ => null,
            };

    private void Follow(Value item, IEnumerable<Value> beside, RenderedDeployment? parent)
    {
        if (
            ToolOf(item["apiVersion"].Text, item.ObjectKind) is { } tool
            && item.At is { } at
            && parent?.Lineage.Any(d => d.At == at) != true
            && !_followed.Exists(f =>
                f.Item.At == at && f.Parent?.Root == parent?.Root && f.Parent?.Variant == parent?.Variant && f.Item.IsSameAs(item)
            )
        )
        {
            _followed.Add((item, parent));
            Follow(tool, at, parent, rendering => item.ObjectKind switch
                {
                    "HelmRelease" => [new Flux(item, beside, _settings, _files).Release()],
                    "Kustomization" => new Flux(item, beside, _settings, _files).Overlay(rendering),
                    "Config" => Skaffold.DeploymentsOf(item, rendering),
                    _ => ArgoCd.DeploymentsOf(item, rendering),
                });
        }
    }

    /// <summary>Renders the deployments that a tool selects, and returns the paths that were read to select them.</summary>
    private HashSet<string> Follow(
        string tool,
        SourcePosition at,
        RenderedDeployment? parent,
        Func<Rendering, IEnumerable<Deployment>> chosen
    )
    {
        var (rendering, choice) = (
            new Rendering(reading, tool, at),
            tool is "Argo CD" or "Flux" ? Choice.Controller : Choice.Tool
        );
        rendering.Try(at, () =>
        {
            foreach (var deployment in chosen(rendering))
            {
                if (_all.Count >= MaxDeployments)
                {
                    throw new EvaluationException($"more than {MaxDeployments} charts and overlays are selected");
                }

                Render(deployment, at, choice, parent);
            }
        });
        reading.AddGaps(rendering.Gaps.Select(gap => gap with { Deploys = tool, Subject = GapSubject.Rendering }));
        return rendering.Read;
    }

    private void Render(Deployment deployment, SourcePosition at, Choice choice, RenderedDeployment? parent)
    {
        var rendering = new Rendering(reading, deployment.Format, at);
        var objects = new List<Value>();
        rendering.Try(at, () => objects.AddRange(deployment.Render(rendering)));
        string[] hints =
        [
            .. deployment
                .Hints.Prepend(deployment.Variant)
                .Append(parent?.Variant is null && choice != Choice.Convention ? at.Path : null)
                .OfType<string>(),
        ];
        var rendered = new RenderedDeployment(deployment, objects, rendering, at)
        {
            Choice = choice,
            Parent = parent,
            Hints = hints,
            Variant = deployment.Variant ?? EnvironmentIn(hints) ?? parent?.Variant,
        };
        _all.Add(rendered);
        Used.UnionWith(rendering.Read);
        objects.ForEach(item => Follow(item, objects, rendered));
    }
}
