using Spof.Manifests.Values;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Specifies what selected a deployment, from the most to the least trusted.</summary>
internal enum DeploymentOrigin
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
    public RenderedDeployment(DeploymentSource deployment, IEnumerable<Value> objects, RenderContext rendering, SourcePosition at)
    {
        (Format, Folder, Context, At) = (deployment.Format, deployment.Folder, rendering, at);
        Objects =
        [
            .. objects
                .Where(o => !KubernetesKindCatalog.IsIgnoredKind(o.Group, o.ObjectKind))
                .Select(o => YamlValueConverter.ToYaml(o, at)),
        ];
        Workloads = new(Objects, rendering.Operators);
    }

    public string Format { get; }

    public string Folder { get; }

    public RenderContext Context { get; }

    /// <summary>Gets the location that selects this deployment.</summary>
    public SourcePosition At { get; }

    public List<YamlNode> Objects { get; }

    public WorkloadSet Workloads { get; }

    public DeploymentOrigin Origin { get; init; }

    /// <inheritdoc cref="TargetDeclaration.SelectionBasis"/>
    public PremiseBasis SelectionBasis =>
        Origin switch
        {
            DeploymentOrigin.User => PremiseBasis.Confirmed,
            DeploymentOrigin.Convention => PremiseBasis.Guessed,
            _ => PremiseBasis.Read,
        };

    /// <summary>Gets the deployment that rendered the object that selects this one, or null.</summary>
    public RenderedDeployment? Parent { get; init; }

    /// <summary>Gets or sets the name of the variant, or null for the default variant.</summary>
    public string? Variant { get; set; }

    /// <summary>Gets the names and paths that distinguish this deployment from others, most significant first.</summary>
    public required string[] EnvironmentHints { get; init; }

    /// <summary>Gets the chart or overlay and its values files. A chart that was not scanned has only the latter.</summary>
    public IEnumerable<string> Sources =>
        EnvironmentHints
            .Where(hint => hint != At.Path || Origin != DeploymentOrigin.Tool)
            .Where(Context.OpenedPaths.Contains)
            .Concat(Folder.Length > 0 || Context.OpenedPaths.Any(IsRootFile) ? [Folder] : [])
            .Concat(Origin == DeploymentOrigin.Controller ? [At.Path] : []);

    public IEnumerable<RenderedDeployment> AncestorsAndSelf => (Parent?.AncestorsAndSelf ?? []).Append(this);

    public RenderedDeployment Root => Parent?.Root ?? this;

    public FolderPurpose Purpose => NonProductFolders.GetPurpose(Root.At.Path);

    /// <summary>Gets the rendering gaps. An error also means that some deployed objects are unknown.</summary>
    public IEnumerable<Gap> Gaps =>
        Context.Gaps.Select(gap =>
            gap with
            {
                Deploys = gap.Deploys ?? (gap.IsError ? Format : null),
                Subject = GapSubject.Rendering,
            }
        );

    /// <summary>Returns the record of the Flux, Argo CD or Terraform object that selects this deployment.</summary>
    public DeployJob ToJob(string analyzedEnvironment)
    {
        var role = EnvironmentNames.FindEnvironmentName(Variant ?? "", analyzedEnvironment) switch
        {
            null => DeployJobRole.Unnamed,
            var name when EnvironmentNames.AreEquivalent(name, analyzedEnvironment) => DeployJobRole.Production,
            _ => DeployJobRole.OtherEnvironment,
        };
        return new(At, role)
        {
            Files = [.. Sources],
            IsRelease = true,
            HasPlatform = true,
        };
    }

    private static bool IsRootFile(string path) =>
        !path.Contains('/') && (path == Helm.HelmChart.FileName || Kustomize.KustomizeBuilder.IsKustomization(path));

    /// <summary>Returns whether two deployments are alternatives of each other, and so are not installed together.</summary>
    /// <remarks>Sharing a chart or base is not sufficient, because it can serve many services in one environment.</remarks>
    public bool IsAlternativeTo(RenderedDeployment other)
    {
        if (Contains(other) || other.Contains(this))
        {
            return true;
        }

        var areBothReferenced = Origin != DeploymentOrigin.Convention && other.Origin != DeploymentOrigin.Convention;
        var (ownEnvironment, otherEnvironment) = (
            EnvironmentNames.FindEnvironmentName(Variant ?? "", "") ?? "",
            EnvironmentNames.FindEnvironmentName(other.Variant ?? "", "") ?? ""
        );
        var areAlike =
            Origin == other.Origin
            && (Variant is null) == (other.Variant is null)
            && EnvironmentNames.AreEquivalent(ownEnvironment, otherEnvironment);
        if (areBothReferenced && areAlike)
        {
            return Workloads.Ids.Overlaps(other.Workloads.Ids);
        }

        if (
            Format != other.Format
            || (areBothReferenced && Origin != DeploymentOrigin.User && other.Origin != DeploymentOrigin.User)
        )
        {
            return Workloads.SharesNameOrImageWith(other.Workloads);
        }

        return Workloads.Names.Overlaps(other.Workloads.Names)
            || (!areAlike && (Format == "Helm" ? Folder == other.Folder : Workloads.Files.Overlaps(other.Workloads.Files)));
    }

    /// <summary>Returns whether this is an umbrella chart that installs the chart and the workloads of another release.</summary>
    public bool Contains(RenderedDeployment other) =>
        (Format, other.Format) is ("Helm", "Helm")
        && Folder != other.Folder
        && (Origin == DeploymentOrigin.Convention || other.Origin == DeploymentOrigin.Convention)
        && Context.OpenedPaths.Contains(Helm.HelmChart.GetStart(other.Folder).Path)
        && Workloads.SharesNameOrImageWith(other.Workloads)
        // If only the subchart has values for an environment, the umbrella's other workloads must not be dropped.
        && (Variant is not null || other.Variant is null);

    /// <summary>Returns whether two deployments render equal objects in the same order.</summary>
    /// <param name="other">The deployment to compare with.</param>
    /// <param name="ignoredKind">An object kind whose content may differ, or null.</param>
    public bool HasSameObjectsAs(RenderedDeployment other, string? ignoredKind = null)
    {
        return Objects.Count == other.Objects.Count
            && Objects.Zip(other.Objects).All(pair => AreEquivalent(pair.First, pair.Second));

        bool AreEquivalent(YamlNode first, YamlNode second)
        {
            if (ignoredKind is not null && first["kind"]?.Text == ignoredKind && second["kind"]?.Text == ignoredKind)
            {
                return true;
            }

            return YamlValueConverter.Default.ToValue(first).HasSameData(YamlValueConverter.Default.ToValue(second));
        }
    }
}

