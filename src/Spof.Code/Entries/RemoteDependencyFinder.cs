using Spof.Code.EntryPoints;
using Spof.Code.Mapping;
using SpofAnalyzers.Flow;

namespace Spof.Code.Entries;

/// <summary>Associates the dependencies of a project with the types and calls through which the code uses them.</summary>
internal static class RemoteDependencyFinder
{
    public static IEnumerable<RemoteDependency> FindInProject(ProjectAnalysisState project)
    {
        var (assembly, kind) = (project.File.LogicalName, project.File.Kind);
        foreach (var client in project.Facts.Clients)
        {
            foreach (var mapped in ClientMapper.ToDependencies(client, assembly, kind))
            {
                if (FindProjectDependency(mapped.Dependency, project) is { } dependency)
                {
                    yield return DeclaredDependencies.FromClient(dependency.Id, client, mapped.Calls) with
                    {
                        Addresses = GetSettingKeyAndHosts(dependency),
                    };
                }
            }
        }

        foreach (var connection in project.Facts.Connections)
        {
            // A connection maps to an optional startup-only dependency, followed by the dependency for the calls after startup.
            // Only the last one is needed here.
            foreach (var mapped in ConnectionMapper.ToDependencies(connection, assembly, kind).TakeLast(1))
            {
                if (FindProjectDependency(mapped, project) is { } dependency)
                {
                    yield return DeclaredDependencies.FromConnection(dependency.Id, connection) with
                    {
                        Addresses = GetSettingKeyAndHosts(dependency),
                    };
                }
            }
        }
    }

    private static string[] GetSettingKeyAndHosts(CodeDependency dependency) =>
        [.. new[] { dependency.Address.Key }.Concat(dependency.Address.Endpoints.Select(e => e.Host)).OfType<string>()];

    /// <summary>
    /// Returns the dependency of the project that matches <paramref name="mapped"/>. Its id can differ, because a duplicate
    /// id is changed to make it unique.
    /// </summary>
    private static CodeDependency? FindProjectDependency(CodeDependency mapped, ProjectAnalysisState project) =>
        project.Dependencies.FirstOrDefault(d => d.Id == mapped.Id && IsSameDependency(d, mapped))
        ?? project.Dependencies.FirstOrDefault(d => IsSameDependency(d, mapped));

    private static bool IsSameDependency(CodeDependency a, CodeDependency b) =>
        a.Name == b.Name
        && a.Technology == b.Technology
        && a.Phase == b.Phase
        && a.Address.Key == b.Address.Key
        && a.Evidence.FirstOrDefault()?.At == b.Evidence.FirstOrDefault()?.At;
}
