using Spof.Manifests.Containers;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Pipelines;

/// <summary>Resolves the paths in steps to scanned files and folders.</summary>
internal sealed class PipelinePaths(ScannedFiles files)
{
    private const string UnknownFolder = "${unknown.folder}";

    private ILookup<string, string> PathsByName =>
        field ??= files
            .Paths.Concat(files.Paths.Select(RepositoryPath.GetFolder).Distinct().SelectMany(GetFolderAndAncestors).Distinct())
            .ToLookup(RepositoryPath.GetFileName, StringComparer.OrdinalIgnoreCase);

    /// <summary>Returns a path relative to the root or, if it is elsewhere, a path that starts with a token.</summary>
    public static string Combine(string folder, string path)
    {
        path = path.Trim().Replace('\\', '/');
        if (path.StartsWith(PipelineTokens.Root, StringComparison.Ordinal))
        {
            (folder, path) = ("", "./" + path[PipelineTokens.Root.Length..]);
        }

        var isElsewhere = path.StartsWith("${", StringComparison.Ordinal);
        return RepositoryPath.Resolve(isElsewhere ? "" : folder, path) ?? $"{UnknownFolder}/{path.TrimStart('.', '/')}";
    }

    /// <summary>
    /// Returns the scanned file or folder at a path. Deployment jobs often use a copy in an artifact or a second checkout, so if
    /// nothing is there, returns the only file or folder that shares the longest ending with the path.
    /// </summary>
    public string? Find(string folder, string path)
    {
        var combined = files.MatchCase(Combine(folder, path));
        if (combined.Length == 0 || Exists(combined))
        {
            return combined;
        }

        var segments = combined.Split('/');
        var candidates = PathsByName[segments[^1]].ToList();
        for (var count = 2; count <= segments.Length && candidates.Count > 1; count++)
        {
            var ending = "/" + string.Join('/', segments[^count..]);
            candidates.RemoveAll(candidate => !("/" + candidate).EndsWith(ending, StringComparison.OrdinalIgnoreCase));
        }

        return candidates is [var only] ? only : null;
    }

    /// <summary>Returns true for a scanned file, or a folder with scanned files other than the root.</summary>
    public bool Exists(string path) => path.Length > 0 && (files.Contains(path) || files.GetPathsInFolder(path).Any());

    private static IEnumerable<string> GetFolderAndAncestors(string folder) => RepositoryPath.GetAncestorFolders(folder + "/");
}
