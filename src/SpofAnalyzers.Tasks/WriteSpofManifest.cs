using System.Text.RegularExpressions;

namespace SpofAnalyzers.Tasks;

/// <summary>Writes the <see cref="ProjectManifest"/> of a project before it is compiled. The inputs are described there.</summary>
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

    /// <summary>Compiler switches, each with a <c>Value</c> or a <c>List</c>. A switch is omitted if both are empty.</summary>
    public ITaskItem[] Switches { get; set; } = [];

    public ITaskItem[] Sources { get; set; } = [];

    /// <summary>The analyzer assemblies that the compiler will load.</summary>
    public ITaskItem[] Analyzers { get; set; } = [];

    public ITaskItem[] AnalyzerConfigs { get; set; } = [];

    public ITaskItem[] AdditionalFiles { get; set; } = [];

    public ITaskItem[] References { get; set; } = [];

    /// <summary>For a host, the files that change whenever one of its libraries is compiled; otherwise empty.</summary>
    [Output]
    public ITaskItem[] LibraryOutputs { get; private set; } = [];

    /// <summary>False if the manifest could not be written. The project is then analyzed alone.</summary>
    [Output]
    public bool IsWritten { get; private set; }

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
            Switches = [.. Switches.Select(FormatSwitch).OfType<string>()],
            Sources = GetFullPaths(Sources),
            AnalyzerConfigs = GetFullPaths(AnalyzerConfigs),
            AdditionalFiles = GetFullPaths(AdditionalFiles),
            References = [.. References.Select(CreateReference)],
        };
        IsWritten = manifest.Write();
        if (manifest.Role == ProjectRole.Host)
        {
            var libraries = manifest.ReadReferencedProjects(ProjectManifest.Read);
            LibraryOutputs = [.. libraries.Select(library => library.OutputPath).Where(File.Exists).Select(CreateItem)];
            LogUnanalyzedCode(manifest, libraries);
        }
        else if (manifest.Role == ProjectRole.Library)
        {
            var registry = new HostRegistry(RegistryFolder);
            GetOrCreateForBuild(RegistryFolder, registry.StartClaims);
            if (registry.IsReportPending && registry.CountBuildingHosts() == 0)
            {
                // The library must not be up to date, because no host will report its findings.
                BuildFiles.Try(() => File.SetLastWriteTimeUtc(ManifestPath, DateTime.UtcNow));
                registry.ClearPendingReport();
            }
        }
    }

    /// <summary>Names the code that a host cannot analyze. A missing file is no warning, because it must not fail the build.</summary>
    private void LogUnanalyzedCode(ProjectManifest host, List<ProjectManifest> libraries)
    {
        var hasAnalyzers = Array.Exists(Analyzers, analyzer => analyzer.GetMetadata("Filename") == nameof(SpofAnalyzers));
        if (!hasAnalyzers && libraries.Exists(library => library.Role == ProjectRole.Library))
        {
            Log.LogWarning(
                "SpofAnalyzers does not check the libraries of '{0}', because that project removes the analyzers. Set SpofIsHost to false there.",
                AssemblyName
            );
        }

        var unreadable =
            from reference in host.References
            where
                reference.ManifestPath.Length > 0 && !libraries.Exists(library => library.ManifestPath == reference.ManifestPath)
            select reference.ManifestPath;
        var missing = libraries.SelectMany(library => library.Sources.Where(path => !File.Exists(path)).Take(1));
        foreach (var path in IsWritten ? unreadable.Concat(missing) : [ManifestPath])
        {
            Log.LogMessage(
                MessageImportance.High,
                "SpofAnalyzers cannot check all libraries of '{0}', because '{1}' is missing or damaged. Rebuild the solution.",
                AssemblyName,
                path
            );
        }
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

    private static ManifestReference CreateReference(ITaskItem item) =>
        new(
            // A reference assembly does not list the libraries that only method bodies use.
            item.GetMetadata("OriginalPath")
                is { Length: > 0 } implementation
                ? implementation
                : item.GetMetadata("FullPath"),
            item.GetMetadata("Aliases"),
            IsProject: item.GetMetadata("ReferenceSourceTarget") == "ProjectReference",
            item.GetMetadata("SpofManifest")
        );
}
