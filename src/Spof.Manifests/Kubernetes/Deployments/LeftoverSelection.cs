using System.Text.RegularExpressions;
using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>
/// Separates the charts and manifests that only lie next to the analyzed environment from those that belong to it. Only copies
/// are separated unless the repository shows what that environment deploys.
/// </summary>
internal sealed partial class LeftoverSelection(ManifestScanContext scanContext, AppliedManifests applied)
{
    /// <summary>Words that do not tell one program from another.</summary>
    private static readonly string[] GeneralWords = ["api", "app", "service", "services", "server", "src", "core", "docker"];

    private static readonly string[] PlatformKinds =
    [
        "APIService",
        "CustomResourceDefinition",
        "DaemonSet",
        "GatewayClass",
        "IngressClass",
        "MutatingWebhookConfiguration",
        "ValidatingWebhookConfiguration",
    ];

    /// <summary>Gets the words in the names of the projects and of the folders that hold a Dockerfile or a package.</summary>
    private HashSet<string> ProgramWords =>
        field ??= [
            .. scanContext.Files.Paths.Select(GetProgramName).OfType<string>().SelectMany(SplitWords).Except(GeneralWords),
        ];

    /// <summary>Returns a cluster without its leftovers, followed by a variant for each leftover.</summary>
    public IEnumerable<ClusterContent> Split(ClusterContent cluster)
    {
        var parts = CreateParts(cluster);
        var live = parts.FindAll(IsLive);
        var leftovers = parts.FindAll(part =>
            part.Content.Files.Count > 0
            && (
                live.Count == 0
                    ? IsCopyForOtherEnvironment(part, parts) || IsExportedPod(part) || IsForPullRequests(part, parts)
                    : IsOtherEnvironment(part.Environment) || IsStaleCopy(part, live)
            )
        );

        if (live.Exists(part => part.IsReferenced))
        {
            leftovers.AddRange(parts.Except(leftovers).Where(IsBrokenAndUnused).ToList());
        }

        // The names of the images identify the repository's own programs only if they do so for the live ones.
        if (live.Exists(RunsOwnProgram))
        {
            leftovers.AddRange(FindUncalled([.. parts.Except(leftovers)]));
        }

        if (leftovers.Count == 0)
        {
            return [cluster];
        }

        var remaining = cluster with
        {
            Files = [.. cluster.Files.Except(leftovers.SelectMany(part => part.Content.Files))],
            Rendered = [.. cluster.Rendered.Except(leftovers.SelectMany(part => part.Content.Rendered))],
        };
        return [remaining, .. leftovers.Select(part => part.Content with { IsVariant = true })];
    }

    /// <summary>Returns whether a tool deploys the selected cluster, and nothing shows that its alternative is deployed.</summary>
    public bool IsReplaced(ClusterContent alternative, ClusterContent selected) =>
        CreateParts(selected).Exists(part => part.IsReferenced && IsLive(part))
        && !CreateParts(alternative).Exists(part => part.IsReferenced || IsLive(part) || IsMentioned(part));

    /// <summary>Returns whether manifests that are applied only to other environments define nothing but copies of workloads.</summary>
    private bool IsCopyForOtherEnvironment(Part part, List<Part> parts) =>
        part.Workloads.Count > 0
        && part.Content.Files.All(file => applied.FindOtherEnvironment(file.Path) is not null)
        && part.Workloads.Names.IsSubsetOf(
            parts.Where(other => other.Environment is null).SelectMany(other => other.Workloads.Names)
        );

    private bool IsForPullRequests(Part part, List<Part> parts) =>
        part.Content.Files.All(file => applied.IsAppliedOnlyForPullRequests(file.Path))
        && parts.Exists(other => other is { Environment: null, Workloads.Count: > 0 });

    private bool IsBrokenAndUnused(Part part) =>
        part is { IsReferenced: false, Environment: null }
        && (
            part.Content.Rendered.SelectMany(d => d.Gaps).Any(gap => gap.IsError)
            || part.Content.Files.Any(f => f.Yaml.FirstFatalError is not null)
        )
        && !IsMentioned(part);

    /// <summary>Returns whether manifests define only pods of another environment, without a controller.</summary>
    private bool IsExportedPod(Part part) =>
        part.Workloads.Count == 0
        && IsOtherEnvironment(part.Environment)
        && part.Content.Objects.Any(o => o["kind"]?.Text == "Pod");

    /// <summary>Returns whether manifests that nothing deploys define only workloads that a pipeline deploys from elsewhere.</summary>
    private bool IsStaleCopy(Part part, List<Part> live) =>
        part is { IsReferenced: false, Environment: null, Workloads.Count: > 0 }
        && part.Workloads.Names.IsSubsetOf(live.Where(other => other.IsReferenced).SelectMany(other => other.Workloads.Names))
        && !IsMentioned(part);

    private List<Part> CreateParts(ClusterContent cluster)
    {
        var rendered = cluster.Rendered.Select(d => new Part(
            new(d.Folder.Length == 0 ? "." : d.Folder, [], [d]),
            d.Workloads,
            EnvironmentNames.FindEnvironmentName(d.Variant ?? "", scanContext.Environment),
            IsReferenced: d.Origin != DeploymentOrigin.Convention
        ));
        var plain =
            from file in cluster.Files
            group file by (file.Folder, Environment: FindEnvironment(file)) into files
            let content = new ClusterContent(files.Key.Folder.Length == 0 ? "." : files.Key.Folder, [.. files], [])
            select new Part(
                content,
                new(content.Objects, scanContext.Models.Operators),
                files.Key.Environment,
                IsReferenced: files.Any(file => applied.IsApplied(file.Path))
            );
        return [.. rendered, .. plain];
    }

