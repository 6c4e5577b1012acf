namespace Spof.Analysis.Findings;

/// <summary>Finds the code that a component contains.</summary>
internal sealed class ComponentProjects(ImmutableArray<CodeProject> projects)
{
    private readonly ILookup<string, CodeProject> _projectsById = projects.ToLookup(p => p.Id, StringComparer.Ordinal);
    private readonly ProjectReferenceGraph _projectReferences = new(projects);

    /// <summary>Returns the projects that a component runs, and the projects that they reference.</summary>
    public CodeProject[] GetProjects(Component component) =>
        [.. component.Projects.SelectMany(id => _projectsById[id]).SelectMany(_projectReferences.GetProjectAndReferences)];
}
