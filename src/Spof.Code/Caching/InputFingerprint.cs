using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using Spof.Code.References;

namespace Spof.Code.Caching;

/// <summary>
/// One number for everything that decides what reading the code gives: the options, this version of the tool, the names and contents of
/// all files below the root that reading may open, the restored packages and the installed SDKs. Rather too much than too little: what
/// changes without need costs a scan, what does not change would cost a wrong answer.
/// </summary>
internal static class InputFingerprint
{
    /// <summary>Folders whose content reading never opens.</summary>
    private static readonly HashSet<string> SkippedFolders = new(StringComparer.OrdinalIgnoreCase)
    {
        ".git",
        ".vs",
        "node_modules",
    };

    /// <summary>Files whose content counts; of all others only that they are there.</summary>
    private static readonly HashSet<string> ReadExtensions = new(StringComparer.OrdinalIgnoreCase)
    {
        ".cs",
        ".razor",
        ".cshtml",
        ".csproj",
        ".shproj",
        ".projitems",
        ".props",
        ".targets",
        ".sln",
        ".slnx",
        ".slnf",
        ".json",
        ".config",
        ".editorconfig",
        ".globalconfig",
    };

    /// <summary>No reader takes a larger file, in bytes.</summary>
    private const long LargestText = 10 * 1024 * 1024;

    /// <summary>Files that no reader opens: their length and time count instead of their content.</summary>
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

    /// <param name="root">The repository.</param>
    /// <param name="options">What is read of it.</param>
    /// <param name="packageFolders">Where restored packages lie.</param>
    /// <param name="ofAllFiles">True to cover what the readers of manifests and settings open as well, which may be any file.</param>
    /// <param name="cancellationToken">Stops it.</param>
    /// <returns>Hexadecimal digits; null when a folder cannot be read, so that nothing can be said.</returns>
    public static string? FingerprintInputs(
        ScanRoot root,
        CodeReaderOptions options,
        IReadOnlyList<string> packageFolders,
        bool ofAllFiles,
        CancellationToken cancellationToken
    )
    {
        try
        {
            using var hash = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
            Append(hash, $"{ToolVersion()} {options.SkipsEntries}");
            Append(hash, File.ReadAllText(ShippedLibraries.Index));

            // A folder below the root is compiled with build files above it and with projects and files of its neighbours: all of the root counts.
            Append(hash, Path.GetRelativePath(root.Path, root.Folder));
            Append(
                hash,
                string.Join(
                    '\n',
                    options.Exclude.Concat([
                        "",
                        options.TargetPath,
                        options.Environment,
                        .. options.InternalDomains,
                        "",
                        .. options.ResilienceMethods,
                    ])
                )
            );
            foreach (
                var folder in packageFolders.Concat(
                    SdkLocation.Folders().SelectMany(f => new[] { Path.Join(f, "packs"), Path.Join(f, "shared") })
                )
            )
            {
                AppendFolders(hash, folder);
            }

            AppendTree(hash, root, options.CacheFolder, ofAllFiles, cancellationToken);
            return Convert.ToHexStringLower(hash.GetHashAndReset());
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return null;
        }
    }

    /// <summary>What tells this build of the readers from all others.</summary>
    public static string ToolVersion() =>
        string.Join(
            ' ',
            new[] { typeof(CodeReader), typeof(SpofAnalyzers.Facts.FactExtractor), typeof(Model.CodeModel) }.Select(t =>
                t.Assembly.ManifestModule.ModuleVersionId
            )
        );

    /// <summary>Names of what is installed; a folder gets a new time when a version is added below it.</summary>
    private static void AppendFolders(IncrementalHash hash, string folder)
    {
        Append(hash, folder);
        if (Directory.Exists(folder))
        {
            foreach (var entry in new DirectoryInfo(folder).EnumerateDirectories().OrderBy(e => e.Name, StringComparer.Ordinal))
            {
                Append(hash, entry.Name);
                Append(hash, entry.LastWriteTimeUtc.Ticks);
            }
        }
    }

    private static void AppendTree(
        IncrementalHash hash,
        ScanRoot root,
        string? cache,
        bool ofAllFiles,
        CancellationToken cancellationToken
    )
    {
        var files = Files(new DirectoryInfo(root.Path), cache).ToArray();
        var contents = new ConcurrentDictionary<string, byte[]>(StringComparer.Ordinal);
        Parallel.ForEach(
            // A link that leaves the root is not followed when reading either.
            files.Where(f =>
                (ofAllFiles ? IsReadAsText(f) : ReadExtensions.Contains(f.Extension))
                && (f.LinkTarget is null || root.Contains(f.FullName))
            ),
            new ParallelOptions { CancellationToken = cancellationToken, MaxDegreeOfParallelism = Environment.ProcessorCount },
            file => contents[file.FullName] = HashOf(file.FullName)
        );
        foreach (var file in files)
        {
            Append(hash, Path.GetRelativePath(root.Path, file.FullName));
            Append(hash, file.LinkTarget ?? "");
            if (contents.TryGetValue(file.FullName, out var content))
            {
                Append(hash, content.Length);
                hash.AppendData(content);
            }
            else if (ofAllFiles || file.Extension.Equals(".dll", StringComparison.OrdinalIgnoreCase))
            {
                Append(hash, file.Length);
                Append(hash, file.LastWriteTimeUtc.Ticks);
            }
        }
    }

    private static bool IsReadAsText(FileInfo file) => !BinaryExtensions.Contains(file.Extension) && file.Length <= LargestText;

    /// <summary>Empty for a file that cannot be opened: reading lists it and takes nothing from it.</summary>
    private static byte[] HashOf(string path)
    {
        try
        {
            using var stream = RegularFile.OpenRead(path);
            return SHA256.HashData(stream);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            return [];
        }
    }

    /// <summary>All files in a fixed order, but for those whose paths are too long for anybody to open. Links to folders count by their names; where they lead inside the root, it is walked anyway.</summary>
    private static IEnumerable<FileInfo> Files(DirectoryInfo folder, string? cache)
    {
        foreach (
            var entry in folder
                .EnumerateFileSystemInfos()
                .Where(e => e.FullName.Length > 0 && e.Name != RepositoryLock.FileName)
                .OrderBy(e => e.Name, StringComparer.Ordinal)
        )
        {
            if (entry is FileInfo file)
            {
                yield return file;
            }
            else if (
                entry is DirectoryInfo { LinkTarget: null } below
                && !SkippedFolders.Contains(entry.Name)
                && entry.FullName != cache
            )
            {
                foreach (var inside in Files(below, cache))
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
