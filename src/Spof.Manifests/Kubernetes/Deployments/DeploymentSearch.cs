using Spof.Manifests.Containers;
using Spof.Manifests.Kubernetes.Helm;
using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;
using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Finds and renders all that is deployed by Helm or Kustomize: what the user states, what Argo CD, Flux, Helmfile, Skaffold and scripts choose, and what nobody else uses.</summary>
internal sealed class DeploymentSearch(ManifestReading reading)
{
    private const int MaxDeployments = 2000;

    private static readonly string[] Inclusions = ["resources", "bases", "components", "transformers", "generators"];

    private readonly FileSet _files = reading.Files;
    private readonly List<RenderedDeployment> _all = [];

    /// <summary>The files that went into any of them, and mean nothing by themselves.</summary>
    public HashSet<string> Used { get; } = [];

    /// <param name="plain">Files with objects.</param>
    public List<RenderedDeployment> Find(IReadOnlyList<ManifestFile> plain)
    {
        foreach (var release in reading.Stated.Releases)
        {
            Render(OfRelease(release) with { Variant = reading.Environment }, release.At, Choice.User, null);
        }

        foreach (var (folder, at) in reading.Stated.Overlays)
        {
            Render(Deployment.OfOverlay(RootedPath.Resolve("", folder) ?? folder, at) with { Variant = reading.Environment }, at, Choice.User, null);
        }

        foreach (var path in TopKustomizations())
        {
            Render(Deployment.OfOverlay(RootedPath.Folder(path), new(path, 1)), new(path, 1), Choice.Convention, null);
        }

        FollowPlain([.. plain.Where(f => !Used.Contains(f.Path))]);
        foreach (var path in _files.Paths.Where(Helmfile.IsAt))
        {
            Follow("Helmfile", new(path, 1), null, rendering => new Helmfile(rendering.Open("", path), rendering).Deployments());
        }

        foreach (var (deployment, at) in HelmCommands.DeploymentsOf(_files).Take(MaxDeployments))
        {
            Render(deployment, at, Choice.Tool, null);
        }

        foreach (var path in _files.Paths.Where(p => RootedPath.FileName(p) == Chart.FileName && !Chart.IsPart(p, _files)))
        {
            RenderVariants(RootedPath.Folder(path));
        }

        return WithoutParts();
    }

    /// <summary>Leaves out what is there by convention and is a part of another one, with all that it chooses.</summary>
    private List<RenderedDeployment> WithoutParts()
    {
        var readers = _all.SelectMany(d => d.Rendering.Read, (d, path) => (d, path)).ToLookup(r => r.path, r => r.d);
        return _all.FindAll(d => d.Root is not { Choice: Choice.Convention } root || !readers[root.At.Path].Any(other =>
            other.Purpose <= root.Purpose && (d == root || other.Root != root)
            && (other.Choice != Choice.Convention || (other.Folder != root.Folder && !root.Rendering.Read.Contains(other.At.Path)))));
    }

    /// <summary>Those that are no component and that no other one takes in; one among tests or examples takes nothing from the product. Of a cycle, any.</summary>
    private IEnumerable<string> TopKustomizations()
    {
        var all = _files.Paths.Where(p => KustomizeBuild.IsKustomization(p) && !Chart.IsPart(p, _files))
            .Select(path => (Path: path, Content: _files.Open(path)?.Yaml.Documents.FirstOrDefault())).ToList();
        var included = (from one in all
                        from entry in Inclusions.SelectMany(field => one.Content?[field]?.Items ?? [])
                        let path = KustomizeBuild.FileIn(RootedPath.Resolve(RootedPath.Folder(one.Path), entry.Text ?? ""), _files)
                        where path is not null && SideFolders.PurposeOf(one.Path) <= SideFolders.PurposeOf(path)
                        select (path, IsOption: IsComponent(one.Content))).ToLookup(i => i.path, i => i.IsOption);
        string[] overlays = [.. all.Where(k => !IsComponent(k.Content)).Select(k => k.Path)];
        return overlays.Where(path => !included.Contains(path)).Concat(overlays.Where(path => !Used.Contains(path) && included[path].Contains(false)));

        static bool IsComponent(YamlNode? content) => content?["kind"]?.Text == "Component";
    }

