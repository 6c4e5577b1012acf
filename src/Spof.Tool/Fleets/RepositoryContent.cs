using System.Security.Cryptography;
using System.Text;
using Spof.Files;

namespace Spof.Tool.Fleets;

/// <summary>The files of a repository that a scan may read.</summary>
internal sealed class RepositoryContent
{
    private readonly string _root;

    /// <summary>The links and unreadable paths that were skipped. They are part of the key because a scan reports them.</summary>
    private readonly List<string> _skippedPaths = [];

    /// <param name="root">The full path of the repository root.</param>
    /// <param name="cancellationToken">Cancels the enumeration of the files.</param>
    public RepositoryContent(string root, CancellationToken cancellationToken)
    {
        _root = root;
        var (gaps, synthesised, scanned) = (new List<Gap>(), new List<string>(), new ScanRoot(root));
        var walk = new FolderWalker(scanned, gaps)
        {
            IncludeHiddenFolders = true,
            OnFolderLink = (link, target) =>
                _skippedPaths.Add($"{scanned.GetRelativePath(link)} {scanned.GetRelativePath(target)}"),
            OnToolOutputFolder = (folder, entries) =>
                synthesised.AddRange(ToolFolderClassifier.GetCdkTemplatePaths(folder, entries)),
        };
        Files =
        [
            .. walk.EnumerateFiles(root, cancellationToken)
                .ToList()
                .Concat(synthesised)
                .Where(file => !file.EndsWith(Model.Json.FragmentFile.Extension, StringComparison.Ordinal)),
        ];
        _skippedPaths.AddRange(gaps.Select(gap => gap.At.Path));
        Commit = Git.GetHeadCommit(root);
    }

    /// <summary>The full paths of the files, in a deterministic order.</summary>
    public string[] Files { get; }

    public string? Commit { get; }

    /// <summary>Computes a fragment's cache key: a hash of the tool's build, the relevant options and the content.</summary>
    public static string ComputeKey(IEnumerable<string> options, IEnumerable<string?> content)
    {
        var tool = new[]
        {
            typeof(RepositoryContent),
            typeof(Code.CodeReader),
            typeof(Manifests.ManifestReader),
            typeof(Linking.Linker),
            typeof(Analysis.SystemAnalyzer),
        }.Select(type => type.Assembly.ManifestModule.ModuleVersionId.ToString());
        return Convert.ToHexStringLower(
            SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\0', [.. tool, .. options, "", .. content])))
        );
    }

    /// <summary>Computes the cache key for these files. It does not depend on the root's location or on timestamps.</summary>
    public string ComputeKey(IEnumerable<string> options) =>
        ComputeKey(
            options,
            Files
                .Select(file => $"{Path.GetRelativePath(_root, file).Replace('\\', '/')} {ComputeFileHash(file)}")
                .Concat(_skippedPaths)
                .Prepend(Commit)
        );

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
