namespace SpofAnalyzers.Tasks;

/// <summary>
/// Finds the solution filters that the running build may use. MSBuild lists the projects that a filter omits as being built, and
/// does not pass the name of the filter to a project (SDK 10.0.401).
/// </summary>
internal static class SolutionFilters
{
    private const string Extension = ".slnf";

    /// <summary>Returns the texts of the filters. Only the first MSBuild process has the command line that names one.</summary>
    /// <param name="solutionPath">The full path of the solution.</param>
    /// <param name="startupFolder">The folder in which the build was started.</param>
    public static List<string> ReadPossibleFilters(string solutionPath, string startupFolder)
    {
        var arguments = Environment.GetCommandLineArgs();
        if (Array.Find(arguments, argument => argument.EndsWith(Extension, StringComparison.OrdinalIgnoreCase)) is { } named)
        {
            return [BuildFiles.ReadText(Path.Combine(startupFolder, named)) ?? ""];
        }

        var solutionName = Path.GetFileName(solutionPath);
        var isNamed = Array.Exists(arguments, argument => argument.EndsWith(solutionName, StringComparison.OrdinalIgnoreCase));
        var isDefault =
            arguments.Contains("build") && BuildFiles.IsSamePath(Path.Combine(startupFolder, solutionName), solutionPath);
        if (isNamed || isDefault)
        {
            return [];
        }

        var filters =
            from root in new[] { Path.GetDirectoryName(solutionPath), startupFolder }.Distinct()
            from folder in (BuildFiles.Try(() => Directory.GetDirectories(root)) ?? []).Append(root)
            from path in BuildFiles.FindFiles(folder, "*" + Extension)
            select BuildFiles.ReadText(path) ?? "";
        return [.. filters.Where(filter => NamesFile(filter, solutionPath))];
    }

    /// <summary>Returns true if a filter has a path with the same file name.</summary>
    public static bool NamesFile(string filter, string path) =>
        filter.Split('"', '/', '\\').Contains(Path.GetFileName(path), StringComparer.OrdinalIgnoreCase);
}
