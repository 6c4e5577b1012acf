using System.Text.RegularExpressions;

namespace Spof.Files;

/// <summary>What the names of a folder and of those above it say that it may hold.</summary>
internal enum FolderUse
{
    Source,

    /// <summary>Below a folder such as <c>bin</c> or <c>obj</c>.</summary>
    BuildOutput,

    /// <summary>Below a folder called <c>packages</c>.</summary>
    Packages,
}

/// <summary>
/// Folders that a tool fills and fills again, so that nothing in them is a source. A few have names that nobody gives to anything else.
/// <c>bin</c>, <c>obj</c>, <c>artifacts</c> and <c>packages</c> may as well be the home of a product: there, what a folder holds decides.
/// </summary>
internal static partial class ToolFolders
{
    /// <summary>Where the AWS CDK writes its templates.</summary>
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

    /// <summary>True for a folder that holds no source, whatever lies in it.</summary>
    public static bool IsOne(string name) => Names.Contains(name);

    /// <summary>What a folder may hold.</summary>
    /// <param name="above">The same of the folder that it lies in.</param>
    /// <param name="name">Its name.</param>
    public static FolderUse UseOf(FolderUse above, string name) =>
        IsHome(name)
            ? name.Equals("packages", StringComparison.OrdinalIgnoreCase)
                ? FolderUse.Packages
                : FolderUse.BuildOutput
            : above;

    /// <summary>Full paths of what is read in a folder although a tool has filled it.</summary>
    public static IEnumerable<string> Synthesised(string folder, IEnumerable<FileSystemInfo> entries) =>
        entries
            .Where(e =>
                Path.GetFileName(folder) == CdkOutput
                && e is FileInfo { LinkTarget: null }
                && e.Name.EndsWith(".template.json", StringComparison.Ordinal)
            )
            .Select(e => e.FullName);

    /// <summary>Tells from what lies in a folder whether a tool filled it: with what a build writes, or with a restored package.</summary>
    /// <param name="use">What it may hold.</param>
    /// <param name="name">Its name.</param>
    /// <param name="entries">All that lies directly in it.</param>
    /// <returns>
    /// Whether its files are no sources, and what the folders in it may hold: null when they are part of what the tool wrote. Beside the
    /// output in <c>bin</c> itself, somebody's folders may stand; a folder with a project in it is a home of sources from there on.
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

    /// <summary>True for a folder whose own name says what it may hold.</summary>
    private static bool IsHome(string name) =>
        name.Equals("bin", StringComparison.OrdinalIgnoreCase)
        || name.Equals("obj", StringComparison.OrdinalIgnoreCase)
        || name.Equals("artifacts", StringComparison.OrdinalIgnoreCase)
        || name.Equals("packages", StringComparison.OrdinalIgnoreCase);

    private static bool IsProject(string name) => name.EndsWith("proj", StringComparison.OrdinalIgnoreCase);

    // ".g." is what MSBuild and Visual Studio put into the names of generated files, "docker-compose.vs.debug.g.yml" among them.
    private static bool IsBuilt(string name) =>
        Array.Exists(BuildEndings, e => name.EndsWith(e, StringComparison.OrdinalIgnoreCase))
        || name.Contains(".g.", StringComparison.OrdinalIgnoreCase)
        || name.Equals("project.assets.json", StringComparison.OrdinalIgnoreCase);

    private static bool IsOfPackage(string name) =>
        name.EndsWith(".nupkg", StringComparison.OrdinalIgnoreCase)
        || name.EndsWith(".nuspec", StringComparison.OrdinalIgnoreCase)
        || name.Equals(".nupkg.metadata", StringComparison.OrdinalIgnoreCase);

    /// <summary>"Newtonsoft.Json.13.0.3", as <c>packages.config</c> restores it.</summary>
    [GeneratedRegex(@"\w(\.\d+){3,4}(-[\w.-]+)?$", RegexOptions.CultureInvariant)]
    private static partial Regex RestoredName();
}
