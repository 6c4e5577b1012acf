using System.Text.RegularExpressions;
using System.Xml.Linq;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>
/// Selects the projects of the running build that may be hosts, from the text of their project files. Each then decides from its
/// evaluated properties whether it is one.
/// </summary>
public sealed class FindSpofHostCandidates : SpofTask
{
    private static readonly Regex ExecutableMarker = new(
        @"Sdk\.Web|Sdk\.Worker|>\s*Exe\s*<|AzureFunctionsVersion|AWSProjectType|SpofIsHost",
        RegexOptions.IgnoreCase
    );

    /// <summary>The XML of MSBuild's <c>CurrentSolutionConfigurationContents</c>; empty unless a solution is built.</summary>
    public string SolutionConfiguration { get; set; } = "";

    /// <summary>The folder in which the build was started.</summary>
    public string StartupFolder { get; set; } = "";

    /// <summary>The full paths of the project's references.</summary>
    public string[] ProjectReferences { get; set; } = [];

    /// <summary>The candidates. Their <c>AdditionalProperties</c> select the configuration that the solution builds.</summary>
    [Output]
    public ITaskItem[] Candidates { get; private set; } = [];

    protected override void Run() => Candidates = [.. ProjectReferences.Where(MayBeHost).Select(CreateItem), .. FindInSolution()];

    private static bool MayBeHost(string path) =>
        path.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase) && ExecutableMarker.IsMatch(BuildFiles.ReadText(path) ?? "");

    private IEnumerable<ITaskItem> FindInSolution()
    {
        if (SolutionConfiguration.Length == 0)
        {
            yield break;
        }

        var configurations = XElement
            .Parse(SolutionConfiguration)
            .Elements("ProjectConfiguration")
            .Where(project =>
                !"false".Equals((string?)project.Attribute("BuildProjectInSolution"), StringComparison.OrdinalIgnoreCase)
            )
            .ToLookup(project => (string?)project.Attribute("AbsolutePath") ?? "", project => project.Value.Trim());
        var projects = configurations.Select(project => project.Key);
        foreach (var path in BuildCommand.SelectCompiledProjects(projects, Environment.GetCommandLineArgs(), StartupFolder))
        {
            if (MayBeHost(path) && configurations[path].First().Split('|') is [var configuration, var platform])
            {
                var item = CreateItem(path);
                item.SetMetadata("AdditionalProperties", $"Configuration={configuration};Platform={platform}");
                yield return item;
            }
        }
    }
}
