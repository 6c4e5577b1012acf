using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>Selects the analyses whose findings a compiled project reports.</summary>
public sealed class SelectSpofAnalyses : SpofTask
{
    /// <summary>The manifest of the project.</summary>
    [Required]
    public string ManifestPath { get; set; } = "";

    /// <summary>True in a graph build, which compiles the hosts later. Their earlier files would only add outdated warnings.</summary>
    public bool IsGraphBuild { get; set; }

    /// <summary>
    /// The manifests of the root project of each analysis. A host has its own. A library has none if a host is part of the build, otherwise
    /// those of its compiled hosts, and its own.
    /// </summary>
    [Output]
    public ITaskItem[] Manifests { get; private set; } = [];

    /// <summary>The files that change whenever the project is compiled, or for a host, any project that it references.</summary>
    [Output]
    public ITaskItem[] Inputs { get; private set; } = [];

    protected override void Run()
    {
        if (ProjectManifest.Read(ManifestPath) is not { } project)
        {
            return;
        }

        var isHost = project.Role == ProjectRole.Host;
        var roots = isHost ? [project] : SelectForLibrary(project);
        var projects = project.ReadAnalyzedProjects(ProjectManifest.Read);
        List<string> inputs = [.. projects.Select(p => p.ManifestPath), .. projects.Select(p => p.OutputPath)];
        if (isHost)
        {
            inputs.AddRange(project.References.Where(reference => reference.IsProject).Select(reference => reference.Path));
        }

        Manifests = [.. roots.Select(root => CreateItem(root.ManifestPath))];
        Inputs = [.. inputs.Select(CreateItem)];
    }

    private List<ProjectManifest> SelectForLibrary(ProjectManifest library)
    {
        if (new RunningBuild(BuildEngine4, library.RegistryFolder).CountHosts() > 0)
        {
            return [];
        }

        // A host from another configuration or target framework has other files of the library.
        var hosts =
            from link in HostRegistry.FindCompiledHosts(library.RegistryFolder, ProjectManifest.Read)
            where BuildFiles.IsSamePath(link.Project.ManifestPath, ManifestPath)
            where
                !link
                    .Host.ReadAnalyzedProjects(ProjectManifest.Read)
                    .Exists(project => project.ProjectPath != library.ProjectPath && MayBeOutdated(project))
            select link.Host;
        return IsGraphBuild ? [library] : [.. hosts, library];
    }

    /// <summary>Returns true if the settings or the list of files of a project may have changed since it was compiled.</summary>
    private static bool MayBeOutdated(ProjectManifest project)
    {
        var outputFolder = Path.GetDirectoryName(project.OutputPath);
        var sourceFolders = project
            .Sources.Append(project.ProjectPath)
            .Select(Path.GetDirectoryName)
            .Distinct()
            .Where(folder => folder != outputFolder);
        List<string> paths = [project.ProjectPath, .. sourceFolders, .. project.AdditionalFiles];
        for (var folder = Path.GetDirectoryName(project.ProjectPath); folder is not null; folder = Path.GetDirectoryName(folder))
        {
            paths.AddRange([Path.Combine(folder, "Directory.Build.props"), Path.Combine(folder, "Directory.Build.targets")]);
        }

        var compiled = BuildFiles.Try(() => File.GetLastWriteTimeUtc(project.OutputPath));
        return paths.Exists(path => BuildFiles.Try(() => File.GetLastWriteTimeUtc(path)) > compiled);
    }
}
