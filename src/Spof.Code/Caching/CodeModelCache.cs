using System.Text.Json;
using Spof.Code.References;
using Spof.Code.Sources;
using Spof.Model.Json;

namespace Spof.Code.Caching;

/// <summary>
/// Keeps what reading the code gave, by the fingerprint of all that it was read from. Whatever goes wrong with it costs a scan and
/// nothing else: it may be deleted, and two scans may use it at once. It holds no value of configuration; those files are read again.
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

    /// <summary>Null where none is wanted, and where what was read cannot be told for sure: a build has its own inputs.</summary>
    public static CodeModelCache? For(ScanRoot root, CodeReaderOptions options, CancellationToken cancellationToken) =>
        options is { CacheFolder: { } folder, IsExact: false, BinaryLog: null }
            ? new CodeModelCache(root, options, folder, cancellationToken)
            : null;

    /// <summary>What an earlier scan of the same inputs gave; null when there was none.</summary>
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

    /// <summary>Keeps the result, unless an input has changed since <see cref="Find"/>.</summary>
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
            // A cache that cannot be written saves no time, and does no harm.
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
