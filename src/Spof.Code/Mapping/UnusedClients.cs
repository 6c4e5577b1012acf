using Spof.Code.Sources;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Connections;

namespace Spof.Code.Mapping;

/// <summary>
/// Finds uses of a registered client or connection in other projects that may run in the same process as the
/// registering project.
/// </summary>
internal static class UnusedClients
{
    public static void AskOthers(
        ProjectOrder order,
        IReadOnlyDictionary<string, ProjectReading> readings,
        CancellationToken cancellationToken
    )
    {
        var readingsWithUnusedRegistrations = readings.Values.Where(r =>
            r.Facts.Clients.Any(c => c.Use == ClientUse.NotHere) || r.Facts.Connections.Any(c => c.Use == ClientUse.NotHere)
        );
        foreach (var reading in readingsWithUnusedRegistrations)
        {
            var others = new Lazy<ProjectReading[]>(() => [.. TogetherWith(reading, order, readings)]);
            reading.Facts = reading.Facts with
            {
                Clients = [.. reading.Facts.Clients.Select(MarkClientIfUsed)],
                Connections = [.. reading.Facts.Connections.Select(MarkConnectionIfUsed)],
            };

            ClientFact MarkClientIfUsed(ClientFact client)
            {
                var isUsedElsewhere =
                    client.Use == ClientUse.NotHere && others.Value.Any(o => Uses(o, client, cancellationToken));
                return isUsedElsewhere ? client with { Use = ClientUse.Used } : client;
            }

            ConnectionFact MarkConnectionIfUsed(ConnectionFact connection)
            {
                var isUsedElsewhere =
                    connection.Use == ClientUse.NotHere
                    && others.Value.Any(o =>
                        ConnectionUses.Mention(connection.TypeNames, o.Sources.All, connection.Models, cancellationToken)
                    );
                return isUsedElsewhere ? connection with { Use = ClientUse.Used } : connection;
            }
        }
    }

    private static bool Uses(ProjectReading other, ClientFact client, CancellationToken cancellationToken) =>
        other.Facts.NamesAsked.Cover(client.Name) || TypeMentions.Exist(client.TypeNames, other.Sources.All, cancellationToken);

    /// <summary>Returns the other analyzed projects in every transitive reference closure that contains the project.</summary>
    private static IEnumerable<ProjectReading> TogetherWith(
        ProjectReading reading,
        ProjectOrder order,
        IReadOnlyDictionary<string, ProjectReading> readings
    )
    {
        var paths = new HashSet<string>(ScanRoot.PathComparer);
        foreach (var project in order.Sorted)
        {
            var closure = order.ClosureOf(project).Append(project).Select(p => p.Path).ToArray();
            if (closure.Contains(reading.File.Path, ScanRoot.PathComparer))
            {
                paths.UnionWith(closure);
            }
        }

        paths.Remove(reading.File.Path);
        return paths.Order(StringComparer.Ordinal).Select(p => readings[p]).Where(r => r.HasFacts);
    }
}
