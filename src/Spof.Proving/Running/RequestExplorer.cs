using Microsoft.OpenApi;
using Spof.Proving.Planning;
using Spof.Proving.Requests;

namespace Spof.Proving.Running;

/// <summary>Finds a URL for each default request of one program, by trying values for its parameters.</summary>
internal sealed class RequestExplorer(PlannedProgram program, RequestTracer tracer)
{
    /// <summary>Specifies how much of a route a response shows to have run, from least to most.</summary>
    private enum Progress
    {
        NotFound,
        Rejected,
        FailedAfterCall,
        SucceededWithoutCall,
        ClientErrorAfterCall,
        Succeeded,
    }

    /// <summary>Traces the default requests. Lists come before the routes that take the IDs of their items.</summary>
    /// <param name="requests">The default requests of the program.</param>
    /// <param name="documents">The OpenAPI documents in its folder.</param>
    /// <param name="configuredValues">The values of parameters in <c>prove.yml</c>.</param>
    public async Task<List<TracedRequest>> TraceAsync(
        List<PlannedRequest> requests,
        IEnumerable<OpenApiDocument> documents,
        IReadOnlyDictionary<string, string> configuredValues
    )
    {
        List<OpenApiDocument> allDocuments = [.. documents, .. await FetchDocumentsAsync()];
        var operations = OpenApiOperations.GroupByEntry(program.Project.Entries, allDocuments);
        var values = new ParameterValues(configuredValues, allDocuments);
        var traces = new List<TracedRequest>();
        foreach (var request in requests.OrderBy(request => request.Target.Count('{')))
        {
            var operation = request.Entry is null ? null : operations[request.Entry].FirstOrDefault();
            var best = await ExploreAsync(request, operation, values);
            var definition = best.Request.Definition with
            {
                ExpectedStatus = best.Progress == Progress.ClientErrorAfterCall ? best.Outcome.Status : null,
            };
            var isUsable = best.Progress >= Progress.SucceededWithoutCall;
            traces.Add(
                isUsable ? await tracer.TraceAsync(best.Request with { Definition = definition }) : new(request, best.Outcome, [])
            );
        }

        return traces;
    }

    private static Progress GetProgress(PlannedRequest request, Outcome outcome, bool hasCalled)
    {
        var shouldCall = request.Entry?.Needs.Any(need => need.Level >= DependencyStrength.Soft) == true;
        return outcome switch
        {
            { IsSuccess: true } => hasCalled || !shouldCall ? Progress.Succeeded : Progress.SucceededWithoutCall,
            { Status: 404 } when !hasCalled => Progress.NotFound,
            _ when !hasCalled => Progress.Rejected,

            // The call may only have checked the credentials.
            { Status: 401 or 403 } => Progress.Rejected,
            _ when request.Probe != ProbeKind.None => Progress.Rejected,
            { Status: >= 300 and < 500, IsRateLimited: false } => Progress.ClientErrorAfterCall,
            _ => Progress.FailedAfterCall,
        };
    }

    private async Task<List<OpenApiDocument>> FetchDocumentsAsync()
    {
        var documents = new List<OpenApiDocument>();
        foreach (var path in OpenApiOperations.DefaultPaths)
        {
            var attempt = await SendAsync(new(new("GET", path), program, path));
            if (attempt.Outcome.IsSuccess && OpenApiOperations.Parse(attempt.Body) is { } document)
            {
                documents.Add(document);
            }
        }

        return documents;
    }

    private async Task<Attempt> ExploreAsync(PlannedRequest request, OpenApiOperation? operation, ParameterValues values)
    {
        var candidates = new RequestCandidates(request, operation, values);
        var attempts = new List<Attempt>();
        while (candidates.GetNext() is { } candidate)
        {
            var attempt = await SendAsync(candidate);
            attempts.Add(attempt);
            if (attempt.Progress == Progress.Succeeded || attempt.Outcome.Kind is OutcomeKind.NoResponse or OutcomeKind.NotSent)
            {
                break;
            }

            if (attempt.Outcome.Status == 400)
            {
                candidates.AddMissingParameters(attempt.Body);
            }
        }

        var best = attempts.MaxBy(attempt => attempt.Progress)
            ?? new(request, new(OutcomeKind.NotSent, "its values lead to another route", 0), "", Progress.NotFound);
        if (best.Outcome.IsSuccess)
        {
            values.AddResponse(candidates.Route, best.Body);
        }

        return best;
    }

    private async Task<Attempt> SendAsync(PlannedRequest request)
    {
        var (outcome, body, called) = await tracer.FetchAsync(request);
        var hasCalled = called.Any(dependency => !dependency.IsIssuer && dependency.Program != program);
        return new(request, outcome, body, GetProgress(request, outcome, hasCalled));
    }

    private sealed record Attempt(PlannedRequest Request, Outcome Outcome, string Body, Progress Progress);
}
