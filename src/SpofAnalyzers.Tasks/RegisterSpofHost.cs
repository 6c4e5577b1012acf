using System.Text.RegularExpressions;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>Notifies the projects that a host references that it is part of the running build and will report their findings.</summary>
public sealed class RegisterSpofHost : SpofTask
{
    private static readonly Regex RestoreFolder = new(@"""outputPath"":\s*""(?<path>[^""]+)""");

    /// <summary>The full path of the host's project file.</summary>
    [Required]
    public string ProjectPath { get; set; } = "";

    /// <summary>NuGet's <c>*.nuget.dgspec.json</c> for the host, which has the <c>obj</c> folder of every referenced project.</summary>
    [Required]
    public string RestoreGraphPath { get; set; } = "";

    protected override void Run()
    {
        foreach (Match match in RestoreFolder.Matches(BuildFiles.ReadText(RestoreGraphPath) ?? ""))
        {
            if (BuildFiles.Try(() => Regex.Unescape(match.Groups["path"].Value)) is { } folder && Directory.Exists(folder))
            {
                new RunningBuild(BuildEngine4, Path.Combine(folder, "spof")).AddHost(ProjectPath);
            }
        }
    }
}
