using System.Security.Cryptography;
using System.Text;
using Spof.Files;

namespace Spof.Tool.Fleets;

/// <summary>The files of a repository that a scan may read.</summary>
internal sealed class RepositoryContent
{
    private readonly string _root;

    /// <summary>
    /// The symbolic links and unreadable paths that were skipped. They are part of the cache key because a scan reports them.
    /// </summary>
    private readonly List<string> _skippedPaths = [];

    /// <summary>Lists the files of a repository and reads its current Git commit.</summary>
    /// <param name="root">The full path of the repository root.</param>
    /// <param name="cancellationToken">Cancels the enumeration of the files.</param>
    public RepositoryContent(string root, CancellationToken cancellationToken)
    {
        _root = root;
        var gaps = new List<Gap>();
        var cdkTemplates = new List<string>();
        var scanRoot = new ScanRoot(root);
        var walker = new FolderWalker(scanRoot, gaps)
        {
            IncludeHiddenFolders = true,
            OnFolderLink = (link, target) =>
                _skippedPaths.Add($"{scanRoot.GetRelativePath(link)} {scanRoot.GetRelativePath(target)}"),
            OnToolOutputFolder = (folder, entries) =>
                cdkTemplates.AddRange(ToolFolderClassifier.GetCdkTemplatePaths(folder, entries)),
        };

        // The walk fills cdkTemplates, so it must finish before that list is read.
        var files = walker.EnumerateFiles(root, cancellationToken).ToList();
        files.AddRange(cdkTemplates);
        Files = [.. files.Where(file => !file.EndsWith(Model.Json.FragmentFile.Extension, StringComparison.Ordinal))];
        _skippedPaths.AddRange(gaps.Select(gap => gap.At.Path));
        Commit = Git.GetHeadCommit(root);
    }

    /// <summary>The full paths of the files, in a deterministic order.</summary>
    public string[] Files { get; }

    public string? Commit { get; }

    /// <summary>Computes a fragment's cache key: a hash of the tool's build, the relevant options and the content.</summary>
    public static string ComputeCacheKey(IEnumerable<string> options, IEnumerable<string?> content)
    {
        var assemblyVersionIds = new[]
        {
            typeof(RepositoryContent),
            typeof(Code.CodeReader),
            typeof(Manifests.ManifestReader),
            typeof(Linking.Linker),
            typeof(Analysis.SystemAnalyzer),
        }.Select(type => type.Assembly.ManifestModule.ModuleVersionId.ToString());

        // The empty string separates the options from the content.
        var keyText = string.Join('\0', [.. assemblyVersionIds, .. options, "", .. content]);
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(keyText)));
    }

    /// <summary>Computes the cache key for these files. It does not depend on the root's location or on timestamps.</summary>
    public string ComputeCacheKey(IEnumerable<string> options)
    {
        var fileHashes = Files.Select(file => $"{Path.GetRelativePath(_root, file).Replace('\\', '/')} {ComputeFileHash(file)}");
        return ComputeCacheKey(options, fileHashes.Concat(_skippedPaths).Prepend(Commit));
    }

    /// <summary>Returns the SHA-256 hash of a file, or an empty string if the file cannot be opened.</summary>
    private static string ComputeFileHash(string file)
    {
        try
        {
            using var stream = RegularFile.OpenRead(file);
            return Convert.ToHexString(SHA256.HashData(stream));
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return "";
        }
    }
}
