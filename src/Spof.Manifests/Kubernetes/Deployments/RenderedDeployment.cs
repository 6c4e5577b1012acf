using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Specifies what selected a deployment, from the most to the least trusted.</summary>
internal enum Choice
{
    User,

    /// <summary>Argo CD, Flux or Terraform, which keep a cluster in sync with the repository.</summary>
    Controller,

    /// <summary>Helmfile, Skaffold or a script, which a developer may also run locally.</summary>
    Tool,

    /// <summary>Nothing references the chart or overlay; it was found in the scanned files.</summary>
    Convention,
}

/// <summary>Represents the Kubernetes objects that one chart or overlay renders.</summary>
internal sealed class RenderedDeployment
{
    public RenderedDeployment(Deployment deployment, IEnumerable<Value> objects, Rendering rendering, SourcePosition at)
    {
        (Format, Folder, Rendering, At) = (deployment.Format, deployment.Folder, rendering, at);
        Objects =
        [
            .. objects.Where(o => !KindCatalog.HasNoBearing(o.Group, o.ObjectKind)).Select(o => YamlConversion.ToYaml(o, at)),
        ];
        Workloads = new(Objects, rendering.Operators);
    }

    public string Format { get; }

    public string Folder { get; }

    public Rendering Rendering { get; }

    /// <summary>Gets the location that selects this deployment.</summary>
    public SourcePosition At { get; }

    public List<YamlNode> Objects { get; }

    public WorkloadSet Workloads { get; }

    public Choice Choice { get; init; }

    /// <summary>Gets the deployment that rendered the object that selects this one, or null.</summary>
    public RenderedDeployment? Parent { get; init; }

    /// <summary>Gets or sets the name of the variant, or null for the default variant.</summary>
    public string? Variant { get; set; }

    /// <summary>Gets the names and paths that distinguish this deployment from others, most significant first.</summary>
    public required string[] Hints { get; init; }

    public IEnumerable<RenderedDeployment> Lineage => (Parent?.Lineage ?? []).Append(this);

    public RenderedDeployment Root => Parent?.Root ?? this;

    public Purpose Purpose => SideFolders.PurposeOf(Root.At.Path);

    /// <summary>Gets the rendering gaps. An error also means that some deployed objects are unknown.</summary>
    public IEnumerable<Gap> Gaps =>
        Rendering.Gaps.Select(gap =>
            gap with
            {
                Deploys = gap.Deploys ?? (gap.IsError ? Format : null),
                Subject = GapSubject.Rendering,
            }
        );

    /// <summary>Returns whether two deployments are alternatives of each other, and so are not installed together.</summary>
    /// <remarks>Sharing a chart or base is not sufficient, because it can serve many services in one environment.</remarks>
    public bool Excludes(RenderedDeployment other)
    {
        var areChosen = Choice != Choice.Convention && other.Choice != Choice.Convention;
        var (own, others) = (
            EnvironmentNames.NameIn(Variant ?? "", "") ?? "",
            EnvironmentNames.NameIn(other.Variant ?? "", "") ?? ""
        );
        var areAlike =
            Choice == other.Choice && (Variant is null) == (other.Variant is null) && EnvironmentNames.AreSame(own, others);
        if (areChosen && areAlike)
        {
            return Workloads.Ids.Overlaps(other.Workloads.Ids);
        }

        if (Format != other.Format || (areChosen && Choice != Choice.User && other.Choice != Choice.User))
        {
            return Workloads.Resemble(other.Workloads);
        }

        return Workloads.Names.Overlaps(other.Workloads.Names)
            || (!areAlike && (Format == "Helm" ? Folder == other.Folder : Workloads.Files.Overlaps(other.Workloads.Files)));
    }

    /// <param name="other">The deployment to compare with.</param>
    /// <param name="exceptIn">An object kind whose content may differ, or null.</param>
    public bool HasObjectsOf(RenderedDeployment other, string? exceptIn = null) =>
        Objects.Count == other.Objects.Count
        && Objects
            .Zip(other.Objects)
            .All(p =>
                (exceptIn is not null && p.First["kind"]?.Text == exceptIn && p.Second["kind"]?.Text == exceptIn)
                || YamlConversion.Plain.ToValue(p.First).IsSameAs(YamlConversion.Plain.ToValue(p.Second))
            );
}

/// <summary>Holds the workload names, files and images that show whether two sets of objects deploy the same workloads.</summary>
internal sealed class WorkloadSet
{
    private readonly HashSet<string> _ownImages;

    public WorkloadSet(IEnumerable<YamlNode> objects, OperatorCatalog operators)
    {
        var all = objects
            .Where(o =>
                o["kind"]?.Text is { } kind
                && (
                    ObjectReader.IsController(kind)
                    || kind == "CronJob"
                    || operators.Find(KindCatalog.GroupOf(o["apiVersion"]?.Text ?? ""), kind) is not null
                )
            )
            .ToList();
        Ids = [.. all.Select(o => (o.Find("metadata", "namespace")?.Text, o.Find("metadata", "name")?.Text))];
        Names = [.. Ids.Select(id => id.Name)];
        Files = [.. all.Select(o => o.At.Path)];
        _ownImages =
        [
            .. all.Select(o => o.Find("spec", "template", "spec", "containers")?.Items.FirstOrDefault()?["image"]?.Text)
                .OfType<string>()
                .Where(image => ProductImages.ProductFromImage(image) is null)
                .Select(ImageName.Short),
        ];
    }

    public HashSet<(string? Namespace, string? Name)> Ids { get; }

    public HashSet<string?> Names { get; }

    public HashSet<string> Files { get; }

    public int Count => Names.Count;

    /// <summary>Returns whether the sets share a workload name or an image. Names can differ between formats.</summary>
    public bool Resemble(WorkloadSet other) => Names.Overlaps(other.Names) || _ownImages.Overlaps(other._ownImages);

    /// <summary>Returns whether this set runs an application image that none of the other sets runs.</summary>
    public bool RunsMoreThan(IEnumerable<WorkloadSet> others) => _ownImages.Except(others.SelectMany(o => o._ownImages)).Any();
}
