using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Detects independent systems in one repository, such as <c>shop/k8s</c> and <c>blog/k8s</c>. Two sibling folders are
/// separate systems if they define the same workload in subfolders of the same name.
/// </summary>
internal static class SiblingSystems
{
    /// <summary>Returns a function that maps a path to its system's root-relative folder, or to "" if it has none.</summary>
    public static Func<string, string> CreateFolderResolver(IEnumerable<ManifestFile> files)
    {
        var folders = FindSystemFolders(files);
        return path => FindContainingFolder(path, folders);
    }

    private static HashSet<string> FindSystemFolders(IEnumerable<ManifestFile> files)
    {
        var folders = new HashSet<string>(StringComparer.Ordinal);
        var firstPathByWorkload = new Dictionary<(string, string?, string), string>();
        foreach (var file in files)
        {
            foreach (var document in file.Yaml.Documents)
            {
                if (
                    document["kind"]?.Text is not { } kind
                    || !KubernetesObjectReader.IsControllerKind(kind)
                    || document.Find("metadata", "name")?.Text is not { } name
                )
                {
                    continue;
                }

                var key = (kind, document.Find("metadata", "namespace")?.Text, name);
                if (
                    !firstPathByWorkload.TryAdd(key, file.Path)
                    && FindSiblingFolders(firstPathByWorkload[key], file.Path) is var (one, other)
                )
                {
                    folders.Add(one);
                    folders.Add(other);
                }
            }
        }

        return folders;
    }

    /// <summary>Returns the two sibling folders if the directories of the paths differ in only one parent folder.</summary>
    private static (string One, string Other)? FindSiblingFolders(string a, string b)
    {
        var (foldersA, foldersB) = (a.Split('/')[..^1], b.Split('/')[..^1]);
        var index = 0;
        while (index < foldersA.Length && index < foldersB.Length && foldersA[index] == foldersB[index])
        {
            index++;
        }

        var next = index + 1;
        if (next >= foldersA.Length || index >= foldersB.Length)
        {
            return null;
        }

        if (!foldersA.AsSpan(next).SequenceEqual(foldersB.AsSpan(next)))
        {
            return null;
        }

        return (string.Join('/', foldersA[..next]), string.Join('/', foldersB[..next]));
    }

    private static string FindContainingFolder(string path, HashSet<string> folders)
    {
        for (var slash = path.LastIndexOf('/'); slash > 0; slash = path.LastIndexOf('/', slash - 1))
        {
            if (folders.Contains(path[..slash]))
            {
                return path[..slash];
            }
        }

        return "";
    }
}
