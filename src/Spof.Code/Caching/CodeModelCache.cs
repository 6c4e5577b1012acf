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
    public static CodeModelCache? For(ScanRoot root, CodeReaderOptions options, CancellationToken cancellationToken) =>
        options is { CacheFolder: { } folder, IsExact: false, BinaryLog: null }
            ? new CodeModelCache(root, options, folder, cancellationToken)
            : null;

    /// <summary>Returns the model from an earlier scan of the same inputs; null if there is none.</summary>
    public CodeModel? Find()
    {
        _key = Fingerprint();
        if (_key is null)
        {
            return null;
        }

        try
        {
            using var stream = CacheEntry.Open(PathOf(_key), _key);

            // The entry replaces the source files, which would have raised the limits for linking and analysis.
            _options.Budget?.AddInput(PathOf(_key), stream?.Length ?? 0);
            return stream is null ? null : WithConfiguration(CodeModelJson.Read<CodeModel>(stream));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            return null;
        }
    }

    /// <summary>Stores the model, unless an input has changed since the call to <see cref="Find"/>.</summary>
    public void Store(CodeModel model)
    {
        if (_key is null || Fingerprint() != _key)
        {
            return;
        }

        try
        {
            CacheFolder.Create(_folder);
            CacheEntry.Write(PathOf(_key), _key, CodeModelJson.ToBytes(model));
            CacheFolder.RemoveOld(_folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Caching is best effort.
        }
    }

    private string? Fingerprint() =>
        InputFingerprint.FingerprintInputs(
            _root,
            _options,
            PackageFolders.FoldersToSearch(_options),
            ofAllFiles: false,
            _cancellationToken
        );

    private string PathOf(string key) => Path.Join(_folder, key + ".json");

    private CodeModel WithConfiguration(CodeModel model)
    {
        var isExcluded = new PathPatterns(_options.Exclude).In(_root);
        return model with
        {
            Projects = [.. model.Projects.Select(p => p with { Configuration = ConfigurationOf(p, isExcluded) })],
        };
    }

    private ImmutableArray<ConfigurationFile> ConfigurationOf(CodeProject project, Func<string, bool> isExcluded)
    {
        var directory = Path.GetDirectoryName(Path.GetFullPath(project.Path, _root.Folder))!;
        var added = AddedConfiguration.FromEarlierFiles(
            project.Configuration.Select(c =>
                Path.GetRelativePath(directory, Path.GetFullPath(c.Path, _root.Folder)).Replace(Path.DirectorySeparatorChar, '/')
            )
        );
        return ConfigurationFiles.Read(_root, directory, project.AssemblyName, isExcluded, added).Files;
    }
}
