using System.Text.Json;
using Spof.Code.References;
using Spof.Code.Sources;
using Spof.Model.Json;

namespace Spof.Code.Caching;

/// <summary>
/// Caches the code model, keyed by a fingerprint of its inputs. The cache can be deleted or used by concurrent scans, and errors
/// are treated as misses. It stores no configuration values; configuration files are read again on a hit.
/// </summary>
internal sealed class CodeModelCache
{
    private readonly ScanRoot _root;
    private readonly CodeReaderOptions _options;
    private readonly CancellationToken _cancellationToken;
    private readonly string _folder;
    private string? _key;

    private CodeModelCache(ScanRoot root, CodeReaderOptions options, string folder, CancellationToken cancellationToken)
    {
        _root = root;
        _options = options;
        _folder = folder;
        _cancellationToken = cancellationToken;
    }

    /// <summary>Returns null if caching is disabled or a build is used, because the inputs of a build are unknown.</summary>
    public static CodeModelCache? CreateIfEnabled(
        ScanRoot root,
        CodeReaderOptions options,
        CancellationToken cancellationToken
    ) =>
        options is { CacheFolder: { } folder, UseDesignTimeBuild: false, BinaryLogPath: null }
            ? new CodeModelCache(root, options, folder, cancellationToken)
            : null;

    /// <summary>Returns the model from an earlier scan of the same inputs; null if there is none.</summary>
    public CodeModel? Find()
    {
        _key = ComputeFingerprint();
        if (_key is null)
        {
            return null;
        }

        try
        {
            using var stream = CacheEntry.Open(GetEntryPath(_key), _key);

            // The scan's work limits grow with the size of its inputs. No source file is read on a hit, so count the entry instead.
            _options.Budget?.AddInput(GetEntryPath(_key), stream?.Length ?? 0);
            return stream is null ? null : ReloadConfiguration(CodeModelJson.Read<CodeModel>(stream));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    /// <summary>Stores the model, unless an input has changed since the call to <see cref="Find"/>.</summary>
    public void Store(CodeModel model)
    {
        if (_key is null || ComputeFingerprint() != _key)
        {
            return;
        }

        try
        {
            CacheFolder.Create(_folder);
            CacheEntry.Write(GetEntryPath(_key), _key, CodeModelJson.ToBytes(model));
            CacheFolder.DeleteExpiredEntries(_folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Caching is best effort.
        }
    }

    private string? ComputeFingerprint() =>
        InputFingerprint.Compute(
            _root,
            _options,
            LocalPackageCache.GetFoldersToSearch(_options),
            includeAllFiles: false,
            _cancellationToken
        );

    private string GetEntryPath(string key) => Path.Join(_folder, key + ".json");

    private CodeModel ReloadConfiguration(CodeModel model)
    {
        var isExcluded = new PathGlobSet(_options.Exclude).CreateFullPathPredicate(_root);
        return model with
        {
            Projects = [.. model.Projects.Select(p => p with { Configuration = ReadConfigurationFiles(p, isExcluded) })],
        };
    }

    private ImmutableArray<ConfigurationFile> ReadConfigurationFiles(CodeProject project, Func<string, bool> isExcluded)
    {
        var directory = Path.GetDirectoryName(Path.GetFullPath(project.Path, _root.Folder))!;
        var added = AddedJsonFilePatterns.FromPaths(
            project.Configuration.Select(c =>
                Path.GetRelativePath(directory, Path.GetFullPath(c.Path, _root.Folder)).Replace(Path.DirectorySeparatorChar, '/')
            )
        );
        return AppSettingsFileReader.Read(_root, directory, project.AssemblyName, isExcluded, added).Files;
    }
}
