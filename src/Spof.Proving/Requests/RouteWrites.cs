using Spof.Libraries;
using Spof.Proving.Planning;

namespace Spof.Proving.Requests;

/// <summary>Finds the call with which a route changes data, in its own program or in another one.</summary>
internal static class RouteWrites
{
    /// <summary>Returns the location of such a call, or of one whose effect is unknown; null if the scan found none.</summary>
    public static SourcePosition? Find(PlannedProgram program, ProgramEntry entry) => Find(program, entry, visited: []);

    /// <remarks>The setup of a package is no call of the route. A call whose failure is handled still writes.</remarks>
    private static SourcePosition? FindOwnUnresolvedCall(ProgramEntry route) =>
        route.Unknowns.FirstOrDefault(call => call.What != UnknownFact.PackageSetupSubject) is { } call
            ? call.At ?? route.At?.At ?? new(route.Name, 1)
            : null;

    private static SourcePosition? Find(PlannedProgram program, ProgramEntry entry, HashSet<ProgramEntry> visited)
    {
        if (entry.Kind == EntryKind.Health || !visited.Add(entry))
        {
            return null;
        }

        return entry.WritesAt
            ?? FindOwnUnresolvedCall(entry)
            ?? entry.Needs.Select(need => FindInCall(program, need, visited)).FirstOrDefault(write => write is not null);
    }

    private static SourcePosition? FindInCall(PlannedProgram program, ProgramEntryDependency call, HashSet<ProgramEntry> visited)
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

        var target = method == "grpc" ? $"/service/{path}" : path;
        if (dependency?.Program is { } called && RoutePattern.FindEntry(called.Project.Entries, method, target) is { } route)
        {
            return Find(called, route, visited);
        }

        // Only HTTP promises that a request is safe.
        return method is "GET" or "HEAD" or "OPTIONS" ? null : call.Chain.LastOrDefault()?.At;
    }
}