    /// <summary>Returns the environment that a manifest's folder, its namespace or the jobs that apply it name.</summary>
    private string? FindEnvironment(ManifestFile file)
    {
        var namespaces = file
            .Yaml.Documents.Select(d => d.Find("metadata", "namespace")?.Text)
            .OfType<string>()
            .Distinct()
            .ToList();
        var names = file.Folder.Split('/').Prepend(namespaces is [var only] ? only.Split('-')[^1] : "");
        return names.LastOrDefault(name => EnvironmentNames.GetDistanceFromProduction(name) >= 0 || !IsOtherEnvironment(name))
            ?? applied.FindOtherEnvironment(file.Path);
    }

    private bool IsOtherEnvironment(string? name) =>
        name is not null && !EnvironmentNames.AreEquivalent(name, scanContext.Environment);

    private bool IsLive(Part part) =>
        part.Workloads.ApplicationImages.Count > 0
        && !IsOtherEnvironment(part.Environment)
        && (part.IsReferenced || part.Environment is not null);

    private bool IsMentioned(Part part) =>
        applied.IsMentioned(part.Content.Name, segmentCount: part.Content.Files.Count > 0 ? 2 : 1);

    private bool RunsOwnProgram(Part part) => part.Workloads.ApplicationImages.SelectMany(SplitWords).Any(ProgramWords.Contains);

    /// <summary>Returns the parts that run only other people's programs, and that nothing deploys or calls.</summary>
    private List<Part> FindUncalled(List<Part> parts)
    {
        var uncalled = parts.FindAll(part =>
            part is { IsReferenced: false, Environment: null, Workloads.RunsOnlyNamedApplications: true }
            && !RunsOwnProgram(part)
            && !part.Content.Objects.Any(IsUsedWithoutHostName)
            && !IsMentioned(part)
        );
        if (uncalled.Count == 0)
        {
            return [];
        }

        var hosts = ReadSettingsFiles().SelectMany(SplitHostLabels).ToHashSet();
        var callers = parts.Except(uncalled).ToList();
        while (callers.Count > 0)
        {
            hosts.UnionWith(
                callers
                    .SelectMany(part => part.Content.Objects)
                    .Where(IsRelevant)
                    .SelectMany(GetTexts)
                    .SelectMany(SplitHostLabels)
            );
            callers = uncalled.FindAll(part => hosts.Overlaps(GetServiceNames(part)));
            uncalled.RemoveAll(callers.Contains);
        }

        return uncalled;
    }

    /// <summary>Returns true for an object through which the cluster or outside users reach a workload.</summary>
    private static bool IsUsedWithoutHostName(YamlNode item) =>
        PlatformKinds.Contains(item["kind"]?.Text) || item.Find("spec", "type")?.Text is "LoadBalancer" or "NodePort";

    private IEnumerable<string> ReadSettingsFiles()
    {
        string[] names = ["appsettings.json", $"appsettings.{scanContext.Environment}.json"];
        return from path in scanContext.Files.Paths
            where names.Contains(RepositoryPath.GetFileName(path), StringComparer.OrdinalIgnoreCase)
            select scanContext.Files.Open(path)?.Text ?? "";
    }

    private static bool IsRelevant(YamlNode item) => !KubernetesKindCatalog.IsIgnoredKind(group: "", item["kind"]?.Text ?? "");

    private static IEnumerable<string> GetServiceNames(Part part) =>
        part
            .Content.Objects.Where(o => o["kind"]?.Text == "Service")
            .Select(o => o.Find("metadata", "name")?.Text)
            .OfType<string>();

    private static IEnumerable<string> GetTexts(YamlNode node) =>
        node.Text is { } text ? [text] : node.Items.Concat(node.Entries.Select(entry => entry.Value)).SelectMany(GetTexts);

    private static string? GetProgramName(string path)
    {
        var name = RepositoryPath.GetFileName(path);
        if (name.EndsWith(".csproj", StringComparison.Ordinal))
        {
            return name[..name.LastIndexOf('.')];
        }

        var isBuildFile =
            name.Contains("Dockerfile", StringComparison.OrdinalIgnoreCase) || name is "package.json" or "pom.xml" or "go.mod";
        return isBuildFile && NonProductFolders.GetPurpose(path) == FolderPurpose.Product
            ? $"{RepositoryPath.GetFileName(RepositoryPath.GetFolder(path))} {name}"
            : null;
    }

    /// <summary>Returns the words of a name in lowercase, both with and without splitting at capital letters.</summary>
    private static IEnumerable<string> SplitWords(string name) =>
        WordRegex()
            .Matches(name)
            .Concat(WordRegex().Matches(name.ToLowerInvariant()))
            .Select(word => word.Value.ToLowerInvariant());

    private static IEnumerable<string> SplitHostLabels(string text) =>
        HostLabelRegex().Matches(text).Select(label => label.Value.ToLowerInvariant());

    [GeneratedRegex("[A-Z]?[a-z]{2,}")]
    private static partial Regex WordRegex();

    [GeneratedRegex("[A-Za-z0-9-]+")]
    private static partial Regex HostLabelRegex();

    /// <summary>Represents a release, an overlay, or the plain manifests of one folder and environment.</summary>
    /// <param name="Content">The objects, named after their folder.</param>
    /// <param name="Workloads">The workloads among the objects.</param>
    /// <param name="Environment">The environment that its names show, or null.</param>
    /// <param name="IsReferenced">True if the user, a tool or a script selects it.</param>
    private sealed record Part(ClusterContent Content, WorkloadSet Workloads, string? Environment, bool IsReferenced);
}
