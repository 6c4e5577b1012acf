using SpofAnalyzers.Projects;

namespace SpofAnalyzers.Tasks;

/// <summary>Finds the files that decide whether the analysis of a compiled project is up to date.</summary>
public sealed class FindSpofInputs : SpofTask
{
    /// <summary>The manifest of the project.</summary>
    [Required]
    public string ManifestPath { get; set; } = "";

    /// <summary>
    /// The files that change whenever the project is compiled, or for a host, any project that it references. Empty for a library
    /// that is not analyzed, because a host is part of the build.
    /// </summary>
    [Output]
    public ITaskItem[] Inputs { get; private set; } = [];

    protected override void Run()
    {
        if (ProjectManifest.Read(ManifestPath) is not { } project)
        {
            return;
        }

        var isHost = project.Role == ProjectRole.Host;
        if (!isHost && new RunningBuild(BuildEngine4, project.RegistryFolder).CountHosts() > 0)
        {
            return;
        }

        var projects = project.ReadAnalyzedProjects(ProjectManifest.Read);
        List<string> inputs = [.. projects.Select(p => p.ManifestPath), .. projects.Select(p => p.OutputPath)];
        if (isHost)
        {
            inputs.AddRange(project.References.Where(reference => reference.IsProject).Select(reference => reference.Path));
        }

        Inputs = [.. inputs.Select(CreateItem)];
    }
}
