using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Represents the manifests that are deployed together to one cluster.</summary>
/// <param name="Name">The folder or the variant name; empty if this is the only cluster.</param>
/// <param name="Files">The plain manifests.</param>
/// <param name="Rendered">The rendered charts and overlays.</param>
internal sealed record ClusterContent(string Name, IReadOnlyList<ManifestFile> Files, IReadOnlyList<RenderedDeployment> Rendered)
{
    public string Id { get; init; } = IdOf(Name);

    /// <summary>See <see cref="TargetDeclaration.OtherEnvironment"/>.</summary>
    public string? OtherEnvironment { get; init; }

    /// <summary>See <see cref="TargetDeclaration.IsVariant"/>.</summary>
    public bool IsVariant { get; init; }

    public IEnumerable<YamlNode> Objects => Rendered.SelectMany(d => d.Objects).Concat(Files.SelectMany(f => f.Yaml.Documents));

    public static string IdOf(string folder) => folder.Length == 0 ? "k8s" : "k8s:" + folder;
}

/// <summary>
/// Selects among alternative deployments of the same workloads. It prefers the analyzed environment, then the default variant,
/// then the environment nearest to production. The selected deployments form one cluster. Each equally likely alternative, such
/// as another production region, is analyzed as a separate cluster.
/// </summary>
internal sealed class Variants
{
    private const int OwnService = 1;
    private const int Default = 2;
    private const int NoEnvironment = 10;

    private readonly string _asked;
    private readonly OperatorCatalog _operators;
    private readonly HashSet<RenderedDeployment> _services;
    private readonly HashSet<string> _ids = [];

    public Variants(
        string system,
        IEnumerable<ManifestFile> plain,
        IReadOnlyList<RenderedDeployment> rendered,
        string asked,
        OperatorCatalog operators
    )
    {
        _operators = operators;
        _asked = asked;
        Files = [.. plain];
        _services = [.. rendered.Where(d => d.Choice == Choice.Convention).GroupBy(d => d.Folder).SelectMany(ServicesOf)];
        var ordered = rendered
            .OrderBy(DistanceOf)
            .ThenBy(d => d.Choice)
            .ThenBy(d => EnvironmentNames.Bare(d.Variant ?? "").Length > 0)
            .ThenByDescending(d => d.Workloads.Count)
            .ToList();
        var distances = ordered.Where(d => d.Workloads.Count > 0).Select(DistanceOf).ToList();
        var nearest = distances.FirstOrDefault(
            distance => distance is not (OwnService or Default or NoEnvironment),
            distances.Contains(Default) ? Default : NoEnvironment
        );
        foreach (var deployment in ordered.Where(d => DistanceOf(d) <= Math.Max(Default, nearest) && !Judged.Exists(d.Excludes)))
        {
            Judged.Add(deployment);
        }

        foreach (var folder in Files.Where(_ => Judged.Count > 0).GroupBy(f => f.Folder).ToList())
        {
            ChooseAgainst(folder, ordered);
        }

        var rest = ordered.Except(Judged).ToLookup(IsAsLikely);
        Others.AddRange(
            Clusters(rest[true])
                .Select(own => Named(system, LabelOf(own[0]), own) with { IsVariant = own.TrueForAll(IsOtherDoor) })
        );
        foreach (var variant in rest[false].GroupBy(d => Judged.Exists(j => j.Variant == d.Variant) ? null : d.Variant))
        {
            Others.AddRange(
                variant.Key is null
                    ? variant.DistinctBy(d => d.Folder).Select(Unnamed)
                    : Clusters(variant).Select(own => Named(system, variant.Key, own) with { IsVariant = true })
            );
        }
    }

    /// <summary>Gets the plain manifests that are deployed with <see cref="Judged"/>.</summary>
    public List<ManifestFile> Files { get; }

    public List<RenderedDeployment> Judged { get; } = [];

    public List<ClusterContent> Others { get; } = [];

