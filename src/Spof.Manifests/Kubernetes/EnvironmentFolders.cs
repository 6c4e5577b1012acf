using Spof.Manifests.Scanning;
using Spof.Text;
using static Spof.Model.EnvironmentNames;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Separates environments that are stored side by side and define the same object, either in folders (<c>k8s/staging</c> and
/// <c>k8s/production</c>) or in file names (<c>api.staging.yaml</c> and <c>api.production.yaml</c>). Each environment is deployed
/// without the others. All remaining files belong to every environment.
/// </summary>
internal sealed class EnvironmentFolders
{
    private readonly string _environment;

    /// <summary>The environment names by parent folder, or by the name pattern that their files share.</summary>
    private readonly Dictionary<string, HashSet<string>> _byParent = new(StringComparer.Ordinal);

    /// <summary>Indexes the environments in the paths of the given files.</summary>
    /// <param name="files">The files that contain Kubernetes objects.</param>
    /// <param name="environment">The environment to analyze.</param>
    public EnvironmentFolders(IReadOnlyList<ManifestFile> files, string environment)
    {
        _environment = environment;
        var places = new Dictionary<(string Kind, string Name, string Parent), string>();
        var apart = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (path, objects) in files.Select(f => (f.Path, ObjectsOf(f))))
        {
            foreach (var (parent, folder, _) in EnvironmentsInPath(path))
            {
                Collect(_byParent, parent, folder);
                foreach (var (kind, name) in objects)
                {
                    if (!places.TryAdd((kind, name, parent), folder) && places[(kind, name, parent)] != folder)
                    {
                        apart.Add(parent);
                    }
                }
            }
        }

        foreach (var parent in _byParent.Keys.Where(p => !apart.Contains(p)).ToList())
        {
            _byParent.Remove(parent);
        }
    }

    /// <summary>
    /// Returns the location, such as <c>k8s/staging</c>, of the other environment that a file belongs to, or null if the file
    /// should be analyzed.
    /// </summary>
    public string? OtherThanAsked(string path)
    {
        foreach (var (parent, folder, place) in EnvironmentsInPath(path))
        {
            if (_byParent.TryGetValue(parent, out var folders) && !IsAsked(folder, folders))
            {
                return place;
            }
        }

        return null;
    }

    private static IEnumerable<(string Kind, string Name)> ObjectsOf(ManifestFile file) =>
        from document in file.Yaml.Documents.SelectMany(ItemsOf)
        let kind = document["kind"]?.Text
        let name = document.Find("metadata", "name")?.Text
        where kind is not null && name is not null
        select (kind, name);

    /// <summary>Returns the items of a List object recursively, or the document itself if it is not a list.</summary>
    private static IEnumerable<YamlNode> ItemsOf(YamlNode document) =>
        document["items"] is YamlSequence items
        && document["kind"]?.Text is { } kind
        && kind.EndsWith("List", StringComparison.Ordinal)
            ? items.Items.SelectMany(ItemsOf)
            : [document];

    /// <summary>Determines whether a folder is the requested environment or, failing that, the closest to production.</summary>
    private bool IsAsked(string folder, HashSet<string> folders)
    {
        if (folders.Any(f => f.Equals(_environment, StringComparison.OrdinalIgnoreCase)))
        {
            return folder.Equals(_environment, StringComparison.OrdinalIgnoreCase);
        }

        var asked = RankOf(_environment);
        return RankOf(folder) == (asked >= 0 && folders.Any(f => RankOf(f) == asked) ? asked : folders.Min(RankOf));
    }

    private bool IsEnvironment(string name) => RankOf(name) >= 0 || name.Equals(_environment, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Returns the environment names in a path: first the folders, outermost first, and then the words of the file name. The
    /// parent is the containing folder with a trailing slash, or the path with the word replaced by <c>*</c>.
    /// </summary>
    private IEnumerable<(string Parent, string Environment, string Place)> EnvironmentsInPath(string path)
    {
        var start = 0;
        for (var slash = path.IndexOf('/', StringComparison.Ordinal); slash >= 0; slash = path.IndexOf('/', start))
        {
            if (IsEnvironment(path[start..slash]))
            {
                yield return (path[..start], path[start..slash], path[..slash]);
            }

            start = slash + 1;
        }

        var folder = path[..start];
        var end = path.LastIndexOf('.') is var dot && dot > start ? dot : path.Length;
        while (start < end)
        {
            var length = path.AsSpan(start, end - start).IndexOfAny('.', '-', '_');
            var next = length < 0 ? end : start + length;
            if (IsEnvironment(path[start..next]))
            {
                yield return ($"{path[..start]}*{path[next..end]}", path[start..next], folder + path[start..next]);
            }

            start = next + 1;
        }
    }

    private static void Collect(Dictionary<string, HashSet<string>> folders, string parent, string folder)
    {
        var found = folders.GetOrNew(parent);
        found.Add(folder);
    }
}