/// <summary>Holds the workload names, files and images that show whether two sets of objects deploy the same workloads.</summary>
internal sealed class WorkloadSet
{
    public WorkloadSet(IEnumerable<YamlNode> objects, OperatorCatalog operators)
    {
        var all = objects.Where(node => IsWorkload(node, operators)).ToList();
        Ids = [.. all.Select(o => (o.Find("metadata", "namespace")?.Text, o.Find("metadata", "name")?.Text))];
        Names = [.. Ids.Select(id => id.Name)];
        Files = [.. all.Select(o => o.At.Path)];
        var images = all.Select(o =>
                (o.Find("spec", "jobTemplate") ?? o)
                    .Find("spec", "template", "spec", "containers")
                    ?.Items.FirstOrDefault()
                    ?["image"]?.Text
            )
            .ToList();
        ApplicationImages =
        [
            .. all.Select(o => o.Find("spec", "template", "spec", "containers")?.Items.FirstOrDefault()?["image"]?.Text)
                .OfType<string>()
                .Where(image => ProductImages.FindProductByImage(image) is null)
                .Select(ImageName.GetShortName),
        ];
        RunsOnlyNamedApplications =
            images.Count > 0
            && images.TrueForAll(image =>
                !string.IsNullOrWhiteSpace(image)
                && !ImageName.GetShortName(image).Contains('$')
                && ProductImages.FindProductByImage(image)?.Kind.IsStore() != true
            );
    }

    /// <summary>Gets the short names of the images that are not known products.</summary>
    public HashSet<string> ApplicationImages { get; }

    /// <summary>Gets whether there are workloads, the name of each image is known, and none is a data store.</summary>
    public bool RunsOnlyNamedApplications { get; }

    public HashSet<(string? Namespace, string? Name)> Ids { get; }

    public HashSet<string?> Names { get; }

    public HashSet<string> Files { get; }

    public int Count => Names.Count;

    /// <summary>Returns whether the sets share a workload name or an image. Names can differ between formats.</summary>
    public bool SharesNameOrImageWith(WorkloadSet other) =>
        Names.Overlaps(other.Names) || ApplicationImages.Overlaps(other.ApplicationImages);

    /// <summary>Returns whether this set runs an application image that none of the other sets runs.</summary>
    public bool HasImageNotIn(IEnumerable<WorkloadSet> others) =>
        ApplicationImages.Except(others.SelectMany(o => o.ApplicationImages)).Any();

    private static bool IsWorkload(YamlNode node, OperatorCatalog operators)
    {
        if (node["kind"]?.Text is not { } kind)
        {
            return false;
        }

        return KubernetesObjectReader.IsControllerKind(kind)
            || kind == "CronJob"
            || operators.Find(KubernetesKindCatalog.GetApiGroup(node["apiVersion"]?.Text ?? ""), kind) is not null;
    }
}
