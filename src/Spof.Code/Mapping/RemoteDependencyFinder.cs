using Spof.Code.EntryPoints;
using Spof.Code.Projects;
using SpofAnalyzers.Facts;
using SpofAnalyzers.Interpreter;

namespace Spof.Code.Mapping;

/// <summary>Associates the dependencies of a project with the types and calls through which the code uses them.</summary>
internal static class RemoteDependencyFinder
{
    public static IEnumerable<RemoteDependency> FindInProject(
        ProjectFile project,
        CompilationFacts facts,
        ImmutableArray<CodeDependency> dependencies
    )
    {
        var (assembly, kind) = (project.LogicalName, project.Kind);
        foreach (var client in facts.Clients)
        {
            foreach (var mapped in ClientMapper.ToDependencies(client, assembly, kind))
            {
                if (FindProjectDependency(mapped.Dependency, dependencies) is { } dependency)
                {
                    yield return DeclaredDependencies.FromClient(dependency.Id, client, mapped.Calls) with
                    {
                        Addresses = GetSettingKeyAndHosts(dependency),
                    };
                }
            }
        }

        foreach (var connection in facts.Connections)
        {
            // A connection maps to an optional startup-only dependency, followed by the dependency for the calls after startup.
            // Only the last one is needed here.
            foreach (var mapped in ConnectionMapper.ToDependencies(connection, assembly, kind).TakeLast(1))
            {
                if (FindProjectDependency(mapped, dependencies) is { } dependency)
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
    private static CodeDependency? FindProjectDependency(CodeDependency mapped, ImmutableArray<CodeDependency> dependencies) =>
        dependencies.FirstOrDefault(d => d.Id == mapped.Id && IsSameDependency(d, mapped))
        ?? dependencies.FirstOrDefault(d => IsSameDependency(d, mapped));

    private static bool IsSameDependency(CodeDependency a, CodeDependency b) =>
        a.Name == b.Name
        && a.Technology == b.Technology
        && a.Phase == b.Phase
        && a.Address.Key == b.Address.Key
        && a.Evidence.FirstOrDefault()?.At == b.Evidence.FirstOrDefault()?.At;
}
