using System.Text.RegularExpressions;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>
/// Determines from a command line which projects of a solution are certain to be compiled. MSBuild lists all projects as being
/// built, whatever the target or the solution filter is (SDK 10.0.401).
/// </summary>
internal static class BuildCommand
{
    private static readonly string[] CompilingTargets = ["Build", "Rebuild", "Publish"];
    private static readonly Regex TargetSwitch = new(@"^(?:/|--?)t(?:arget)?(?:[:=](?<targets>.*))?$", RegexOptions.IgnoreCase);

    /// <summary>Returns the projects that the command compiles; none if that is unknown, as in Visual Studio.</summary>
    /// <param name="projects">The full paths of the solution's projects.</param>
    /// <param name="commandLine">The program and arguments of the process that started the build.</param>
    /// <param name="startupFolder">The folder in which the build was started.</param>
    public static IEnumerable<string> SelectCompiledProjects(
        IEnumerable<string> projects,
        string[] commandLine,
        string startupFolder
    )
    {
        var arguments = commandLine.Skip(1).ToList();
        if (!IsBuildProgram(commandLine) || arguments.Exists(MaySkipProjects))
        {
            return [];
        }

        var entry = FindEntryFile(arguments, startupFolder) ?? "";
        if (!IsFilter(entry))
        {
            return IsSolutionOrFilter(entry) ? projects : [];
        }

        var names = (BuildFiles.ReadText(entry) ?? "").Split('"', '/', '\\');
        return projects
            .GroupBy(path => Path.GetFileName(path), StringComparer.OrdinalIgnoreCase)
            .Where(sameName => names.Count(name => BuildFiles.IsSamePath(name, sameName.Key)) == sameName.Count())
            .SelectMany(sameName => sameName);
    }

    private static bool IsBuildProgram(string[] commandLine) =>
        Path.GetFileNameWithoutExtension(commandLine[0]).ToUpperInvariant() switch
        {
            "DOTNET" => commandLine is [_, "build" or "msbuild" or "publish", ..],
            "MSBUILD" => !Array.Exists(commandLine, argument => argument.StartsWith("/nodemode", StringComparison.Ordinal)),
            _ => false,
        };

    /// <summary>Returns true for a response file, and for targets such as <c>-t:Pack</c> or the name of one project.</summary>
    private static bool MaySkipProjects(string argument)
    {
        var match = TargetSwitch.Match(argument);
        var targets = match.Groups["targets"].Value.Split(';', ',');
        return argument.StartsWith("@", StringComparison.Ordinal)
            || (match.Success && !targets.Intersect(CompilingTargets, StringComparer.OrdinalIgnoreCase).Any());
    }

    /// <summary>Returns the file that the arguments name, or else the only solution of their folder.</summary>
    private static string? FindEntryFile(List<string> arguments, string startupFolder)
    {
        var paths = arguments
            .Select(argument => BuildFiles.Try(() => Path.Combine(startupFolder, argument)))
            .OfType<string>()
            .ToList();
        var named = paths.Find(path =>
            File.Exists(path) && (IsSolutionOrFilter(path) || path.EndsWith("proj", StringComparison.OrdinalIgnoreCase))
        );
        var candidates =
            from folder in paths.Where(Directory.Exists).Append(startupFolder)
            let files = BuildFiles.FindFiles(folder, "*.sln*").Where(IsSolutionOrFilter)
            from path in files.OrderBy(IsFilter).Take(1)
            select Path.GetFullPath(path);
        return named ?? (candidates.Distinct().ToList() is [var only] ? only : null);
    }

    private static bool IsFilter(string path) => path.EndsWith(".slnf", StringComparison.OrdinalIgnoreCase);

    private static bool IsSolutionOrFilter(string path) =>
        IsFilter(path) || Path.GetExtension(path).ToUpperInvariant() is ".SLN" or ".SLNX";
}
