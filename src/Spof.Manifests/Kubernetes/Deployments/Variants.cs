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

    public static string IdOf(string folder) => folder.Length == 0 ? "k8s" : "k8s:" + folder;
}

/// <summary>
/// Of the forms in which the same workloads are deployed, chooses that of the environment which is asked about, else the default, else the nearest to production.
/// All that is chosen runs in one cluster.
/// </summary>
internal sealed class Variants
{
    private const int Default = 2;
    private const int NoEnvironment = 10;

    private readonly string _asked;

    public Variants(string system, IEnumerable<ManifestFile> plain, IEnumerable<RenderedDeployment> rendered, string asked)
    {
        _asked = asked;
        Files = [.. plain];
        var ordered = rendered.OrderBy(DistanceOf).ThenBy(d => d.Choice).ThenByDescending(d => d.Workloads.Count).ToList();
        var distances = ordered.Where(d => d.Workloads.Count > 0).Select(DistanceOf).ToList();
        var nearest = distances.FirstOrDefault(distance => distance is not (Default or NoEnvironment), distances.Contains(Default) ? Default : NoEnvironment);
        foreach (var deployment in ordered.Where(d => DistanceOf(d) <= Math.Max(Default, nearest) && !Judged.Exists(d.Excludes)))
        {
            Judged.Add(deployment);
        }

        foreach (var folder in Files.Where(_ => Judged.Count > 0).GroupBy(f => f.Folder).ToList())
        {
            ChooseAgainst(folder);
        }

        foreach (var variant in ordered.Except(Judged).GroupBy(d => d.Variant is null || Judged.Exists(j => j.Variant == d.Variant) ? (IsNamed: false, Name: d.Folder) : (IsNamed: true, Name: d.Variant)))
        {
            Others.Add(variant.Key.IsNamed ? Named(system, variant.Key.Name, [.. variant]) : Unnamed(variant.First()));
        }
    }

    /// <summary>The plain manifests that are deployed with <see cref="Judged"/>.</summary>
    public List<ManifestFile> Files { get; }

    public List<RenderedDeployment> Judged { get; } = [];

    public List<ClusterContent> Others { get; } = [];

    private int DistanceOf(RenderedDeployment deployment) =>
        deployment.Choice == Choice.User ? -1
        : deployment.Variant is not { } variant ? Default
        : EnvironmentNames.NameIn(variant, _asked) is not { } environment ? NoEnvironment
        : EnvironmentNames.AreSame(environment, _asked) ? variant.Equals(_asked, StringComparison.OrdinalIgnoreCase) ? 0 : 1
        : Default + 1 + EnvironmentNames.RankOf(environment);

    /// <summary>Plain manifests of the same workloads are judged where nothing speaks for the rendered ones: those are of another environment, fewer, or broken.</summary>
    private void ChooseAgainst(IGrouping<string, ManifestFile> folder)
    {
        var workloads = new WorkloadSet(folder.SelectMany(f => f.Yaml.Documents));
        var rivals = Judged.FindAll(d => d.Workloads.Resemble(workloads));
        var isAsked = EnvironmentNames.NameIn(folder.Key, _asked) is { } name && EnvironmentNames.AreSame(name, _asked);
        var isBetter = isAsked || Judged.Sum(j => j.Workloads.Count) < workloads.Count;
        if (rivals.TrueForAll(d => DistanceOf(d) > Default || (DistanceOf(d) == Default && d.Choice == Choice.Convention && (isBetter || d.Gaps.Any(g => g.IsError)))))
        {
            Judged.RemoveAll(rivals.Contains);
            return;
        }

        Files.RemoveAll(f => f.Folder == folder.Key);
        Others.Add(new(folder.Key.Length == 0 ? "." : folder.Key, [.. folder], []) { IsVariant = true });
    }

    /// <summary>A named variant runs with all that has no variants.</summary>
    private ClusterContent Named(string system, string name, List<RenderedDeployment> own)
    {
        var files = Files.FindAll(f => new WorkloadSet(f.Yaml.Documents) is var plain && !own.Exists(d => d.Workloads.Resemble(plain)));
        return new(name, files, [.. own, .. Judged.Where(j => j.Variant is null && !own.Exists(j.Excludes))]) { Id = $"{ClusterContent.IdOf(system)}@{name}", IsVariant = true };
    }

    /// <summary>What shares only a few names with the judged is a system of its own; and so it is where nothing speaks for either of two that share no file.</summary>
    private ClusterContent Unnamed(RenderedDeployment own)
    {
        var rivals = Judged.FindAll(own.Excludes);
        var shared = own.Workloads.Names.Count(n => rivals.Exists(r => r.Workloads.Names.Contains(n)));
        var isApart = shared * 2 <= own.Workloads.Count || rivals.TrueForAll(r => (r.Format, r.Choice, r.Variant) == (own.Format, own.Choice, own.Variant));
        return new(own.Folder.Length == 0 ? "." : own.Folder, [], [own]) { IsVariant = shared == 0 || !isApart || rivals.Exists(r => r.Workloads.Files.Overlaps(own.Workloads.Files)) };
    }
}