    /// <summary>
    /// For a chart that several services share, returns the variants that each run their own application image.
    /// </summary>
    private static IEnumerable<RenderedDeployment> ServicesOf(IEnumerable<RenderedDeployment> ofChart) =>
        ofChart
            .Where(d => d.Variant is not null && d.Workloads.RunsMoreThan(ofChart.Where(o => o != d).Select(o => o.Workloads)))
            .ToList()
            is { Count: > 1 } several
            ? several
            : [];

    /// <summary>Adds each deployment to the first cluster that contains no alternative of it.</summary>
    private static List<List<RenderedDeployment>> Clusters(IEnumerable<RenderedDeployment> deployments)
    {
        var clusters = new List<List<RenderedDeployment>>();
        foreach (
            var deployment in deployments.Where(d => !clusters.Exists(c => c.Exists(o => d.Excludes(o) && d.HasObjectsOf(o))))
        )
        {
            if (clusters.Find(c => !c.Exists(deployment.Excludes)) is { } free)
            {
                free.Add(deployment);
            }
            else
            {
                clusters.Add([deployment]);
            }
        }

        return clusters;
    }

    /// <summary>Returns whether a deployment differs from its selected alternatives and is as likely to be deployed.</summary>
    private bool IsAsLikely(RenderedDeployment own)
    {
        var alternatives = Judged.FindAll(own.Excludes);
        if (alternatives.Count == 0)
        {
            return false;
        }

        var distance = DistanceOf(own);
        return distance <= Default
            && alternatives.TrueForAll(selected => HasEqualEvidence(selected) && !own.HasObjectsOf(selected));

        bool HasEqualEvidence(RenderedDeployment selected)
        {
            if (selected.Choice != own.Choice)
            {
                return own.Choice == Choice.Controller && selected.Choice != Choice.User;
            }

            if (IsBuiltOn(own, selected))
            {
                return true;
            }

            return DistanceOf(selected) == distance
                && (distance < Default || own.Choice == Choice.Controller || own.At == selected.At || AreSiblings(own, selected));
        }
    }

    /// <summary>Returns whether a tool's unnamed variant differs from the selected deployments only in an Ingress.</summary>
    private bool IsOtherDoor(RenderedDeployment own) =>
        own is { Choice: Choice.Tool, Variant: null }
        && Judged.FindAll(own.Excludes).TrueForAll(r => own.HasObjectsOf(r, exceptIn: "Ingress"));

    /// <summary>
    /// Returns whether one overlay includes another. Unless it names another environment, it belongs to the same one.
    /// </summary>
    private static bool IsBuiltOn(RenderedDeployment upper, RenderedDeployment lower) =>
        lower.Choice == Choice.Convention && lower.Format == "Kustomize" && upper.Rendering.Read.Contains(lower.At.Path);

    /// <summary>
    /// Returns whether two overlays are siblings with one base, such as <c>overlays/eu</c> and <c>overlays/us</c>.
    /// </summary>
    private static bool AreSiblings(RenderedDeployment one, RenderedDeployment other) =>
        (one.Format, other.Format) is ("Kustomize", "Kustomize")
        && RootedPath.Folder(one.Folder) == RootedPath.Folder(other.Folder)
        && one.Workloads.Files.Overlaps(other.Workloads.Files);

    private string LabelOf(RenderedDeployment own) =>
        own.Hints.SelectMany(StepsOf)
            .Except(Judged.Where(own.Excludes).SelectMany(r => r.Hints).SelectMany(StepsOf))
            .FirstOrDefault()
        ?? own.Variant
        ?? "other";

    private static IEnumerable<string> StepsOf(string hint) =>
        Enumerable.Reverse(hint.Split('/')).Select(ValuesFiles.VariantIn).Where(name => name.Length > 0);

    /// <summary>Ranks a deployment by how far it is from the analyzed environment. Lower values are preferred.</summary>
    private int DistanceOf(RenderedDeployment deployment)
    {
        if (deployment.Choice == Choice.User)
        {
            return -1;
        }

        if (deployment.Variant is not { } variant)
        {
            return Default;
        }

        if (EnvironmentNames.NameIn(variant, _asked) is not { } environment)
        {
            return _services.Contains(deployment) ? OwnService : NoEnvironment;
        }

        return EnvironmentNames.AreSame(environment, _asked) ? 0 : Default + 1 + EnvironmentNames.RankOf(environment);
    }

