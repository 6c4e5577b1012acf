using System.Text.RegularExpressions;

namespace Spof.Files;

/// <summary>Specifies the content that a folder may have, based on its name and the names of its ancestors.</summary>
internal enum FolderContentKind
{
    Source,

    /// <summary>Below a folder such as <c>bin</c> or <c>obj</c>.</summary>
    BuildOutput,

    /// <summary>Below a folder called <c>packages</c>.</summary>
    Packages,
}

/// <summary>
/// Detects folders that tools generate and that contain no sources. Some are recognized by name. <c>bin</c>, <c>obj</c>,
/// <c>artifacts</c> and <c>packages</c> can also contain product code, so they are classified by their contents.
/// </summary>
internal static partial class ToolFolderClassifier
{
    /// <summary>The folder that the AWS CDK writes its templates to.</summary>
    public const string CdkOutputFolderName = "cdk.out";

    private static readonly HashSet<string> AlwaysIgnoredFolderNames = new(StringComparer.OrdinalIgnoreCase)
    {
        ".git",
        ".hg",
        ".svn",
        ".vs",
        ".idea",
        ".history",
        ".terraform",
        ".aws-sam",
        "node_modules",
    };

    private static readonly string[] BuildOutputSuffixes =
    [
        ".dll",
        ".exe",
        ".pdb",
        ".cache",
        ".deps.json",
        ".FileListAbsolute.txt",
    ];

    /// <summary>Returns true for the name of a folder that is skipped regardless of its contents.</summary>
    public static bool IsAlwaysIgnored(string name) => AlwaysIgnoredFolderNames.Contains(name);

    /// <summary>Returns the content that a folder may have, given its name and the kind of its parent.</summary>
    public static FolderContentKind GetContentKind(FolderContentKind parentKind, string name)
    {
        if (!IsOutputRootName(name))
        {
            return parentKind;
        }

        return name.Equals("packages", StringComparison.OrdinalIgnoreCase)
            ? FolderContentKind.Packages
            : FolderContentKind.BuildOutput;
    }

    /// <summary>
    /// Returns the full paths of the templates in a <c>cdk.out</c> folder, which are read despite being generated.
    /// </summary>
    public static IEnumerable<string> GetCdkTemplatePaths(string folder, IEnumerable<FileSystemInfo> entries) =>
        entries
            .Where(e =>
                Path.GetFileName(folder) == CdkOutputFolderName
                && e is FileInfo { LinkTarget: null }
                && e.Name.EndsWith(".template.json", StringComparison.Ordinal)
            )
            .Select(e => e.FullName);

    /// <summary>Determines from its entries whether a folder contains build output or a restored package.</summary>
    /// <param name="kind">The content that the folder may have.</param>
    /// <param name="name">The name of the folder.</param>
    /// <param name="entries">The direct children of the folder.</param>
    /// <returns>
    /// Two values. The first is true if the files of the folder are tool output. The second is the content kind that its
    /// subfolders inherit, or null if they are all tool output too and need not be visited. Subfolders directly in a folder such
    /// as <c>bin</c> are always classified one by one. A folder with a project file always contains sources.
    /// </returns>
    public static (bool IsFilled, FolderContentKind? Below) ClassifyFolder(
        FolderContentKind kind,
        string name,
        IReadOnlyCollection<FileSystemInfo> entries
    )
    {
        if (name == CdkOutputFolderName)
        {
            return (true, null);
        }

        if (kind == FolderContentKind.Source)
        {
            return (false, kind);
        }

        if (entries.Any(e => IsProjectFileName(e.Name)))
        {
            return (false, FolderContentKind.Source);
        }

        var isOutputRoot = IsOutputRootName(name);
        var isToolOutput =
            kind == FolderContentKind.BuildOutput
                ? entries.Any(e => IsBuildOutputFileName(e.Name))
                : !isOutputRoot && IsRestoredPackageFolder(name, entries);
        var areSubfoldersToolOutput = isToolOutput && !isOutputRoot;
        return (isToolOutput, areSubfoldersToolOutput ? null : kind);
    }

    private static bool IsRestoredPackageFolder(string name, IReadOnlyCollection<FileSystemInfo> entries) =>
        GetVersionedPackageFolderRegex().IsMatch(name) || entries.Any(e => IsPackageFileName(e.Name));

    /// <summary>Returns true for a conventional name of a build output or package folder.</summary>
    private static bool IsOutputRootName(string name) =>
        name.Equals("bin", StringComparison.OrdinalIgnoreCase)
        || name.Equals("obj", StringComparison.OrdinalIgnoreCase)
        || name.Equals("artifacts", StringComparison.OrdinalIgnoreCase)
        || name.Equals("packages", StringComparison.OrdinalIgnoreCase);

    private static bool IsProjectFileName(string name) => name.EndsWith("proj", StringComparison.OrdinalIgnoreCase);

    // MSBuild and Visual Studio put ".g." in the names of generated files, such as "docker-compose.vs.debug.g.yml".
    private static bool IsBuildOutputFileName(string name) =>
        Array.Exists(BuildOutputSuffixes, e => name.EndsWith(e, StringComparison.OrdinalIgnoreCase))
        || name.Contains(".g.", StringComparison.OrdinalIgnoreCase)
        || name.Equals("project.assets.json", StringComparison.OrdinalIgnoreCase);

    private static bool IsPackageFileName(string name) =>
        name.EndsWith(".nupkg", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".nuspec", StringComparison.OrdinalIgnoreCase)
        || name.Equals(".nupkg.metadata", StringComparison.OrdinalIgnoreCase);

    /// <summary>Matches a folder name that a <c>packages.config</c> restore creates, such as "Newtonsoft.Json.13.0.3".</summary>
    [GeneratedRegex(@"\w(\.\d+){3,4}(-[\w.-]+)?$", RegexOptions.CultureInvariant)]
    private static partial Regex GetVersionedPackageFolderRegex();
}
