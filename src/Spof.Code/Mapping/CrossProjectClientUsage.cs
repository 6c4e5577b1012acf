using Spof.Code.Sources;
using SpofAnalyzers.Clients;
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
        IReadOnlyDictionary<string, ProjectAnalysisState> readings,
        CancellationToken cancellationToken
    )
    {
        var readingsWithUnusedRegistrations = readings.Values.Where(r =>
            r.Facts.Clients.Any(c => c.Use == ClientUse.UnusedInThisCompilation)
            || r.Facts.Connections.Any(c => c.Use == ClientUse.UnusedInThisCompilation)
        );
        foreach (var reading in readingsWithUnusedRegistrations)
        {
            var others = new Lazy<ProjectAnalysisState[]>(() => [.. GetProjectsInSameProcess(reading, order, readings)]);
            reading.Facts = reading.Facts with
            {
                Clients = [.. reading.Facts.Clients.Select(MarkClientIfUsed)],
                Connections = [.. reading.Facts.Connections.Select(MarkConnectionIfUsed)],
            };

            ClientFact MarkClientIfUsed(ClientFact client)
            {
                var isUsedElsewhere =
                    client.Use == ClientUse.UnusedInThisCompilation
                    && others.Value.Any(o => IsClientUsedBy(o, client, cancellationToken));
                return isUsedElsewhere ? client with { Use = ClientUse.Used } : client;
            }

            ConnectionFact MarkConnectionIfUsed(ConnectionFact connection)
            {
                var isUsedElsewhere =
                    connection.Use == ClientUse.UnusedInThisCompilation
                    && others.Value.Any(o =>
                        ConnectionUsageAnalysis.IsAnyTypeReferenced(
                            connection.TypeNames,
                            o.Sources.AllTrees,
                            connection.Models,
                            cancellationToken
                        )
                    );
                return isUsedElsewhere ? connection with { Use = ClientUse.Used } : connection;
            }
        }
    }

    private static bool IsClientUsedBy(ProjectAnalysisState other, ClientFact client, CancellationToken cancellationToken) =>
        other.Facts.RequestedClientNames.MayInclude(client.Name)
        || ClientTypeReferences.IsAnyReferenced(client.TypeNames, other.Sources.AllTrees, cancellationToken);

    /// <summary>
    /// Returns the other analyzed projects that may be loaded together with a project: those that reference it, directly or
    /// indirectly, and all projects that it or they reference.
    /// </summary>
    private static IEnumerable<ProjectAnalysisState> GetProjectsInSameProcess(
        ProjectAnalysisState reading,
        ProjectDependencyOrder order,
        IReadOnlyDictionary<string, ProjectAnalysisState> readings
    )
    {
        var paths = new HashSet<string>(ScanRoot.PathComparer);
        foreach (var project in order.SortedProjects)
        {
            var closure = order.GetTransitiveReferences(project).Append(project).Select(p => p.Path).ToArray();
            if (closure.Contains(reading.File.Path, ScanRoot.PathComparer))
            {
                paths.UnionWith(closure);
            }
        }

        paths.Remove(reading.File.Path);
        return paths.Order(StringComparer.Ordinal).Select(p => readings[p]).Where(r => r.ShouldExtractFacts);
    }
}
