using Spof.Code.Sources;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>
/// Finds uses of a registered client or connection in other projects that may run in the same process as the
/// registering project.
/// </summary>
internal static class CrossProjectClientUsage
{
    public static void MarkUsedByOtherProjects(
        ProjectDependencyOrder order,
        IReadOnlyDictionary<string, ProjectAnalysisState> projects,
        CancellationToken cancellationToken
    )
    {
        var projectsWithUnusedRegistrations = projects.Values.Where(r =>
            r.Facts.Clients.Any(c => c.IsUseMissing) || r.Facts.Connections.Any(c => c.IsUseMissing)
        );
        foreach (var project in projectsWithUnusedRegistrations)
        {
            var others = new Lazy<ProjectAnalysisState[]>(() => [.. GetProjectsInSameProcess(project, order, projects)]);
            project.Facts = project.Facts with
            {
                Clients = [.. project.Facts.Clients.Select(MarkClientIfUsed)],
                Connections = [.. project.Facts.Connections.Select(MarkConnectionIfUsed)],
            };

            ClientSummary MarkClientIfUsed(ClientSummary client)
            {
                var isUsedElsewhere = client.IsUseMissing && others.Value.Any(o => IsClientUsedBy(o, client, cancellationToken));
                return isUsedElsewhere ? client with { IsUseMissing = false } : client;
            }

            ClientSummary MarkConnectionIfUsed(ClientSummary connection)
            {
                var isUsedElsewhere =
                    connection.IsUseMissing
                    && others.Value.Any(o =>
                        ConnectionUsageAnalysis.IsAnyTypeReferenced(
                            connection.TypeNames,
                            o.Sources.AllTrees,
                            project.Models,
                            cancellationToken
                        )
                    );
                return isUsedElsewhere ? connection with { IsUseMissing = false } : connection;
            }
        }
    }

    private static bool IsClientUsedBy(ProjectAnalysisState other, ClientSummary client, CancellationToken cancellationToken) =>
        other.Facts.RequestedClientNames?.Contains(client.Name) != false
        || ClientTypeReferences.IsAnyReferenced(client.TypeNames, other.Sources.AllTrees, cancellationToken);

    /// <summary>
    /// Returns the other analyzed projects that may be loaded together with a project: those that reference it, directly or
    /// indirectly, and all projects that it or they reference.
    /// </summary>
    private static IEnumerable<ProjectAnalysisState> GetProjectsInSameProcess(
        ProjectAnalysisState registeringProject,
        ProjectDependencyOrder order,
        IReadOnlyDictionary<string, ProjectAnalysisState> projects
    )
    {
        var paths = new HashSet<string>(ScanRoot.PathComparer);
        foreach (var project in order.SortedProjects)
        {
            var closure = order.GetTransitiveReferences(project).Append(project).Select(p => p.Path).ToArray();
            if (closure.Contains(registeringProject.File.Path, ScanRoot.PathComparer))
            {
                paths.UnionWith(closure);
            }
        }

        paths.Remove(registeringProject.File.Path);
        return paths.Order(StringComparer.Ordinal).Select(p => projects[p]).Where(r => r.ShouldExtractFacts);
    }
}
