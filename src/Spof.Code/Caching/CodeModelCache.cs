using System.Security.Cryptography;
using System.Text.Json;
using Spof.Code.References;
using Spof.Code.Sources;
using Spof.Model.Json;
using Spof.Text;

namespace Spof.Code.Caching;

/// <summary>
/// Caches the code model in memory and on disk. A model is reused if the options and file names are the same, and so is the
/// content of each file that the analysis read. Edits to tests, translations and manifests therefore keep it valid.
/// </summary>
/// <remarks>Errors are treated as misses. No configuration values are stored on disk; they are read again on a hit.</remarks>
internal sealed class CodeModelCache(ScanRoot root, CodeReaderOptions options, CancellationToken cancellationToken)
{
    /// <summary>The number of recent models to try, such as those of a branch and its base.</summary>
    private const int MaxCandidates = 4;

    private readonly Dictionary<string, string> _currentHashes = [];

    /// <summary>Returns the cached model, or runs the analysis and caches its result.</summary>
    public async Task<CodeModel> GetOrAnalyzeAsync(Func<Task<CodeModel>> analyze)
    {
        // The inputs of a build are unknown.
        var usesBuild = options.UseDesignTimeBuild || options.BinaryLogPath is not null;
        if (usesBuild || options is { CacheFolder: null, Compilations.IsEnabled: false } || ComputeKey() is not { } key)
        {
            return await analyze();
        }

        if ((FindInMemory(key) ?? FindOnDisk(key)) is { } found)
        {
            // The limits of the scan grow with the size of its inputs.
            foreach (
                var file in found
                    .HashesByPath.Keys.Select(path => new FileInfo(Path.Join(root.Path, path)))
                    .Where(file => file.Exists)
            )
            {
                options.Budget?.AddInput(file.FullName, file.Length);
            }

            return found.Model;
        }

        var log = new FileReadLog(root);
        var model = await log.RunAsync(analyze);
        var entry = new CachedCodeModel(log.HashesByPath.ToImmutableSortedDictionary(StringComparer.Ordinal), model);

        // A file can change during the analysis.
        _currentHashes.Clear();
        if (
            !model.Projects.IsEmpty
            && !model.Gaps.Any(gap => gap.IsInternalError || gap.IsOverLimit)
            && IsCurrent(entry)
            && ComputeKey() == key
        )
        {
            options.Compilations.SetLastModel(key, entry);
            StoreOnDisk(key, entry);
        }

        return model;
    }

    private string? ComputeKey() =>
        InputFingerprint.Compute(
            root,
            options,
            LocalPackageCache.GetFoldersToSearch(options),
            includeContents: false,
            cancellationToken
        );

    private bool IsCurrent(CachedCodeModel entry) =>
        entry.HashesByPath.All(file => _currentHashes.GetOrAdd(file.Key, HashFile) == file.Value);

    private string HashFile(string relativePath)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var path = Path.GetFullPath(relativePath, root.Path);
        return root.Contains(path) ? FileReadLog.HashFile(path) : "";
    }

    private CachedCodeModel? FindInMemory(string key) =>
        options.Compilations.FindLastModel(key) is { } entry && IsCurrent(entry) ? entry : null;

    private CachedCodeModel? FindOnDisk(string key)
    {
        if (options.CacheFolder is not { } folder)
        {
            return null;
        }

        try
        {
            var files = new DirectoryInfo(folder)
                .EnumerateFiles(key + "-*.json")
                .OrderByDescending(file => file.LastWriteTimeUtc);
            foreach (var file in files.Take(MaxCandidates))
            {
                using var stream = CacheEntry.Open(file.FullName, Path.GetFileNameWithoutExtension(file.Name));
                if (stream is not null && CodeModelJson.Read<CachedCodeModel>(stream) is var entry && IsCurrent(entry))
                {
                    file.LastWriteTimeUtc = DateTime.UtcNow;
                    return entry with { Model = ReloadConfiguration(entry.Model) };
                }
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or JsonException)
        {
            // Caching is best effort.
        }

        return null;
    }

    private void StoreOnDisk(string key, CachedCodeModel entry)
    {
        if (options.CacheFolder is not { } folder)
        {
            return;
        }

        try
        {
            var content = CodeModelJson.ToBytes(entry);
            var name = $"{key}-{Convert.ToHexStringLower(SHA256.HashData(content), 0, 8)}";
            CacheFolder.Create(folder);
            CacheEntry.Write(Path.Join(folder, name + ".json"), name, content);
            CacheFolder.DeleteExpiredEntries(folder);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Caching is best effort.
        }
    }

    private CodeModel ReloadConfiguration(CodeModel model)
    {
        var isExcluded = new PathGlobSet(options.Exclude).CreateFullPathPredicate(root);
        return model with
        {
            Projects = [.. model.Projects.Select(p => p with { Configuration = ReadConfigurationFiles(p, isExcluded) })],
        };
    }

    private ImmutableArray<ConfigurationFile> ReadConfigurationFiles(CodeProject project, Func<string, bool> isExcluded)
    {
        // The analysis does not read the settings of most test projects.
        if (project.Configuration.IsEmpty)
        {
            return [];
        }

        var directory = Path.GetDirectoryName(Path.GetFullPath(project.Path, root.Folder))!;
        var added = AddedJsonFilePatterns.FromPaths(
            project.Configuration.Select(c =>
                Path.GetRelativePath(directory, Path.GetFullPath(c.Path, root.Folder)).Replace(Path.DirectorySeparatorChar, '/')
            )
        );
        return AppSettingsFileReader.Read(root, directory, project.AssemblyName, isExcluded, added).Files;
    }
}
