using Microsoft.CodeAnalysis.Operations;
using SpofAnalyzers.Clients;
using SpofAnalyzers.Code;
using SpofAnalyzers.Search;

namespace SpofAnalyzers.CodeFixes;

/// <summary>Finds the timeouts of HTTP clients, including those that their callers set.</summary>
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
        var callers =
            from site in clients.SelectMany(client => client.Calls)
            let call = CallTimeouts.GetInvocation(site, application, token)
            where call is not null
            from chain in CallerChain.FindAll(call, application, token)
            from caller in chain.Calls
            select caller.GetRootOperation();
        var deadlines = callers
            .Distinct()
            .SelectMany(body => body.Descendants())
            .SelectMany(GetDeadlineArguments)
            .Where(argument => argument.Parameter?.Type is { Name: "TimeSpan" or "Int32" })
            .Select(argument => argument.Value);
        var seconds = assigned
            .Concat(deadlines)
            .Select(value => ReadSeconds(value, context))
            .Append(ClientCallLimits.DefaultTimeoutSeconds)
            .ToList();
        return seconds.Contains(null) ? null : seconds.Where(value => value > 0).Min();
    }

    private static IEnumerable<IArgumentOperation> GetDeadlineArguments(IOperation operation) =>
        operation switch
        {
            IObjectCreationOperation { Type.Name: nameof(CancellationTokenSource) } source => source.Arguments,
            IInvocationOperation { TargetMethod.Name: "CancelAfter" or "WithRequestTimeout" } call => call.Arguments,
            IInvocationOperation { TargetMethod: { Name: "Wait" or "WaitAsync", ContainingType.Name: nameof(Task) } } call =>
                call.Arguments,
            IInvocationOperation { TargetMethod.Name: nameof(Task.WhenAny) } race => Callees
                .GetCalls(race.GetEnclosingFunction())
                .Where(call => call.TargetMethod.Name == nameof(Task.Delay))
                .SelectMany(call => call.Arguments),
            _ => Enumerable.Empty<IArgumentOperation>(),
        };

    private static double? ReadSeconds(IOperation value, FixContext context)
    {
        var origin = value switch
        {
            IFieldReferenceOperation { Field: { IsReadOnly: true, IsStatic: true } field } => SourceOperations
                .Get(context.Application)
                .GetInitializer(field, context.CancellationToken),
            ILocalReferenceOperation local => LocalWrites.GetSingleValue(local),
            _ => null,
        };
        origin = (origin ?? value).UnwrapConversions();
        if (origin is IObjectCreationOperation { Arguments: [var hours, var minutes, var seconds] })
        {
            return (hours.Value.GetConstantInt32() * 3600)
                + (minutes.Value.GetConstantInt32() * 60)
                + seconds.Value.GetConstantInt32();
        }

        return origin.GetConstantSeconds() ?? origin.GetConstantInt32() / 1000.0;
    }
}