    /// <summary>
    /// Chooses between a folder of plain manifests and the rendered deployments of the same workloads. The plain manifests win if
    /// the rendered ones belong to another environment, have fewer workloads or failed to render.
    /// </summary>
    private void ChooseAgainst(IGrouping<string, ManifestFile> folder, List<RenderedDeployment> rendered)
    {
        var workloads = new WorkloadSet(folder.SelectMany(f => f.Yaml.Documents), _operators);
        var rivals = Judged.FindAll(d => d.Workloads.Resemble(workloads));
        var isAsked = EnvironmentNames.NameIn(folder.Key, _asked) is { } name && EnvironmentNames.AreSame(name, _asked);
        var isBetter = isAsked || Judged.Sum(j => j.Workloads.Count) < workloads.Count;
        if (
            rivals.TrueForAll(d =>
                DistanceOf(d) > Default
                || (DistanceOf(d) == Default && d.Choice == Choice.Convention && (isBetter || d.Gaps.Any(g => g.IsError)))
            )
        )
        {
            Judged.RemoveAll(rivals.Contains);
            return;
        }

        // An application that only the plain manifests run is always analyzed. If it has its own files, they are analyzed
        // together with the rendered deployments.
        var known = rendered.ConvertAll(d => d.Workloads);
        var own = folder
            .Where(f =>
                new WorkloadSet(f.Yaml.Documents, _operators) is var held && !rivals.Exists(r => r.Workloads.Resemble(held))
            )
            .ToHashSet();
        var stays = new WorkloadSet(own.SelectMany(f => f.Yaml.Documents), _operators).RunsMoreThan(known);
        Files.RemoveAll(f => f.Folder == folder.Key && !(stays && own.Contains(f)));
        Others.Add(
            new(folder.Key.Length == 0 ? "." : folder.Key, [.. folder], [])
            {
                IsVariant = stays || !workloads.RunsMoreThan(known) || workloads.Names.IsSubsetOf(known.SelectMany(k => k.Names)),
            }
        );
    }

    /// <summary>
    /// Creates a variant's cluster, adding the selected deployments that have no variant or the same environment.
    /// </summary>
    private ClusterContent Named(string system, string name, List<RenderedDeployment> own)
    {
        var files = Files.FindAll(f =>
            new WorkloadSet(f.Yaml.Documents, _operators) is var plain && !own.Exists(d => d.Workloads.Resemble(plain))
        );
        var beside = Judged.Where(j => (j.Variant is null || DistanceOf(j) == DistanceOf(own[0])) && !own.Exists(j.Excludes));
        return new(name, files, [.. own, .. beside])
        {
            Id = IngressReader.UniqueId(_ids, $"{ClusterContent.IdOf(system)}@{name}"),
        };
    }

    /// <summary>Creates the cluster of a deployment that has no variant name of its own.</summary>
    /// <remarks>
    /// It is a separate system if it shares no files with its selected alternatives, and either shares only a few workload names
    /// with them or is equally likely to be deployed.
    /// </remarks>
    private ClusterContent Unnamed(RenderedDeployment own)
    {
        var rivals = Judged.FindAll(own.Excludes);
        var shared = own.Workloads.Names.Count(n => rivals.Exists(r => r.Workloads.Names.Contains(n)));
        var isApart =
            shared * 2 <= own.Workloads.Count
            || rivals.TrueForAll(r => (r.Format, r.Choice, r.Variant) == (own.Format, own.Choice, own.Variant));
        return new(own.Folder.Length == 0 ? "." : own.Folder, [], [own])
        {
            IsVariant = shared == 0 || !isApart || rivals.Exists(r => r.Workloads.Files.Overlaps(own.Workloads.Files)),
        };
    }
}
