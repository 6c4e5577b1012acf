using Spof.Analysis.Acceptances;
using Spof.Tool.Settings;

namespace Spof.Tool.Risks;

/// <summary>Finds and reads <c>.spof/risks.yml</c>.</summary>
internal static class RisksFile
{
    private static readonly string Name = Path.Combine(".spof", "risks.yml");

    /// <param name="config">Configuration file named by the user, whose neighbour is read; null to look in the folder and its parents up to the root.</param>
    /// <param name="folder">Scanned folder.</param>
    /// <param name="root">Root of the repository.</param>
    /// <param name="today">Day of the scan.</param>
    /// <exception cref="UserError">A link leads out of the root.</exception>
    /// <exception cref="SettingsException">The file is no list of entries.</exception>
    public static AcceptedRisks Load(string? config, string folder, string root, DateOnly today)
    {
        var file = Locate(config, folder, root);
        return File.Exists(file)
            ? RisksReader.Read(SettingsFile.Shown(file, folder), SettingsFile.Read(file, root), today)
            : AcceptedRisks.None;
    }

    /// <summary>Those of a system of many repositories: beside its <c>org.yml</c>, and in no parent, which may be a repository with risks of its own.</summary>
    /// <param name="org">The file that the user named; null for the current folder.</param>
    /// <param name="today">Day of the merge.</param>
    public static AcceptedRisks LoadOfMerge(string? org, DateOnly today)
    {
        var folder = org is null ? Directory.GetCurrentDirectory() : Path.GetDirectoryName(Path.GetFullPath(org))!;
        return Load(null, folder, folder, today);
    }

    /// <summary>Where it lies, or would be made.</summary>
    /// <inheritdoc cref="Load" path="/param"/>
    public static string Locate(string? config, string folder, string root) =>
        config is null
            ? SettingsFile.Find([Name], folder, root) ?? Path.Combine(folder, Name)
            : Path.Combine(Path.GetDirectoryName(Path.GetFullPath(config))!, Name);
}
