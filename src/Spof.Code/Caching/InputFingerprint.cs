using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Spof.Code.References;
using Spof.Code.Sources;

namespace Spof.Code.Caching;

/// <summary>
/// Computes a hash of every input of the code analysis: the options, the tool version, the names and contents of the repository's
/// files, the restored packages and the installed SDKs. It errs on the side of including too much, because an unnecessary cache
/// miss costs only time, but a stale hit gives a wrong result.
/// </summary>
internal static class InputFingerprint
{
    /// <summary>The folders that the analysis never reads.</summary>
    private static readonly HashSet<string> SkippedFolders = new(StringComparer.OrdinalIgnoreCase)
    {
        ".git",
        ".vs",
        "node_modules",
    };

    /// <summary>The size in bytes of the largest file that any reader accepts.</summary>
    private const long MaxTextFileBytes = 10 * 1024 * 1024;

    /// <summary>The extensions of binary files. Their length and timestamp are hashed instead of their content.</summary>
    private static readonly HashSet<string> BinaryExtensions = new(StringComparer.OrdinalIgnoreCase)
    {
        ".dll",
        ".exe",
        ".pdb",
        ".so",
        ".dylib",
        ".cache",
        ".nupkg",
        ".snupkg",
        ".zip",
        ".gz",
        ".tar",
        ".png",
        ".jpg",
        ".jpeg",
        ".gif",
        ".ico",
        ".woff",
        ".woff2",
        ".pdf",
        ".mp4",
    };