    /// <summary>The chart with its own values, and with each further file of values in it.</summary>
    private void RenderVariants(string folder)
    {
        var start = RootedPath.Join(folder, "");
        var isStated = Chart.FilesFor(folder, reading.Stated.Values, _files).Any();
        Render(OfRelease(new(folder, null, null, [], [], new(start + Chart.FileName, 1))), new(start + Chart.FileName, 1), isStated ? Choice.User : Choice.Convention, null);
        foreach (var path in _files.In(folder).Where(p => !isStated && FileNames.IsYaml(p)))
        {
            var name = path[start.Length..path.LastIndexOf('.')];
            if (name.Split("values") is ["", [_, _, ..]] or [[.., '.' or '-' or '_'], ""] && name.Split('/') is [_] or ["values", _])
            {
                var deployment = OfRelease(new(folder, null, null, [path[start.Length..]], [], new(path, 1)));
                Render(deployment with { Variant = string.Concat(name.Split("values")).Trim('.', '-', '_', '/') }, new(path, 1), Choice.Convention, null);
            }
        }
    }

    private static Deployment OfRelease(StatedRelease stated)
    {
        var folder = RootedPath.Resolve("", stated.Chart);
        return Deployment.OfChart(folder, new(stated.Chart, stated.At), rendering =>
        {
            var values = rendering.ValuesIn(folder ?? "", stated.Values.Select(path => new Value(path, stated.At)));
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
                Follow(YamlConversion.Plain.ToValue(node), byFolder[file.Folder].SelectMany(f => f.Yaml.Documents).Select(YamlConversion.Plain.ToValue), null);
            }
        }
    }

    /// <summary>The tool for which an object chooses what is deployed; null for all other objects.</summary>
    public static string? ToolOf(string? version, string? kind) => kind is not ("Application" or "ApplicationSet" or "HelmRelease" or "Kustomization" or "Config") ? null
        : KindCatalog.GroupOf(version ?? "") switch
        {
            "argoproj.io" => "Argo CD",
            "helm.toolkit.fluxcd.io" or "helm.fluxcd.io" or "kustomize.toolkit.fluxcd.io" => "Flux",
            "skaffold" => "Skaffold",
            _ => null,
        };

    private void Follow(Value item, IEnumerable<Value> beside, RenderedDeployment? parent)
    {
        if (ToolOf(item["apiVersion"].Text, item.ObjectKind) is { } tool && item.At is { } at && parent?.Lineage.Any(d => d.At == at) != true)
        {
            Follow(tool, at, parent, rendering => item.ObjectKind switch
            {
                "HelmRelease" => [new Flux(item, beside, _files).Release()],
                "Kustomization" => new Flux(item, beside, _files).Overlay(rendering),
                "Config" => Skaffold.DeploymentsOf(item, _files),
                _ => ArgoCd.DeploymentsOf(item, rendering),
            });
        }
    }

    private void Follow(string tool, SourcePosition at, RenderedDeployment? parent, Func<Rendering, IEnumerable<Deployment>> chosen)
    {
        var rendering = new Rendering(reading, tool);
        rendering.Try(at, () =>
        {
            foreach (var deployment in chosen(rendering))
            {
                Render(_all.Count < MaxDeployments ? deployment : throw new EvaluationException($"more than {MaxDeployments} charts and overlays are chosen"), at, Choice.Tool, parent);
            }
        });
        reading.AddGaps(rendering.Gaps.Select(gap => gap with { Deploys = tool, Subject = GapSubject.Rendering }));
    }

    private void Render(Deployment deployment, SourcePosition at, Choice choice, RenderedDeployment? parent)
    {
        var rendering = new Rendering(reading, deployment.Format);
        var objects = new List<Value>();
        rendering.Try(at, () => objects.AddRange(deployment.Render(rendering)));
        var variant = deployment.Variant
            ?? deployment.Hints.Append(parent?.Variant is null && choice == Choice.Tool ? at.Path : null).Select(hint => EnvironmentNames.NameIn(hint ?? "", reading.Environment)).FirstOrDefault(name => name is not null);
        var rendered = new RenderedDeployment(deployment, objects, rendering, at) { Choice = choice, Parent = parent, Variant = variant ?? parent?.Variant };
        _all.Add(rendered);
        Used.UnionWith(rendering.Read);
        objects.ForEach(item => Follow(item, objects, rendered));
    }
}
