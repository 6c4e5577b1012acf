using System.Text.RegularExpressions;

namespace Spof.Files;

/// <summary>Specifies the content that a folder may have, based on its name and the names of its ancestors.</summary>
internal enum FolderUse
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
internal static partial class ToolFolders
{
    /// <summary>The folder that the AWS CDK writes its templates to.</summary>
    public const string CdkOutput = "cdk.out";

    private static readonly HashSet<string> Names = new(StringComparer.OrdinalIgnoreCase)
    {
        ".git",
        ".hg",
        ".svn",
        ".vs",
        ".idea",
        ".terraform",
        ".aws-sam",
        "node_modules",
    };

    private static readonly string[] BuildEndings = [".dll", ".exe", ".pdb", ".cache", ".deps.json", ".FileListAbsolute.txt"];

    /// <summary>Returns true for the name of a folder that is skipped regardless of its contents.</summary>
    public static bool IsOne(string name) => Names.Contains(name);

    /// <summary>Returns the content that a folder may have, given its name and the kind of its parent.</summary>
    public static FolderUse UseOf(FolderUse above, string name)
    {
        if (!IsHome(name))
        {
            return above;
        }

        return name.Equals("packages", StringComparison.OrdinalIgnoreCase) ? FolderUse.Packages : FolderUse.BuildOutput;
    }

    /// <summary>
    /// Returns the full paths of the templates in a <c>cdk.out</c> folder, which are read despite being generated.
    /// </summary>
    public static IEnumerable<string> Synthesised(string folder, IEnumerable<FileSystemInfo> entries) =>
        entries
            .Where(e =>
                Path.GetFileName(folder) == CdkOutput
                && e is FileInfo { LinkTarget: null }
                && e.Name.EndsWith(".template.json", StringComparison.Ordinal)
            )
            .Select(e => e.FullName);

    /// <summary>Determines from its entries whether a folder contains build output or a restored package.</summary>
    /// <param name="use">The content that the folder may have.</param>
    /// <param name="name">The name of the folder.</param>
    /// <param name="entries">The direct children of the folder.</param>
    /// <returns>
    /// Whether the files are tool output, and the content kind of the subfolders, or null if they are tool output too. Subfolders
    /// directly in a folder such as <c>bin</c> are classified separately. A folder with a project file always contains sources.
    /// </returns>
    public static (bool IsFilled, FolderUse? Below) JudgeFolder(
        FolderUse use,
        string name,
        IReadOnlyCollection<FileSystemInfo> entries
    )
    {
        if (name == CdkOutput)
        {
            return (true, null);
        }

        if (use == FolderUse.Source)
        {
            return (false, use);
        }

        if (entries.Any(e => IsProject(e.Name)))
        {
            return (false, FolderUse.Source);
        }

        var isHome = IsHome(name);
        var isFilled =
            use == FolderUse.BuildOutput
                ? entries.Any(e => IsBuilt(e.Name))
                : !isHome && (RestoredName().IsMatch(name) || entries.Any(e => IsOfPackage(e.Name)));
        return (isFilled, isFilled && !isHome ? null : use);
    }

    /// <summary>Returns true for a conventional name of a build output or package folder.</summary>
    private static bool IsHome(string name) =>
        name.Equals("bin", StringComparison.OrdinalIgnoreCase)
        || name.Equals("obj", StringComparison.OrdinalIgnoreCase)
        || name.Equals("artifacts", StringComparison.OrdinalIgnoreCase)
        || name.Equals("packages", StringComparison.OrdinalIgnoreCase);

    private static bool IsProject(string name) => name.EndsWith("proj", StringComparison.OrdinalIgnoreCase);

    // MSBuild and Visual Studio put ".g." in the names of generated files, such as "docker-compose.vs.debug.g.yml".
    private static bool IsBuilt(string name) =>
        Array.Exists(BuildEndings, e => name.EndsWith(e, StringComparison.OrdinalIgnoreCase))
        || name.Contains(".g.", StringComparison.OrdinalIgnoreCase)
        || name.Equals("project.assets.json", StringComparison.OrdinalIgnoreCase);

    private static bool IsOfPackage(string name) =>
        name.EndsWith(".nupkg", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".nuspec", StringComparison.OrdinalIgnoreCase)
        || name.Equals(".nupkg.metadata", StringComparison.OrdinalIgnoreCase);

    /// <summary>Matches a folder name that a <c>packages.config</c> restore creates, such as "Newtonsoft.Json.13.0.3".</summary>
    [GeneratedRegex(@"\w(\.\d+){3,4}(-[\w.-]+)?$", RegexOptions.CultureInvariant)]
    private static partial Regex RestoredName();
}
