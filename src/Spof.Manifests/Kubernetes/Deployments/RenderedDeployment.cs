using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Who says that something is deployed, the most trusted first.</summary>
internal enum Choice
{
    User,

    /// <summary>Argo CD, Flux or Terraform, which keep a cluster as the tree says.</summary>
    Controller,

    /// <summary>Helmfile, Skaffold or a script, which a developer may run too.</summary>
    Tool,

    /// <summary>Nobody: it lies in the tree, and is no part of anything else.</summary>
    Convention,
}

/// <summary>The objects of one deployment.</summary>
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

    /// <summary>What asks for it.</summary>
    public SourcePosition At { get; }

    public List<YamlNode> Objects { get; }

    public WorkloadSet Workloads { get; }

    public Choice Choice { get; init; }

    /// <summary>The deployment among whose objects is the one that chooses it.</summary>
    public RenderedDeployment? Parent { get; init; }

    /// <summary>Null for the default.</summary>
    public string? Variant { get; set; }

    /// <summary>Names and paths that tell it from others, the most telling first.</summary>
    public required string[] Hints { get; init; }

    public IEnumerable<RenderedDeployment> Lineage => (Parent?.Lineage ?? []).Append(this);

    public RenderedDeployment Root => Parent?.Root ?? this;

    public Purpose Purpose => SideFolders.PurposeOf(Root.At.Path);

    /// <summary>Where a part fails, nobody knows what that would have deployed.</summary>
    public IEnumerable<Gap> Gaps =>
        Rendering.Gaps.Select(gap =>
            gap with
            {
                Deploys = gap.Deploys ?? (gap.IsError ? Format : null),
                Subject = GapSubject.Rendering,
            }
        );

    /// <summary>True for two forms of the same, which are not installed side by side. One chart or base may serve many services of an environment.</summary>
    public bool Excludes(RenderedDeployment other)
    {
        var areChosen = Choice != Choice.Convention && other.Choice != Choice.Convention;
        var (own, others) = (
            EnvironmentNames.NameIn(Variant ?? "", "") ?? "",
            EnvironmentNames.NameIn(other.Variant ?? "", "") ?? ""
        );
        var areAlike =
            Choice == other.Choice && (Variant is null) == (other.Variant is null) && EnvironmentNames.AreSame(own, others);
        return areChosen && areAlike ? Workloads.Ids.Overlaps(other.Workloads.Ids)
            : Format != other.Format || (areChosen && Choice != Choice.User && other.Choice != Choice.User)
                ? Workloads.Resemble(other.Workloads)
            : Workloads.Names.Overlaps(other.Workloads.Names)
                || (!areAlike && (Format == "Helm" ? Folder == other.Folder : Workloads.Files.Overlaps(other.Workloads.Files)));
    }

    /// <param name="other">Another deployment.</param>
    /// <param name="exceptIn">A kind of object whose content may differ.</param>
    public bool HasObjectsOf(RenderedDeployment other, string? exceptIn = null) =>
        Objects.Count == other.Objects.Count
        && Objects
            .Zip(other.Objects)
            .All(p =>
                (exceptIn is not null && p.First["kind"]?.Text == exceptIn && p.Second["kind"]?.Text == exceptIn)
                || YamlConversion.Plain.ToValue(p.First).IsSameAs(YamlConversion.Plain.ToValue(p.Second))
            );
}

/// <summary>What tells whether two sets of objects deploy the same workloads.</summary>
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

    /// <summary>Formats name their objects differently, and run the same images.</summary>
    public bool Resemble(WorkloadSet other) => Names.Overlaps(other.Names) || _ownImages.Overlaps(other._ownImages);

    /// <summary>True where it runs a program of the repository that none of the others does.</summary>
    public bool RunsMoreThan(IEnumerable<WorkloadSet> others) => _ownImages.Except(others.SelectMany(o => o._ownImages)).Any();
}
