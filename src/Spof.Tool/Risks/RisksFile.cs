using Spof.Analysis.Acceptances;
using Spof.Tool.Scanning;
using Spof.Tool.Settings;

namespace Spof.Tool.Risks;

/// <summary>Finds and reads <c>.spof/risks.yml</c>.</summary>
internal static class RisksFile
{
    private static readonly string[] RelativePaths = [Path.Combine(".spof", "risks.yml"), Path.Combine(".spof", "risks.yaml")];

    /// <summary>Loads the accepted risks. Returns none if the file does not exist.</summary>
    /// <param name="config">
    /// The configuration file that the user specified, next to which the risks are read; null to search the folder and its
    /// parents.
    /// </param>
    /// <param name="folder">The scanned folder.</param>
    /// <param name="root">The repository root, where the search ends.</param>
    /// <param name="today">The date of the scan.</param>
    /// <exception cref="UserError">A symbolic link points outside the root.</exception>
    /// <exception cref="SettingsException">The file is not a list of entries.</exception>
    public static AcceptedRisks Load(string? config, string folder, string root, DateOnly today)
    {
        var file = Locate(config, folder, root);
        if (!File.Exists(file))
        {
            return AcceptedRisks.None;
        }

        var risks = RisksReader.Read(SettingsFile.GetDisplayPath(file, folder), SettingsFile.Read(file, root), today);
        return risks with { IsPartialAnalysis = ScanScope.IsForLargerFolder(file, folder, root) };
    }

    /// <summary>Loads the accepted risks of a multi-repository system from the folder of its <c>org.yml</c>.</summary>
    /// <remarks>Parent folders are not searched, because a parent may be a repository with its own accepted risks.</remarks>
    /// <param name="organizationFile">The path of <c>org.yml</c>; null to use the current folder.</param>
    /// <param name="today">The date of the merge.</param>
    public static AcceptedRisks LoadForMergedSystem(string? organizationFile, DateOnly today)
    {
        var folder = organizationFile is null
            ? Directory.GetCurrentDirectory()
            : Path.GetDirectoryName(Path.GetFullPath(organizationFile))!;
        return Load(null, folder, folder, today);
    }

    /// <summary>Returns the path of the existing risks file, or the path at which it would be created.</summary>
    /// <inheritdoc cref="Load" path="/param"/>
    public static string Locate(string? config, string folder, string root)
    {
        if (config is not null)
        {
            folder = root = Path.GetDirectoryName(Path.GetFullPath(config))!;
        }

        return SettingsFile.FindInFolderOrParents(RelativePaths, folder, root) ?? Path.Combine(folder, RelativePaths[0]);
    }
}
