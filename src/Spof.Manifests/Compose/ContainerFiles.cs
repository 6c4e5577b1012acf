using System.IO.Enumeration;
using Spof.Manifests.Containers;
using Spof.Manifests.Proxies;

namespace Spof.Manifests.Compose;

/// <summary>
/// Collects the repository's configuration files that are visible in a container. Compose mounts override files that the
/// Dockerfile copies. Folders are expanded only at paths where proxies keep their configuration.
/// </summary>
internal sealed class ContainerFiles
{
    private const int MaxFilesOfFolder = 200;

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

    public ContainerFiles(ComposeImageBuild image, IEnumerable<ComposeMount> mounts, ComposeContext context)
    {
        _context = context;
        if (image.Declaration is { } build)
        {
            foreach (var copy in image.Lineage.Reverse().SelectMany(s => s.Copies))
            {
                AddCopy(copy.From is null ? copy : copy with { Sources = [.. PassedOn(copy, image.Dockerfile!)] }, build.Context);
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
                AddSource(source, mount);
            }
            else if (mount.Volume.Kind is VolumeKind.Host or VolumeKind.Configuration)
            {
                Miss(mount, $"'{mount.Volume.Name}' is not part of the scanned folder");
            }
        }
    }

    public IReadOnlyList<IncludedConfig> All => [.. _files.Values];

    /// <summary>
    /// The configuration files that are mounted or copied into the container but are not in the scanned folder.
    /// </summary>
    public IReadOnlyList<MissingFile> Missing => _missing;

    /// <summary>Returns the build context paths of the configuration files that a COPY takes from an earlier stage.</summary>
    private static IEnumerable<string> PassedOn(DockerfileCopy copy, Dockerfile dockerfile) =>
        IsConfigurationFolder(copy.Destination) && dockerfile.Target(copy.From) is { } stage
            ? copy.Sources.Select(source => PublishedProjects.Origin(dockerfile, stage, source, "")).OfType<string>()
            : [];

    private void AddCopy(DockerfileCopy copy, string context)
    {
        foreach (var source in copy.Sources)
        {
            if (RootedPath.Resolve(context, source.TrimStart('/')) is not { } path || path.Contains('$'))
            {
                continue;
            }

            if (path.Contains('*'))
            {
                AddMatches(path, copy.Destination);
            }
            else if (_context.Reading.Files.Contains(path))
            {
                AddFile(
                    path,
                    copy.IsFolder || ProxyConfigurationPath.IsFolder(copy.Destination)
                        ? ImagePath.Combine(copy.Destination, RootedPath.FileName(path))
                        : copy.Destination
                );
            }
            else if (ScannedFolder.Paths(_context.Reading.Files, path).Any())
            {
                AddFolder(path, copy.Destination);
            }
            else if (ProxyConfigurationPath.IsAt(copy.Destination))
            {
                _missing.Add(new MissingFile(copy.Destination, $"'{path}' is missing", copy.At));
            }
        }
    }

    private void AddMatches(string pattern, string target)
    {
        var folder = RootedPath.Folder(pattern);
        var files = IsConfigurationFolder(target) ? ScannedFolder.Paths(_context.Reading.Files, folder) : [];
        foreach (
            var path in files
                .Where(p =>
                    RootedPath.Folder(p) == folder && FileSystemName.MatchesSimpleExpression(pattern, p, ignoreCase: false)
                )
                .Take(MaxFilesOfFolder)
        )
        {
            AddFile(path, ImagePath.Combine(target, RootedPath.FileName(path)));
        }
    }

    private void AddSource(string source, ComposeMount mount)
    {
        if (_context.Reading.Files.Contains(source))
        {
            AddFile(source, mount.Target);
        }
        else if (ScannedFolder.Paths(_context.Reading.Files, source).Any())
        {
            AddFolder(source, mount.Target);
        }
        else
        {
            Miss(mount, $"'{source}' is missing");
        }
    }

    private void Miss(ComposeMount mount, string reason)
    {
        // Sockets, user secrets and time zone files are expected to come from the host, so they do not count as missing.
        var isOfRepository = mount is { Source: not null, Volume.Kind: VolumeKind.Configuration };
        if (isOfRepository || ProxyConfigurationPath.IsAt(mount.Target))
        {
            _missing.Add(new MissingFile(mount.Target, reason, mount.Volume.At.At));
        }
    }

    private void AddFolder(string folder, string target)
    {
        if (!IsConfigurationFolder(target))
        {
            return;
        }

        foreach (var path in ScannedFolder.Paths(_context.Reading.Files, folder).Take(MaxFilesOfFolder))
        {
            AddFile(path, ImagePath.Combine(target, folder.Length == 0 ? path : path[(folder.Length + 1)..]));
        }
    }

    private void AddFile(string path, string target)
    {
        if (_context.Reading.Files.Open(path) is { } file)
        {
            _files[target] = new IncludedConfig(target, file.Text, file.Start);
        }
    }

    private static bool IsConfigurationFolder(string target) =>
        ConfigurationFolders.Any(f => (target + "/").StartsWith(f, StringComparison.Ordinal));
}
