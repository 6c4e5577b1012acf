using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Compose;

/// <summary>Reads Compose files. Each group of files that are started together becomes one deployment target.</summary>
internal sealed class ComposeFormat(IReadOnlyList<IProxyConfigParser> proxies) : IManifestFormat
{
    public const string FormatName = "compose";

    public string Name => FormatName;

    public bool IsCandidate(string path) => FileNames.IsYaml(path) && !Kubernetes.Kustomize.KustomizeBuild.IsKustomization(path);

    // The Kubernetes format claims files first. Any remaining file with a Compose name is claimed here, even if it is invalid.
    public bool Claims(ManifestFile file) => ComposeFileName.Parse(file.Name) is not null || ComposeContent.IsCompose(file);

    public void Read(IReadOnlyList<ManifestFile> claimed, ManifestReading reading)
    {
        var current = new List<ManifestFile>();
        foreach (var file in claimed)
        {
            if (file.Folder.Split('/').Contains(".devcontainer"))
            {
                reading.AddGap(
                    new Gap(file.Start, "Compose: not used, because a development container is not a deployment", GapKind.Note)
                );
            }
            else if (ComposeFileName.Parse(file.Name) is null && SideFolders.ReasonToLeaveOut(file.Path) is { } aside)
            {
                reading.AddGap(new Gap(file.Start, $"Compose: not used; {aside}", GapKind.Note));
            }
            else if (ComposeFaults.FaultInFile(file) is { } fault)
            {
                reading.AddGap(fault);
            }
            else
            {
                current.Add(file);
            }
        }

        var groups = new ComposeGrouping(reading).Groups(current);
        foreach (var (group, name) in ComposeProjectName.Assign(groups, reading.SystemName))
        {
            reading.Isolate(new(group.Files[0], 1), "reading a Compose project", () =>
                reading.AddTarget(new ComposeTargetReader(group, name, proxies, reading).Read())
            );
        }
    }
}
