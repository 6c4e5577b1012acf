using Spof.Libraries;
using Spof.Proving.Planning;

namespace Spof.Proving.Requests;

/// <summary>Finds the call with which a route changes data, in its own program or in another one.</summary>
internal static class RouteWrites
{
    /// <summary>
    /// Returns the location of such a call; null if the scan found none. An unresolved call counts if the path of the route has
    /// a parameter, because any value may be the ID of stored data.
    /// </summary>
    public static SourcePosition? Find(PlannedProgram program, ProgramEntry entry) =>
        Find(program, entry, route => route.WritesAt, visited: [])
        ?? (
            RoutePattern.FromEntry(entry)?.Parameters.Exists(ParameterValues.MaySelectData) == true
                ? FindUnresolvedCall(program, entry)
                : null
        );

    /// <summary>Returns the location of a call that the scan could not follow, and that may therefore write; null if there is none.</summary>
    public static SourcePosition? FindUnresolvedCall(PlannedProgram program, ProgramEntry entry) =>
        Find(program, entry, FindOwnUnresolvedCall, visited: []);

    /// <remarks>The setup of a package adds middleware, whose writes exclude no route. A call whose failure is handled still writes.</remarks>
    private static SourcePosition? FindOwnUnresolvedCall(ProgramEntry route) =>
        route.Unknowns.FirstOrDefault(call => call.What != UnknownFact.PackageSetupSubject) is { } call
            ? call.At ?? route.At?.At ?? new(route.Name, 1)
            : null;

    private static SourcePosition? Find(
        PlannedProgram program,
        ProgramEntry entry,
        Func<ProgramEntry, SourcePosition?> findOwnCall,
        HashSet<ProgramEntry> visited
    )
    {
        if (entry.Kind == EntryKind.Health || !visited.Add(entry))
        {
            return null;
        }

        return findOwnCall(entry)
            ?? entry
                .Needs.Select(need => FindInCall(program, need, findOwnCall, visited))
                .FirstOrDefault(write => write is not null);
    }

    private static SourcePosition? FindInCall(
        PlannedProgram program,
        ProgramEntryDependency call,
        Func<ProgramEntry, SourcePosition?> findOwnCall,
        HashSet<ProgramEntry> visited
    )
    {
        // Stubs and the test issuer store nothing.
        var dependency = program.DependenciesByClient.GetValueOrDefault(call.Dependency);
        if (
            call.Route?.Split(' ', 2) is not [var method, var path]
            || dependency is { Stub: not null } or { IsIssuer: true }
            || dependency?.Technology == Server.OpenId
        )
        {
            return null;
        }

        if (method is "POST" or "PUT" or "PATCH" or "DELETE")
        {
            return call.Chain.LastOrDefault()?.At;
        }

        if (dependency?.Program is not { } called)
        {
            return null;
        }

        var target = method == "grpc" ? $"/service/{path}" : path;
        return RoutePattern.FindEntry(called.Project.Entries, method, target) is { } route
            ? Find(called, route, findOwnCall, visited)
            : null;
    }
}
