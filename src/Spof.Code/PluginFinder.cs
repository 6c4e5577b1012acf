using Spof.Code.Projects;
using Spof.Code.Sources;
using SpofAnalyzers.Code;

namespace Spof.Code;

/// <summary>Finds the libraries that a server may load at run time, although no project references them.</summary>
internal sealed class PluginFinder(
    ProjectDependencyOrder order,
    IReadOnlyDictionary<string, ProjectAnalysisState> projects,
    CancellationToken cancellationToken
)
{
    /// <summary>The methods of <c>Assembly</c> and <c>AssemblyLoadContext</c> that load a file.</summary>
    private static readonly string[] LoadMethodNames =
    [
        "LoadFrom",
        "UnsafeLoadFrom",
        "LoadFile",
        "LoadFromAssemblyPath",
        "LoadFromStream",
    ];

    private readonly ProjectFile[] _unreferencedLibraries =
    [
        .. order
            .SortedProjects.Where(project => project.Kind == ProjectKind.Library)
            .Except(
                order.SortedProjects.Where(project => project.Kind != ProjectKind.Test).SelectMany(order.GetTransitiveReferences)
            ),
    ];

    /// <summary>Returns the unreferenced libraries that share a project with a server, if that server loads assemblies from files.</summary>
    public List<ProjectFile> FindPlugins(ProjectFile server)
    {
        var serverProjects = order.GetTransitiveReferences(server).Append(server).ToHashSet();
        var candidates = _unreferencedLibraries
            .Where(library => serverProjects.Overlaps(order.GetTransitiveReferences(library)))
            .ToList();
        return candidates.Count > 0 && serverProjects.Any(LoadsAssemblies) ? candidates : [];
    }

    private bool LoadsAssemblies(ProjectFile project)
    {
        if (projects[project.Path].Compilation is not { } compilation)
        {
            return false;
        }

        var owners =
            from name in LoadMethodNames
            from tree in FileWordFilter.FindFiles(compilation, name, cancellationToken)
            from call in SyntaxNameIndex.Get(tree, cancellationToken).GetCalls(name)
            select SemanticModels.Get(compilation, tree).GetSymbolInfo(call, cancellationToken).Symbol?.ContainingType;
        return owners.Any(type => type.IsInNamespace("System.Reflection") || type.IsInNamespace("System.Runtime.Loader"));
    }
}
