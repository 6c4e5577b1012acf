using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;
using Spof.Shared;

namespace Spof.Manifests.Kubernetes.Deployments;

/// <summary>Recognizes the folders in which manifests are kept after they are no longer deployed.</summary>
internal sealed class RetiredFolders(ScannedFiles files, AppliedManifests applied)
{
    /// <summary>Names of retired folders that can also be the name of a service.</summary>
    private static readonly string[] AmbiguousNames = ["reference", "legacy", "archive"];

    private readonly Dictionary<string, bool> _isRetiredByFolder = [];

    /// <summary>Returns the outermost retired folder that contains a file, or null.</summary>
    public string? Find(string path) =>
        RepositoryPath.GetAncestorFolders(path).Skip(1).FirstOrDefault(folder => _isRetiredByFolder.GetOrAdd(folder, IsRetired));

    private bool IsRetired(string folder)
    {
        var name = RepositoryPath.GetFileName(folder).ToLowerInvariant().Trim('_', '.');
        var isNamedAsRetired =
            NonProductNames.RetiredWords.Contains(name.Split('-', '_', '.')[^1])
            || (AmbiguousNames.Contains(name) && !HoldsService(folder, name));
        return isNamedAsRetired && !applied.IsMentioned(folder);
    }

    private bool HoldsService(string folder, string name)
    {
        return files.GetPathsInFolder(folder).Any(path => IsProgramFile(path) || DeclaresName(path));

        static bool IsProgramFile(string path) =>
            path.EndsWith(".csproj", StringComparison.Ordinal) || RepositoryPath.GetFileName(path) == "Dockerfile";

        bool DeclaresName(string path) =>
            ManifestFileExtensions.IsYaml(path)
            && (files.Open(path)?.Yaml.Documents ?? []).Any(document =>
                (document["metadata"] ?? document)["name"]?.Text?.Contains(name, StringComparison.Ordinal) == true
            );
    }
}
