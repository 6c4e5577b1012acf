using Spof.Manifests.Kubernetes.Kustomize;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Tells systems apart that lie side by side in one repository (<c>shop/k8s</c> and <c>blog/k8s</c>):
/// where two sibling folders define the same workload in a subfolder of the same name, or for kustomizations that share nothing,
/// each is deployed without the other.
/// </summary>
internal static class SiblingSystems
{
    /// <summary>Folder of each system, relative to the root, with its files; the empty folder for those of no such system.</summary>
    public static IEnumerable<(string Folder, IReadOnlyList<ManifestFile> Files)> Split(IReadOnlyList<ManifestFile> files, Overlays overlays, FileSet all)
    {
        var workloads = (
            from file in files
            from document in file.Yaml.Documents
            let kind = document["kind"]?.Text
            let name = document.Find("metadata", "name")?.Text
            where kind is not null && name is not null && ObjectReader.IsController(kind)
            group file.Path by (kind, document.Find("metadata", "namespace")?.Text, name) into paths
            select paths.ToArray()).ToArray();
        HashSet<string> folders =
        [
            .. workloads.SelectMany(paths => paths.Skip(1).SelectMany(path => Siblings(paths[0], path, overlays) is var (one, other) ? new[] { one, other } : [])),
            .. OfCollection(workloads, all),
        ];
        if (folders.Count == 0)
        {
            return [("", files)];
        }

        return files.GroupBy(f => FolderOf(f.Path, folders), StringComparer.Ordinal)
            .OrderBy(g => g.Key, StringComparer.Ordinal)
            .Select(g => (g.Key, (IReadOnlyList<ManifestFile>)g.ToList()));
    }

    /// <summary>
    /// Many folders that each explain themselves are a collection when some of their workloads bear the same name: they were never applied
    /// together. Where half of them do, the folders are copies of one system.
    /// </summary>
    private static string[] OfCollection(string[][] workloads, FileSet all)
    {
        const int Many = 4;
        var homes = Array.ConvertAll(workloads, paths => paths.Select(Home).OfType<string>().Distinct().ToArray());
        var twice = homes.Count(h => h.Length > 1);
        return twice > 0 && twice * 2 < workloads.Length && homes.SelectMany(h => h).Distinct().ToArray() is { Length: >= Many } folders ? folders : [];

        string? Home(string path) => Enumerable.Range(0, path.Length).Where(i => path[i] == '/').Select(i => path[..i]).FirstOrDefault(f => all.Contains(f + "/README.md"));
    }

    /// <summary>The two folders in which paths differ, when they are such siblings.</summary>
    private static (string One, string Other)? Siblings(string a, string b, Overlays overlays)
    {
        var (inA, inB) = (a.Split('/')[..^1], b.Split('/')[..^1]);
        var at = 0;
        while (at < inA.Length && at < inB.Length && inA[at] == inB[at])
        {
            at++;
        }

        return at < inA.Length && at < inB.Length && ((at + 1 < inA.Length && inA.AsSpan(at + 1).SequenceEqual(inB.AsSpan(at + 1))) || overlays.AreAppliedApart(a, b))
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
