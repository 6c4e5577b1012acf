using System.Text.RegularExpressions;
using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>Writes the <see cref="ProjectManifest"/> of a project after it is compiled. The inputs are described there.</summary>
public sealed class WriteSpofManifest : SpofTask
{
    [Required]
    public string ManifestPath { get; set; } = "";

    [Required]
    public string ProjectPath { get; set; } = "";

    [Required]
    public string AssemblyName { get; set; } = "";

    /// <summary>The name of a <see cref="ProjectRole"/>.</summary>
    [Required]
    public string Role { get; set; } = "";

    [Required]
    public string RegistryFolder { get; set; } = "";

    public string OutputPath { get; set; } = "";

    public string PdbPath { get; set; } = "";

    /// <summary>The folder to which the compiler writes generated files; empty if a portable PDB has them.</summary>
    public string GeneratedFolder { get; set; } = "";

    /// <summary>The time before the compiler ran or was skipped, in UTC ticks.</summary>
    public long StartTime { get; set; }

    /// <summary>Compiler switches, each with a <c>Value</c> or a <c>List</c>. A switch is omitted if both are empty.</summary>
    public ITaskItem[] Switches { get; set; } = [];

    public ITaskItem[] Sources { get; set; } = [];

    /// <summary>The analyzer assemblies that the compiler has loaded.</summary>
    public ITaskItem[] Analyzers { get; set; } = [];

    public ITaskItem[] AnalyzerConfigs { get; set; } = [];

    public ITaskItem[] AdditionalFiles { get; set; } = [];

    public ITaskItem[] References { get; set; } = [];

    protected override void Run()
    {
        var manifest = new ProjectManifest
        {
            ManifestPath = ManifestPath,
            ProjectPath = ProjectPath,
            AssemblyName = AssemblyName,
            Role = (ProjectRole)Enum.Parse(typeof(ProjectRole), Role),
            RegistryFolder = RegistryFolder,
            OutputPath = OutputPath,
            PdbPath = PdbPath,
            GeneratedFiles = FindGeneratedFiles(),
            Switches = [.. Switches.Select(FormatSwitch).OfType<string>()],
            Sources = GetFullPaths(Sources),
            AnalyzerConfigs = GetFullPaths(AnalyzerConfigs),
            AdditionalFiles = GetFullPaths(AdditionalFiles),
            References = [.. References.Select(CreateReference)],
        };
        if (!WriteIfChanged(ManifestPath, manifest.Format()))
        {
            Log.LogWarning("SpofAnalyzers cannot check '{0}', because it cannot write '{1}'.", AssemblyName, ManifestPath);
        }
    }

    /// <summary>Returns the generated files of the last compilation. The compiler does not delete those of earlier ones.</summary>
    private IReadOnlyList<string> FindGeneratedFiles()
    {
        if (GeneratedFolder.Length == 0)
        {
            return [];
        }

        // Some file systems round timestamps down to seconds.
        var start = new DateTime(StartTime, DateTimeKind.Utc).AddSeconds(-1);
        var isCompiled = File.GetLastWriteTimeUtc(OutputPath) >= start;
        if (!isCompiled && ProjectManifest.Read(ManifestPath) is { } last)
        {
            return last.GeneratedFiles;
        }

        var files =
            from analyzer in Analyzers
            let folder = Path.GetFullPath(Path.Combine(GeneratedFolder, analyzer.GetMetadata("Filename")))
            where Directory.Exists(folder)
            from path in BuildFiles.FindFiles(folder, "*.cs", SearchOption.AllDirectories)
            where !isCompiled || File.GetLastWriteTimeUtc(path) >= start
            select path;
        return [.. files];
    }

    private static string[] GetFullPaths(ITaskItem[] items) => [.. items.Select(item => item.GetMetadata("FullPath")).Distinct()];

    private static string? FormatSwitch(ITaskItem item)
    {
        var list = Regex.Replace(item.GetMetadata("List"), @"[;,\s]+", ",").Trim(',');
        var value = item.GetMetadata("Value").Trim() + list;
        return value.ToUpperInvariant() switch
        {
            "" or "FALSE" => null,
            "TRUE" => $"/{item.ItemSpec}",
            _ => $"/{item.ItemSpec}:{value}",
        };
    }

    private static ManifestReference CreateReference(ITaskItem item)
    {
        // A reference assembly does not list the libraries that only method bodies use.
        var path = item.GetMetadata("OriginalPath") is { Length: > 0 } original ? original : item.GetMetadata("FullPath");
        var isProject = item.GetMetadata("ReferenceSourceTarget") == "ProjectReference";
        var projectPath = isProject ? item.GetMetadata("MSBuildSourceProjectFile") : "";
        return new(path, item.GetMetadata("Aliases"), projectPath, item.GetMetadata("SpofManifest"));
    }
}
