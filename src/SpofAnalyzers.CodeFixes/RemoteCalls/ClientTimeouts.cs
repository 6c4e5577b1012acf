using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the timeouts of HTTP clients.</summary>
internal static class ClientTimeouts
{
    /// <summary>Returns the shortest timeout in seconds, or null if any timeout is not a constant.</summary>
    public static double? FindShortestSeconds(IReadOnlyList<ClientFact> clients, FixContext context)
    {
        var (application, token) = (context.Application, context.CancellationToken);

        // An assignment that belongs to no known client, as in ConfigureHttpClientDefaults, may apply to any.
        var ofOtherClients = HttpFacts
            .GetAllClients(application, token)
            .All.SelectMany(client => client.TimeoutAssignments)
            .Except(clients.SelectMany(client => client.TimeoutAssignments));
        var assigned = CallSearch
            .FindMentions("Timeout", application, token)
            .Select(name => SyntaxNameIndex.GetMemberAccessOrSelf((SimpleNameSyntax)name).Parent!)
            .Except(ofOtherClients)
            .Select(context.GetOperation)
            .OfType<ISimpleAssignmentOperation>()
            .Where(assignment => assignment.Target is IPropertyReferenceOperation { Property.ContainingType.Name: "HttpClient" })
            .Select(assignment => assignment.Value);
        var seconds = assigned
            .Select(value => Deadline.ReadSeconds(value, application, token))
            .Append(ClientCallLimits.DefaultTimeoutSeconds)
            .ToList();
        return seconds.Contains(null) ? null : seconds.Where(value => value > 0).Min();
    }
}
