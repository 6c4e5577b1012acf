using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Detects independent systems in one repository, such as <c>shop/k8s</c> and <c>blog/k8s</c>. Two sibling folders are
/// separate systems if they define the same workload in subfolders of the same name.
/// </summary>
internal static class SiblingSystems
{
    /// <summary>Returns a function that maps a path to its system's root-relative folder, or to "" if it has none.</summary>
    public static Func<string, string> Among(IEnumerable<ManifestFile> files)
    {
        var folders = Folders(files);
        return path => FolderOf(path, folders);
    }

    private static HashSet<string> Folders(IEnumerable<ManifestFile> files)
    {
        var folders = new HashSet<string>(StringComparer.Ordinal);
        var firsts = new Dictionary<(string, string?, string), string>();
        foreach (var file in files)
        {
            foreach (var document in file.Yaml.Documents)
            {
                if (
                    document["kind"]?.Text is not { } kind
                    || !ObjectReader.IsController(kind)
                    || document.Find("metadata", "name")?.Text is not { } name
                )
                {
                    continue;
                }

                var key = (kind, document.Find("metadata", "namespace")?.Text, name);
                if (!firsts.TryAdd(key, file.Path) && Siblings(firsts[key], file.Path) is var (one, other))
                {
                    folders.Add(one);
                    folders.Add(other);
                }
            }
        }

        return folders;
    }

    /// <summary>Returns the two sibling folders if the directories of the paths differ in only one parent folder.</summary>
    private static (string One, string Other)? Siblings(string a, string b)
    {
        var (inA, inB) = (a.Split('/')[..^1], b.Split('/')[..^1]);
        var at = 0;
        while (at < inA.Length && at < inB.Length && inA[at] == inB[at])
        {
            at++;
        }

        return at + 1 < inA.Length && at < inB.Length && inA.AsSpan(at + 1).SequenceEqual(inB.AsSpan(at + 1))
            ? (string.Join('/', inA[..(at + 1)]), string.Join('/', inB[..(at + 1)]))
            : null;
    }

    private static string FolderOf(string path, HashSet<string> folders)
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