    /// <summary>Computes the hash, which changes whenever an input of the analysis changes.</summary>
    /// <param name="root">The repository.</param>
    /// <param name="options">The options of the analysis.</param>
    /// <param name="packageFolders">The folders that contain restored packages.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>The hash in hexadecimal, or null if a folder cannot be read.</returns>
    public static string? Compute(
        ScanRoot root,
        CodeReaderOptions options,
        IReadOnlyList<string> packageFolders,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
            Append(hash, $"{GetToolBuildId()} {options.ShouldSkipEntryPoints}");
            Append(hash, File.ReadAllText(BundledLibraries.IndexPath));

            // The whole root is hashed, because a subfolder is compiled with build files above it and with sibling projects.
            Append(hash, Path.GetRelativePath(root.Path, root.Folder));

            // The empty strings separate the lists, so that moving a value from one list to another changes the hash.
            string?[] settings =
            [
                .. options.Exclude,
                "",
                options.TargetPath,
                options.Environment,
                .. options.InternalDomains,
                "",
                .. options.ResilienceMethods,
            ];
            Append(hash, string.Join('\n', settings));

            var sdkFolders = SdkLocation
                .GetDotnetFolders()
                .SelectMany(f => new[] { Path.Join(f, "packs"), Path.Join(f, "shared") });
            var entries = EnumerateEntries(new DirectoryInfo(root.Path), options.CacheFolder).ToArray();
            FileInfo[] files = [.. entries.OfType<FileInfo>()];
            var restoreFolders = files
                .Where(file => file.Name == "project.assets.json" && root.Contains(file.FullName))
                .SelectMany(file => ProjectAssets.ReadPackageFolders(file.FullName))
                .Select(Path.TrimEndingDirectorySeparator);
            foreach (var folder in packageFolders.Concat(sdkFolders).Union(restoreFolders))
            {
                AppendInstalledVersions(hash, folder);
            }

            foreach (var folder in entries.OfType<DirectoryInfo>())
            {
                Append(hash, $"{Path.GetRelativePath(root.Path, folder.FullName)}/{folder.LinkTarget}");
            }

            AppendRepositoryFiles(hash, root, files, cancellationToken);
            return Convert.ToHexStringLower(hash.GetHashAndReset());
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>Returns a string that uniquely identifies this build of the analysis assemblies.</summary>
    public static string GetToolBuildId() =>
        string.Join(
            ' ',
            new[] { typeof(CodeReader), typeof(SpofAnalyzers.Facts.CompilationFacts), typeof(Model.CodeModel) }.Select(t =>
                t.Assembly.ManifestModule.ModuleVersionId
            )
        );

    /// <summary>Appends the installed packages and their versions. Timestamps would differ in each run of a pipeline.</summary>
    private static void AppendInstalledVersions(IncrementalHash hash, string folder)
    {
        Append(hash, folder);
        var packages = Directory.Exists(folder) ? Directory.GetDirectories(folder) : [];
        foreach (var version in packages.SelectMany(Directory.GetDirectories).Order(StringComparer.Ordinal))
        {
            Append(hash, version);

            // NuGet stores the hash of the package here. A developer may pack the same version with other code.
            Append(hash, HashFile(Path.Join(version, ".nupkg.metadata")));

            // The author of a catalog may edit it in place.
            foreach (var catalog in PackageCatalogLoader.FindCatalogs(version))
            {
                Append(hash, catalog);
                Append(hash, new ScanRoot(version).Contains(catalog) ? HashFile(catalog) : "");
            }
        }
    }

    private static void AppendRepositoryFiles(
        IncrementalHash hash,
        ScanRoot root,
        FileInfo[] files,
        CancellationToken cancellationToken
    )
    {
        var hashesByPath = new ConcurrentDictionary<string, string>(StringComparer.Ordinal);

        // Symbolic links that lead outside the root are skipped, because the analysis does not follow them either.
        var filesToHash = files.Where(IsReadAsText).Where(f => f.LinkTarget is null || root.Contains(f.FullName));
        Parallel.ForEach(
            filesToHash,
            new ParallelOptions { CancellationToken = cancellationToken, MaxDegreeOfParallelism = Environment.ProcessorCount },
            file => hashesByPath[file.FullName] = HashFile(file.FullName)
        );
        foreach (var file in files)
        {
            Append(hash, Path.GetRelativePath(root.Path, file.FullName));
            Append(hash, file.LinkTarget ?? "");
            if (hashesByPath.TryGetValue(file.FullName, out var contentHash))
            {
                Append(hash, contentHash);
            }
            else
            {
                Append(hash, file.Length);
                Append(hash, file.LastWriteTimeUtc.Ticks);
            }
        }
    }

    /// <summary>Returns the SHA-256 hash of a file in hexadecimal, or an empty string if no reader can use the file.</summary>
    private static string HashFile(string path)
    {
        const long MaxBytes = 256 * 1024 * 1024;
        try
        {
            using var stream = RegularFile.OpenRead(path);
            return stream.Length > MaxBytes ? "" : Convert.ToHexStringLower(SHA256.HashData(stream));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return "";
        }
    }

    private static bool IsReadAsText(FileInfo file) =>
        !BinaryExtensions.Contains(file.Extension) && file.Length <= MaxTextFileBytes;

    /// <summary>
    /// Enumerates files and folders in a deterministic order, except those whose paths are too long to open. Links to folders are
    /// not followed, because a target inside the root is enumerated anyway.
    /// </summary>
    private static IEnumerable<FileSystemInfo> EnumerateEntries(DirectoryInfo folder, string? cacheFolder)
    {
        var entries = folder
            .EnumerateFileSystemInfos()
            .Where(e => e.FullName.Length > 0 && e.Name != RepositoryLock.FileName)
            .Where(e => e is FileInfo || (!SkippedFolders.Contains(e.Name) && e.FullName != cacheFolder))
            .OrderBy(e => e.Name, StringComparer.Ordinal);
        foreach (var entry in entries)
        {
            yield return entry;
            if (entry is DirectoryInfo { LinkTarget: null } subfolder)
            {
                foreach (var inside in EnumerateEntries(subfolder, cacheFolder))
                {
                    yield return inside;
                }
            }
        }
    }

    private static void Append(IncrementalHash hash, string text)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        Append(hash, bytes.Length);
        hash.AppendData(bytes);
    }

    private static void Append(IncrementalHash hash, long number)
    {
        Span<byte> bytes = stackalloc byte[sizeof(long)];
        BinaryPrimitives.WriteInt64LittleEndian(bytes, number);
        hash.AppendData(bytes);
    }
}
