using Spof.Manifests.Scanning;
using Spof.Shared;
using static Spof.Model.EnvironmentNames;

namespace Spof.Manifests.Kubernetes;

/// <summary>
/// Separates environments that are stored side by side and define the same object, either in folders (<c>k8s/staging</c> and
/// <c>k8s/production</c>) or in file names (<c>api.staging.yaml</c> and <c>api.production.yaml</c>). Each environment is deployed
/// without the others. All remaining files belong to every environment.
/// </summary>
internal sealed class OtherEnvironmentManifestFilter
{
    private readonly string _environment;

    /// <summary>The environment names by parent folder, or by the name pattern that their files share.</summary>
    private readonly Dictionary<string, HashSet<string>> _environmentsByParent = new(StringComparer.Ordinal);

    /// <summary>Indexes the environments in the paths of the given files.</summary>
    /// <param name="files">The files that contain Kubernetes objects.</param>
    /// <param name="environment">The environment to analyze.</param>
    public OtherEnvironmentManifestFilter(IReadOnlyList<ManifestFile> files, string environment)
    {
        _environment = environment;
        var environmentByObject = new Dictionary<(string Kind, string Name, string Parent), string>();
        var parentsWithDuplicates = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (path, objects) in files.Select(f => (f.Path, GetObjectKeys(f))))
        {
            foreach (var (parent, folder, _) in FindEnvironmentsInPath(path))
            {
                AddEnvironment(_environmentsByParent, parent, folder);
                foreach (var (kind, name) in objects)
                {
                    if (
                        !environmentByObject.TryAdd((kind, name, parent), folder)
                        && environmentByObject[(kind, name, parent)] != folder
                    )
                    {
                        parentsWithDuplicates.Add(parent);
                    }
                }
            }
        }

        var parentsWithoutDuplicates = _environmentsByParent.Keys.Where(p => !parentsWithDuplicates.Contains(p)).ToList();
        foreach (var parent in parentsWithoutDuplicates)
        {
            _environmentsByParent.Remove(parent);
        }
    }

    /// <summary>
    /// Returns the location, such as <c>k8s/staging</c>, of the other environment that a file belongs to, or null if the file
    /// should be analyzed.
    /// </summary>
    public string? FindExcludedEnvironment(string path)
    {
        foreach (var (parent, folder, location) in FindEnvironmentsInPath(path))
        {
            if (_environmentsByParent.TryGetValue(parent, out var folders) && !IsSelectedEnvironment(folder, folders))
            {
                return location;
            }
        }

        return null;
    }

    private static IEnumerable<(string Kind, string Name)> GetObjectKeys(ManifestFile file) =>
        from document in file.Yaml.Documents.SelectMany(FlattenLists)
        let kind = document["kind"]?.Text
        let name = document.Find("metadata", "name")?.Text
        where kind is not null && name is not null
        select (kind, name);

    /// <summary>Returns the items of a List object recursively, or the document itself if it is not a list.</summary>
    private static IEnumerable<YamlNode> FlattenLists(YamlNode document)
    {
        if (document["items"] is not YamlSequence items)
        {
            return [document];
        }

        var isList = document["kind"]?.Text?.EndsWith("List", StringComparison.Ordinal) == true;
        return isList ? items.Items.SelectMany(FlattenLists) : [document];
    }

    /// <summary>Determines whether a folder is the requested environment or, failing that, the closest to production.</summary>
    private bool IsSelectedEnvironment(string folder, HashSet<string> folders)
    {
        if (folders.Any(f => f.Equals(_environment, StringComparison.OrdinalIgnoreCase)))
        {
            return folder.Equals(_environment, StringComparison.OrdinalIgnoreCase);
        }

        var requestedRank = GetDistanceFromProduction(_environment);
        var hasEquivalentFolder = requestedRank >= 0 && folders.Any(f => GetDistanceFromProduction(f) == requestedRank);
        var selectedRank = hasEquivalentFolder ? requestedRank : folders.Min(GetDistanceFromProduction);
        return GetDistanceFromProduction(folder) == selectedRank;
    }

    private bool IsEnvironmentName(string name) =>
        GetDistanceFromProduction(name) >= 0 || name.Equals(_environment, StringComparison.OrdinalIgnoreCase);

    /// <summary>
    /// Returns the environment names in a path: first the folders, outermost first, and then the words of the file name. The
    /// parent is the containing folder with a trailing slash, or the path with the word replaced by <c>*</c>.
    /// </summary>
    private IEnumerable<(string Parent, string Environment, string Location)> FindEnvironmentsInPath(string path)
    {
        var start = 0;
        for (var slash = path.IndexOf('/', StringComparison.Ordinal); slash >= 0; slash = path.IndexOf('/', start))
        {
            if (IsEnvironmentName(path[start..slash]))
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
            if (IsEnvironmentName(path[start..next]))
            {
                yield return ($"{path[..start]}*{path[next..end]}", path[start..next], folder + path[start..next]);
            }

            start = next + 1;
        }
    }

    private static void AddEnvironment(Dictionary<string, HashSet<string>> folders, string parent, string folder)
    {
        var found = folders.GetOrAddNew(parent);
        found.Add(folder);
    }
}
