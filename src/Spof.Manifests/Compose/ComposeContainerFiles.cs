using System.IO.Enumeration;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;

namespace Spof.Manifests.Compose;

/// <summary>
/// Collects the repository's configuration files that are visible in a container. Compose mounts override files that the
/// Dockerfile copies. Folders are expanded only at paths where proxies keep their configuration.
/// </summary>
internal sealed class ComposeContainerFiles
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
    private readonly ComposeContext _context;

    public ComposeContainerFiles(ComposeImageBuild image, IEnumerable<ComposeMount> mounts, ComposeContext context)
    {
        _context = context;
        if (image.Declaration is { } build)
        {
            foreach (var copy in image.StageAndAncestors.Reverse().SelectMany(s => s.CopyInstructions))
            {
                var copyFromBuildContext = copy.FromStage is null
                    ? copy
                    : copy with
                    {
                        Sources = [.. ResolveSourcesFromEarlierStage(copy, image.Dockerfile!)],
                    };
                AddCopy(copyFromBuildContext, build.Context);
            }
        }

        foreach (var mount in mounts)
        {
            if (mount is { Content: { } text, ContentAt: { } at })
            {
                _files[mount.Target] = new IncludedConfig(mount.Target, text, at);
            }
            else if (mount.Source is { } source)
            {
                AddMountSource(source, mount);
            }
            else if (mount.Volume.Kind is VolumeKind.Host or VolumeKind.Configuration)
            {
                RecordMissingMount(mount, $"'{mount.Volume.Name}' is not part of the scanned folder");
            }
        }
    }

    public IReadOnlyList<IncludedConfig> All => [.. _files.Values];

    /// <summary>
    /// The configuration files that are mounted or copied into the container but are not in the scanned folder.
    /// </summary>
    public IReadOnlyList<MissingFile> Missing => _missing;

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
            if (RepositoryPath.Resolve(buildContext, source.TrimStart('/')) is not { } path || path.Contains('$'))
            {
                continue;
            }

            if (path.Contains('*'))
            {
                AddWildcardMatches(path, copy.Destination);
            }
            else if (_context.ScanContext.Files.Contains(path))
            {
                var isCopiedIntoFolder = copy.IsDestinationFolder || ProxyConfigurationPath.IsKnownFolder(copy.Destination);
                var containerPath = isCopiedIntoFolder
                    ? ImagePath.Combine(copy.Destination, RepositoryPath.GetFileName(path))
                    : copy.Destination;
                AddFile(path, containerPath);
            }
            else if (ScannedFolder.EnumerateFiles(_context.ScanContext.Files, path).Any())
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
        var files = IsConfigurationFolder(containerFolder)
            ? ScannedFolder.EnumerateFiles(_context.ScanContext.Files, folder)
            : [];
        var matches = files.Where(p =>
            RepositoryPath.GetFolder(p) == folder && FileSystemName.MatchesSimpleExpression(pattern, p, ignoreCase: false)
        );
        foreach (var path in matches.Take(MaxFilesPerFolder))
        {
            AddFile(path, ImagePath.Combine(containerFolder, RepositoryPath.GetFileName(path)));
        }
    }

    private void AddMountSource(string source, ComposeMount mount)
    {
        if (_context.ScanContext.Files.Contains(source))
        {
            AddFile(source, mount.Target);
        }
        else if (ScannedFolder.EnumerateFiles(_context.ScanContext.Files, source).Any())
        {
            AddFolder(source, mount.Target);
        }
        else
        {
            RecordMissingMount(mount, $"'{source}' is missing");
        }
    }

    private void RecordMissingMount(ComposeMount mount, string reason)
    {
        // Sockets, user secrets and time zone files are expected to come from the host, so they do not count as missing.
        var isRepositoryFile = mount is { Source: not null, Volume.Kind: VolumeKind.Configuration };
        if (isRepositoryFile || ProxyConfigurationPath.IsConfigurationPath(mount.Target))
        {
            _missing.Add(new MissingFile(mount.Target, reason, mount.Volume.At.At));
        }
    }

    private void AddFolder(string folder, string containerFolder)
    {
        if (!IsConfigurationFolder(containerFolder))
        {
            return;
        }

        foreach (var path in ScannedFolder.EnumerateFiles(_context.ScanContext.Files, folder).Take(MaxFilesPerFolder))
        {
            AddFile(path, ImagePath.Combine(containerFolder, folder.Length == 0 ? path : path[(folder.Length + 1)..]));
        }
    }

    private void AddFile(string path, string containerPath)
    {
        if (_context.ScanContext.Files.Open(path) is { } file)
        {
            _files[containerPath] = new IncludedConfig(containerPath, file.Text, file.Start);
        }
    }

    private static bool IsConfigurationFolder(string containerPath) =>
        ConfigurationFolders.Any(f => (containerPath + "/").StartsWith(f, StringComparison.Ordinal));
}
