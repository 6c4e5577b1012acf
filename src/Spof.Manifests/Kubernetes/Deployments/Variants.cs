using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>What is deployed together.</summary>
/// <param name="Name">Its folder, or the name of its variant; empty for the only one.</param>
/// <param name="Files">Plain manifests.</param>
/// <param name="Rendered">Charts and overlays.</param>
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
/// Of the forms in which the same workloads are deployed, chooses that of the environment which is asked about, else the default, else the nearest to production.
/// All that is chosen runs in one cluster; where several forms are as likely to be meant, such as the regions of production, each further one is judged in a cluster of its own.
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

    /// <summary>The plain manifests that are deployed with <see cref="Judged"/>.</summary>
    public List<ManifestFile> Files { get; }

    public List<RenderedDeployment> Judged { get; } = [];

    public List<ClusterContent> Others { get; } = [];

    /// <summary>Of a chart that serves several services, the files of values that each run a program of their own.</summary>
    private static IEnumerable<RenderedDeployment> ServicesOf(IEnumerable<RenderedDeployment> ofChart) =>
        ofChart
            .Where(d => d.Variant is not null && d.Workloads.RunsMoreThan(ofChart.Where(o => o != d).Select(o => o.Workloads)))
            .ToList()
            is { Count: > 1 } several
            ? several
            : [];

    /// <summary>Each goes into the first cluster that holds no other form of it.</summary>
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

    /// <summary>True where no less speaks for it than for the judged form of the same, from which it differs.</summary>
    private bool IsAsLikely(RenderedDeployment own) =>
        Judged.FindAll(own.Excludes) is [_, ..] rivals
        && DistanceOf(own) is <= Default and var distance
        && rivals.TrueForAll(r =>
            (
                r.Choice == own.Choice
                    ? IsBuiltOn(own, r)
                        || (
                            DistanceOf(r) == distance
                            && (distance < Default || own.Choice == Choice.Controller || own.At == r.At || AreSiblings(own, r))
                        )
                    : own.Choice == Choice.Controller && r.Choice != Choice.User
            ) && !own.HasObjectsOf(r)
        );

    /// <summary>True where a command leaves open which values it takes, and these change nothing but an Ingress: the same runs behind it.</summary>
    private bool IsOtherDoor(RenderedDeployment own) =>
        own is { Choice: Choice.Tool, Variant: null }
        && Judged.FindAll(own.Excludes).TrueForAll(r => own.HasObjectsOf(r, exceptIn: "Ingress"));

    /// <summary>An overlay that takes in that of production, and names no other environment, is a part of production.</summary>
    private static bool IsBuiltOn(RenderedDeployment upper, RenderedDeployment lower) =>
        lower.Choice == Choice.Convention && lower.Format == "Kustomize" && upper.Rendering.Read.Contains(lower.At.Path);

    /// <summary>Overlays of one base that lie side by side, such as <c>overlays/eu</c> and <c>overlays/us</c>.</summary>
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

    private int DistanceOf(RenderedDeployment deployment) =>
        deployment.Choice == Choice.User ? -1
        : deployment.Variant is not { } variant ? Default
        : EnvironmentNames.NameIn(variant, _asked) is not { } environment
            ? _services.Contains(deployment) ? OwnService
                : NoEnvironment
        : EnvironmentNames.AreSame(environment, _asked) ? 0
        : Default + 1 + EnvironmentNames.RankOf(environment);

    /// <summary>Plain manifests of the same workloads are judged where nothing speaks for the rendered ones: those are of another environment, fewer, or broken.</summary>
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

        // A program that only the plain manifests run is judged in any case: with the rendered ones, where files of its own hold it.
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

    /// <summary>A named variant runs with all that has no variants, or is of the same environment.</summary>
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

    /// <summary>What shares only a few names with the judged is a system of its own; and so it is where nothing speaks for either of two that share no file.</summary>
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
