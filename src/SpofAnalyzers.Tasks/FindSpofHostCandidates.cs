using System.Text.RegularExpressions;
using System.Xml.Linq;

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

    /// <summary>The full path of the solution, if one is built.</summary>
    public string SolutionPath { get; set; } = "";

    /// <summary>The folder in which the build was started.</summary>
    public string StartupFolder { get; set; } = "";

    /// <summary>The full paths of the project's references. They are used if no solution is built.</summary>
    public string[] ProjectReferences { get; set; } = [];

    /// <summary>The candidates. Their <c>AdditionalProperties</c> select the configuration that the solution builds.</summary>
    [Output]
    public ITaskItem[] Candidates { get; private set; } = [];

    protected override void Run() =>
        Candidates =
            SolutionConfiguration.Length == 0
                ? [.. ProjectReferences.Where(MayBeHost).Select(CreateItem)]
                : GetOrCreateForBuild<ITaskItem[]>(SolutionConfiguration, () => [.. FindInSolution()])!;

    private static bool MayBeHost(string path) =>
        path.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase) && ExecutableMarker.IsMatch(BuildFiles.ReadText(path) ?? "");

    private IEnumerable<ITaskItem> FindInSolution()
    {
        var filters = BuildFiles.Try(() => SolutionFilters.ReadPossibleFilters(SolutionPath, StartupFolder)) ?? [];
        foreach (var project in XElement.Parse(SolutionConfiguration).Elements("ProjectConfiguration"))
        {
            var isSkipped = string.Equals(
                (string?)project.Attribute("BuildProjectInSolution"),
                "false",
                StringComparison.OrdinalIgnoreCase
            );
            if (
                !isSkipped
                && (string?)project.Attribute("AbsolutePath") is { } path
                && project.Value.Trim().Split('|') is [var configuration, var platform]
                && filters.TrueForAll(filter => SolutionFilters.NamesFile(filter, path))
                && MayBeHost(path)
            )
            {
                var item = CreateItem(path);
                item.SetMetadata("AdditionalProperties", $"Configuration={configuration};Platform={platform}");
                yield return item;
            }
        }
    }
}
