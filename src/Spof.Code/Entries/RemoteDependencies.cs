using Spof.Code.Mapping;
using SpofAnalyzers.EntryPoints;
using SpofAnalyzers.Flow;

namespace Spof.Code.Entries;

/// <summary>Associates the dependencies of a project with the types and calls through which the code uses them.</summary>
internal static class RemoteDependencies
{
    public static IEnumerable<RemoteDependency> FindIn(ProjectReading reading)
    {
        var (assembly, kind) = (reading.File.LogicalName, reading.File.Kind);
        foreach (var client in reading.Facts.Clients)
        {
            foreach (var mapped in ClientMap.ToDependencies(client, assembly, kind))
            {
                if (Kept(mapped.Dependency, reading) is { } dependency)
                {
                    yield return DeclaredDependencies.FromClient(dependency.Id, client, mapped.Calls) with
                    {
                        Addresses = AddressesOf(dependency),
                    };
                }
            }
        }

        foreach (var connection in reading.Facts.Connections)
        {
            // A startup-only dependency, if any, comes first. The last one covers the calls after startup.
            foreach (var mapped in ConnectionMap.ToDependencies(connection, assembly, kind).TakeLast(1))
            {
                if (Kept(mapped, reading) is { } dependency)
                {
                    yield return DeclaredDependencies.FromConnection(dependency.Id, connection) with
                    {
                        Addresses = AddressesOf(dependency),
                    };
                }
            }
        }
    }

    private static string[] AddressesOf(CodeDependency dependency) =>
        [.. new[] { dependency.Address.Key }.Concat(dependency.Address.Endpoints.Select(e => e.Host)).OfType<string>()];

    /// <summary>Returns the project's matching dependency, whose id differs if it collided with another one.</summary>
    private static CodeDependency? Kept(CodeDependency mapped, ProjectReading reading) =>
        reading.Dependencies.FirstOrDefault(d => d.Id == mapped.Id && IsSame(d, mapped))
        ?? reading.Dependencies.FirstOrDefault(d => IsSame(d, mapped));

    private static bool IsSame(CodeDependency a, CodeDependency b) =>
        a.Name == b.Name
        && a.Technology == b.Technology
        && a.Phase == b.Phase
        && a.Address.Key == b.Address.Key
        && a.Evidence.FirstOrDefault()?.At == b.Evidence.FirstOrDefault()?.At;
}
