using System.Security.Cryptography;
using System.Text;
using Spof.Files;

namespace Spof.Tool.Fleets;

/// <summary>The files of a repository that a scan may read.</summary>
internal sealed class RepositoryContent
{
    private readonly string _root;

    /// <summary>What the walk met and did not follow: a scan tells of that too.</summary>
    private readonly List<string> _passed = [];

    /// <param name="root">Full path of its root.</param>
    /// <param name="cancellationToken">Stops the walk.</param>
    public RepositoryContent(string root, CancellationToken cancellationToken)
    {
        _root = root;
        var (gaps, synthesised, scanned) = (new List<Gap>(), new List<string>(), new ScanRoot(root));
        var walk = new FolderWalk(scanned, gaps)
        {
            WithHidden = true,
            OnLink = (link, target) => _passed.Add($"{scanned.Relative(link)} {scanned.Relative(target)}"),
            OnFilled = (folder, entries) => synthesised.AddRange(ToolFolders.Synthesised(folder, entries)),
        };
        Files =
        [
            .. walk.Files(root, cancellationToken)
                .ToList()
                .Concat(synthesised)
                .Where(file => !file.EndsWith(Model.Json.FragmentFile.Extension, StringComparison.Ordinal)),
        ];
        _passed.AddRange(gaps.Select(gap => gap.At.Path));
        Commit = Git.CommitOf(root);
    }

    /// <summary>Full paths, in a fixed order.</summary>
    public string[] Files { get; }

    public string? Commit { get; }

    /// <summary>The key of a fragment: a hash of this build of the tool, of the options that decide the answer, and of what was read.</summary>
    public static string KeyOf(IEnumerable<string> options, IEnumerable<string?> content)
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

    /// <summary>The same for these files, wherever they lie and whenever they were written.</summary>
    public string KeyOf(IEnumerable<string> options) =>
        KeyOf(
            options,
            Files
                .Select(file => $"{Path.GetRelativePath(_root, file).Replace('\\', '/')} {HashOf(file)}")
                .Concat(_passed)
                .Prepend(Commit)
        );

    /// <summary>Empty for a file that cannot be opened, of which a scan makes a gap.</summary>
    private static string HashOf(string file)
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
