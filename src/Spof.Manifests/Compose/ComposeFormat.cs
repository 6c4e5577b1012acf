using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>Reads Compose files. Each group of files that are started together becomes one deployment target.</summary>
internal sealed class ComposeFormat(IReadOnlyList<IProxyConfigParser> proxies) : IManifestFormat
{
    public const string FormatName = "compose";

    public string Name => FormatName;

    public bool IsCandidate(string path) =>
        ManifestFileExtensions.IsYaml(path) && !Kubernetes.Kustomize.KustomizeBuilder.IsKustomization(path);

    // The Kubernetes format claims files first. Any remaining file with a Compose name is claimed here, even if it is invalid.
    public bool CanRead(ManifestFile file) =>
        ComposeFileName.Parse(file.Name) is not null || ComposeContentDetector.IsCompose(file);

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestScanContext scanContext)
    {
        var usableFiles = new List<ManifestFile>();
        foreach (var file in claimed)
        {
            if (file.Folder.Split('/').Contains(".devcontainer"))
            {
                scanContext.AddGap(
                    new Gap(file.Start, "Compose: not used, because a development container is not a deployment", GapKind.Note)
                );
            }
            else if (
                ComposeFileName.Parse(file.Name) is null
                && NonProductFolders.GetExclusionReason(file.Path) is { } exclusionReason
            )
            {
                scanContext.AddGap(new Gap(file.Start, $"Compose: not used; {exclusionReason}", GapKind.Note));
            }
            else if (ComposeFileValidator.Validate(file) is { } gap)
            {
                scanContext.AddGap(gap);
            }
            else
            {
                usableFiles.Add(file);
            }
        }

        if (usableFiles.Count == 0)
        {
            return;
        }

        var startCommands = DeployedComposeFiles.Find(scanContext);
        var deployedFiles = startCommands.Select(commands => commands.Key).ToHashSet(StringComparer.Ordinal);
        var groups = new ComposeFileGrouper(scanContext, deployedFiles).CreateGroups(usableFiles);
        foreach (var (group, name) in ComposeProjectNamer.AssignNames(groups, scanContext.SystemName, scanContext.StoredIds))
        {
            scanContext.RunIsolated(new(group.Files[0], 1), "reading a Compose project", () =>
                scanContext.AddTarget(
                    new ComposeTargetReader(group, name, [.. startCommands[group.Files[^1]]], proxies, scanContext).Read()
                )
            );
        }
    }
}
