using System.IO.Enumeration;
using Spof.Manifests.Proxies;
using Spof.Manifests.Scanning;

namespace Spof.Manifests.Containers;

/// <summary>
/// Collects the repository's configuration files that are visible in a container. A later file overrides an earlier one.
/// Folders are expanded only at paths where proxies keep their configuration.
/// </summary>
internal sealed class ContainerFiles(ScannedFiles scanned)
{
    private const int MaxFilesPerFolder = 200;

    private static readonly string[] ConfigurationFolders =
    [
        "/etc/",
        "/usr/local/etc/",
        "/opt/bitnami/",
        "/usr/local/apache2/conf/",
        "/config",
        "/dynamic/",
    ];

    private readonly List<MissingFile> _missing = [];
    private readonly SortedDictionary<string, IncludedConfig> _files = new(StringComparer.Ordinal);

    public IReadOnlyList<IncludedConfig> All => [.. _files.Values];

    /// <summary>
    /// The configuration files that are mounted or copied into the container but are not in the scanned folder.
    /// </summary>
    public IReadOnlyList<MissingFile> Missing => _missing;

    /// <summary>Adds the files that a Dockerfile copies into a stage.</summary>
    public void AddImage(Dockerfile dockerfile, DockerfileStage stage, string buildContext)
    {
        foreach (var copy in dockerfile.GetStageAndAncestors(stage).Reverse().SelectMany(s => s.CopyInstructions))
        {
            var sources = copy.FromStage is null ? copy.Sources : [.. ResolveSourcesFromEarlierStage(copy, dockerfile)];
            AddCopy(copy with { Sources = sources }, buildContext);
        }
    }

    public void Add(IncludedConfig file) => _files[file.FileName] = file;

    public void AddMissing(MissingFile file) => _missing.Add(file);

    /// <summary>Adds a file or folder of the repository. Returns false if it does not exist.</summary>
    public bool TryMount(string source, string containerPath)
    {
        if (scanned.Contains(source))
        {
            AddFile(source, containerPath);
            return true;
        }

        AddFolder(source, containerPath);
        return scanned.GetPathsInFolder(source).Any();
    }

    /// <summary>Returns the build context paths of the configuration files that a COPY takes from an earlier stage.</summary>
    private static IEnumerable<string> ResolveSourcesFromEarlierStage(DockerfileCopy copy, Dockerfile dockerfile)
    {
        if (!IsConfigurationFolder(copy.Destination) || dockerfile.FindTargetStage(copy.FromStage) is not { } stage)
        {
            return [];
        }

        return copy
            .Sources.Select(source => PublishedProjects.FindRepositoryPath(dockerfile, stage, source, buildContext: ""))
            .OfType<string>();
    }

    private void AddCopy(DockerfileCopy copy, string buildContext)
    {
        foreach (var source in copy.Sources)
        {
            if (scanned.Resolve(buildContext, source.TrimStart('/'), copy.At) is not { } path || path.Contains('$'))
            {
                continue;
            }

            if (path.Contains('*'))
            {
                AddWildcardMatches(path, copy.Destination);
            }
            else if (scanned.Contains(path))
            {
                var isCopiedIntoFolder = copy.IsDestinationFolder || ProxyConfigurationPath.IsKnownFolder(copy.Destination);
                var containerPath = isCopiedIntoFolder
                    ? ImagePath.Combine(copy.Destination, RepositoryPath.GetFileName(path))
                    : copy.Destination;
                AddFile(path, containerPath);
            }
            else if (scanned.GetPathsInFolder(path).Any())
            {
                AddFolder(path, copy.Destination);
            }
            else if (ProxyConfigurationPath.IsConfigurationPath(copy.Destination))
            {
                _missing.Add(new MissingFile(copy.Destination, $"'{path}' is missing", copy.At));
            }
        }
    }

    private void AddWildcardMatches(string pattern, string containerFolder)
    {
        var folder = RepositoryPath.GetFolder(pattern);
        var files = IsConfigurationFolder(containerFolder) ? scanned.GetPathsInFolder(folder) : [];
        var matches = files.Where(p =>
            RepositoryPath.GetFolder(p) == folder && FileSystemName.MatchesSimpleExpression(pattern, p, ignoreCase: false)
        );
        foreach (var path in matches.Take(MaxFilesPerFolder))
        {
            AddFile(path, ImagePath.Combine(containerFolder, RepositoryPath.GetFileName(path)));
        }
    }

    private void AddFolder(string folder, string containerFolder)
    {
        if (!IsConfigurationFolder(containerFolder))
        {
            return;
        }

        foreach (var path in scanned.GetPathsInFolder(folder).Take(MaxFilesPerFolder))
        {
            AddFile(path, ImagePath.Combine(containerFolder, folder.Length == 0 ? path : path[(folder.Length + 1)..]));
        }
    }

    private void AddFile(string path, string containerPath)
    {
        if (scanned.Open(path) is { } file)
        {
            _files[containerPath] = new IncludedConfig(containerPath, file.Text, file.Start);
        }
    }

    private static bool IsConfigurationFolder(string containerPath) =>
        ConfigurationFolders.Any(f => (containerPath + "/").StartsWith(f, StringComparison.Ordinal));
}
