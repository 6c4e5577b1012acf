using Spof.Linking;
using Spof.Model;

namespace Spof.Code.Tests.Harness;

/// <summary>Gives the clients of a code model the strength and phase that the entry points of its programs decide.</summary>
internal static class ResolvedDependencies
{
    /// <summary>Returns the dependencies of a program and of its libraries.</summary>
    public static CodeDependency[] ResolveDependencies(this CodeModel model, string? programId = null)
    {
        var program = model.Projects.First(project => programId is null || project.Id == programId);
        var clients = new ProjectReferenceGraph(model.Projects).GetProjectAndReferences(program).SelectMany(p => p.Dependencies);
        return [.. clients.SelectMany(new EntryDependencyResolver(program, clients).Resolve)];
    }
}
