using System.Globalization;

namespace Spof.Reporting;

/// <summary>Writes the retry amplification of each service, and whether inner timeouts expire before outer ones.</summary>
internal sealed class RetryAndTimeoutTable(TextWriter output, Assessment assessment)
{
    private const int NameWidth = 22;
    private const int CallsWidth = 24;
    private const int TimeoutsWidth = 14;

    /// <summary>
    /// Writes the services that have a retry or timeout problem. With <paramref name="includeHealthy"/>, it also writes every
    /// other service for which a timeout or repeated call was found.
    /// </summary>
    public void Write(bool includeHealthy)
    {
        var isFirst = true;
        foreach (var target in assessment.System.AnalyzedTargets)
        {
            var requests = assessment.Targets.FirstOrDefault(t => t.TargetId == target.Id)?.Requests ?? [];
            var services = new ServiceMap(target);
            var entryNames = target
                .EntryPoints.DistinctBy(e => e.Id)
                .ToDictionary(e => e.Id, services.GetLabel, StringComparer.Ordinal);
            var shownRequests = requests.Where(r =>
                HasRetryOrTimeoutProblem(r) || (includeHealthy && (r.HopsWithTimeout > 0 || r.Most is not null))
            );
            var requestsByService = shownRequests.GroupBy(r => entryNames.GetValueOrDefault(r.EntryPointId, r.EntryPointId));
            var worstRequests = requestsByService.Select(group =>
                group.MaxBy(r => (r.Unlimited.Length, r.Late.Length, r.Most?.Calls ?? 1))!
            );
            foreach (var request in worstRequests)
            {
                if (isFirst)
                {
                    output.WriteLine("Retries and timeouts of the worst request of each service");
                    WriteRow("service", "most calls", "timeouts", "circuit breakers");
                    isFirst = false;
                }

                WriteRow(
                    entryNames.GetValueOrDefault(request.EntryPointId, request.EntryPointId),
                    DescribeMaxCalls(request, services),
                    DescribeTimeouts(request),
                    DescribeCircuitBreakers(request)
                );
            }
        }

        if (!isFirst)
        {
            output.WriteLine();
        }
    }

    private static bool HasRetryOrTimeoutProblem(RequestAssessment request) =>
        !request.Late.IsEmpty || !request.Unlimited.IsEmpty || request.Most?.Path.Count(h => h.Attempts > 1) > 1;

    private static string DescribeMaxCalls(RequestAssessment request, ServiceMap services) =>
        request.Most is { } amplification
            ? $"{amplification.Calls.ToString("0", CultureInfo.InvariantCulture)} of {services.GetName(amplification.ComponentId)}"
            : "1 each";

    private static string DescribeTimeouts(RequestAssessment request) =>
        request switch
        {
            { Unlimited.IsEmpty: false } => $"{request.Unlimited.Length} missing",
            { Late.IsEmpty: false } => $"{request.Late.Length} out of order",
            _ => request.HopsWithTimeout == request.Hops ? "in order" : $"{request.HopsWithTimeout} of {request.Hops} known",
        };

    private static string DescribeCircuitBreakers(RequestAssessment request) =>
        request.HopsWithRetry == 0 ? "no retries" : $"{request.HopsWithCircuitBreaker} of {request.HopsWithRetry}";

    private void WriteRow(string entryPoint, string calls, string timeouts, string breakers) =>
        output.WriteLine(
            $"{WrappedText.Indent}{FormatCell(entryPoint, NameWidth)}  {FormatCell(calls, CallsWidth)}  {FormatCell(timeouts, TimeoutsWidth)}  {breakers}".TrimEnd()
        );

    private static string FormatCell(string text, int width) => SafeText.MakeSafe(text).PadRight(width);
}
