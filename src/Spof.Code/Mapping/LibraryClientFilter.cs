using Spof.Code.Sources;

namespace Spof.Code.Mapping;

/// <summary>
/// Removes a named client from a library if every program that uses the library registers that name. The client and the library's
/// calls then belong to those programs.
/// </summary>
internal static class LibraryClientFilter
{
    public static void RemoveClientsRegisteredByPrograms(
        ProjectDependencyOrder order,
        IReadOnlyDictionary<string, ProjectAnalysisState> projects
    )
    {
        foreach (var library in projects.Values.Where(r => r.Facts.Clients.Any(c => !c.IsRegistered)))
        {
            var programs = order
                .SortedProjects.Where(p =>
                    p.OutputKind != OutputKind.DynamicallyLinkedLibrary
                    && order.GetTransitiveReferences(p).Any(c => ScanRoot.PathComparer.Equals(c.Path, library.File.Path))
                )
                .Select(p => projects[p.Path])
                .Where(r => r.ShouldExtractFacts)
                .ToArray();
            if (programs.Length > 0)
            {
                library.Facts = library.Facts with
                {
                    Clients =
                    [
                        .. library.Facts.Clients.Where(c => c.IsRegistered || !programs.All(p => HasRegisteredClient(p, c))),
                    ],
                };
            }
        }
    }

    private static bool HasRegisteredClient(ProjectAnalysisState program, ClientSummary client) =>
        program.Facts.Clients.Any(c =>
            c.IsRegistered && c.Name == client.Name && client.CallLocations.All(c.CallLocations.Contains)
        );
}
